package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An event is committed or rolled back with its booking. */
@Tag("service")
class EventWritingTest {

    private final TestLedger ledger = TestLedger.shared();
    private final Shop shop = Shop.with(ledger, 1000);

    @Test
    void rolled_back_refund_creates_no_webhook_event() {
        shop.book(shop.debit("pay-1", 500));
        EntryRequest refund = shop.refund("refund-1", "pay-1", 300);
        ledger.transactions().run(sql -> TransactionResult.rollBack(Posting.post(sql, refund, RefundTiming.AT_ONCE)));
        assertThat(due()).isZero();
        shop.book(refund);
        assertThat(due()).isOne();
    }

    @Test
    void invalid_refund_creates_no_webhook_event() {
        shop.book(shop.debit("pay-1", 500));
        shop.rejection(new EntryRequest.Refund(shop.key("refund-1"), "pay-1", new Movement(Shop.WALLET, 300, "USD")));
        assertThat(due()).isZero();
    }

    @Test
    void webhook_is_queued_when_a_refund_succeeds_and_again_when_it_is_reversed() {
        shop.book(shop.debit("pay-1", 500));
        EntryRequest refund = shop.refund("refund-1", "pay-1", 300);
        ledger.book().bookOnce(refund, RefundTiming.PENDING);
        assertThat(due()).isZero();
        ledger.book().finishPendingRefund(refund.key(), PendingOutcome.OK);
        assertThat(due()).isOne();
        ledger.book().returnRefund(refund.key());
        assertThat(due()).isEqualTo(2);
    }

    private int due() {
        return ledger.events()
                .forCaller(shop.caller())
                .takeDue(10, Duration.ZERO)
                .size();
    }
}
