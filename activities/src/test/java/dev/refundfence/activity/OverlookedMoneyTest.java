package dev.refundfence.activity;

import static dev.refundfence.store.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.Outflow;
import dev.refundfence.refund.PaymentHint;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ReportedRefund.Status;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.schema.Tables;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Proposal.Details;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Standing;
import dev.refundfence.store.review.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Money of a payment of 100.00 EUR that moves while a report about it is lost, repeated or vague. */
@Tag("service")
class OverlookedMoneyTest {
    private static final Money THIRTY = new Money(3_000, "EUR");
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static StoreFixture store;

    private List<Dispute> disputes = List.of();
    private Declined refusal;
    private int reads;

    private final DashboardProvider provider = new DashboardProvider("overlooked-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderContract contract() {
            var limits = new ProviderContract.TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(1), Duration.ofHours(6)),
                    Duration.ofDays(7),
                    Duration.ofDays(1));
            var key = new ProviderContract.KeyPromise(
                    ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                    32,
                    Duration.ofDays(1),
                    ProviderContract.Resend.REPLAYS_ACCEPTED);
            return CONTRACT.with(key).with(limits).with(new ProviderContract.Terms(false, true, Map.of(), true));
        }

        @Override
        public PaymentResult readPayment(CallOrder order, long knownRefundedMinor) {
            reads++;
            return new PaymentResult(
                    new PaymentRead.Shown(
                            new Money(OnePayment.CAPTURED, "EUR"), null, false, PaymentRead.Refunds.EXPLAINED),
                    refunds.stream()
                            .map(refund -> event(refund.id, refund, refund.status, Form.FULL))
                            .toList(),
                    disputes);
        }

        @Override
        public ProviderResult send(CallOrder order) {
            return refusal == null
                    ? super.send(order)
                    : new ProviderResult(refusal, new CallResult.Reply("400", null, "{}"));
        }
    };
    private final OnePayment books = new OnePayment(store, provider).register();

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void a_return_in_a_file_is_looked_up_although_the_same_line_was_refuted_before() {
        long job = books.accept(3_000);
        turn(job);
        var paid = provider.refunds.getFirst();
        var line = new SettlementLine(1, null, paid.id, THIRTY, SettlementLine.Status.RETURNED);
        books.inbox.store(books.source(), line);
        books.lookUp();
        assertThat(books.lookUp()).as("the false line is refuted").isFalse();

        paid.status = Status.FAILED;
        books.inbox.store(books.source(), line);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
    }

    @Test
    void a_transfer_that_is_proposed_again_is_checked_again_until_two_operators_have_confirmed_it() {
        long job = failed();
        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionAnswer.AwaitingApproval.class);

        books.inbox.store(books.source(), dispute(Dispute.Status.OPEN));
        assertTransferIsRefused(job, Obstacle.PAYMENT_DISPUTED);
        books.inbox.store(books.source(), dispute(Dispute.Status.WON));
        refundInDashboard();
        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);

        confirm(Outflow.Kind.TRANSFER);
        assertThat(books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE))
                .isInstanceOf(ResolutionAnswer.Applied.class);
    }

    @Test
    void a_confirmed_total_is_explained_by_a_later_refund_but_not_by_a_dispute() {
        hint(3_000);
        confirm(Outflow.Kind.UNEXPLAINED);

        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        assertThat(books.balance().outsideMinor()).isEqualTo(6_000);

        refundInDashboard();
        assertThat(books.entries()).contains("confirmed 0");
        assertThat(books.balance().outsideMinor()).isEqualTo(6_000);
    }

    @Test
    void a_total_of_zero_is_read_and_a_transfer_waits_for_that() {
        long job = failed();
        provider.make(null, 3_000);

        hint(0);
        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void a_total_below_the_books_is_read_and_shows_a_return() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 1_000);

        hint(1_000);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
        assertThat(books.balance().refundableMinor()).isEqualTo(9_000);
    }

    @Test
    void after_a_lost_dispute_a_refund_whose_sends_were_all_refused_fails_instead_of_waiting() {
        refusal = new Declined("balance_insufficient", ReviewReason.REFUSED_FOR_NOW, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        store.rows.sendsWereBegun(job, "2 HOUR");
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        books.resolve(job, Resolution.SEND_AGAIN, Details.NONE);

        assertThat(turn(job)).isEqualTo("failed");
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("dispute_lost");
    }

    @Test
    void a_dispute_that_holds_a_refund_is_read_once_in_each_interval_until_it_ends() {
        long job = books.accept(3_000);
        disputes = List.of(dispute(Dispute.Status.OPEN));
        books.inbox.store(books.source(), disputes.getFirst());

        assertThat(List.of(readsAfter(job, 5), readsAfter(job, 2), readsAfter(job, 5)))
                .containsExactly(0, 1, 1);
        assertThat(store.rows.job(job).getHold()).isEqualTo("disputed");

        disputes = List.of(dispute(Dispute.Status.WON));
        assertThat(List.of(readsAfter(job, 2), readsAfter(job, 7))).containsExactly(2, 2);
        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(books.entries()).isEmpty();
    }

    /** Lets that many hours pass, makes the due look-ups, and returns how often the payment has been read so far. */
    private int readsAfter(long job, int hours) {
        String passed = " - INTERVAL " + hours + " HOUR";
        store.rows.changeTime(job, Tables.REFUND_JOBS.UPDATED_AT, "updated_at" + passed);
        store.rows.execute(
                "UPDATE outflows SET not_before = not_before" + passed + " WHERE payment_id = '" + provider.name + "'");
        books.outflowCalls.lookUpDue(StoreFixture.LEDGER);
        return reads;
    }

    private long failed() {
        refusal = new Declined("card_gone");
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("failed");
        store.rows.sendsWereBegun(job, "2 HOUR");
        return job;
    }

    private void refundInDashboard() {
        books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
        books.lookUp();
    }

    private Dispute dispute(Dispute.Status status) {
        return new Dispute("dp", List.of(provider.name), status, THIRTY, null);
    }

    private void hint(long totalMinor) {
        books.inbox.store(books.source(), new PaymentHint(List.of(provider.name), new Money(totalMinor, "EUR")));
    }

    private ResolutionAnswer proposeTransfer(long job) {
        return store.resolutions.propose(
                store.proposal(job, Resolution.PAID_ANOTHER_WAY, Details.NONE), Resolutions.Manner.SINGLY);
    }

    private void assertTransferIsRefused(long job, Obstacle obstacle) {
        assertThat(proposeTransfer(job))
                .isInstanceOfSatisfying(
                        ResolutionAnswer.Refused.class,
                        refused -> assertThat(refused.obstacle()).isEqualTo(obstacle));
    }

    /** Two operators confirm the payment's outflow of that kind. */
    private void confirm(Outflow.Kind kind) {
        var payment = new Subject.OfPayment(SHOP, provider.name);
        Standing standing = store.resolutions.standing(payment);
        long id = standing.outflows().stream()
                .filter(entry -> entry.kind() == kind)
                .findAny()
                .orElseThrow()
                .id();
        var grounds = new Proposal.Grounds("the dashboard", "seen there");
        assertThat(store.decide(new Proposal(
                        payment,
                        standing.version(),
                        Resolution.CONFIRM_OUTFLOW,
                        Details.ofOutflow(id),
                        grounds,
                        "ann")))
                .isInstanceOf(ResolutionAnswer.Applied.class);
    }

    private String turn(long job) {
        books.turn(job);
        return store.rows.job(job).getState();
    }
}
