package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.worker.OutflowCalls;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.WithoutTemporal;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks that contradict a closed refund, looked up and decided by the real activities. */
@Tag("service")
@Tag("slow")
class LateEvidenceTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final Worker worker = new Worker(store.pool, provider);
    private final Fence first = store.newClaim();
    private final long job = first.jobId();
    private final String payment = store.rows.job(job).getPaymentId();
    private final Succeeded success = StoreFixture.succeeded(first);
    private final Failed failure = new Failed(success.providerRefundId(), "account_closed");

    @Test
    void trusted_webhook_completes_refund_without_provider_call() {
        send(new Unknown("http_500"));
        store.storeWebhook(job, success, true);
        assertThat(worker.lookUpAndWrite(store.claimed(job)).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.requests()).hasSize(1);
        assertThat(store.rows.unread(job)).isEmpty();
    }

    @Test
    void untrusted_webhook_is_verified_by_lookup() {
        send(new Unknown("http_500"));
        store.storeWebhook(job, failure, false);
        assertThat(lookUp(new NotFound("by_key"))).isEqualTo("rescheduled");
        assertThat(store.rows.unread(job)).isEmpty();
    }

    @Test
    void trusted_webhook_completes_refund_when_provider_has_no_lookup() {
        send(new Unknown("http_500"));
        provider.cannotLookUp();
        assertThat(lookUp(success)).isEqualTo("rescheduled");
        store.storeWebhook(job, success, true);
        assertThat(lookUp(failure)).isEqualTo("completed");
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void balance_is_restored_when_the_provider_confirms_that_the_bank_returned_a_refund() {
        send(success);
        store.storeWebhook(job, failure, false);

        assertThat(lookUpOutflow(failure)).isEqualTo("returned");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
    }

    @Test
    void operator_is_alerted_if_lookups_contradict_failure_webhook_for_a_day() {
        send(success);
        store.storeWebhook(job, failure, false);
        assertThat(lookUpOutflow(success)).isEqualTo("succeeded");
        assertThat(store.rows.openCases(payment)).isEmpty();

        store.rows.backdateHints(payment, "25 HOUR");

        assertThat(lookUpOutflow(success)).isEqualTo("succeeded");
        assertThat(store.rows.openCases(payment)).containsExactly("report_unconfirmed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void refund_made_outside_this_service_reduces_the_balance_even_while_ours_is_being_sent() {
        succeedsWhileTelling(new Succeeded("second-" + job));

        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
        assertThat(store.rows.outflow("second-" + job).getNextLookupAt()).isNotNull();
    }

    @Test
    void failure_webhook_arriving_before_success_response_is_verified_with_provider() {
        succeedsWhileTelling(failure);

        assertThat(lookUpOutflow(failure)).isEqualTo("returned");
    }

    @Test
    void failure_webhook_is_checked_again_even_if_the_first_lookup_shows_success() {
        send(new Unknown("http_500"));
        store.storeWebhook(job, failure, false);

        assertThat(lookUp(success)).isEqualTo("completed");
        assertThat(lookUpOutflow(failure)).isEqualTo("returned");
    }

    @Test
    void operator_is_alerted_if_declined_refund_later_succeeds() {
        send(new Declined("card_gone"));
        store.storeWebhook(job, success, false);

        assertThat(lookUpOutflow(success)).isEqualTo("failed");
        assertThat(store.rows.openCases(payment)).containsExactly("succeeded_after_failed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
    }

    private void send(ProviderOutcome answer) {
        provider.onNextCall(send -> response(answer));
        worker.sendAndWrite(first);
    }

    private void succeedsWhileTelling(ProviderOutcome hint) {
        provider.onNextCall(send -> {
            store.storeWebhook(job, hint, false);
            return response(success);
        });
        assertThat(worker.sendAndWrite(first).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    /** Makes the lookup that is planned, and returns how its claim ended. */
    private String lookUp(ProviderOutcome answer) {
        assertThat(store.rows.job(job).getNextRunAt()).isNotNull();
        store.rows.makeDue(job);
        provider.onNextCall(send -> response(answer));
        Fence fence = store.claimed(job);
        worker.lookUpAndWrite(fence);
        return LowerCaseEnum.wordOrNull(store.rows.attempt(fence).getEndedAs());
    }

    /** Makes the planned lookup of the refund's outflow, and returns the refund's state. */
    private String lookUpOutflow(ProviderOutcome answer) {
        assertThat(store.rows.outflow(success.providerRefundId()).getNextLookupAt())
                .isNotNull();
        store.rows.execute("UPDATE outflows SET next_lookup_at = IF(job_id = " + job + ", UTC_TIMESTAMP(6), NULL)");
        provider.onNextCall(send -> response(answer));
        OutflowCalls calls = store.engine(provider).outflowCalls;
        WithoutTemporal.lookupDue(calls, store.transactions, StoreFixture.LEDGER, StoreFixture.ACCOUNT);
        return store.rows.job(job).getState().word();
    }

    private static ProviderResult response(ProviderOutcome outcome) {
        return new ProviderResult(outcome, new Response("200", null, "{}"));
    }
}
