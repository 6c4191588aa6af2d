package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.Wallets.OpenRequest;
import dev.refundfence.ledger.book.Wallets.OpenResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of {@code docs/reference/ledger.md}, one by one. */
@Tag("service")
class LedgerEntriesTest {

    private final TestLedger ledger = TestLedger.shared();

    private Shop shop(long balance) {
        return Shop.with(ledger, balance);
    }

    @Test
    void repeated_debit_changes_balance_once_and_returns_same_result() {
        Shop shop = shop(1000);
        EntryResult first = shop.book(shop.debit("pay-1", 300));
        assertThat(first)
                .isEqualTo(new EntryResult(Op.DEBIT, Status.OK, "pay-1", null, Shop.WALLET, 300, "TWD", 700, 0, false));
        assertThat(shop.book(shop.debit("pay-1", 300))).isEqualTo(first.asReplay());
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void rejected_debit_stays_rejected_after_the_balance_increases() {
        Shop shop = shop(500);
        shop.book(shop.debit("pay-1", 500));
        EntryResult rejected = shop.book(shop.debit("pay-2", 100));
        shop.book(shop.refund("refund-1", "pay-1", 500));
        assertThat(rejected.status()).isEqualTo(Status.INSUFFICIENT_FUNDS);
        assertThat(shop.book(shop.debit("pay-2", 100))).isEqualTo(rejected.asReplay());
        assertThat(shop.balance()).isEqualTo(500);
    }

    @Test
    void rejects_same_key_with_different_fields() {
        Shop shop = shop(1000);
        shop.open("other", "TWD", 1000);
        shop.book(shop.debit("pay-1", 300));
        Stream.of(
                        shop.debit("pay-1", 301),
                        shop.debit("pay-1", 0),
                        shop.refund("pay-1", "pay-0", 300),
                        new EntryRequest.Debit(shop.key("pay-1"), new Movement("other", 300, "TWD")),
                        new EntryRequest.Debit(shop.key("pay-1"), new Movement(Shop.WALLET, 300, "USD")))
                .forEach(other -> assertThat(shop.rejection(other)).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT));
        assertThat(shop.balance()).isEqualTo(700);
        assertThat(ledger.book().find(shop.key("pay-0"))).isEmpty();
    }

