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
import org.jspecify.annotations.Nullable;

/** Converts internal results to the plain records that clients read. */
final class ClientResults {

    /** The result code of a run whose key was already used for a different order. */
    private static final String CONFLICT = "operation_key_conflict";

    private ClientResults() {}

    static AcceptResult toClient(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a ->
                new AcceptResult(AcceptResult.ACCEPTED, state(a.refund()), null, null, view(a.refund()));
            case AcceptAnswer.AlreadyAccepted a ->
                new AcceptResult(AcceptResult.ALREADY_ACCEPTED, state(a.refund()), null, null, view(a.refund()));
            case AcceptAnswer.Refused r ->
                new AcceptResult(
                        AcceptResult.REFUSED, stateOf(r.code()), r.code().word(), r.message(), null);
            case AcceptAnswer.Conflict c -> new AcceptResult(AcceptResult.CONFLICT, null, CONFLICT, message(c), null);
        };
    }

    static RefundView view(RefundStatus status) {
        return new RefundView(
                status.state().word(),
                status.state().isClosed() ? null : status.nextAction().word(),
                status.attempt().number(),
                status.reason(),
                status.providerRefundId());
    }

    /** False if the result shows that there is nothing to claim. */
    static boolean callMayFollow(AcceptAnswer answer) {
        if (answer instanceof AcceptAnswer.Refused refused) {
            return !refused.code().isStored() && refused.code() != RefusalCode.NOT_FOUND;
        }
        RefundStatus refund = accepted(answer);
        return refund == null || refund.dueIn() != null;
    }

    static boolean callMayFollow(CancelAnswer answer) {
        return switch (answer) {
            case CancelAnswer.Cancelled c -> c.status().dueIn() != null;
            case CancelAnswer.AlreadyBegun a -> a.status().dueIn() != null;
            case CancelAnswer.Closed c -> c.status().dueIn() != null;
            case CancelAnswer.InProgress i -> true;
            case CancelAnswer.SignatureInvalid s -> true;
            case CancelAnswer.NotFound n -> false;
        };
    }

    /** Whether the requested refund has a row. */
    static boolean isStored(AcceptAnswer answer) {
        return answer instanceof AcceptAnswer.Refused refused
                ? refused.code().isStored()
                : !(answer instanceof AcceptAnswer.Conflict);
    }

    /** The refund that was accepted, now or before; else null. */
    static @Nullable RefundStatus accepted(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a -> a.refund();
            case AcceptAnswer.AlreadyAccepted a -> a.refund();
            case AcceptAnswer.Refused r -> null;
            case AcceptAnswer.Conflict c -> null;
        };
    }

    /** The result of a run that has no refund to process. */
    static RefundResult nothingToDo(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a -> outcome(a.refund());
            case AcceptAnswer.AlreadyAccepted a -> outcome(a.refund());
            case AcceptAnswer.Refused r ->
                new RefundResult(endedAs(r.code()), null, r.code().word());
            case AcceptAnswer.Conflict c -> new RefundResult(RefundResult.CONFLICT, null, CONFLICT);
        };
    }

    static CancelResult toClient(CancelAnswer answer) {
        return switch (answer) {
            case CancelAnswer.Cancelled c -> new CancelResult(CancelResult.CANCELLED, state(c.status()), 0);
            case CancelAnswer.AlreadyBegun a -> new CancelResult(CancelResult.ALREADY_BEGUN, state(a.status()), 0);
            case CancelAnswer.InProgress i ->
                new CancelResult(CancelResult.IN_PROGRESS, null, i.retryAfter().toMillis());
            case CancelAnswer.Closed c -> new CancelResult(CancelResult.CLOSED, state(c.status()), 0);
            case CancelAnswer.NotFound n -> new CancelResult(CancelResult.NOT_FOUND, null, 0);
            case CancelAnswer.SignatureInvalid s -> new CancelResult(CancelResult.SIGNATURE_INVALID, null, 0);
        };
    }

    static RefundResult outcome(RefundStatus status) {
        String code = status.state() == RefundState.SUCCEEDED ? null : status.reason();
        return new RefundResult(status.state().word(), status.providerRefundId(), code);
    }

    private static String state(RefundStatus status) {
        return status.state().word();
    }

    private static String endedAs(RefusalCode code) {
        if (code == RefusalCode.NOT_FOUND) {
            return RefundResult.NOT_FOUND;
        }
        return code.isStored() ? RefundState.FAILED.word() : RefundResult.REFUSED;
    }

    private static @Nullable String stateOf(RefusalCode code) {
        return code.isStored() ? RefundState.FAILED.word() : null;
    }

    private static String message(AcceptAnswer.Conflict conflict) {
        return "operation_key was used for another refund before (meaning " + hashPrefix(conflict.storedHash())
                + ", now " + hashPrefix(conflict.givenHash())
                + "): a new decision needs a key of its own";
    }

    private static String hashPrefix(String hash) {
        return hash.substring(0, Math.min(8, hash.length()));
    }
}
