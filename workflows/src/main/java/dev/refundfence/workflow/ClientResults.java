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

    static AcceptResult toAcceptResult(IntakeResult answer) {
        if (answer instanceof IntakeResult.Rejected rejected) {
            return new AcceptResult(
                    AcceptResult.REJECTED,
                    isStored(answer) ? RefundState.FAILED.word() : null,
                    rejected.code().word(),
                    withWorkflowFieldNames(rejected.message()),
                    rejected.refundableMinor());
        }
        if (answer instanceof IntakeResult.Conflict conflict) {
            return new AcceptResult(
                    AcceptResult.CONFLICT, null, KEY_CONFLICT_CODE, withWorkflowFieldNames(conflict.message()), null);
        }
        if (answer instanceof IntakeResult.Accepted accepted) {
            return new AcceptResult(
                    AcceptResult.ACCEPTED, accepted.refund().state().word(), null, null, null);
        }
        RefundStatus storedBefore = ((IntakeResult.AlreadyAccepted) answer).refund();
        return new AcceptResult(
                AcceptResult.ALREADY_ACCEPTED, storedBefore.state().word(), null, null, null);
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

    /** Whether the request has a refund in the database. One that exceeds what is left is stored as a failed refund. */
    static boolean isStored(IntakeResult answer) {
        return answer instanceof IntakeResult.Rejected rejected
                ? rejected.code().isStoredAsFailedRefund()
                : !(answer instanceof IntakeResult.Conflict);
    }

    /** The result of a closed refund. {@code rejection} says why its request was rejected; null if this run saw no rejection. */
    static RefundResult toResult(
            RefundKey key, RefundStatus refund, @Nullable AcceptResult rejection, @Nullable String deskUrl) {
        boolean isPaid = refund.state() == RefundState.SUCCEEDED;
        Money requested = refund.amount();
        Money moved = Objects.requireNonNullElse(refund.moved(), requested);
        return new RefundResult(
                refund.state().word(),
                isPaid
                        ? moved + " was refunded at " + refund.provider()
                        : Objects.requireNonNullElse(rejection == null ? null : rejection.message(), whyUnpaid(refund)),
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

    private static String whyUnpaid(RefundStatus refund) {
        if (refund.state() == RefundState.PAID_ANOTHER_WAY) {
            return "the customer was paid another way, so do not request these " + refund.amount() + " again";
        }
        return refund.amount()
                + (refund.state() == RefundState.RETURNED
                        ? " came back from the customer's bank"
                        : " was not refunded under this key");
    }

    /** Messages name fields as the HTTP API does, such as {@code amount_minor}. The workflow's field is {@code amountMinor}. */
    private static String withWorkflowFieldNames(String message) {
        return HTTP_FIELD_NAME
                .matcher(message)
                .replaceAll(name -> NEXT_WORD
                        .matcher(name.group())
                        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT)));
    }
}
