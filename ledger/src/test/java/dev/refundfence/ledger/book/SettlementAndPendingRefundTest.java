package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult.NotAppliedReason;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.RefundChange.Transition;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.StateTable.Cause;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Settlements, pending refunds and returned refunds. */
@Tag("service")
class SettlementAndPendingRefundTest {

    private final TestLedger ledger = TestLedger.shared();

    /** Holds 500 after a debit of 500, "pay-1". */
    private Shop shop() {
        Shop shop = Shop.with(ledger, 1000);
        shop.book(shop.debit("pay-1", 500));
        return shop;
    }

    private Shop shopWithPending(long amount) {
        Shop shop = shop();
        shop.bookPending("refund-1", "pay-1", amount);
        return shop;
    }

    private static NotAppliedReason whyNot(ChangeResult changed) {
        assertThat(changed).isInstanceOf(ChangeResult.NotApplied.class);
        return ((ChangeResult.NotApplied) changed).why();
    }

    private static EntryResult made(ChangeResult changed) {
        assertThat(changed).isInstanceOf(ChangeResult.Applied.class);
        return ((ChangeResult.Applied) changed).answer();
    }

    @Test
    void settling_debit_leaves_wallet_balance_unchanged_and_is_idempotent() {
        Shop shop = shop();
        EntryResult first = shop.book(shop.settlement("settle-1", "pay-1"));
        assertThat(first)
                .isEqualTo(new EntryResult(
                        Op.SETTLEMENT, Status.OK, "settle-1", "pay-1", Shop.WALLET, 500, "TWD", 500, 0, false));
        assertThat(shop.book(shop.settlement("settle-1", "pay-1"))).isEqualTo(first.asReplay());
        assertThat(shop.lookUp("settle-1")).isEqualTo(first.asReplay());
        assertThat(shop.balance()).isEqualTo(500);
        shop.assertConsistent();
    }

