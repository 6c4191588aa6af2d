package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.trust.rules.DatabaseTrust;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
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
    public static PaymentBooks.Refund unsent(long id, long amountMinor, Instant acceptedAt) {
        return new PaymentBooks.Refund(
                id,
                "this",
                amountMinor,
                acceptedAt,
                null,
                RefundState.RUNNING,
                false,
                false,
                false,
                false,
                null,
                false,
                false,
                false,
                null,
                null,
                false,
                false);
    }

    /** What stops a first send at a provider without keys that shows this total, while our records have {@code bookedMinor}. */
    public static BeginAnswer.@Nullable Refused stopByTotal(RefundedTotal total, long bookedMinor) {
        Instant now = Instant.EPOCH;
        var captured = new Money(1_000_000, "TWD");
        var books = new PaymentBooks(
                captured,
                null,
                List.of(unsent(1, 1, now)),
                List.of(),
                List.of(),
                List.of(),
                new PaymentBooks.SummedRefunds(0, bookedMinor),
                PaymentBooks.ReadState.NOT_NEEDED);
        var history = new RefundFacts(
                NextAction.SEND,
                null,
                List.of(),
                null,
                new DatabaseTrust(DatabaseTrust.LossCheck.PASSED, false, null, null, null),
                null,
                null,
                null,
                false);
        return SendRules.findReasonToStop(new SendFacts(
                now,
                Contracts.BY_DIFFERENCE,
                null,
                new SendFacts.Claim(NextAction.SEND, now, now, Instant.MAX, false),
                new SendFacts.Refund(1, history, false, false, false, Set.of(), false),
                new SendFacts.Payment(
                        books,
                        false,
                        SendFacts.RefundWithoutPayment.NONE,
                        new PaymentRead.Described(captured, total))));
    }
}
