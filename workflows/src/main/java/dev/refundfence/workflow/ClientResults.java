package dev.refundfence.workflow;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts internal results to the plain records that clients read. */
public final class ClientResults {

    /** The code for a request whose operation key was already used for a different refund. */
    private static final String KEY_CONFLICT_CODE = "operation_key_conflict";

    private static final Map<Class<? extends CancelAnswer>, String> CANCEL_ANSWER_NAMES = Map.of(
            CancelAnswer.Cancelled.class, CancelResult.CANCELLED,
            CancelAnswer.AlreadyBegun.class, CancelResult.ALREADY_BEGUN,
            CancelAnswer.InProgress.class, CancelResult.IN_PROGRESS,
            CancelAnswer.Closed.class, CancelResult.CLOSED,
            CancelAnswer.NotFound.class, CancelResult.NOT_FOUND,
            CancelAnswer.SignatureInvalid.class, CancelResult.SIGNATURE_INVALID);

    private ClientResults() {}

    public static AcceptResult toClient(AcceptAnswer answer) {
        if (answer instanceof AcceptAnswer.Refused refused) {
            return new AcceptResult(
                    AcceptResult.REFUSED,
                    stateAfterRefusal(refused.code()),
                    refused.code().word(),
                    refused.message());
        }
        if (answer instanceof AcceptAnswer.Conflict) {
            return new AcceptResult(AcceptResult.CONFLICT, null, KEY_CONFLICT_CODE, AcceptAnswer.Conflict.MESSAGE);
        }
        return new AcceptResult(
                answer instanceof AcceptAnswer.Accepted ? AcceptResult.ACCEPTED : AcceptResult.ALREADY_ACCEPTED,
                stateName(Objects.requireNonNull(acceptedRefund(answer))),
                null,
                null);
    }

    static RefundView toView(RefundStatus status) {
        return new RefundView(
                status.state().word(),
                status.state().isClosed() ? null : status.nextAction().word(),
                status.attempt().number(),
                status.reason(),
                status.providerRefundId());
    }

    /** Whether the workflow may go on to call the provider; false if the refund has ended, is on hold or is in review. */
    static boolean providerCallMayFollow(AcceptAnswer answer) {
        if (answer instanceof AcceptAnswer.Refused refused) {
            return !refused.code().isStoredAsFailedRefund();
        }
        RefundStatus refund = acceptedRefund(answer);
        return refund == null || refund.dueIn() != null;
    }

    static boolean providerCallMayFollow(CancelAnswer answer) {
        RefundStatus refund = statusOrNull(answer);
        return refund == null ? !(answer instanceof CancelAnswer.NotFound) : refund.dueIn() != null;
    }

    private static @Nullable RefundStatus statusOrNull(CancelAnswer answer) {
        if (answer instanceof CancelAnswer.Cancelled cancelled) {
            return cancelled.status();
        }
        if (answer instanceof CancelAnswer.AlreadyBegun begun) {
            return begun.status();
        }
        return answer instanceof CancelAnswer.Closed closed ? closed.status() : null;
    }

    static boolean isRequestStoredAsRefund(AcceptAnswer answer) {
        return answer instanceof AcceptAnswer.Refused refused
                ? refused.code().isStoredAsFailedRefund()
                : !(answer instanceof AcceptAnswer.Conflict);
    }

    /** The refund that this or an earlier request stored; null after a refusal or a conflict. */
    static @Nullable RefundStatus acceptedRefund(AcceptAnswer answer) {
        if (answer instanceof AcceptAnswer.Accepted now) {
            return now.refund();
        }
        return answer instanceof AcceptAnswer.AlreadyAccepted before ? before.refund() : null;
    }

    /** The workflow's result if it ends right after accepting, usually because the request was refused or conflicts with another. */
    static RefundResult resultWithoutProcessing(AcceptAnswer answer) {
        if (answer instanceof AcceptAnswer.Refused refused) {
            String state = Objects.requireNonNullElse(stateAfterRefusal(refused.code()), RefundResult.REFUSED);
            return new RefundResult(state, null, refused.code().word());
        }
        RefundStatus refund = acceptedRefund(answer);
        return refund == null ? new RefundResult(RefundResult.CONFLICT, null, KEY_CONFLICT_CODE) : toResult(refund);
    }

    public static CancelResult toClient(CancelAnswer answer) {
        RefundStatus refund = statusOrNull(answer);
        return new CancelResult(
                Objects.requireNonNull(CANCEL_ANSWER_NAMES.get(answer.getClass())),
                refund == null ? null : stateName(refund),
                answer instanceof CancelAnswer.InProgress busy
                        ? busy.retryAfter().toMillis()
                        : 0);
    }

    static RefundResult toResult(RefundStatus status) {
        String code = status.state() == RefundState.SUCCEEDED ? null : status.reason();
        return new RefundResult(status.state().word(), status.providerRefundId(), code);
    }

    private static String stateName(RefundStatus status) {
        return status.state().word();
    }

    private static @Nullable String stateAfterRefusal(RefusalCode code) {
        return code.isStoredAsFailedRefund() ? RefundState.FAILED.word() : null;
    }
}
