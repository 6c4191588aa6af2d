package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What to do next with a refund, given everything that its provider has reported. Only the worker that holds the claim can apply it. */
public sealed interface Decision {

    /** A one-line description for operators. */
    default String text() {
        return OperatorText.oneLine(
                switch (this) {
                    case Complete c -> "complete: record as paid by provider refund " + c.providerRefundId();
                    case Reschedule r ->
                        "reschedule: " + r.next().word() + " in " + OperatorText.formatDuration(r.after())
                                + ", because " + r.why().text();
                    case Fail f -> "fail: " + f.code();
                    case PaidByChargeback p -> "paid another way: the whole payment was charged back";
                    case ManualReview r ->
                        "review: " + r.reason().word() + ", because " + r.why().text();
                });
    }

    /** The kind of decision, which selects the activity that may write it. */
    default CallReport.Verdict verdict() {
        return switch (this) {
            case Complete c -> CallReport.Verdict.COMPLETE;
            case Reschedule r -> CallReport.Verdict.RESCHEDULE;
            case Fail f -> CallReport.Verdict.FAIL;
            case PaidByChargeback p -> CallReport.Verdict.PAID_ANOTHER_WAY;
            case ManualReview r -> CallReport.Verdict.MANUAL_REVIEW;
        };
    }

    /** Record the refund as paid, with the provider's refund ID. */
    record Complete(String providerRefundId) implements Decision {}

    /** End the claim, and send or look up the refund ({@code next}) once {@code after} has passed on the database's clock. */
    record Reschedule(NextAction next, Duration after, Explanation why) implements Decision {}

    /**
     * Nothing was paid and nothing will be, so record the failure and release the reserved amount. {@code code} is the provider's error
     * code, or the reason why a send rule stopped the refund.
     */
    record Fail(String code) implements Decision {}

    /** The whole payment was charged back, so the refund finishes as paid another way. */
    record PaidByChargeback() implements Decision {}

    record ManualReview(ReviewReason reason, Explanation why) implements Decision {}

    /**
     * Why a refund is rescheduled or needs review.
     *
     * @param text the explanation that callers and operators read
     * @param providerRefundId the ID from a pending response, which is stored with the refund; otherwise null
     */
    record Explanation(String text, @Nullable String providerRefundId) {

        public static Explanation because(String text) {
            return new Explanation(text, null);
        }
    }
}
