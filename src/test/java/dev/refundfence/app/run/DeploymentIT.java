package dev.refundfence.app.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the files in {@code deploy/} expect of the running application and ledger. Needs curl and openssl, but no Docker. */
@EndToEndTest
@Tag("slow")
class DeploymentIT {
    private static final String CALLER = "shop";

    private final Stack stack = SharedStack.STACK;

    @Test
    void test_payment_of_compose_is_refunded_once_although_the_script_runs_twice() throws Exception {
        assertThat(testPayment("compose-1", "3000")).endsWith("exit 0");
        assertThat(testPayment("compose-1", "3000")).endsWith("exit 0");

        try (Shop shop = Shop.at(stack, CALLER)) {
            shop.awaitState("refund-compose-1", "succeeded");
            assertThat(shop.movedAtLedger("compose-1")).containsExactly(3000L);
        }
    }

    @Test
    void test_payment_of_compose_prints_why_a_refund_is_refused() throws Exception {
        assertThat(testPayment("compose-2", "10001"))
                .contains("POST /v1/refunds", "exceeds_refundable")
                .endsWith("exit 1");
    }

    /** The chart's webhook ingress passes on every path that begins with /webhooks, and some proxies do not normalize a path first. */
    @ParameterizedTest
    @ValueSource(strings = {"/webhooks/..", "/webhooks/..;", "/webhooks/%2e%2e", "/webhooks/ledger/..%2f.."})
    void path_below_webhooks_does_not_lead_to_the_desk(String prefix) {
        String url = stack.applicationUrl();

        assertThat(RawRequest.call(url, "GET /desk/login", "Accept: text/html")).startsWith("HTTP/1.1 200");
        assertThat(RawRequest.call(url, "GET " + prefix + "/desk/login", "Accept: text/html"))
                .containsPattern("^HTTP/1.1 40[04]");
    }

    /** The output, with the status as its last line. */
    private String testPayment(String id, String cents) throws IOException, InterruptedException {
        var script = new ProcessBuilder("" + Folders.home().resolve("deploy/test-payment"), id, cents);
        script.environment()
                .putAll(Map.of(
                        "STACK_LEDGER_PORT", port(stack.ledger().url()),
                        "STACK_LEDGER_SECRET", stack.ledgerSecret(),
                        "STACK_APPLICATION_PORT", port(stack.applicationUrl()),
                        "STACK_CALLER_SECRET", stack.caller().secret()));
        Process process = script.redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
    }

    private static String port(String url) {
        return "" + URI.create(url).getPort();
    }
}
