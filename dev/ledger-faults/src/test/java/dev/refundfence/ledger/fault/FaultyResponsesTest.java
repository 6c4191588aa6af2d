package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;
import dev.refundfence.services.DatabaseServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers that are wrong, late or missing, while the books are right. On a ledger of its own: a plan holds for every client. */
@Tag("service")
@Timeout(120)
@Tag("slow")
class FaultyResponsesTest {

    // Far longer than everything that is done meanwhile.
    private static final String LONG = "3600000";

    private static TestLedger ledger;

    private FaultClient client;

    @BeforeAll
    static void start() {
        // With one connection, a delay that held it would block every other request.
        ledger = TestLedger.start(
                DatabaseServer.shared().freshSchema(),
                "--spring.profiles.active=dev",
                "--spring.datasource.hikari.maximum-pool-size=1");
    }

    @AfterAll
    static void stop() {
        ledger.close();
    }

    @BeforeEach
    void no_faults() {
        client = FaultClient.by(ledger);
    }

    @Test
    void injects_500_after_money_moves() {
        client.plan("{'do':'answer_500','for_key':'refund-1','times':2}");
        assertThat(client.refund("refund-1").status()).isEqualTo(500);
        assertThat(client.refund("refund-1").code()).isEqualTo("fault_on_request");
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isTrue();
        assertThat(client.balance()).isEqualTo(600);
        assertThat(client.injected()).isEqualTo(2);
    }

    @Test
    void injected_502_is_html_page() {
        client.plan("{'do':'answer_502','for_ref_tx':'pay-1'}");
        Response response = client.refund("refund-1");
        assertThat(response.status()).isEqualTo(502);
        assertThat(response.type()).startsWith("text/html");
        assertThat(response.raw().body()).startsWith("<html>");
        assertThat(client.status("refund-1")).isEqualTo("OK");
    }

    @Test
    void injected_429_asks_the_client_to_retry_and_moves_no_money() {
        client.plan("{'do':'answer_429','for_key':'refund-1','times':1}");
        Response response = client.refund("refund-1");
        assertThat(response.status()).isEqualTo(429);
        assertThat(response.raw().headers().firstValue("Retry-After")).contains("1");
        assertThat(client.lookUp("refund-1").status()).isEqualTo(404);
        assertThat(client.refund("refund-1").text("status")).isEqualTo("OK");
    }

    @Test
    void injected_wrong_amount_appears_in_response_but_not_in_ledger() {
        client.plan("{'do':'wrong_amount','for_key':'refund-1','by_minor':-1}");
        Response response = client.refund("refund-1");
        assertThat(response.number("amount_minor")).isEqualTo(99);
        assertThat(response.number("refunded_minor")).isEqualTo(99);
        assertThat(client.balance()).isEqualTo(600);
        assertThat(client.lookUp("refund-1").number("amount_minor")).isEqualTo(100);
    }

    @Test
    void delay_before_commit_blocks_no_other_request() {
        client.plan("{'do':'delay_before','for_key':'refund-1','ms':" + LONG + "}");
        CompletableFuture<Response> slow = inDelay("refund-1");
        assertThat(client.refund("refund-2").text("status")).isEqualTo("OK");
        assertThat(client.lookUp("refund-1").status()).isEqualTo(404);
        assertEndsWithThePlan(slow);
    }

    @Test
    void delay_after_commit_blocks_no_other_request() {
        client.plan("{'do':'delay_after','for_key':'refund-1','ms':" + LONG + "}");
        CompletableFuture<Response> slow = inDelay("refund-1");
        assertThat(client.status("refund-1")).isEqualTo("OK");
        assertThat(client.refund("refund-2").text("status")).isEqualTo("OK");
        assertEndsWithThePlan(slow);
    }

