package dev.refundfence.engine.calls;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.Map;

/** Opens the activities' provider call to the tests of other packages, which have no Temporal context. */
public final class WithoutTemporal {

    private WithoutTemporal() {}

    /** Begin-call, the call itself, and storing its result. */
    public static void make(ProviderCall call, Fence fence, NextAction kind) {
        call.make(fence, kind);
    }

    /** Makes the account's due lookups and reads, as the dispatcher does, until none is due or the provider turns us away. */
    public static void lookupDue(OutflowCalls calls, Transactions transactions, String provider, String account) {

        for (int round = 0; round < 100; round++) {
            List<Long> due = new Rows(transactions).dueOutflows(provider, account);
            List<Map.Entry<String, String>> reads = new Rows(transactions).dueReads(provider, account);
            if ((due.isEmpty() && reads.isEmpty())
                    || reads.stream()
                            .anyMatch(it -> calls.readPaymentIfDueAndGetPause(provider, it.getKey(), it.getValue())
                                    .isPositive())
                    || due.stream().anyMatch(id -> calls.lookUp(provider, id).isPositive())) {
                return;
            }
        }
        throw new AssertionError("an outflow is still due after a hundred lookups");
    }
}
