package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.batch.LineResult.Outcome.CANCELLED;
import static dev.refundfence.engine.batch.LineResult.Outcome.NEEDS_PERSON;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.provider.ReviewReason.INSUFFICIENT_BALANCE;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.scenarios.DashboardProvider;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch's result says what was paid, also at providers that answer late or queue refunds. */
@Tag("service")
@Tag("slow")
class BatchProviderKindsTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    // As at Adyen.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refund_declined_for_lack_of_funds_is_not_retried_if_its_batch_was_cancelled(boolean isCancelled) {
        shop.sendTo(shop.provider, BatchFixture.CONTRACT.with(LookupPromise.NONE));
        long id = shop.approved(tickets(1));
        answerNext(new ProviderOutcome.Pending("pr-1", "received"));
        shop.runAndSend();
        if (isCancelled) {
            shop.batches.cancel(id, ANN, null);
        }
        shop.store.storeWebhook(shop.job("k-1"), new ProviderOutcome.Failed("pr-1", "low", INSUFFICIENT_BALANCE), true);
        shop.runAndSend();
        assertThat(shop.outcomes(id)).containsOnly(entry(isCancelled ? CANCELLED : NEEDS_PERSON, 1));

        topUp();

        assertThat(shop.sends()).isEqualTo(isCancelled ? 1 : 2);
        assertThat(shop.lines(id)).extracting(LineResult::outcome).containsExactly(isCancelled ? CANCELLED : PAID);
    }

    // As at Mollie.
    @Test
    void cancelling_batch_does_not_cancel_refund_pending_at_provider() {
        long id = shop.approved(tickets(2));
        shop.runWithoutSends();
        var queued = new ArrayList<SendRequest>();
        shop.provider.onNextCall(send -> {
            queued.add(send);
            return response(new ProviderOutcome.Pending("re-" + send.providerKey(), "queued", true));
        });
        shop.finish(shop.store.claim(shop.job("k-1")));
        shop.batches.cancel(id, ANN, null);
        shop.runWithoutSends();
        assertThat(shop.outcomes(id)).containsOnly(entry(NEEDS_PERSON, 1), entry(CANCELLED, 1));

        queued.forEach(shop.provider::carryOut);
        topUp();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1), entry(CANCELLED, 1));
    }

    @Test
    void amount_of_a_full_refund_does_not_grow_after_the_batch_is_approved() {
        var dashboard = new DashboardProvider(ACCOUNT);
        shop.sendTo(dashboard);
        BatchLine.Request all = carrying("all", "order-1", ACCOUNT, null);
        long id = shop.approved(List.of(all));
        shop.engine()
                .registrations
                .register(new ValidPaymentRequest(
                        SHOP, "order-1", all.payment().providerRef(), new Money(25_000, "EUR")));

        shop.runAndSend();
        shop.approved(List.of(line("all", "order-1", null)));
        shop.runAndSend();

        assertThat(dashboard.refunds).extracting(refund -> refund.minor).containsExactly(10_000L);
        assertThat(shop.lines(id)).extracting(LineResult::outcome).containsExactly(PAID);
    }

    private void topUp() {
        shop.controls.reportTopUp(LEDGER, new AuditInfo("ann", "transferred"));
        shop.store.engine.lowBalances.releaseToppedUp(10);
        shop.runAndSend();
    }

    private void answerNext(ProviderOutcome outcome) {
        shop.provider.onNextCall(send -> response(outcome));
    }

    private static ProviderResult response(ProviderOutcome outcome) {
        return new ProviderResult(outcome, new Response(outcome.word(), null, "{}"));
    }
}