    @Test
    void removing_faults_skips_remaining_injected_delays() {
        String delay = "{'do':'delay_before','for_key':'refund-1','ms':" + LONG + "}";
        client.plan(delay + "," + delay);
        CompletableFuture<Response> slow = inDelay("refund-1");
        client.plan("");
        assertThat(slow).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void request_succeeds_after_injected_delay() {
        client.plan("{'do':'delay_before','every':1,'ms':1},{'do':'delay_after','every':1,'ms':1}");
        assertThat(client.refund("refund-1").text("status")).isEqualTo("OK");
        assertThat(client.injected()).isEqualTo(1);
    }

    @Test
    void lookups_miss_refund_while_injected_fault_hides_it() {
        client.plan("{'do':'hide','for_key':'refund-1'}");
        assertThat(client.refund("refund-1").text("status")).isEqualTo("OK");
        client.refund("refund-2");
        assertThat(client.lookUp("refund-1").code()).isEqualTo("not_found");
        assertThat(list().body().path("items")).hasSize(1);
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isTrue();
        client.plan("");
        assertThat(client.status("refund-1")).isEqualTo("OK");
        assertThat(list().body().path("items")).hasSize(2);
    }

    @Test
    void refund_hidden_from_lookups_is_also_hidden_from_http_head_requests() {
        client.plan("{'do':'hide','for_key':'refund-1'}");
        client.refund("refund-1");
        String path = "/ledger/v1/transactions/refund-1";
        assertThat(LedgerClient.send(client.caller().signed("HEAD", path, null, ""))
                        .status())
                .isEqualTo(404);
    }

    @Test
    void faults_can_be_injected_into_lookups() {
        client.refund("refund-1");
        client.plan("{'do':'answer_500','on':'lookup','for_key':'refund-1','times':1},"
                + "{'do':'answer_429','on':'lookup','for_key':'refund-1','times':1}");
        assertThat(client.refund("refund-1").status()).isEqualTo(200);
        assertThat(client.lookUp("refund-1").status()).isEqualTo(500);
        assertThat(client.lookUp("refund-1").status()).isEqualTo(429);
        assertThat(client.status("refund-1")).isEqualTo("OK");
        client.plan("{'do':'cut_response','on':'lookup','for_ref_tx':'pay-1','times':1}");
        // Java's client retries a GET once, with the same signature, when it gets no response.
        assertThat(list().code()).isEqualTo("replayed_request");
        assertThat(client.injected()).isEqualTo(1);
    }

    @Test
    void injected_wrong_amount_appears_in_lookups_and_lists() {
        client.refund("refund-1");
        client.refund("refund-2");
        client.plan("{'do':'wrong_amount','on':'lookup','for_key':'refund-2'}");
        assertThat(client.lookUp("refund-1").number("amount_minor")).isEqualTo(100);
        assertThat(client.lookUp("refund-2").number("amount_minor")).isEqualTo(101);
        assertThat(list().body().path("items").findValues("amount_minor").toString())
                .isEqualTo("[100, 101]");
    }

    @Test
    void only_first_error_is_injected_when_two_faults_match_request() {
        client.plan("{'do':'answer_500','for_key':'refund-1'},{'do':'answer_502','for_key':'refund-1'}");
        assertThat(client.refund("refund-1").status()).isEqualTo(500);
        assertThat(client.caller()
                        .get("/ledger/_faults")
                        .body()
                        .path("faults")
                        .findValues("injected")
                        .toString())
                .isEqualTo("[1, 0]");
    }

    @Test
    void faults_do_not_affect_debits_or_settlements() {
        client.plan("{'do':'answer_500','every':1},{'do':'answer_429','probability':1}");
        assertThat(client.caller().debit("pay-2", 10).status()).isEqualTo(200);
        assertThat(client.caller().settle("settle-2", "pay-2").status()).isEqualTo(200);
    }

    private void assertEndsWithThePlan(CompletableFuture<Response> slow) {
        assertThat(slow).isNotDone();
        client.plan("");
        assertThat(slow.join().text("status")).isEqualTo("OK");
    }

    private Response list() {
        return client.caller().get("/ledger/v1/debits/pay-1/refunds");
    }

    /** Returns when the delay has begun. */
    private CompletableFuture<Response> inDelay(String key) {
        CompletableFuture<Response> slow =
                CompletableFuture.supplyAsync(() -> client.refund(key), Thread::startVirtualThread);
        while (client.injected() == 0) {
            assertThat(slow).isNotDone();
            Thread.onSpinWait();
        }
        return slow;
    }
}
