package dev.refundfence.app.reviews;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.Money;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import org.jspecify.annotations.Nullable;

/** What a person asks for. Who it is never stands in the body. */
record ResolutionBody(
        @Nullable String resolution,
        @Nullable Long attempt,
        @Nullable String evidence,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @Nullable Long movedMinor,
        @Nullable String movedCurrency) {

    /** A reference and a sentence, and no place to pour secrets into; in characters. */
    static final int LONGEST_TEXT = 500;

    private static final int LONGEST_ID = 255;

    Resolution wanted() {
        try {
            return Resolution.of(resolution == null ? "" : resolution);
        } catch (IllegalArgumentException unknown) {
            throw StrictJson.invalid(
                    "resolution must be one of confirm_succeeded, confirm_nothing_moved, look_up_again,"
                            + " send_again, dismiss");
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

    /** What moved; null unless that is what is confirmed. */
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
        if (providerRefundId.length() > LONGEST_ID) {
            throw new ProblemException(
                    OperatorProblem.PROVIDER_REFUND_ID_TOO_LONG,
                    "provider_refund_id has at most " + LONGEST_ID + " characters");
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

    static String text(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw new ProblemException(OperatorProblem.of(field, "missing"), field + " must not be empty");
        }
        if (value.length() > LONGEST_TEXT) {
            throw new ProblemException(
                    OperatorProblem.of(field, "too_long"),
                    field + " has at most " + LONGEST_TEXT + " characters; give a reference");
        }
        return value;
    }
}