    @Test
    void reusing_refund_key_for_another_debit_is_rejected() {
        Shop shop = shop(1000);
        shop.book(shop.debit("pay-1", 300));
        shop.book(shop.debit("pay-2", 300));
        shop.book(shop.refund("refund-1", "pay-1", 100));
        assertThat(shop.rejection(shop.refund("refund-1", "pay-2", 100))).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT);
        assertThat(shop.balance()).isEqualTo(500);
    }

    @Test
    void two_callers_can_use_same_idempotency_key_independently() {
        Shop one = shop(1000);
        Shop two = shop(1000);
        assertThat(one.book(one.debit("pay-1", 100)).replayed()).isFalse();
        assertThat(two.book(two.debit("pay-1", 200)).replayed()).isFalse();
        assertThat(one.balance()).isEqualTo(900);
        assertThat(two.balance()).isEqualTo(800);
    }

    @Test
    void keys_are_case_sensitive() {
        Shop shop = shop(1000);
        shop.book(shop.debit("pay-1", 100));
        assertThat(shop.book(shop.debit("PAY-1", 100)).replayed()).isFalse();
        assertThat(shop.balance()).isEqualTo(800);
    }

    @Test
    void refunds_never_exceed_debit() {
        Shop shop = shop(1000);
        shop.book(shop.debit("pay-1", 500));
        assertThat(shop.status(shop.refund("refund-1", "pay-1", 300))).isEqualTo(Status.OK);
        assertThat(shop.status(shop.refund("refund-2", "pay-1", 201))).isEqualTo(Status.EXCEEDS_REFUNDABLE);
        assertThat(shop.status(shop.refund("refund-3", "pay-1", 200))).isEqualTo(Status.OK);
        assertThat(shop.status(shop.refund("refund-4", "pay-1", 1))).isEqualTo(Status.NOTHING_TO_REFUND);
        assertThat(shop.balance()).isEqualTo(1000);
        assertThat(shop.ledger().book().find(shop.key("pay-1")).orElseThrow().refundedMinor())
                .isEqualTo(500);
    }

    @Test
    void repeating_rejected_refund_returns_stored_rejection() {
        Shop shop = shop(1000);
        shop.book(shop.debit("pay-1", 500));
        EntryResult rejected = shop.book(shop.refund("refund-1", "pay-1", 501));
        assertThat(rejected.refundedMinor()).isZero();
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 501))).isEqualTo(rejected.asReplay());
        assertThat(shop.rejection(shop.refund("refund-1", "pay-1", 500))).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT);
    }

    @Test
    void rejected_debit_cannot_be_refunded() {
        Shop shop = shop(100);
        shop.book(shop.debit("pay-1", 500));
        assertThat(shop.status(shop.refund("refund-1", "pay-1", 500))).isEqualTo(Status.NOTHING_TO_REFUND);
        assertThat(shop.balance()).isEqualTo(100);
    }

    @Test
    void refund_arriving_before_debit_cancels_debit() {
        Shop shop = shop(1000);
        shop.open("other", "USD", 1000);
        EntryResult refund = shop.book(shop.refund("refund-1", "pay-1", 300));
        assertThat(refund.status()).isEqualTo(Status.OK);
        assertThat(refund.refundedMinor()).isZero();
        EntryResult late = shop.book(shop.debit("pay-1", 300));
        assertThat(late)
                .isEqualTo(new EntryResult(
                        Op.DEBIT, Status.CANCELLED, "pay-1", null, Shop.WALLET, 0, "TWD", 1000, 0, true));
        assertThat(shop.status(new EntryRequest.Debit(shop.key("pay-1"), new Movement("other", 7, "USD"))))
                .isEqualTo(Status.CANCELLED);
        assertThat(shop.balance()).isEqualTo(1000);
    }

    @Test
    void cancelled_debit_cannot_be_refunded() {
        Shop shop = shop(1000);
        EntryResult first = shop.book(shop.refund("refund-1", "pay-1", 300));
        assertThat(shop.status(shop.refund("refund-2", "pay-1", 300))).isEqualTo(Status.NOTHING_TO_REFUND);
        assertThat(shop.book(shop.refund("refund-1", "pay-1", 300))).isEqualTo(first.asReplay());
    }

    @Test
    void refund_cannot_reuse_idempotency_key_of_cancelled_debit() {
        Shop shop = shop(1000);
        shop.book(shop.refund("refund-1", "pay-1", 300));
        assertThat(shop.rejection(shop.refund("pay-1", "pay-0", 300))).isEqualTo(Reason.IDEMPOTENCY_KEY_CONFLICT);
    }

    @Test
    void invalid_refund_does_not_use_up_its_idempotency_key() {
        Shop shop = shop(1000);
        shop.open("other", "TWD", 0);
        shop.book(shop.debit("pay-1", 300));
        shop.book(shop.refund("refund-0", "pay-1", 1));
        assertThat(shop.rejection(refund(shop, "pay-1", new Movement("other", 100, "TWD"))))
                .isEqualTo(Reason.ACCOUNT_MISMATCH);
        assertThat(shop.rejection(refund(shop, "pay-1", new Movement(Shop.WALLET, 100, "USD"))))
                .isEqualTo(Reason.CURRENCY_MISMATCH);
        assertThat(shop.rejection(refund(shop, "refund-0", new Movement(Shop.WALLET, 100, "TWD"))))
                .isEqualTo(Reason.REF_TX_INVALID);
        assertThat(shop.book(refund(shop, "pay-1", new Movement(Shop.WALLET, 100, "TWD")))
                        .replayed())
                .isFalse();
    }

    @Test
    void request_with_unknown_wallet_or_wrong_currency_stores_nothing() {
        Shop shop = shop(1000);
        Movement nowhere = new Movement("nowhere", 100, "TWD");
        Movement dollars = new Movement(Shop.WALLET, 100, "USD");
        assertThat(shop.rejection(new EntryRequest.Debit(shop.key("pay-1"), nowhere)))
                .isEqualTo(Reason.ACCOUNT_UNKNOWN);
        assertThat(shop.rejection(new EntryRequest.Debit(shop.key("pay-1"), dollars)))
                .isEqualTo(Reason.CURRENCY_MISMATCH);
        assertThat(shop.rejection(refund(shop, "pay-1", nowhere))).isEqualTo(Reason.ACCOUNT_UNKNOWN);
        assertThat(shop.rejection(refund(shop, "pay-1", dollars))).isEqualTo(Reason.CURRENCY_MISMATCH);
        assertThat(ledger.book().find(shop.key("pay-1"))).isEmpty();
        assertThat(ledger.book().find(shop.key("refund-1"))).isEmpty();
    }

    @Test
    void lookup_returns_current_refunded_amount() {
        Shop shop = shop(1000);
        EntryResult debit = shop.book(shop.debit("pay-1", 500));
        EntryResult refund = shop.book(shop.refund("refund-1", "pay-1", 200));
        assertThat(ledger.book().find(shop.key("pay-1")))
                .contains(debit.asReplay().withRefunded(200));
        assertThat(ledger.book().find(shop.key("refund-1"))).contains(refund.asReplay());
    }

    @Test
    void rejects_creating_existing_wallet_with_different_currency_or_balance() {
        Shop shop = shop(1000);
        shop.book(shop.debit("pay-1", 300));
        assertThat(open(shop, "TWD", 1000))
                .isEqualTo(new OpenResult.AlreadyExists(new Wallet(Shop.WALLET, "TWD", 700)));
        assertThat(open(shop, "USD", 1000))
                .hasFieldOrPropertyWithValue("rejection.reason", Rejection.Reason.WALLET_CONFLICT);
        assertThat(open(shop, "TWD", 700))
                .hasFieldOrPropertyWithValue("rejection.reason", Rejection.Reason.WALLET_CONFLICT);
        assertThat(open(shop, "ABC", 1000)).isInstanceOf(OpenResult.Rejected.class);
        assertThat(open(shop, "TWD", -1)).isInstanceOf(OpenResult.Rejected.class);
        assertThat(shop.balance()).isEqualTo(700);
    }

    private OpenResult open(Shop shop, String currency, long balance) {
        return ledger.wallets().open(new OpenRequest(shop.caller(), Shop.WALLET, currency, balance));
    }

    private static EntryRequest refund(Shop shop, String refTx, Movement movement) {
        return new EntryRequest.Refund(shop.key("refund-1"), refTx, movement);
    }
}
