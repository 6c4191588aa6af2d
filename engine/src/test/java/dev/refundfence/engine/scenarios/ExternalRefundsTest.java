package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.review.Reviews;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refunds made elsewhere, on a payment of 100.00 EUR. */
@Tag("service")
@Tag("slow")
class ExternalRefundsTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static StoreFixture store;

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

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void a_hint_closes_the_balance_at_once_and_only_a_lookup_opens_it() {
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
    void a_refund_of_another_payment_is_an_orphan_without_a_lookup_until_that_payment_is_registered() {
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
    void a_hint_and_the_registration_at_the_same_moment_find_each_other() {
        for (int round = 0; round < 15; round++) {
            DashboardProvider other = new DashboardProvider(provider.name + "-" + round);
            OnePayment payment = new OnePayment(store, other);
            ProviderEvent event = other.event(other.make(null, 3_000), Form.FULL);

            Together.<Object>run(List.of(payment::register, () -> payment.inbox.store(payment.source(), event)));

            assertThat(payment.balance().externalMinor()).isEqualTo(3_000);
        }
    }

    @Test
    void the_same_payment_id_at_another_account_is_another_payment() {
        books.inbox.store(Reports.webhooks(LEDGER, "before", false), provider.event(provider.make(null, 1), Form.FULL));
        books.register();
        books.inbox.store(Reports.webhooks(LEDGER, "after", false), provider.event(provider.make(null, 1), Form.FULL));

        assertThat(books.entries()).isEmpty();
    }

    @Test
    void a_thin_event_is_looked_up_for_its_payment() {
        books.register().tell(provider.event(provider.make(null, 3_000), Form.THIN));

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void a_line_without_our_key_answers_our_lost_response_and_is_not_booked_as_theirs() {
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
    void another_amount_that_is_asked_for_afterwards_is_sent() {
        books.register();
        byHand(3_000);
        books.lookUp();

        books.turn(books.accept(7_000));

        assertThat(books.balance().refundedMinor()).isEqualTo(7_000);
    }

    @Test
    void an_operator_can_book_an_outside_refund_as_ours_only_in_full_and_on_its_own_payment() {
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
    void the_same_holds_for_an_outside_refund_that_no_lookup_has_confirmed() {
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
    void a_second_refund_under_our_key_stays_counted_and_is_a_case() {
        books.turn(books.register().accept(6_000));
        books.tell(provider.event(provider.make(provider.refunds.getFirst().key, 6_000), Form.WITHOUT_KEY));

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 6000");
        assertThat(books.cases()).containsExactlyInAnyOrder("paid_twice", "exceeds_captured");
    }

    /** It once did, and with hundreds of refunds those reads delayed every response, so that more webhooks came first. */
    @Test
    void a_webhook_that_overtakes_our_response_makes_no_other_refund_read_the_payment() {
        long first = books.register().accept(3_000);
        losesResponses = true;
        books.turn(first);
        losesResponses = false;

        Refund sent = provider.refunds.getFirst();
        books.tell(provider.event(sent, Form.FULL));

        assertThat(store.rows.outflow(sent.id).getState()).isEqualTo(OutflowState.REPORTED);
        assertThat(store.rows.paymentOf(first).getPlain()).isTrue();
        books.turn(books.accept(2_000));
        books.turn(first);
        assertThat(store.rows.paymentOf(first).getRefundedMinor()).isEqualTo(5_000);
        assertThat(books.balance().refundableMinor()).isEqualTo(5_000);
    }

    @Test
    void a_return_that_came_before_the_success_outlasts_it() {
        Fence fence = store.held();
        String id = "pr-" + fence.jobId();
        Reports.hint(store, new ReportedRefund(id, List.of(), null, Status.FAILED));

        store.conclude(fence, NextAction.SEND, StoreFixture.succeeded(fence));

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
        return new Reviews(store.transactions)
                .orphans(0, 100).items().stream()
                        .filter(orphan -> orphan.account().equals(provider.name))
                        .count();
    }

    private static Obstacle obstacle(ResolutionResult answer) {
        return ((ResolutionResult.Rejected) answer).obstacle();
    }
}
