package dev.refundfence.engine.fence.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds what the store would read, for tests of the pure rules. */
public final class ClaimFacts {
    private ClaimFacts() {}

    /** The wait that the store has kept before the last of these claims. */
    public static @Nullable Wait waitBefore(List<RefundFacts.Call> calls) {
        Wait wait = null;
        boolean hasOpenSend = false;
        for (RefundFacts.Call call : calls.subList(0, calls.size() - 1)) {
            hasOpenSend |= call.isSendThatMayHaveArrived();
            wait = Wait.afterCall(wait, call, hasOpenSend);
        }
        return wait;
    }

    /** An open refund of a caller. */
    public static PaymentBooks.Refund unsent(long id, long amountMinor) {
        return new PaymentBooks.Refund(
                id,
                "this",
                amountMinor,
                Requester.SHOP,
                0,
                RefundState.RUNNING,
                false,
                false,
                null,
                false,
                false,
                null);
    }
}