    @Test
    void settled_debit_cannot_be_refunded() {
        Shop shop = shop();
        shop.book(shop.settlement("settle-1", "pay-1"));
        EntryResult rejected = shop.book(shop.refund("refund-1", "pay-1", 100));
        assertThat(rejected.status()).isEqualTo(Status.ALREADY_SETTLED);
        assertThat(rejected.refundedMinor()).isZero();
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 100))).isEqualTo(rejected.asReplay());
        assertThat(shop.balance()).isEqualTo(500);
    }

    @Test
    void refunded_debit_cannot_be_settled() {
        Shop shop = shop();
        shop.book(shop.refund("refund-1", "pay-1", 1));
        EntryResult rejected = shop.book(shop.settlement("settle-1", "pay-1"));
        assertThat(rejected.status()).isEqualTo(Status.ALREADY_REFUNDED);
        shop.returnRefund("refund-1");
        assertThat(shop.book(shop.settlement("settle-1", "pay-1"))).isEqualTo(rejected.asReplay());
        assertThat(shop.status(shop.settlement("settle-2", "pay-1"))).isEqualTo(Status.OK);
    }

    @Test
    void second_settlement_returns_already_settled() {
        Shop shop = shop();
        shop.book(shop.settlement("settle-1", "pay-1"));
        assertThat(shop.status(shop.settlement("settle-2", "pay-1"))).isEqualTo(Status.ALREADY_SETTLED);
        shop.assertConsistent();
    }

    @Test
    void rejected_or_cancelled_debit_cannot_be_settled() {
        Shop shop = shop();
        shop.book(shop.debit("pay-2", 5000));
        shop.book(shop.refund("refund-3", "pay-3", 100));
        assertThat(shop.status(shop.settlement("settle-2", "pay-2"))).isEqualTo(Status.NOTHING_TO_SETTLE);
        EntryResult ofCancelled = shop.book(shop.settlement("settle-3", "pay-3"));
        assertThat(ofCancelled.status()).isEqualTo(Status.NOTHING_TO_SETTLE);
        assertThat(ofCancelled.amountMinor()).isZero();
        shop.assertConsistent();
    }

    @Test
    void settlement_sent_before_its_debit_is_rejected_but_can_be_retried() {
        Shop shop = shop();
        assertThat(shop.rejection(shop.settlement("settle-2", "pay-2"))).isEqualTo(Reason.REF_TX_UNKNOWN);
        assertThat(shop.status(shop.debit("pay-2", 100))).isEqualTo(Status.OK);
        assertThat(shop.status(shop.settlement("settle-2", "pay-2"))).isEqualTo(Status.OK);
    }

    @Test
    void only_a_debit_can_be_settled() {
        Shop shop = shop();
        shop.book(shop.refund("refund-1", "pay-1", 100));
        assertThat(shop.rejection(shop.settlement("settle-1", "refund-1"))).isEqualTo(Reason.REF_TX_INVALID);
        assertThat(shop.rejection(shop.settlement("settle-1", "settle-1"))).isEqualTo(Reason.REF_TX_INVALID);
    }

    @Test
    void settlement_key_cannot_be_reused() {
        Shop shop = shop();
        shop.book(shop.settlement("settle-1", "pay-1"));
        assertThat(shop.rejection(shop.settlement("settle-1", "pay-2"))).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT);
        assertThat(shop.rejection(shop.debit("settle-1", 500))).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT);
        assertThat(shop.rejection(shop.refund("refund-1", "settle-1", 500))).isEqualTo(Reason.REF_TX_INVALID);
    }

    @Test
    void pending_refund_leaves_balance_unchanged_and_stays_pending_on_retry() {
        Shop shop = shop();
        EntryResult first = shop.bookPending("refund-1", "pay-1", 200);
        assertThat(first)
                .isEqualTo(new EntryResult(
                        Op.REFUND, Status.PENDING, "refund-1", "pay-1", Shop.WALLET, 200, "TWD", 500, 0, false));
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 200))).isEqualTo(first.asReplay());
        assertThat(shop.lookUp("refund-1")).isEqualTo(first.asReplay());
        assertThat(shop.lookUp("pay-1").refundedMinor()).isZero();
        assertThat(ledger.book().refundsOf(shop.key("pay-1"), null, 9)).contains(List.of(first.asReplay()));
        assertThat(shop.balance()).isEqualTo(500);
        shop.assertConsistent();
    }

    @Test
    void pending_refund_reduces_amount_that_can_still_be_refunded() {
        Shop shop = shopWithPending(300);
        assertThat(shop.status(shop.refund("refund-2", "pay-1", 201))).isEqualTo(Status.EXCEEDS_REFUNDABLE);
        assertThat(shop.status(shop.refund("refund-3", "pay-1", 200))).isEqualTo(Status.OK);
        assertThat(shop.bookPending("refund-4", "pay-1", 1).status()).isEqualTo(Status.NOTHING_TO_REFUND);
        assertThat(shop.status(shop.settlement("settle-1", "pay-1"))).isEqualTo(Status.ALREADY_REFUNDED);
        shop.assertConsistent();
    }

    @Test
    void pending_refund_credits_wallet_once_when_it_succeeds() {
        Shop shop = shopWithPending(200);
        EntryResult ended = made(shop.finish("refund-1", PendingOutcome.OK));
        assertThat(ended.status()).isEqualTo(Status.OK);
        assertThat(ended.refundedMinor()).isEqualTo(200);
        assertThat(ended.balanceMinor()).isEqualTo(700);
        assertThat(whyNot(shop.finish("refund-1", PendingOutcome.OK))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        assertThat(whyNot(shop.finish("refund-1", PendingOutcome.FAILED))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 200))).isEqualTo(ended.asReplay());
        assertThat(shop.lookUp("pay-1").refundedMinor()).isEqualTo(200);
        assertThat(shop.balance()).isEqualTo(700);
        shop.assertConsistent();
    }

    @Test
    void failed_pending_refund_releases_reserved_amount() {
        Shop shop = shopWithPending(500);
        EntryResult ended = made(shop.finish("refund-1", PendingOutcome.FAILED));
        assertThat(ended.status()).isEqualTo(Status.FAILED);
        assertThat(ended.refundedMinor()).isZero();
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 500))).isEqualTo(ended.asReplay());
        assertThat(shop.balance()).isEqualTo(500);
        shop.assertConsistent();
        assertThat(shop.status(shop.refund("refund-2", "pay-1", 500))).isEqualTo(Status.OK);
    }

    @Test
    void refund_that_has_nothing_to_pay_finishes_immediately() {
        Shop shop = shop();
        assertThat(shop.bookPending("refund-1", "pay-1", 501).status()).isEqualTo(Status.EXCEEDS_REFUNDABLE);
        EntryResult tombstone = shop.bookPending("refund-2", "pay-2", 100);
        assertThat(tombstone.status()).isEqualTo(Status.OK);
        assertThat(shop.status(shop.debit("pay-2", 100))).isEqualTo(Status.CANCELLED);
        assertThat(Shop.answer(ledger.book().bookOnce(shop.debit("pay-3", 100), RefundTiming.PENDING))
                        .status())
                .isEqualTo(Status.OK);
    }

    @ParameterizedTest
    @EnumSource(PendingOutcome.class)
    void only_pending_refund_can_be_marked_succeeded_or_failed(PendingOutcome ending) {
        Shop shop = shop();
        EntryResult booked = shop.book(shop.refund("refund-1", "pay-1", 100));
        shop.book(shop.refund("refund-2", "pay-1", 500));
        assertThat(shop.finish("refund-1", ending))
                .isEqualTo(new ChangeResult.NotApplied(booked.asReplay(), NotAppliedReason.WRONG_STATUS));
        assertThat(whyNot(shop.finish("refund-2", ending))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        assertThat(shop.finish("pay-1", ending)).isInstanceOf(ChangeResult.NoSuchRefund.class);
        assertThat(shop.finish("nothing", ending)).isInstanceOf(ChangeResult.NoSuchRefund.class);
        assertThat(shop.balance()).isEqualTo(600);
    }

    @Test
    void reversing_a_refund_makes_the_debit_refundable_again() {
        Shop shop = shop();
        shop.book(shop.refund("refund-1", "pay-1", 500));
        EntryResult returned = made(shop.returnRefund("refund-1"));
        assertThat(returned.status()).isEqualTo(Status.RETURNED);
        assertThat(returned.balanceMinor()).isEqualTo(500);
        assertThat(returned.refundedMinor()).isZero();
        assertThat(whyNot(shop.returnRefund("refund-1"))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 500))).isEqualTo(returned.asReplay());
        assertThat(shop.lookUp("pay-1").refundedMinor()).isZero();
        assertThat(shop.balance()).isEqualTo(500);
        assertThat(shop.status(shop.refund("refund-2", "pay-1", 500))).isEqualTo(Status.OK);
        assertThat(whyNot(shop.returnRefund("refund-1"))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        shop.assertConsistent();
    }

    @Test
    void reversing_refund_fails_if_wallet_balance_is_too_low() {
        Shop shop = shop();
        EntryResult booked = shop.book(shop.refund("refund-1", "pay-1", 500));
        shop.book(shop.debit("pay-2", 501));
        assertThat(shop.returnRefund("refund-1"))
                .isEqualTo(new ChangeResult.NotApplied(booked.asReplay(), NotAppliedReason.BALANCE_TOO_LOW));
        assertThat(shop.balance()).isEqualTo(499);
        shop.assertConsistent();
    }

    @Test
    void refund_that_paid_nothing_cannot_be_reversed() {
        Shop shop = shopWithPending(100);
        shop.book(shop.refund("refund-2", "pay-2", 100));
        assertThat(whyNot(shop.returnRefund("refund-1"))).isEqualTo(NotAppliedReason.WRONG_STATUS);
        assertThat(whyNot(shop.returnRefund("refund-2"))).isEqualTo(NotAppliedReason.NOTHING_WAS_PAID);
        assertThat(shop.returnRefund("pay-1")).isInstanceOf(ChangeResult.NoSuchRefund.class);
        assertThat(shop.balance()).isEqualTo(500);
    }

    /** The locks are the first guard; this tests the second, in the WHERE clause. */
    @ParameterizedTest
    @EnumSource(Transition.class)
    void update_based_on_outdated_refund_status_changes_no_row(Transition transition) {
        Shop shop = shopWithPending(200);
        shop.book(shop.refund("refund-2", "pay-1", 200));
        StoredEntry refund = stored(shop, transition.from == Status.PENDING ? "refund-1" : "refund-2");
        StoredEntry debit = stored(shop, "pay-1");
        shop.finish("refund-1", PendingOutcome.FAILED);
        shop.returnRefund("refund-2");
        EntryResult answer = refund.replayedResult().withStatus(transition.to, 0, 0);
        assertChangesNoRow(entries -> entries.updateStatus(refund, transition.cause, answer));
        assertChangesNoRow(
                entries -> entries.updateTotals(debit, transition.cause, transition.applyTo(debit.totals(), 200)));
        shop.assertConsistent();
    }

    @Test
    void stale_write_cannot_refund_a_settled_debit() {
        Shop shop = shop();
        StoredEntry debit = stored(shop, "pay-1");
        shop.book(shop.settlement("settle-1", "pay-1"));
        assertChangesNoRow(entries ->
                entries.updateTotals(debit, Cause.REFUND, debit.totals().plusRefunded(1)));
    }

    private StoredEntry stored(Shop shop, String txId) {
        return ledger.transactions()
                .read(sql -> new EntryRows(sql).find(shop.key(txId)))
                .orElseThrow();
    }

    private void assertChangesNoRow(Consumer<EntryRows> write) {
        assertThatThrownBy(() -> ledger.transactions().read(sql -> {
                    write.accept(new EntryRows(sql));
                    return true;
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("0 rows were updated");
    }
}
