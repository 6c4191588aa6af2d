package dev.refundfence.app.reviews;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.Money;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import org.jspecify.annotations.Nullable;

/** The body of a proposed resolution. The operator's name comes from the login, never from the body. */
public record ResolutionBody(
        @Nullable String resolution,
        @Nullable Long attempt,
        @Nullable String evidence,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @Nullable Long movedMinor,
        @Nullable String movedCurrency) {

    /** In characters: enough for a reference and a sentence, and short enough to discourage pasting secrets. */
    static final int MAX_TEXT_LENGTH = 500;

    private static final int MAX_ID_LENGTH = 255;

    Resolution wanted() {
        try {
            return Resolution.of(resolution == null ? "" : resolution);
        } catch (IllegalArgumentException unknown) {
            throw StrictJson.invalid(
                    "resolution must be one of confirm_succeeded, confirm_nothing_moved, look_up_again,"
                            + " send_again, paid_another_way, dismiss");
        }
    }

    long seenAttempt() {
        if (attempt == null || attempt < 0) {
            throw StrictJson.invalid("attempt must be the attempt that you saw when you looked at the review");
        }
        return attempt;
    }

    Proposal.Grounds grounds() {
        return new Proposal.Grounds(text("evidence", evidence), text("reason", reason));
    }

    /** Returns what moved; null unless the resolution is {@code confirm_succeeded}. */
    Proposal.@Nullable Moved moved() {
        if (wanted() != Resolution.CONFIRM_SUCCEEDED) {
            if (providerRefundId != null || movedMinor != null || movedCurrency != null) {
                throw StrictJson.invalid(
                        "provider_refund_id, moved_minor and moved_currency go with confirm_succeeded only");
            }
            return null;
        }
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
        if (movedMinor != null && movedMinor <= 0) {
            throw new ProblemException(
                    OperatorProblem.MOVED_MINOR_INVALID, "moved_minor must be more than zero, in minor units");
        }
        if (movedCurrency != null && (movedMinor == null || !Money.isCurrency(movedCurrency))) {
            throw StrictJson.invalid("moved_currency must be an upper-case ISO 4217 code, and needs moved_minor");
        }
        return new Proposal.Moved(providerRefundId, movedMinor, movedCurrency);
    }

    /** Returns an {@code evidence} or {@code reason}; throws a {@link ProblemException} if it is empty or too long. */
    public static String text(String field, @Nullable String value) {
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
