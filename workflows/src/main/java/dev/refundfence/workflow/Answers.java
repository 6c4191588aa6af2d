package dev.refundfence.workflow;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.AcceptedRefund;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.AcceptResult;
import dev.refundfence.workflow.contract.CancelResult;
import dev.refundfence.workflow.contract.RefundResult;
import org.jspecify.annotations.Nullable;

/** Turns the vocabulary's answers into the plain records that clients read. */
final class Answers {

    /** The code of a run whose order met a key that has another meaning. */
    private static final String CONFLICT = "operation_key_conflict";

    private Answers() {}

    static AcceptResult toClient(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a ->
                new AcceptResult(AcceptResult.ACCEPTED, state(a.refund().status()), null, null, null);
            case AcceptAnswer.AlreadyAccepted a ->
                new AcceptResult(AcceptResult.ALREADY_ACCEPTED, state(a.refund().status()), null, null, null);
            case AcceptAnswer.Refused r ->
                new AcceptResult(
                        AcceptResult.REFUSED, stateOf(r.code()), r.code().word(), r.message(), null);
            case AcceptAnswer.Conflict c -> new AcceptResult(AcceptResult.CONFLICT, null, CONFLICT, message(c), null);
        };
    }

    /** The stored refund that an answer leaves something to do for; null if none is stored, or another than was asked for. */
    static @Nullable AcceptedRefund stored(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a -> a.refund();
            case AcceptAnswer.AlreadyAccepted a -> a.refund();
            case AcceptAnswer.Refused r -> r.told();
            case AcceptAnswer.Conflict c -> null;
        };
    }

    /** How a run ends that has nothing to carry out. */
    static RefundResult nothingToDo(AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted a -> outcome(a.refund().status());
            case AcceptAnswer.AlreadyAccepted a -> outcome(a.refund().status());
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
        return "operation_key was used for another refund before (meaning " + start(conflict.storedHash())
                + ", now " + start(conflict.givenHash())
                + "): a new decision needs a key of its own";
    }

    private static String start(String hash) {
        return hash.substring(0, Math.min(8, hash.length()));
    }
}
