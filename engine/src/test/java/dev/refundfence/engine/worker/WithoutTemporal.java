package dev.refundfence.engine.worker;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.Map;

/** Lets tests in other packages make provider calls without Temporal. */
public final class WithoutTemporal {

    private WithoutTemporal() {}

    /** Runs begin-call, calls the provider, and stores the result. */
    public static void make(ProviderCall call, Fence fence, NextAction kind) {
        call.make(fence, kind);
    }

    /** Runs the account's due lookups and payment reads as the dispatcher does, until none is due or the provider requires a pause. */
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
