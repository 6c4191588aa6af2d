package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.BookingResult;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.Wallets.OpenRequest;
import dev.refundfence.ledger.book.Wallets.OpenResult;

/** One caller of a ledger, with shortcuts for tests. The currency is TWD unless stated. */
record Shop(TestLedger ledger, String caller) {

    static final String WALLET = "wallet";

    /** A new caller with one wallet of this balance. */
    static Shop with(TestLedger ledger, long balanceMinor) {
        Shop shop = new Shop(ledger, TestLedger.unconfiguredCaller());
        shop.open(WALLET, "TWD", balanceMinor);
        return shop;
    }

    void open(String account, String currency, long balanceMinor) {
        assertThat(ledger.wallets().open(new OpenRequest(caller, account, currency, balanceMinor)))
                .isInstanceOf(OpenResult.NewlyOpened.class);
    }

    EntryKey key(String txId) {
        return new EntryKey(caller, txId);
    }

    EntryRequest debit(String txId, long amount) {
        return new EntryRequest.Debit(key(txId), new Movement(WALLET, amount, "TWD"));
    }

    EntryRequest refund(String txId, String refTx, long amount) {
        return new EntryRequest.Refund(key(txId), refTx, new Movement(WALLET, amount, "TWD"));
    }

    EntryRequest settlement(String txId, String refTx) {
        return new EntryRequest.Settlement(key(txId), refTx);
    }

    /** Books a pending refund. */
    EntryResult bookPending(String txId, String refTx, long amount) {
        return answer(ledger.book().bookOnce(refund(txId, refTx, amount), RefundTiming.PENDING));
    }

    ChangeResult finish(String txId, PendingOutcome ending) {
        return ledger.book().finishPendingRefund(key(txId), ending);
    }

    ChangeResult returnRefund(String txId) {
        return ledger.book().returnRefund(key(txId));
    }

    EntryResult lookUp(String txId) {
        return ledger.book().find(key(txId)).orElseThrow();
    }

    EntryResult book(EntryRequest request) {
        return answer(ledger.book().bookOnce(request));
    }

    static EntryResult answer(BookingResult booked) {
        assertThat(booked).isInstanceOf(BookingResult.Stored.class);
        return ((BookingResult.Stored) booked).answer();
    }

    Status status(EntryRequest request) {
        return book(request).status();
    }

    Reason rejection(EntryRequest request) {
        BookingResult booked = ledger.book().bookOnce(request);
        assertThat(booked).isInstanceOf(BookingResult.Rejected.class);
        return ((BookingResult.Rejected) booked).rejection().reason();
    }

    /** Asserts that the audit finds no difference in this caller's books. */
    void assertConsistent() {
        assertThat(ledger.audit().findDifferences())
                .noneMatch(found -> found.identity().startsWith(caller + "/"));
    }

    long balance() {
        return ledger.wallets().find(caller, WALLET).orElseThrow().balanceMinor();
    }
}
