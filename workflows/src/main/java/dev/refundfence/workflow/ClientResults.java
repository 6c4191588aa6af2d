package dev.refundfence.workflow;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts internal results to the plain records that clients read. */
final class ClientResults {

    /** The code for a request whose operation key was already used for a different refund. */
    private static final String KEY_CONFLICT_CODE = "operation_key_conflict";

    private static final Pattern HTTP_FIELD_NAME = Pattern.compile(
            "\\b(operation_key|payment_id|amount_minor|captured_minor|provider_account"
                    + "|seen_refundable_minor|provider_payment_id|provider_refund_id|earlier_refunds|refunded_at|provider_fields)\\b");
    private static final Pattern NEXT_WORD = Pattern.compile("_([a-z])");

    private ClientResults() {}

    static AcceptResult toAcceptResult(IntakeResult intake) {
        if (intake instanceof IntakeResult.Rejected rejected) {
            return new AcceptResult(
                    AcceptResult.REJECTED,
                    isStored(intake) ? RefundState.FAILED.word() : null,
                    rejected.code().word(),
                    withWorkflowFieldNames(rejected.message()),
                    rejected.refundableMinor());
        }
        if (intake instanceof IntakeResult.Conflict conflict) {
            return new AcceptResult(
                    AcceptResult.CONFLICT, null, KEY_CONFLICT_CODE, withWorkflowFieldNames(conflict.message()), null);
        }
        if (intake instanceof IntakeResult.Accepted accepted) {
            return new AcceptResult(
                    AcceptResult.ACCEPTED, accepted.refund().state().word(), null, null, null);
        }
        RefundStatus existing = ((IntakeResult.AlreadyAccepted) intake).refund();
        return new AcceptResult(AcceptResult.ALREADY_ACCEPTED, existing.state().word(), null, null, null);
    }

    static RefundView toView(RefundStatus status) {
        return new RefundView(
                status.state().word(),
                status.state().isClosed() ? null : status.nextAction().word(),
                status.attempt().number(),
                status.waitsFor(),
                status.reason(),
                status.providerRefundId());
    }

    /** Whether a refund is stored for the request. A request that exceeds the refundable balance is stored too, as a failed refund. */
    static boolean isStored(IntakeResult intake) {
        return intake instanceof IntakeResult.Rejected rejected
                ? rejected.code().isStoredAsFailedRefund()
                : !(intake instanceof IntakeResult.Conflict);
    }

    /** Builds the workflow's result for a refund in a final state. {@code rejection} is null unless this run's request was rejected. */
    static RefundResult toResult(
            RefundKey key, RefundStatus refund, @Nullable AcceptResult rejection, @Nullable String deskUrl) {
        boolean isPaid = refund.state() == RefundState.SUCCEEDED;
        Money requested = refund.amount();
        Money moved = Objects.requireNonNullElse(refund.moved(), requested);
        return new RefundResult(
                refund.state().word(),
                isPaid
                        ? moved + " was refunded at " + refund.provider()
                        : Objects.requireNonNullElse(
                                rejection == null ? null : rejection.message(), describeUnpaid(refund)),
                key.operationKey().value(),
                refund.paymentId(),
                requested.minor(),
                requested.currency(),
                isPaid ? moved.minor() : null,
                isPaid && !moved.currency().equals(requested.currency()) ? moved.currency() : null,
                refund.providerRefundId(),
                isPaid ? null : refund.reason(),
                isPaid || rejection == null ? null : rejection.refundableMinor(),
                deskUrl);
    }

    private static String describeUnpaid(RefundStatus refund) {
        if (refund.state() == RefundState.PAID_ANOTHER_WAY) {
            return "the customer was refunded another way, so do not request this refund of " + refund.amount()
                    + " again";
        }
        return refund.amount()
                + (refund.state() == RefundState.RETURNED
                        ? " was returned by the customer's bank"
                        : " was not refunded by this request");
    }

    /**
     * Converts the HTTP API's field names in a message, such as {@code amount_minor}, to the workflow's names, such as {@code amountMinor}.
     */
    private static String withWorkflowFieldNames(String message) {
        return HTTP_FIELD_NAME
                .matcher(message)
                .replaceAll(name -> NEXT_WORD
                        .matcher(name.group())
                        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT)));
    }
}
