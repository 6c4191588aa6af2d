package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What to do with a refund, given all that its provider has reported. Only the worker that holds the refund's lease can apply it. */
public sealed interface Decision {

    /** One line for operators. */
    default String text() {
        return OperatorText.oneLine(
                switch (this) {
                    case Complete c -> "complete: book refund " + c.providerRefundId();
                    case Reschedule r ->
                        "reschedule: " + r.next().word() + " in " + OperatorText.formatDuration(r.after())
                                + ", because " + r.why().text();
                    case Fail f -> "fail: " + f.code();
                    case PaidByChargeback p -> "close: a lost dispute has taken the whole payment";
                    case ManualReview r ->
                        "review: " + r.reason().word() + ", because " + r.why().text();
                });
    }

    /** The kind of decision, which names the activity that may write it. */
    default CallReport.Verdict verdict() {
        return switch (this) {
            case Complete c -> CallReport.Verdict.COMPLETE;
            case Reschedule r -> CallReport.Verdict.RESCHEDULE;
            case Fail f -> CallReport.Verdict.FAIL;
            case PaidByChargeback p -> CallReport.Verdict.PAID_ANOTHER_WAY;
            case ManualReview r -> CallReport.Verdict.MANUAL_REVIEW;
        };
    }

    /** Record the refund as paid, under the provider's id. */
    record Complete(String providerRefundId) implements Decision {}

    /** Release the refund's lease, and send or look it up ({@code next}) once {@code after} has passed on the database's clock. */
    record Reschedule(NextAction next, Duration after, Explanation why) implements Decision {}

    /** No money moved and none will: record the failure and release the reserved amount. {@code code} is the provider's. */
    record Fail(String code) implements Decision {}

    /** A lost dispute has taken the whole payment, so the refund ends as paid another way. */
    record PaidByChargeback() implements Decision {}

    record ManualReview(ReviewReason reason, Explanation why) implements Decision {}

    /** Why a refund is rescheduled or reviewed, for operators. {@code providerRefundId}: from a pending response, to be stored; else null. */
    record Explanation(String text, @Nullable String providerRefundId) {

        public static Explanation because(String text) {
            return new Explanation(text, null);
        }
    }
}
