package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Refunds that are not over when they are answered. */
@Tag("service")
@Timeout(120)
@Tag("slow")
class DelayedFaultsTest {

    private final TestLedger ledger = DevLedger.RUNNING;

    private FaultClient client;

    @BeforeEach
    void no_faults() {
        client = FaultClient.by(ledger);
    }

    @Test
    void pending_refund_returns_202_until_finished() {
        client.plan("{'do':'pend','for_key':'refund-1'}");
        Response first = client.refund("refund-1");
        assertThat(first.status()).isEqualTo(202);
        assertThat(first.text("status")).isEqualTo("PENDING");
        assertThat(client.refund("refund-1").status()).isEqualTo(202);
        assertThat(client.balance()).isEqualTo(500);
        assertThat(client.changeStatus("refund-1", "ok").body().path("applied").asBoolean())
                .isTrue();
        assertThat(client.refund("refund-1").status()).isEqualTo(200);
        assertThat(client.balance()).isEqualTo(600);
    }

    @Test
    void pending_refund_finishes_automatically_after_delay() {
        String key = client.caller().caller();
        client.plan("{'do':'pend','for_key':'refund-1','ms':1},{'do':'pend','for_key':'" + key
                + "','ms':1,'end':'failed'}");
        client.refund("refund-1");
        client.refund(key);
        awaitStatus("refund-1", "OK");
        awaitStatus(key, "FAILED");
        assertThat(client.moved("key=" + key)).isEqualTo("0/0");
        assertThat(client.balance()).isEqualTo(600);
    }

    @Test
    void simulated_bank_return_reverses_successful_refund() {
        client.plan("{'do':'return','for_key':'" + client.caller().caller() + "','ms':1}");
        String key = client.caller().caller();
        assertThat(client.refund(key).text("status")).isEqualTo("OK");
        awaitStatus(key, "RETURNED");
        assertThat(client.balance()).isEqualTo(500);
        assertThat(client.moved("key=" + key)).isEqualTo("1/100 -1");
    }

    @Test
    void refund_executes_again_after_ledger_forgets_idempotency_key() {
        String key = client.caller().caller();
        client.plan("{'do':'forget_key','for_key':'" + key + "','times':1}");
        assertThat(client.refund(key).body().path("replayed").asBoolean()).isFalse();
        assertThat(client.refund(key).body().path("replayed").asBoolean()).isFalse();
        assertThat(client.refund(key).body().path("replayed").asBoolean()).isTrue();
        assertThat(client.balance()).isEqualTo(700);
        assertThat(client.moved("key=" + key)).isEqualTo("2/200");
        assertThat(ledger.audit().findDifferences()).isEmpty();
    }

    @Test
    void refund_is_still_listed_after_ledger_forgets_its_idempotency_key() {
        String key = client.caller().caller();
        client.plan("{'do':'forget_key','for_key':'" + key + "','times':1}");
        client.refund(key);
        client.refund(key);
        var items =
                client.caller().get("/ledger/v1/debits/pay-1/refunds").body().path("items");
        assertThat(items).hasSize(2);
        assertThat(items.path(0).path("tx_id").asString()).isEqualTo(key);
        assertThat(items.path(1).path("tx_id").asString()).startsWith("forgotten:" + key + ":");
    }

    @Test
    void ledger_keeps_idempotency_key_while_refund_is_pending() {
        client.plan("{'do':'pend','for_key':'refund-1','times':1},{'do':'forget_key','for_key':'refund-1','times':1}");
        client.refund("refund-1");
        assertThat(client.refund("refund-1").text("status")).isEqualTo("PENDING");
        client.changeStatus("refund-1", "ok");
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isFalse();
        assertThat(client.balance()).isEqualTo(700);
        assertThat(ledger.audit().findDifferences()).isEmpty();
    }

    @Test
    void forgotten_idempotency_key_causes_only_one_duplicate_despite_concurrent_retries() {
        String key = client.caller().caller();
        client.plan("{'do':'forget_key','for_key':'" + key + "','times':1}");
        client.refund(key);
        List<CompletableFuture<Response>> all = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> client.refund(key), Thread::startVirtualThread))
                .toList();
        all.forEach(response -> assertThat(response.join().status()).isIn(200, 409));
        assertThat(client.moved("key=" + key)).isEqualTo("2/200");
    }

    @Test
    void idempotency_key_is_remembered_until_it_expires() {
        client.plan("{'do':'forget_key','for_key':'refund-1','ms':3600000}");
        client.refund("refund-1");
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isTrue();
    }

    @Test
    void idempotency_keys_that_share_a_prefix_are_not_confused() {
        String key = client.caller().caller();
        String far = key + "x".repeat(100);
        client.plan("{'do':'forget_key','for_ref_tx':'pay-1'}");
        Stream.of(key, key + ":2", far + "1", far + "2").forEach(each -> {
            client.refund(each);
            client.plan("");
            client.caller().refund(each, "pay-1", 1);
            client.plan("{'do':'forget_key','for_ref_tx':'pay-1'}");
        });
        assertThat(client.moved("key=" + key)).isEqualTo("2/101");
        assertThat(client.moved("key=" + far + "1")).isEqualTo("2/101");
        assertThat(ledger.audit().findDifferences()).isEmpty();
    }

    @Test
    void invalid_status_change_is_ignored_and_returns_current_status() {
        client.refund("refund-1");
        Response again = client.changeStatus("refund-1", "failed");
        assertThat(again.body().path("applied").asBoolean()).isFalse();
        assertThat(again.body().path("answer").path("status").asString()).isEqualTo("OK");
        assertThat(client.changeStatus("refund-9", "ok").code()).isEqualTo("not_found");
        assertThat(client.changeStatus("refund-1", "sideways").code()).isEqualTo("body_invalid");
    }

    private void awaitStatus(String key, String status) {
        while (!client.status(key).equals(status)) {
            Thread.onSpinWait();
        }
    }
}
