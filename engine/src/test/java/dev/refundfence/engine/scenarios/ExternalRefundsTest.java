package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.engine.scenarios.DashboardProvider.Refund;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.Fence;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refunds made elsewhere, on a payment of 100.00 EUR. */
@Tag("service")
@Tag("slow")
class ExternalRefundsTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final List<String> asked = new ArrayList<>();
    private ProviderGateway.ProviderResult scripted;
    private boolean losesResponses;

    private final DashboardProvider provider = new DashboardProvider("shop-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderResult find(String id) {
            asked.add(id);
            return scripted == null ? super.find(id) : scripted;
        }

        @Override
        public ProviderResult send(SendRequest send) {
            ProviderResult result = super.send(send);
            return losesResponses ? silence() : result;
        }
    };
    private final OnePayment books = new OnePayment(store, provider);

    @Test
    void dashboard_refund_reduces_balance_until_provider_confirms_it_failed() {
        books.register();
        Refund refund = byHand(3_000);
        assertThat(books.entries()).containsExactly("reported 3000");
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");

        refund.status = Status.FAILED;
        books.tell(provider.event(refund, Form.FULL));
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
        assertThat(books.lookUp()).isFalse();
        assertThat(orphans()).isZero();
    }

    @Test
    void dashboard_refund_reduces_balance_once_its_payment_is_registered() {
        byHand(3_000);
        books.importLine(provider.event(provider.make(null, 500), Form.FULL).refund());
        assertThat(books.lookUp()).isFalse();
        assertThat(orphans()).isEqualTo(2);

        books.register();

        assertThat(books.balance().refundableMinor()).isEqualTo(6_500);
        assertThat(orphans()).isZero();
        assertThat(books.lookUp()).isTrue();
    }

    @Test
    void dashboard_refund_is_recorded_if_webhook_arrives_during_payment_registration() {
        for (int round = 0; round < 15; round++) {
            DashboardProvider other = new DashboardProvider(provider.name + "-" + round);
            OnePayment payment = new OnePayment(store, other);
            ProviderEvent event = other.event(other.make(null, 3_000), Form.FULL);

            Concurrently.<Object>run(List.of(payment::register, () -> payment.inbox.store(payment.source(), event)));

            assertThat(payment.balance().externalMinor()).isEqualTo(3_000);
        }
    }

    @Test
    void ignores_refunds_made_in_a_different_provider_account() {
        books.inbox.store(Reports.webhooks(LEDGER, "before", false), provider.event(provider.make(null, 1), Form.FULL));
        books.register();
        books.inbox.store(Reports.webhooks(LEDGER, "after", false), provider.event(provider.make(null, 1), Form.FULL));

        assertThat(books.entries()).isEmpty();
    }

    @Test
    void webhook_without_payment_id_triggers_lookup_to_find_payment() {
        books.register().tell(provider.event(provider.make(null, 3_000), Form.THIN));

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void our_refund_is_recognized_even_if_webhook_omits_idempotency_key() {
        losesResponses = true;
        long job = books.register().accept(3_000);
        books.turn(job);
        books.tell(provider.event(provider.refunds.getFirst(), Form.WITHOUT_KEY));

        books.lookUp();

        assertThat(books.entries()).isEmpty();
        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.NO_CALL);
        assertThat(store.rows.observations(job)).containsExactly("event null succeeded", "lookup null succeeded");
        books.turn(job);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void refund_is_sent_despite_earlier_much_smaller_dashboard_refund() {
        books.register();
        byHand(3_000);
        books.lookUp();

        books.turn(books.accept(7_000));

        assertThat(books.balance().refundedMinor()).isEqualTo(7_000);
    }

    @Test
    void operators_cannot_mark_a_refund_as_paid_by_citing_an_unrelated_dashboard_refund() {
        long job = books.register().accept(3_000);
        Refund same = byHand(3_000);
        Refund larger = byHand(4_000);
        var foreign = new ReportedRefund("re-foreign", List.of("other"), new Money(3_000, "EUR"), Status.SUCCEEDED);
        books.lookUp();
        books.tell(ProviderEvent.changed("thin", "re-foreign"));
        scripted = ProviderGateway.ProviderResult.fromFoundRefund(
                "re-foreign",
                new ProviderEvent(
                        "",
                        new ProviderEvent.RefundRef(null, "re-foreign"),
                        send -> foreign.outcome(),
                        new Response("OK", null, "{}"),
                        foreign));
        books.lookUp();
        books.turn(job);

        assertThat(obstacle(confirm(job, "re-foreign"))).isEqualTo(Obstacle.PROVIDER_REFUND_ID_TAKEN);
        assertThat(obstacle(confirm(job, larger.id))).isEqualTo(Obstacle.MOVED_MINOR_INVALID);
        assertThat(confirm(job, same.id)).isInstanceOf(ResolutionResult.Applied.class);
        assertThat(books.entries()).containsExactly("confirmed 4000");
        assertThat(books.balance().refundableMinor()).isEqualTo(3_000);
    }

    @Test
    void operators_cannot_mark_a_refund_as_paid_by_citing_an_unrelated_unconfirmed_refund() {
        long job = books.register().accept(500);
        byHand(500);
        books.lookUp();
        books.turn(job);
        books.tell(provider.event(new Refund("re-large", null, 9_000), Form.FULL));
        books.lookUp();
        books.aDayPasses();
        books.lookUp();
        books.importLine(new ReportedRefund("re-other", List.of("a", "b"), new Money(500, "EUR"), Status.SUCCEEDED));

        assertThat(obstacle(confirm(job, "re-large"))).isEqualTo(Obstacle.MOVED_MINOR_INVALID);
        assertThat(obstacle(confirm(job, "re-other"))).isEqualTo(Obstacle.PROVIDER_REFUND_ID_TAKEN);
        assertThat(books.entries()).containsExactly("reported 9000", "confirmed 500");
    }

    @Test
    void second_refund_under_same_idempotency_key_alerts_operator() {
        books.turn(books.register().accept(6_000));
        books.tell(provider.event(provider.make(provider.refunds.getFirst().key, 6_000), Form.WITHOUT_KEY));

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 6000");
        assertThat(books.cases()).containsExactlyInAnyOrder("paid_twice", "exceeds_captured");
    }

    /** It once did, and with hundreds of refunds those reads delayed every response, so that more webhooks came first. */
    @Test
    void early_webhook_about_our_refund_causes_no_extra_lookup() {
        long first = books.register().accept(3_000);
        losesResponses = true;
        books.turn(first);
        losesResponses = false;

        Refund sent = provider.refunds.getFirst();
        books.tell(provider.event(sent, Form.FULL));

        assertThat(store.rows.outflow(sent.id).getState()).isEqualTo(OutflowState.REPORTED);
        assertThat(store.rows.paymentOf(first).getOnlyOrdinaryRefunds()).isTrue();
        books.turn(books.accept(2_000));
        books.turn(first);
        assertThat(store.rows.paymentOf(first).getRefundedMinor()).isEqualTo(5_000);
        assertThat(books.balance().refundableMinor()).isEqualTo(5_000);
    }

    @Test
    void refund_is_rechecked_if_a_failure_webhook_arrives_before_the_success_response() {
        Fence fence = store.newClaim();
        String id = "pr-" + fence.jobId();
        Reports.hint(store, new ReportedRefund(id, List.of(), null, Status.FAILED));

        store.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));

        assertThat(store.rows.outflow(id).getHint()).isEqualTo(ReportedRefund.Status.FAILED);
        assertThat(store.rows.outflow(id).getNextLookupAt()).isNotNull();
    }

    private Refund byHand(long minor) {
        Refund refund = provider.make(null, minor);
        books.tell(provider.event(refund, Form.FULL));
        return refund;
    }

    private ResolutionResult confirm(long job, String id) {
        return books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Proposal.Details.forConfirmSucceeded(id, null));
    }

    private long orphans() {
        return store.engine.reviews.orphans(0, 100).items().stream()
                .filter(orphan -> orphan.account().equals(provider.name))
                .count();
    }

    private static Obstacle obstacle(ResolutionResult answer) {
        return ((ResolutionResult.Rejected) answer).obstacle();
    }
}
