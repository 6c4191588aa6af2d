package dev.refundfence.activity;

import static dev.refundfence.refund.ClaimAnswer.Result.CLOSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.NotFound;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.RefundState;
import dev.refundfence.store.StoreFixture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks that contradict a closed refund, looked up and decided by the real activities. */
@Tag("service")
class LateEvidenceTest {
    static StoreFixture store;
    private final FakeProvider provider = new FakeProvider();
    private final Worker worker = new Worker(store.pool, provider);
    private final Fence first = store.held();
    private final long job = first.jobId();
    private final Succeeded success = StoreFixture.succeeded(first);
    private final Failed bounce = new Failed(success.providerRefundId(), "account_closed");

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void proof_about_a_refund_that_waits_completes_it_without_a_call() {
        send(new Unknown("http_500"));
        store.evidenceArrived(job, success, true);
        assertThat(worker.lookUpAndWrite(store.claimed(job)).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.requests()).hasSize(1);
        assertThat(store.rows.unread(job)).isEmpty();
    }

    @Test
    void hint_about_a_refund_that_waits_is_looked_up_and_not_believed() {
        send(new Unknown("http_500"));
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(new NotFound("by_key"))).isEqualTo("rescheduled");
        assertThat(store.rows.unread(job)).isEmpty();
    }

    @Test
    void provider_that_cannot_be_asked_is_not_called_and_its_proof_decides() {
        send(new Unknown("http_500"));
        provider.cannotLookUp();
        assertThat(lookUp(success)).isEqualTo("rescheduled");
        store.evidenceArrived(job, success, true);
        assertThat(lookUp(bounce)).isEqualTo("completed");
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void return_that_is_reported_and_looked_up_opens_the_balance() {
        send(success);
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(bounce)).isEqualTo("returned");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
    }

    @Test
    void lie_about_a_success_is_looked_up_and_the_success_stands() {
        send(success);
        long lie = store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(success)).isEqualTo("unconfirmed");
        assertThat(store.rows.unread(job)).containsExactly(lie);
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void evidence_that_no_look_up_confirmed_within_the_time_limit_is_given_up() {
        send(success);
        store.evidenceArrived(job, bounce, false);
        store.backdateUnread(job, "25 HOUR");
        assertThat(lookUp(new NotFound("by_id"))).isEqualTo("late_evidence_unconfirmed");
        isAtRestAs("succeeded");
    }

    @Test
    void second_success_under_another_id_is_reported_to_an_operator_and_changes_nothing() {
        send(success);
        store.evidenceArrived(job, new Succeeded("pr-second"), false);
        assertThat(lookUp(success)).isEqualTo("paid_twice");
        isAtRestAs("succeeded");
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(bounce))
                .as("the other one's money is gone: the balance stays closed")
                .isEqualTo("paid_twice");
    }

    @Test
    void second_success_that_was_reported_while_the_send_was_on_its_way_is_not_taken_for_an_echo() {
        succeedsWhileTelling(new Succeeded("pr-second"));
        assertThat(lookUp(success)).isEqualTo("paid_twice");
    }

    @Test
    void return_that_was_reported_while_the_success_was_being_booked_is_looked_up() {
        succeedsWhileTelling(bounce);
        assertThat(lookUp(bounce)).isEqualTo("returned");
    }

    @Test
    void return_that_was_reported_before_a_look_up_which_does_not_know_it_yet_is_looked_up_once_more() {
        send(new Unknown("http_500"));
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(success)).isEqualTo("completed");
        assertThat(lookUp(bounce)).isEqualTo("returned");
    }

    @Test
    void return_beside_a_second_success_opens_the_balance_once_the_second_ones_money_is_proven_to_be_back() {
        send(success);
        store.evidenceArrived(job, new Succeeded("pr-second"), false);
        store.evidenceArrived(job, new Failed("pr-second", "account_closed"), false);
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(bounce)).as("a hint is no proof").isEqualTo("paid_twice");
        store.evidenceArrived(job, new Failed("pr-second", "account_closed"), true);
        store.evidenceArrived(job, bounce, false);
        assertThat(lookUp(bounce)).isEqualTo("returned");
    }

    @Test
    void success_after_a_failure_is_confirmed_for_an_operator_and_books_nothing() {
        send(new Declined("card_gone"));
        store.evidenceArrived(job, success, false);
        assertThat(lookUp(success)).isEqualTo("confirmed");
        isAtRestAs("failed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
    }

    private void send(ProviderOutcome answer) {
        provider.answersNext(order -> reply(answer));
        worker.sendAndWrite(first);
    }

    private void succeedsWhileTelling(ProviderOutcome hint) {
        provider.answersNext(order -> {
            store.evidenceArrived(job, hint, false);
            return reply(success);
        });
        assertThat(worker.sendAndWrite(first).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    /** Makes the look-up that is planned, and returns how its claim ended. */
    private String lookUp(ProviderOutcome answer) {
        assertThat(store.rows.job(job).getNextRunAt()).isNotNull();
        store.rows.isDue(job);
        provider.answersNext(order -> reply(answer));
        Fence fence = store.claimed(job);
        worker.lookUpAndWrite(fence);
        return store.rows.attempt(fence).getEndedAs();
    }

    private void isAtRestAs(String state) {
        assertThat(store.rows.job(job).getState()).isEqualTo(state);
        assertThat(store.rows.unread(job)).isEmpty();
        assertThat(store.claim(job).result()).isEqualTo(CLOSED);
    }

    private static ProviderResult reply(ProviderOutcome outcome) {
        return new ProviderResult(outcome, new Reply("200", null, "{}"));
    }
}
