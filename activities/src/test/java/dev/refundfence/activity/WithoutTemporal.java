package dev.refundfence.activity;

import dev.refundfence.activity.OutflowCalls.Ending;
import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Fence;
import dev.refundfence.store.Rows;
import dev.refundfence.store.database.Transactions;
import java.util.List;

/** Opens the activities' provider call to the tests of other packages, which have no Temporal context. */
public final class WithoutTemporal {

    private WithoutTemporal() {}

    /** Begin-call, the call itself, and storing its result. */
    public static void make(ProviderCall call, Fence fence, NextAction kind) {
        call.make(fence, kind);
    }

    /** Looks the account's due outflows up, as the sweep and the dispatcher do, until none is due or the provider turns us away. */
    public static void lookUpDue(OutflowCalls calls, Transactions transactions, String provider, String account) {
        calls.recheckDisputes();
        for (int round = 0; round < 100; round++) {
            List<Long> due = new Rows(transactions).dueOutflows(provider, account);
            if (due.isEmpty() || due.stream().anyMatch(id -> calls.lookUp(provider, id) == Ending.TURNED_AWAY)) {
                return;
            }
        }
        throw new AssertionError("an outflow is still due after a hundred look-ups");
    }
}
