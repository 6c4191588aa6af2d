package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Book.BookingResult;
import dev.refundfence.ledger.book.Book.ChangeResult;
import dev.refundfence.ledger.book.Book.Ending;
import dev.refundfence.ledger.book.Order.Movement;
import dev.refundfence.ledger.book.Refusal.Reason;
import dev.refundfence.ledger.book.Wallets.OpenResult;
import dev.refundfence.ledger.book.Wallets.OpenRequest;

/** One client of a ledger, with shortcuts for tests. The currency is TWD unless stated. */
record Shop(TestLedger ledger, String scope) {

    static final String WALLET = "wallet";

    /** A new client with one wallet of this balance. */
    static Shop with(TestLedger ledger, long balanceMinor) {
        Shop shop = new Shop(ledger, TestLedger.freshScope());
        shop.open(WALLET, "TWD", balanceMinor);
        return shop;
    }

    void open(String account, String currency, long balanceMinor) {
        assertThat(ledger.wallets().open(new OpenRequest(scope, account, currency, balanceMinor)))
                .isInstanceOf(OpenResult.NewlyOpened.class);
    }

    EntryKey key(String txId) {
        return new EntryKey(scope, txId);
    }

    Order debit(String txId, long amount) {
        return new Order.Debit(key(txId), new Movement(WALLET, amount, "TWD"));
    }

    Order refund(String txId, String refTx, long amount) {
        return new Order.Refund(key(txId), refTx, new Movement(WALLET, amount, "TWD"));
    }

    Order settlement(String txId, String refTx) {
        return new Order.Settlement(key(txId), refTx);
    }

    /** Books a pending refund. */
    EntryResult bookPending(String txId, String refTx, long amount) {
        return answer(ledger.book().book(refund(txId, refTx, amount), Execution.PENDING));
    }

    ChangeResult finish(String txId, Ending ending) {
        return ledger.book().finish(key(txId), ending);
    }

    ChangeResult returnRefund(String txId) {
        return ledger.book().returnRefund(key(txId));
    }

    EntryResult lookUp(String txId) {
        return ledger.book().find(key(txId)).orElseThrow();
    }

    EntryResult book(Order order) {
        return answer(ledger.book().book(order));
    }

    static EntryResult answer(BookingResult booked) {
        assertThat(booked).isInstanceOf(BookingResult.Stored.class);
        return ((BookingResult.Stored) booked).answer();
    }

    Status status(Order order) {
        return book(order).status();
    }

    Reason refusal(Order order) {
        BookingResult booked = ledger.book().book(order);
        assertThat(booked).isInstanceOf(BookingResult.Refused.class);
        return ((BookingResult.Refused) booked).refusal().reason();
    }

    /** Asserts that the audit finds no difference in this scope. */
    void assertConsistent() {
        assertThat(ledger.audit().differences())
                .noneMatch(found -> found.identity().startsWith(scope + "/"));
    }

    long balance() {
        return ledger.wallets().find(scope, WALLET).orElseThrow().balanceMinor();
    }
}
