package dev.refundfence.engine.review;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchFixture;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment of 100.00 is registered for the shop, and belongs to the outlet. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class MovePaymentTest {

    private static final Caller OUTLET = new Caller("outlet");

    @AutoClose
    private final BatchFixture batches = new BatchFixture();

    private final StoreFixture store = batches.store;
    private final ReviewFixture desk = new ReviewFixture(store);
    private final String payment = store.payment();

    @Test
    void payment_moved_to_another_caller_keeps_its_refundable_balance() {
        desk.outside(payment, 3_000, true);
        long move = desk.waiting(move());
        assertThat(desk.standing(payment).effect()).isEqualTo("move 100.00 EUR to outlet");
        assertThat(obstacle(store.approve(move, "ann"))).isEqualTo(Obstacle.SELF_APPROVAL);

        assertThat(store.approve(move, "bob")).isEqualTo(new Applied(move, false));
        assertThat(store.approve(move, "bob")).isEqualTo(new Applied(move, true));

        assertThat(stored(OUTLET).refundableMinor()).isEqualTo(7_000);
        assertThat(stored(SHOP).refundableMinor()).isZero();
        assertThat(ask(SHOP))
                .isEqualTo(new IntakeResult.Rejected(RejectionCode.PAYMENT_CONFLICT, Payment.MOVED_AWAY_MESSAGE));
        assertThat(ask(OUTLET)).isInstanceOf(IntakeResult.Accepted.class);
        assertThat(desk.standing(payment).choices()).isEmpty();
        assertThat(store.disputes.reportLoss(SHOP, payment, "dp-1", null, false))
                .isEmpty();
        assertThat(desk.reasons()).isEmpty();
        assertThat(store.engine.auditLog.page(new AuditLog.Filter(null, "move_payment", null, null, null), null, 10))
                .extracting(entry -> entry.operator() + " " + entry.paymentId() + " " + entry.detail())
                .containsExactly("bob " + payment + " shop → outlet");
    }

    @Test
    void disputes_follow_payment_to_new_caller_and_back() {
        desk.dispute(payment, Dispute.Status.OPEN);
        desk.apply(move());
        assertThat(stored(OUTLET).disputed()).isTrue();
        desk.dispute(payment, Dispute.Status.LOST);
        store.disputes.setDisputed(OUTLET, payment, true);

        desk.apply(desk.proposal(
                new Subject.OfPayment(OUTLET, payment), Resolution.MOVE_PAYMENT, Details.forMoveTo(SHOP), "ann"));

        assertThat(stored(SHOP).refundableMinor()).isEqualTo(8_500);
        assertThat(stored(SHOP).disputed()).isTrue();
        assertThat(stored(OUTLET).payment().isMovedAway()).isTrue();
    }

    @Test
    void payment_with_open_refund_cannot_move_to_another_caller() {
        long move = desk.waiting(move());
        long refund = store.accepted(payment);
        assertThat(obstacle(store.approve(move, "bob"))).isEqualTo(Obstacle.NOT_APPLICABLE);

        store.cancel(store.rows.key(refund));
        desk.apply(move());

        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void payment_cannot_move_to_another_caller_once_money_may_have_been_refunded() {
        String sent = desk.paymentOf(desk.failed());
        desk.apply(desk.proposal(payment, Resolution.RECORD_TRANSFER, new Details(null, 700L, null, null, null, null)));

        assertThat(List.of(sent, payment))
                .extracting(id ->
                        obstacle(desk.propose(desk.proposal(id, Resolution.MOVE_PAYMENT, Details.forMoveTo(OUTLET)))))
                .containsOnly(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void moving_a_payment_to_another_caller_cannot_overwrite_an_existing_payment() {
        long move = desk.waiting(move());
        var other = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "other-debit");
        store.paymentIntake.register(new Payment(OUTLET, payment, other, new Money(500, "EUR")));

        assertThat(obstacle(store.approve(move, "bob"))).isEqualTo(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void approver_needs_access_to_both_old_and_new_caller() {
        long move = desk.waiting(move());
        String effect = store.engine
                .reviews
                .proposals(Scope.ALL, List.of(move))
                .getFirst()
                .effect();

        assertThat(obstacle(store.resolutions.approve(
                        Scope.of(Set.of(SHOP.value())), move, effect, "bob", Resolutions.DecisionMode.SINGLE)))
                .isEqualTo(Obstacle.ROLE_MISSING);
    }

    @Test
    void approved_batch_skips_a_payment_that_moved_to_another_caller() {
        long batch = batches.approved(List.of(line(1_500L)));

        desk.apply(move());
        batches.runAndSend();

        assertThat(batches.payouts(line(1_500L).key().value())).isZero();
        assertThat(batches.batches.find(Scope.ALL, batch).orElseThrow().unhandledLines())
                .isOne();
    }

    @Test
    void batch_cannot_refund_payment_that_moved_to_another_caller() {
        desk.apply(move());

        assertThat(batches.lines(batches.checked(BatchFixture.ANN, List.of(line(null)))))
                .extracting(LineResult::message)
                .containsExactly(Payment.MOVED_AWAY_MESSAGE);
    }

    private Proposal move() {
        return desk.proposal(payment, Resolution.MOVE_PAYMENT, Details.forMoveTo(OUTLET));
    }

    private StoredPayment stored(Caller caller) {
        return store.payments.find(caller, payment).orElseThrow();
    }

    private static RefundKey keyOf(Caller caller) {
        return new RefundKey(caller, new OperationKey("after-the-move"));
    }

    private IntakeResult ask(Caller caller) {
        return store.refundIntake.accept(ValidRefundRequest.ofAmount(keyOf(caller), payment, new Money(1_000, "EUR")));
    }

    private BatchLine.Request line(Long minor) {
        return new BatchLine.Request(new OperationKey("line-1"), payment, minor, "EUR", null, null, Map.of());
    }
}
