package dev.refundfence.app.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.StalledWorker;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.evidence.CallResults;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.FencedWrites;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.services.StackCaller;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * The story of docs/explanation/fencing.md. The test is a worker that stalls: it runs the application's own transactions, outside
 * Temporal, because Temporal usually drops a stalled worker's task before that worker reaches the fence.
 */
@EndToEndTest
class LateWorkerIT {
    private static final Money AMOUNT = new Money(3_000, "EUR");

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, StackCaller.NAME);

    private static final RefundProbe PROBE = new RefundProbe(SHOP);

    @Autowired
    private RefundIntake intake;

    @Autowired
    private Claims claims;

    @Autowired
    private FencedCalls calls;

    @Autowired
    private FencedWrites writes;

    @Autowired
    private CallResults results;

    @Autowired
    private Providers providers;

    /** A refund that the stalled worker holds. Its payment has the same name, and room for a second refund. */
    private record Held(String name, RefundKey key, Fence fence) {}

    @Test
    void stale_worker_can_store_a_provider_response_but_cannot_complete_the_refund() {
        ProviderGateway ledger = providers.get("ledger");
        Held held = claimed();
        var begun = (BeginCallResult.Begun) readPayment(held).get();
        ProviderGateway.ProviderResult response = ledger.send(begun.send());

        forceTakeoverAndAwaitSuccess(held);
        var result = new CallResult(held.key(), held.fence(), NextAction.SEND, response.outcome(), response.response());

        assertThat(results.store(result)).isEqualTo(StoreOutcome.LATE);
        assertThat(writes.write(held.fence(), Verdict.COMPLETE).result()).isEqualTo(WriteResult.Status.SUPERSEDED);
        isPaidAndBookedOnce(held);
    }

    @Test
    void worker_stalled_before_send_cannot_send() {
        Held held = claimed();
        Supplier<BeginCallResult> beginSend = readPayment(held);

        forceTakeoverAndAwaitSuccess(held);

        assertThat(beginSend.get()).isInstanceOf(BeginCallResult.Superseded.class);
        assertThat(writes.write(held.fence(), Verdict.COMPLETE).result()).isEqualTo(WriteResult.Status.SUPERSEDED);
        isPaidAndBookedOnce(held);
    }

    /** Accepts and claims a new refund. */
    private Held claimed() {
        String name = "late-" + UUID.randomUUID().toString().substring(0, 8);
        RefundKey key = new RefundKey(new Caller(StackCaller.NAME), new OperationKey(name));
        SHOP.capture(name, 2 * AMOUNT.minor(), AMOUNT.currency());
        return new Held(
                name, key, new StalledWorker(intake, claims).acceptAndClaim(StackCaller.NAME, name, name, AMOUNT));
    }

    /** Reads the payment at the ledger, as before every send. Returns the worker's next step, which begins the send. */
    private Supplier<BeginCallResult> readPayment(Held held) {
        ProviderGateway ledger = providers.get("ledger");
        FencedCalls.PreparedRead prepared = calls.prepareRead(held.fence());
        PaymentRead read = ledger.readPayment(prepared.query()).read();
        return () -> calls.begin(held.fence(), NextAction.SEND, read, prepared.readVersion(), ledger::render);
    }

    /** Ends the stalled worker's lease, so that the application takes the refund over. */
    private static void forceTakeoverAndAwaitSuccess(Held held) {
        PROBE.loseHolder(held.name());
        SHOP.awaitState(held.name(), "succeeded");
    }

    private static void isPaidAndBookedOnce(Held held) {
        assertThat(SHOP.movedAtLedger(held.name())).containsExactly(AMOUNT.minor());
        assertThat(SHOP.state(held.name())).isEqualTo("succeeded");
        assertThat(SHOP.booked(held.name())).isEqualTo("3000, reserved 0");
    }
}
