package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.book.Sessions.answer;
import static dev.refundfence.ledger.book.Sessions.inBackground;
import static dev.refundfence.ledger.book.Sessions.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.BookingResult;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.sql.DatabaseFailedException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Races of two or three sessions, stepped by locks that the test holds. */
@Tag("service")
@Tag("slow")
class LedgerConcurrencyTest {

    // Fragments of the statements in the server's process list that show where a session waits.
    private static final String INSERTING = "insert into `wallet_tx`";
    private static final String LOCKING_WALLET = "from `wallets`";
    private static final String LOCKING_DEBIT = "from `wallet_tx`";

    private final TestLedger ledger = TestLedger.shared();
    private Sessions sessions;
    private Shop shop;

    @BeforeEach
    void open() throws SQLException {
        sessions = new Sessions(ledger);
        shop = Shop.with(ledger, 1000);
    }

    @AfterEach
    void close() throws SQLException {
        sessions.close();
    }

    @Test
    void concurrent_duplicate_request_gets_the_result_of_the_original() throws Exception {
        sessions.holdWallet(shop);
        CompletableFuture<BookingResult> first = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(LOCKING_WALLET, 1);
        CompletableFuture<BookingResult> second = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(INSERTING, 1);
        sessions.rollBack();
        assertThat(answer(first).replayed()).isFalse();
        assertThat(answer(second)).isEqualTo(answer(first).asReplay());
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void second_request_executes_if_the_first_one_rolls_back() throws Exception {
        sessions.holdKey(shop.caller(), "pay-1");
        CompletableFuture<BookingResult> second = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(INSERTING, 1);
        sessions.rollBack();
        assertThat(answer(second).replayed()).isFalse();
        assertThat(shop.balance()).isEqualTo(700);
    }

    /** When the holder rolls back, both hold a shared lock and need the exclusive one. InnoDB aborts one, which retries. */
    @Test
    void two_requests_waiting_on_same_key_execute_only_once() throws Exception {
        sessions.holdKey(shop.caller(), "pay-1");
        List<CompletableFuture<BookingResult>> both = Stream.of(1, 2)
                .map(i -> inBackground(ledger.book(), shop.debit("pay-1", 300)))
                .toList();
        sessions.awaitSessionsIn(INSERTING, 2);
        sessions.rollBack();
        assertThat(List.of(
                        answer(both.getFirst()).replayed(),
                        answer(both.getLast()).replayed()))
                .containsExactlyInAnyOrder(true, false);
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void refund_waits_for_concurrent_debit_to_commit_and_then_succeeds() throws Exception {
        sessions.holdWallet(shop);
        CompletableFuture<BookingResult> debit = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(LOCKING_WALLET, 1);
        CompletableFuture<BookingResult> refund = inBackground(ledger.book(), shop.refund("refund-1", "pay-1", 300));
        sessions.awaitSessionsIn(INSERTING, 1);
        sessions.rollBack();
        assertThat(answer(debit).status()).isEqualTo(Status.OK);
        assertThat(answer(refund).refundedMinor()).isEqualTo(300);
        assertThat(shop.balance()).isEqualTo(1000);
    }

    @Test
    void debit_is_cancelled_if_its_concurrent_refund_commits_first() throws Exception {
        sessions.holdWallet(shop);
        CompletableFuture<BookingResult> refund = inBackground(ledger.book(), shop.refund("refund-1", "pay-1", 300));
        sessions.awaitSessionsIn(LOCKING_WALLET, 1);
        CompletableFuture<BookingResult> debit = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(INSERTING, 1);
        sessions.rollBack();
        assertThat(answer(refund).refundedMinor()).isZero();
        assertThat(answer(debit).status()).isEqualTo(Status.CANCELLED);
        assertThat(shop.balance()).isEqualTo(1000);
    }

    /** The test's session has written more, so InnoDB aborts the book's session. */
    @Test
    void debit_is_retried_after_deadlock_and_charged_once() throws Exception {
        for (int i = 0; i < 20; i++) {
            sessions.holdKey(shop.caller(), "ballast-" + i);
        }
        sessions.holdWallet(shop);
        CompletableFuture<BookingResult> debit = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.awaitSessionsIn(LOCKING_WALLET, 1);
        sessions.holdKey(shop.caller(), "pay-1");
        sessions.awaitSessionsIn(INSERTING, 1);
        sessions.rollBack();
        assertThat(answer(debit).replayed()).isFalse();
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    @Tag("long")
    @Tag("ledger")
    void lock_timeout_returns_busy_and_records_nothing() throws Exception {
        sessions.holdWallet(shop);
        assertThatThrownBy(() -> ledger.book().bookOnce(shop.debit("pay-1", 300)))
                .isInstanceOf(Busy.class)
                .hasMessageContaining("3 times");
        sessions.rollBack();
        assertThat(ledger.book().find(shop.key("pay-1"))).isEmpty();
        assertThat(shop.book(shop.debit("pay-1", 300)).replayed()).isFalse();
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void killed_database_session_records_nothing_and_allows_retry() throws Exception {
        sessions.holdWallet(shop);
        CompletableFuture<BookingResult> debit = inBackground(ledger.book(), shop.debit("pay-1", 300));
        sessions.kill(sessions.awaitSessionsIn(LOCKING_WALLET, 1).getFirst());
        assertThatThrownBy(() -> debit.get(20, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(DatabaseFailedException.class);
        sessions.rollBack();
        assertThat(shop.book(shop.debit("pay-1", 300)).replayed()).isFalse();
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void duplicate_request_waits_for_a_concurrent_status_change_and_sees_the_new_status() throws Exception {
        shop.book(shop.debit("pay-1", 500));
        shop.bookPending("refund-1", "pay-1", 200);
        sessions.holdWallet(shop);
        CompletableFuture<ChangeResult> finish = inBackground(() -> shop.finish("refund-1", PendingOutcome.OK));
        sessions.awaitSessionsIn(LOCKING_WALLET, 1);
        CompletableFuture<BookingResult> replay = inBackground(ledger.book(), shop.refund("refund-1", "pay-1", 200));
        sessions.awaitSessionsIn(INSERTING, 1);
        assertThat(shop.lookUp("refund-1").status()).isEqualTo(Status.PENDING);
        sessions.rollBack();
        assertThat(result(finish)).isInstanceOf(ChangeResult.Applied.class);
        assertThat(answer(replay).status()).isEqualTo(Status.OK);
        assertThat(answer(replay).replayed()).isTrue();
        assertThat(shop.balance()).isEqualTo(700);
    }

    @Test
    void pending_refund_completed_by_two_threads_changes_status_once() throws Exception {
        shop.book(shop.debit("pay-1", 500));
        shop.bookPending("refund-1", "pay-1", 200);
        sessions.holdDebit(shop, "refund-1");
        List<CompletableFuture<ChangeResult>> both = Stream.of(PendingOutcome.OK, PendingOutcome.FAILED)
                .map(ending -> inBackground(() -> shop.finish("refund-1", ending)))
                .toList();
        sessions.awaitSessionsIn(LOCKING_DEBIT, 2);
        sessions.rollBack();
        assertThat(Stream.of(result(both.getFirst()), result(both.getLast()))
                        .filter(changed -> changed instanceof ChangeResult.Applied))
                .hasSize(1);
        assertThat(shop.balance()).isEqualTo(shop.lookUp("refund-1").status() == Status.OK ? 700 : 500);
        shop.assertConsistent();
    }
}
