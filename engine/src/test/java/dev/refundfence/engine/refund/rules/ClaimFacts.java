package dev.refundfence.engine.refund.rules;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the facts that the engine would read from the database, for tests of the pure rules. */
public final class ClaimFacts {
    private ClaimFacts() {}

    /** The wait that would be stored with the refund before the last of these claims. */
    public static @Nullable Wait waitBefore(List<RefundFacts.Call> calls) {
        Wait wait = null;
        boolean hasOpenSend = false;
        for (RefundFacts.Call call : calls.subList(0, calls.size() - 1)) {
            hasOpenSend |= call.isSendThatMayHaveArrived();
            wait = Wait.afterCall(wait, call, hasOpenSend);
        }
        return wait;
    }
}
