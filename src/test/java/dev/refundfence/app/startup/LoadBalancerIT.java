package dev.refundfence.app.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.services.Stack;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What load balancers and their health checks routinely send. */
@EndToEndTest
@Tag("slow")
class LoadBalancerIT {
    private static final Stack STACK = SharedStack.STACK;

    @Test
    void liveness_probe_checks_background_tasks_but_not_database_or_temporal() {
        assertThat(RawRequest.call(STACK.applicationManagementUrl(), "GET /actuator/health/liveness", "Accept: */*"))
                .startsWith("HTTP/1.1 200")
                .contains("\"tasks\"")
                .doesNotContain("database", "temporal");
    }

    @Test
    void health_endpoint_accepts_http_head_request() {
        assertThat(RawRequest.call(STACK.applicationManagementUrl(), "HEAD /actuator/health/readiness", "Accept: */*"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void idle_connection_stays_open_over_one_minute() {
        assertThat(RawRequest.call(STACK.applicationUrl(), "HEAD /desk/login", "Connection: keep-alive"))
                .contains("Keep-Alive: timeout=75");
    }

    @Test
    void accepts_chunked_body_after_100_continue() throws Exception {

        byte[] body = "{\"no_such_field\":1}".getBytes(UTF_8);
        var request = OperatorClient.of(STACK, STACK.operators().first())
                .request("/operator/v1/events/redrive")
                .header("Content-Type", "application/json")
                .expectContinue(true)
                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));

        assertThat(Http.exchange(request).body()).contains("no_such_field");
    }
}
