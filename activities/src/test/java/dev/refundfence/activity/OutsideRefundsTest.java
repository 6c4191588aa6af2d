package dev.refundfence.activity;

import static dev.refundfence.store.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.DashboardProvider.Form;
import dev.refundfence.activity.DashboardProvider.Refund;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.refund.ReportedRefund.Status;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Together;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.Reviews;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refunds made elsewhere, on a payment of 100.00 EUR. */
@Tag("service")
class OutsideRefundsTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static StoreFixture store;

    private final List<String> asked = new ArrayList<>();
    private ProviderGateway.ProviderResult scripted;
    private boolean losesReplies;

    private final DashboardProvider provider = new DashboardProvider("shop-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderResult find(String id) {
            asked.add(id);
            return scripted == null ? super.find(id) : scripted;
        }

        @Override
        public ProviderResult send(CallOrder order) {
            ProviderResult result = super.send(order);
            return losesReplies ? silence() : result;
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
    void a_hint_closes_the_balance_at_once_and_only_a_look_up_opens_it() {
        books.register();
        Refund refund = byHand(3_000);
        assertThat(entries()).containsExactly("reported 3000");
        books.lookUp();
        assertThat(entries()).containsExactly("booked 3000");

        refund.status = Status.FAILED;
        books.tell(provider.event(refund, Form.FULL));
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
        books.lookUp();

        assertThat(entries()).containsExactly("reversed 0");
        assertThat(books.lookUp()).isFalse();
        assertThat(orphans()).isZero();
    }

    @Test
    void a_refund_of_another_payment_is_an_orphan_without_a_look_up_until_that_payment_is_registered() {
        byHand(3_000);
        books.importLine(provider.event(provider.make(null, 500), Form.FULL).refund());
        assertThat(books.lookUp()).isFalse();
        assertThat(orphans()).isOne();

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

            assertThat(payment.balance().outsideMinor()).isEqualTo(3_000);
        }
    }

    @Test
    void the_same_payment_id_at_another_account_is_another_payment() {
        books.inbox.store(
                new EvidenceSource(LEDGER, "before", false), provider.event(provider.make(null, 1), Form.FULL));
        books.register();
        books.inbox.store(
                new EvidenceSource(LEDGER, "after", false), provider.event(provider.make(null, 1), Form.FULL));

        assertThat(entries()).isEmpty();
    }

    @Test
    void a_thin_event_is_looked_up_for_its_payment_within_the_rate_limit() {
        books.register().tell(provider.event(provider.make(null, 3_000), Form.THIN));
        books.rateLimitHasRoom = false;
        books.lookUp();
        assertThat(asked).isEmpty();

        books.rateLimitHasRoom = true;
        books.lookUp();

        assertThat(entries()).containsExactly("booked 3000");
    }

    @Test
    void a_line_without_our_key_answers_our_lost_reply_and_is_not_booked_as_theirs() {
        losesReplies = true;
        long job = books.register().accept(3_000);
        books.turn(job);
        books.tell(provider.event(provider.refunds.getFirst(), Form.WITHOUT_KEY));

        books.lookUp();

        assertThat(entries()).isEmpty();
        assertThat(books.woken).containsExactly(store.rows.key(job));
        assertThat(store.rows.observations(job)).containsExactly("event null succeeded", "lookup null succeeded");
        books.turn(job);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void a_look_up_has_one_holder_and_an_old_reply_does_not_undo_a_newer_one() {
        books.register();
        Refund refund = byHand(3_000);
        ProviderEvent success = provider.event(refund, Form.FULL);
        var old = books.lookUps.claim(LEDGER, provider.name, refund.id).orElseThrow();
        assertThat(books.lookUps.claim(LEDGER, provider.name, refund.id)).isEmpty();
        refund.status = Status.FAILED;
        books.lookUp();

        books.lookUps.write(
                old, success, success.refund().outcome(), provider.contract().timeLimits());

        assertThat(entries()).containsExactly("reversed 0");
    }

    @Test
    void a_provider_that_cannot_be_asked_is_left_alone_for_its_retry_after_and_asked_on_after_the_alert() {
        books.register();
        byHand(3_000);
        byHand(1_000);
        scripted = new ProviderGateway.ProviderResult(
                new ProviderOutcome.NotSent("rate_limited", Duration.ofMinutes(50)), null);
        books.lookUp();
        assertThat(asked).hasSize(1);
        assertThat(count("reported_refunds", "next_look_up_at > UTC_TIMESTAMP(6) + INTERVAL 40 MINUTE"))
                .isOne();

        aDayPasses();
        books.lookUp();
        books.outside.lookUpDue(LEDGER);

        assertThat(entries()).containsExactly("unconfirmed 1000", "unconfirmed 3000");
        assertThat(books.metrics).contains(new MetricEvent.OutsideUnconfirmed());
        scripted = null;
        books.lookUp();
        assertThat(entries()).containsExactly("booked 1000", "booked 3000");
    }

    @Test
    void a_refund_that_the_provider_denies_for_a_day_is_dropped_if_only_a_file_told_of_it() {
        books.register().tell(provider.event(new Refund("re-signed", null, 3_000), Form.FULL));
        books.importLine(
                provider.event(new Refund("re-typed", null, 1_000), Form.FULL).refund());
        books.lookUp();
        assertThat(entries()).containsExactly("reported 1000", "reported 3000");

        aDayPasses();
        books.lookUp();

        assertThat(entries()).containsExactly("reversed 0", "unconfirmed 3000");
    }

    @Test
    void a_refund_that_waited_is_stopped_until_operators_have_seen_each_outside_refund() {
        long job = books.register().accept(2_000);
        Refund first = byHand(3_000);
        books.turn(job);
        assertThat(store.rows.job(job).getState()).as("while it is only a hint").isEqualTo("ready");
        books.lookUp();
        books.turn(job);
        assertThat(store.rows.job(job).getPendingReason())
                .endsWith("30.00 EUR of this payment was refunded elsewhere, as " + first.id);

        byHand(1_000);
        books.lookUp();
        sendAgain(job);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo("refunded_outside");
        sendAgain(job);

        assertThat(store.rows.job(job).getState()).isEqualTo("succeeded");
    }

    @Test
    void a_send_that_another_review_ordered_does_not_overrule_an_outside_refund() {
        long job = books.register().accept(5_000);
        Refund large = byHand(6_000);
        byHand(5_000);
        books.lookUp();
        books.turn(job);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo("exceeds_refundable");
        large.status = Status.FAILED;
        books.tell(provider.event(large, Form.FULL));
        books.lookUp();

        sendAgain(job);

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo("refunded_outside");
    }

    @Test
    void another_amount_that_is_asked_for_afterwards_is_sent() {
        books.register();
        byHand(3_000);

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
        scripted = ProviderGateway.ProviderResult.found(
                "re-foreign",
                new ProviderEvent(
                        "",
                        new ProviderEvent.About(null, "re-foreign"),
                        order -> foreign.outcome(),
                        new Reply("OK", null, "{}"),
                        foreign));
        books.lookUp();
        books.turn(job);

        assertThat(confirm(job, "re-foreign")).isInstanceOf(ResolutionAnswer.Ambiguous.class);
        assertThat(confirm(job, larger.id)).isEqualTo(new ResolutionAnswer.OtherMoneyMoved(new Money(4_000, "EUR")));
        assertThat(confirm(job, same.id)).isInstanceOf(ResolutionAnswer.Applied.class);
        assertThat(entries()).containsExactly("booked 4000");
        assertThat(books.balance().refundableMinor()).isEqualTo(3_000);
    }

    @Test
    void the_same_holds_for_an_outside_refund_that_no_look_up_has_confirmed() {
        long job = books.register().accept(500);
        byHand(500);
        books.lookUp();
        books.turn(job);
        books.tell(provider.event(new Refund("re-large", null, 9_000), Form.FULL));
        books.lookUp();
        aDayPasses();
        books.lookUp();
        books.importLine(new ReportedRefund("re-other", List.of("a", "b"), new Money(500, "EUR"), Status.SUCCEEDED));

        assertThat(confirm(job, "re-large")).isEqualTo(new ResolutionAnswer.OtherMoneyMoved(new Money(9_000, "EUR")));
        assertThat(confirm(job, "re-other")).isInstanceOf(ResolutionAnswer.Ambiguous.class);
        assertThat(entries()).containsExactly("unconfirmed 9000", "booked 500");
    }

    @Test
    void a_second_refund_under_our_key_stays_counted_and_its_excess_raises_the_alert() {
        books.turn(books.register().accept(6_000));
        books.tell(provider.event(provider.make(provider.refunds.getFirst().key, 6_000), Form.WITHOUT_KEY));

        books.lookUp();

        assertThat(entries()).containsExactly("booked 6000");
        assertThat(books.metrics).contains(new MetricEvent.Exceeded());
    }

    @Test
    void a_success_that_is_matched_late_to_a_failed_refund_causes_a_look_up() {
        long job = store.closedAsFailed().jobId();
        tellEarly("re-late", Status.SUCCEEDED);
        store.rows.execute("UPDATE refund_jobs SET provider_refund_id = 're-late' WHERE id = " + job);

        new OverdueRefunds(store.transactions, StoreFixture::account).matchOrphans(100);

        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.CLAIMED);
    }

    @Test
    void a_return_that_is_matched_late_outlasts_a_look_up_that_still_shows_the_success() {
        Fence fence = store.held();
        tellEarly("pr-" + fence.jobId(), Status.FAILED);
        store.conclude(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        new OverdueRefunds(store.transactions, StoreFixture::account).matchOrphans(100);

        store.conclude(store.claimed(fence.jobId()), NextAction.RECONCILE, StoreFixture.succeeded(fence));

        assertThat(store.rows.job(fence.jobId()).getNextRunAt()).isNotNull();
    }

    private void tellEarly(String id, Status status) {
        books.inbox.store(
                new EvidenceSource(LEDGER, StoreFixture.ACCOUNT, false),
                provider.event(id, new Refund(id, null, 1_500), status, Form.FULL));
    }

    private Refund byHand(long minor) {
        Refund refund = provider.make(null, minor);
        books.tell(provider.event(refund, Form.FULL));
        return refund;
    }

    private void sendAgain(long job) {
        books.resolve(store.rows.job(job), Resolution.SEND_AGAIN, null);
        books.turn(job);
    }

    private ResolutionAnswer confirm(long job, String id) {
        return books.resolve(store.rows.job(job), Resolution.CONFIRM_SUCCEEDED, id);
    }

    private void aDayPasses() {
        store.rows.execute(
                "UPDATE reported_refunds SET first_look_up_at = UTC_TIMESTAMP(6) - INTERVAL 25 HOUR WHERE provider_account = '"
                        + provider.name + "'");
    }

    /** The newest first. */
    private List<String> entries() {
        return books.entries().stream()
                .map(stored -> stored.entry().state().word() + " " + stored.countedMinor())
                .toList();
    }

    private long orphans() {
        return new Reviews(store.transactions)
                .orphans(0, 100).stream()
                        .filter(orphan -> orphan.account().equals(provider.name))
                        .count();
    }

    private int count(String table, String where) {
        return store.transactions.read(
                sql -> sql.fetch("SELECT 1 FROM " + table + " WHERE provider_account = ? AND " + where, provider.name)
                        .size());
    }
}
