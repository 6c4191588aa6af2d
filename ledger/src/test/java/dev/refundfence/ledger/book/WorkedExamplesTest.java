package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.book.Sessions.inBackground;
import static dev.refundfence.ledger.book.Sessions.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The textbook cases of idempotent money movement, over HTTP: a wallet that opens with 1000, and debits of 100.
 */
@Tag("service")
class WorkedExamplesTest {

    private final TestLedger ledger = TestLedger.shared();
    private final LedgerClient caller = LedgerClient.withWallet(ledger, 1000);

    private long balance() {
        return caller.get("/ledger/v1/wallets/w").number("balance_minor");
    }

    private static boolean replayed(Response response) {
        assertThat(response.status()).isEqualTo(200);
        return response.body().path("replayed").asBoolean();
    }

    @Test
    void repeated_debit_is_charged_once() {
        assertThat(replayed(caller.debit("pay-1", 100))).isFalse();
        assertThat(replayed(caller.debit("pay-1", 100))).isTrue();
        assertThat(balance()).isEqualTo(900);
    }

    /** The ledger cannot know that different keys mean the same operation. */
    @Test
    void retry_with_new_idempotency_key_charges_again() {
        caller.debit("pay-1", 100);
        assertThat(replayed(caller.debit("pay-1:session-a", 100))).isFalse();
        assertThat(replayed(caller.debit("pay-1:session-b", 100))).isFalse();
        assertThat(balance()).isEqualTo(700);
    }

    @Test
    void debit_arriving_after_its_refund_charges_nothing() {
        assertThat(caller.refund("refund-1", "pay-1", 100).text("status")).isEqualTo("OK");
        assertThat(caller.debit("pay-1", 100).text("status")).isEqualTo("CANCELLED");
        assertThat(caller.debit("pay-1", 100).text("status")).isEqualTo("CANCELLED");
        assertThat(balance()).isEqualTo(1000);
    }

    @Test
    void repeated_refunds_under_new_keys_never_exceed_debit() {
        caller.debit("pay-1", 100);
        assertThat(replayed(caller.refund("refund-1", "pay-1", 100))).isFalse();
        assertThat(replayed(caller.refund("refund-1", "pay-1", 100))).isTrue();
        assertThat(caller.refund("refund-2", "pay-1", 100).text("status")).isEqualTo("NOTHING_TO_REFUND");
        assertThat(balance()).isEqualTo(1000);
    }

    @Test
    void concurrent_duplicate_debit_waits_and_charges_once() throws Exception {
        try (Sessions sessions = new Sessions(ledger)) {
            sessions.hold("SELECT * FROM wallets WHERE caller = '" + caller.caller() + "' FOR UPDATE");
            CompletableFuture<Response> first = inBackground(() -> caller.debit("pay-1", 100));
            sessions.awaitSessionsIn("from `wallets`", 1);
            CompletableFuture<Response> second = inBackground(() -> caller.debit("pay-1", 100));
            sessions.awaitSessionsIn("insert into `wallet_tx`", 1);
            sessions.rollBack();
            assertThat(replayed(result(first))).isFalse();
            assertThat(replayed(result(second))).isTrue();
        }
        assertThat(balance()).isEqualTo(900);
    }

    @Test
    void debit_can_be_settled_or_refunded_but_not_both() {
        caller.debit("pay-1", 100);
        caller.debit("pay-2", 100);
        assertThat(caller.settle("settle-1", "pay-1").text("status")).isEqualTo("OK");
        assertThat(caller.refund("refund-1", "pay-1", 100).text("status")).isEqualTo("ALREADY_SETTLED");
        assertThat(caller.refund("refund-2", "pay-2", 100).text("status")).isEqualTo("OK");
        assertThat(caller.settle("settle-2", "pay-2").text("status")).isEqualTo("ALREADY_REFUNDED");
        assertThat(replayed(caller.settle("settle-2", "pay-2"))).isTrue();
        assertThat(balance()).isEqualTo(900);
    }

    @Test
    void refund_request_returns_202_while_pending_and_200_once_finished() {
        caller.debit("pay-1", 100);
        EntryKey refund = new EntryKey(caller.caller(), "refund-1");
        ledger.book()
                .bookOnce(
                        new EntryRequest.Refund(refund, "pay-1", new Movement("w", 100, "TWD")), RefundTiming.PENDING);
        Response pending = caller.refund("refund-1", "pay-1", 100);
        assertThat(pending.status()).isEqualTo(202);
        assertThat(pending.text("status")).isEqualTo("PENDING");
        assertThat(caller.get("/ledger/v1/transactions/refund-1").status()).isEqualTo(200);
        assertThat(balance()).isEqualTo(900);
        ledger.book().finishPendingRefund(refund, PendingOutcome.OK);
        assertThat(replayed(caller.refund("refund-1", "pay-1", 100))).isTrue();
        assertThat(balance()).isEqualTo(1000);
    }

    @Test
    void duplicate_request_gets_retryable_error_while_first_is_in_progress() throws Exception {
        try (Sessions sessions = new Sessions(ledger)) {
            sessions.holdKey(caller.caller(), "pay-1");
            Response response = caller.debit("pay-1", 100);
            assertThat(response.status()).isEqualTo(409);
            assertThat(response.code()).isEqualTo("request_in_progress");
        }
        assertThat(replayed(caller.debit("pay-1", 100))).isFalse();
        assertThat(balance()).isEqualTo(900);
    }
}
