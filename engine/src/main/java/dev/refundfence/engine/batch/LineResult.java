package dev.refundfence.engine.batch;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A checked line with what has become of it. Immutable.
 *
 * @param line its position among the batch's lines, from 1; used to ask for the next page
 * @param number its row number in the file, as a spreadsheet shows it
 * @param key the key of its refund, which may be a successor of the key in the file; null if the line has no valid key
 * @param paymentId the id under which its payment is registered, or will be; null if that is unknown
 * @param orderNumber the file's order number; null if it has none, or the line is erased. Untrusted text
 * @param customer likewise the customer's name or email address. Personal data, so keep it out of logs and URLs
 * @param amount the amount to refund, also for a line that asks for all that is left; null if that is unknown
 * @param code for a rejected line a {@link RejectionCode}'s word, the code of its {@link BatchLine.Invalid}, or a constant of this
 *     class; otherwise its refund's failure code or review reason; null if there is none
 * @param message for a rejected line the field and the fix, in English; otherwise an explanation or null
 * @param state the state of the refund that has the line's key; null for a rejected line, and while there is no such refund
 */
public record LineResult(
        int line,
        long number,
        List<String> cells,
        @Nullable String key,
        @Nullable String paymentId,
        @Nullable String orderNumber,
        @Nullable String customer,
        @Nullable Money amount,
        LineVerdict verdict,
        Set<LineWarning> warnings,
        Outcome outcome,
        @Nullable String code,
        @Nullable String message,
        @Nullable RefundState state,
        @Nullable String providerRefundId) {
    /** The code of a line whose key is also on another line, which may be another refund. */
    public static final String KEY_REPEATED = "key_repeated";

    /** The code of a line whose key already names a refund of another payment or amount, or with other fields for the provider. */
    public static final String KEY_CONFLICT = "operation_key_conflict";

    /** The code of a line whose payment has a refund for the same occasion under another derived key ({@link OperationKeyGenerator}). */
    public static final String OCCASION_REFUNDED = "occasion_refunded";

    /** The code of a line that would pay the money of a withdrawn line under another key. */
    public static final String OTHER_LINE_WITHDRAWN = "other_line_withdrawn";

    /** The code of a line that was left to a batch that lists its key too, and was started later. */
    public static final String IN_NEWER_FILE = "in_newer_file";

    /** The code of a line that still waited for its turn when a corrected file replaced its batch. */
    public static final String REPLACED = "replaced";

    /** The code of a line with a {@link LineWarning} that the start has not confirmed. */
    public static final String NOT_CONFIRMED = "not_confirmed";

    /** The code of a line that was to be checked again, but whose content was erased before. */
    public static final String LINE_ERASED = "line_erased";

    /** The code of a line that was skipped as already refunded, if some of that money has come back since. */
    public static final String EARLIER_MONEY_RETURNED = "earlier_money_returned";

    /** False if the line has no valid key, or shares it with another line or refund. Such a line cannot be withdrawn. */
    public boolean hasOwnKey() {
        return key != null && !sharesKey(verdict, code);
    }

    /** Whether the line was not submitted because a corrected file replaced its batch. */
    public boolean isReplaced() {
        return REPLACED.equals(code);
    }

    public boolean hasEarlierMoneyReturned() {
        return EARLIER_MONEY_RETURNED.equals(code);
    }

    static boolean sharesKey(LineVerdict verdict, @Nullable String code) {
        return verdict == LineVerdict.DUPLICATE || KEY_REPEATED.equals(code) || KEY_CONFLICT.equals(code);
    }

    public enum Outcome implements LowerCaseEnum {
        /** The line's refund was created by this batch, and has succeeded. */
        PAID,
        /** The line is not accepted yet, or its refund is queued or in progress. */
        WAITING,
        /** Its refund is in review, or waits for an operator's approval or a top-up of the merchant's balance. */
        NEEDS_PERSON,
        /** The provider did not pay the refund, or the money came back. */
        FAILED,
        /** The batch was cancelled, or an operator rejected the refund. Nothing was paid. */
        CANCELLED,
        /** The caller or an operator has cancelled the line's key. Nothing was paid, and no file can pay it. */
        WITHDRAWN,
        /** The line was rejected when it was checked, or later when it was to become a refund. */
        REJECTED,
        /**
         * The line is left out, repeats an existing refund or an earlier line, or was paid another way. {@link LineResult#state} says
         * whether its refund is paid.
         */
        SKIPPED;

        /** Maps a value of {@code refund_jobs.batch_status} ({@link BatchRefunds}). */
        static Outcome of(String status) {
            return switch (status) {
                case "succeeded" -> PAID;
                case "paid_another_way" -> SKIPPED;
                case "failed", "returned" -> FAILED;
                case "cancelled" -> CANCELLED;
                case BatchRefunds.WITHDRAWN -> WITHDRAWN;
                case BatchRefunds.PENDING -> WAITING;
                default -> needsPerson(WaitsFor.of(status)) ? NEEDS_PERSON : WAITING;
            };
        }

        private static boolean needsPerson(WaitsFor wait) {
            return switch (wait) {
                case WaitsFor.Review review -> true;
                case WaitsFor.Held(HoldReason hold) -> hold == HoldReason.APPROVAL;
                case WaitsFor.Simple simple -> WaitsFor.isQueuedForFunds(simple);
                case WaitsFor.Stopped(StopReason reason) -> reason == StopReason.SELLER_DISCONNECTED;
            };
        }
    }
}
