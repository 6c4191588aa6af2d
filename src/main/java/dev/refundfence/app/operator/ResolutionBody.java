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
 * @param resolution What is decided: one of the {@code choices} that were shown (see docs/how-to/reviews.md).
 * @param version The {@code version} that was shown with the refund or payment. The decision is rejected if that has changed.
 * @param evidence What you checked, in at most 500 characters.
 * @param reason Why, in at most 500 characters.
 * @param providerRefundId Only for {@code confirm_succeeded}: the provider's refund that moved the money.
 * @param movedMinor The amount that moved. Only for {@code record_transfer}, for {@code confirm_succeeded} if it is not
 *     the requested one, and for {@code close_dispute} if the dispute was lost.
 * @param movedCurrency Only for {@code confirm_succeeded}: the currency of that amount, if it is not the requested one.
 * @param outflow Only for {@code confirm_outflow} and {@code dismiss_outflow}: the id of the outflow (a refund,
 *     chargeback or transfer) that is meant.
 * @param caseId Only for {@code accept_difference}: the id of the case (an open question about the payment's money) to close.
 * @param disputeId Only for {@code close_dispute}: the id of one of the {@code open_disputes}.
 * @param toCaller Only for {@code move_payment}: the caller that gets the payment.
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

    /** Returns this body. Throws a {@link ProblemException} if it names a caller that is not one of {@code configured}. */
    public ResolutionBody requireKnownCaller(Set<String> configured) {
        if (toCaller != null && !configured.contains(toCaller)) {
            throw StrictJson.invalid("to_caller must be a caller that is configured here");
        }
        return this;
    }

    /** Validates the body and converts it. Throws a {@link ProblemException} that names the first missing or malformed field. */
    public Proposal toProposal(Subject subject, String operator) {
        Resolution wanted = parseResolution();
        if (version == null || !version.matches("[0-9a-f]{32}")) {
            throw StrictJson.invalid(
                    "version must be the version that you saw when you looked at the refund or payment");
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
                    "provider_refund_id must name the provider's refund that moved it");
        }
        if (providerRefundId.length() > MAX_ID_LENGTH) {
            throw new ProblemException(
                    OperatorProblem.PROVIDER_REFUND_ID_TOO_LONG,
                    "provider_refund_id has at most " + MAX_ID_LENGTH + " characters");
        }
        if (!providerRefundId.matches("[\\x21-\\x7e]+")) {
            throw StrictJson.invalid("provider_refund_id must be of visible ASCII characters, without blanks");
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
                    field + " has at most " + MAX_TEXT_LENGTH + " characters; give a reference");
        }
        return value;
    }
}
