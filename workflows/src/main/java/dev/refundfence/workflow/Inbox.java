package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.step;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Workflow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What others ask of a run (orders, cancels, wake-up calls), and what that means for its next claim. */
final class Inbox {
    private static final RefundOrder UNREADABLE = RefundOrder.stored("", "");

    private final RefundOrder own;
    private final OperatorView view;
    // Null in a run that was started with only the name of a stored refund.
    private final @Nullable CompletablePromise<AcceptAnswer> ownAnswer;

    private boolean woken;
    private boolean cancelled;
    private boolean callerWaits;
    // One acceptance may answer several updates, and only the first hears "accepted".
    private boolean isFirstTold;
    private int accepting;

    Inbox(RefundOrder own, OperatorView view) {
        this.own = own;
        this.view = view;
        this.ownAnswer = RefundOrders.storedKey(own) == null ? Workflow.newPromise() : null;
    }

    /** An order that is missing or cannot be read arrives as null. An exception over it would block the run for good. */
    static RefundOrder orUnreadable(@Nullable RefundOrder order) {
        return Objects.requireNonNullElse(order, UNREADABLE);
    }

    /** An order that only names this run's refund. */
    RefundOrder name() {
        return RefundOrder.stored(own.scope(), own.operationKey());
    }

    /** Stores the order that started the run, if there is one. Returns the run's result if that leaves nothing to do; else null. */
    @Nullable
    RefundResult acceptOwnOrder() {
        if (ownAnswer == null) {
            return null;
        }
        ownAnswer.complete(store(own));
        // Another order under this key may be the one that is stored, by an update or over HTTP.
        return isEmpty() || RefundOrders.storedKey(name()) == null ? Answers.nothingToDo(ownAnswer.get()) : null;
    }

    AcceptAnswer accept(RefundOrder order) {
        AcceptAnswer answer = ownAnswer != null && order.equals(own) ? ownAnswer.get() : store(order);
        if (answer instanceof AcceptAnswer.Accepted first) {
            answer = isFirstTold ? new AcceptAnswer.AlreadyAccepted(first.refund()) : first;
            isFirstTold = true;
        }
        callerWaits |= Answers.callMayFollow(answer);
        return answer;
    }

    private AcceptAnswer store(RefundOrder order) {
        if (order.equals(UNREADABLE)) {
            return new AcceptAnswer.Refused(
                    RefusalCode.BODY_INVALID,
                    "the order must be a JSON object with the fields and types of RefundOrder");
        }
        accepting++;
        try {
            AcceptAnswer answer = step("accept " + RefundOrders.words(order)).accept(order);
            woken |= Answers.isStored(answer);
            view.accepted(answer);
            return answer;
        } finally {
            accepting--;
        }
    }

    CancelAnswer cancel(@Nullable String signature) {
        // A cancel that overtook an acceptance would find nothing, and the refund would be sent.
        Workflow.await(() -> accepting == 0 && (ownAnswer == null || ownAnswer.isCompleted()));
        CancelAnswer answer = step("cancel " + RefundOrders.words(name())).cancel(name().signed(signature));
        if (answer instanceof CancelAnswer.Cancelled done) {
            view.know(done.status(), "claim");
            cancelled = true;
            woken = true;
        }
        callerWaits = Answers.callMayFollow(answer);
        return answer;
    }

    void wake() {
        woken = true;
    }

    boolean isWoken() {
        return woken;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** Waits until all updates are answered. Returns whether nobody has said since the last claim that the row has changed. */
    boolean isEmpty() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        return !woken;
    }

    /** Lets all updates finish, so that the claim sees what they did. Returns whether an answer waits for the end of this workflow task. */
    boolean drain() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        boolean waits = callerWaits;
        callerWaits = false;
        woken = false;
        cancelled = false;
        return waits;
    }
}
