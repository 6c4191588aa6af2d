package dev.refundfence.app.operator;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.http.OmittedButNeverNull;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's decision (resolution) about a refund or payment, which may need a second operator's approval. The operator's name comes
 * from the login, never from the body.
 *
 * @param resolution The decision: one of the {@code choices} listed on the refund or payment (see docs/how-to/reviews.md).
 * @param version The {@code version} that you retrieved with the refund or payment. The decision is rejected if the version has changed.
 * @param evidence What you checked, up to 500 characters.
 * @param reason The reason for the decision, up to 500 characters.
 * @param providerRefundId For {@code confirm_succeeded}: the provider's ID for the refund that paid the customer.
 * @param movedMinor The amount that the customer received. Use it with {@code record_transfer}, with {@code confirm_succeeded} if it
 *     differs from the requested amount, and with {@code close_dispute} if the dispute was lost.
 * @param movedCurrency For {@code confirm_succeeded}: the currency of {@code moved_minor}, if it differs from the requested currency.
 * @param outflow For {@code confirm_outflow} and {@code dismiss_outflow}: the ID of the refund, chargeback or manual payout, from
 *     "outflows".
 * @param caseId For {@code accept_difference}: the ID of the case to close, from {@code cases}.
 * @param disputeId For {@code close_dispute}: the ID of the dispute to close, from {@code open_disputes}.
 * @param toCaller For {@code move_payment}: the caller to move the payment to.
 */
public record ResolutionBody(
        @Nullable String resolution,
        @Nullable String version,
        @Nullable String evidence,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @OmittedButNeverNull @Nullable Long movedMinor,
        @Nullable String movedCurrency,
        @Nullable Long outflow,
        @Nullable Long caseId,
        @Nullable String disputeId,
        @Nullable String toCaller) {

    /**
     * The most characters of evidence and of reason: enough for a reference and a sentence, and few enough to discourage pasting secrets.
     */
    static final int MAX_TEXT_LENGTH = 500;

    private static final int MAX_ID_LENGTH = 255;

    public static ResolutionBody withoutDetails(
            @Nullable String resolution, String version, @Nullable String evidence, @Nullable String reason) {
        return new ResolutionBody(resolution, version, evidence, reason, null, null, null, null, null, null, null);
    }

    /** Returns this body. Throws a {@link ProblemException} if it specifies a caller that is not one of {@code configured}. */
    public ResolutionBody requireKnownCaller(Set<String> configured) {
        if (toCaller != null && !configured.contains(toCaller)) {
            throw StrictJson.invalid("to_caller must be a configured caller");
        }
        return this;
    }

    /** Validates the body and converts it. Throws a {@link ProblemException} that names the first missing or malformed field. */
    public Proposal toProposal(Subject subject, String operator) {
        Resolution wanted = parseResolution();
        if (version == null || !version.matches("[0-9a-f]{32}")) {
            throw StrictJson.invalid("version must be the value that you retrieved with the refund or payment");
        }
        Proposal.Details details = validDetails(wanted);
        var grounds = new Proposal.Justification(requireText("evidence", evidence), requireText("reason", reason));
        try {
            return new Proposal(subject, version, wanted, details, grounds, operator);
        } catch (IllegalArgumentException misplaced) {
            throw StrictJson.invalid(String.valueOf(misplaced.getMessage()));
        }
    }

    public Resolution parseResolution() {
        return Stream.of(Resolution.values())
                .filter(known -> known.word().equals(resolution))
                .findAny()
                .orElseThrow(() -> StrictJson.invalid("resolution must be one of "
                        + Stream.of(Resolution.values()).map(Resolution::word).collect(Collectors.joining(", "))));
    }

    private Proposal.Details validDetails(Resolution wanted) {
        if (wanted == Resolution.CONFIRM_SUCCEEDED) {
            requireProviderRefundId();
        }
        if (movedMinor != null && (movedMinor <= 0 || movedMinor > Money.MAX_MINOR)) {
            throw new ProblemException(
                    OperatorProblem.MOVED_MINOR_INVALID,
                    "moved_minor must be from 1 to " + Money.MAX_MINOR + ", in minor units");
        }
        if (movedCurrency != null && (movedMinor == null || !Money.isCurrency(movedCurrency))) {
            throw StrictJson.invalid("moved_currency must be an upper-case ISO 4217 code, and needs moved_minor");
        }
        if (toCaller != null && !Caller.isValid(toCaller)) {
            throw StrictJson.invalid("to_caller must be the name of a caller");
        }
        return new Proposal.Details(
                providerRefundId,
                movedMinor,
                movedCurrency,
                outflow,
                caseId,
                disputeId,
                toCaller == null ? null : new Caller(toCaller));
    }

    private void requireProviderRefundId() {
        if (providerRefundId == null || providerRefundId.isBlank()) {
            throw new ProblemException(
                    OperatorProblem.PROVIDER_REFUND_ID_MISSING,
                    "provider_refund_id is missing: provide the provider's ID for the refund that paid the customer");
        }
        if (providerRefundId.length() > MAX_ID_LENGTH) {
            throw new ProblemException(
                    OperatorProblem.PROVIDER_REFUND_ID_TOO_LONG,
                    "provider_refund_id must have at most " + MAX_ID_LENGTH + " characters");
        }
        if (!providerRefundId.matches("[\\x21-\\x7e]+")) {
            throw StrictJson.invalid("provider_refund_id must contain only printable ASCII characters, without spaces");
        }
    }

    /** Returns the value of the field "evidence" or "reason". Throws {@link ProblemException} if empty or too long. */
    public static String requireText(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw new ProblemException(OperatorProblem.of(field, "missing"), field + " must not be empty");
        }
        if (value.length() > MAX_TEXT_LENGTH) {
            throw new ProblemException(
                    OperatorProblem.of(field, "too_long"),
                    field + " must have at most " + MAX_TEXT_LENGTH + " characters; refer to a ticket for the details");
        }
        return value;
    }
}
