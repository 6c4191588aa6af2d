package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Helm chart expects of the running application. */
@EndToEndTest
@Tag("slow")
class DeploymentIT {

    private final Stack stack = SharedStack.STACK;

    /** The chart's webhook ingress passes on every path that begins with /webhooks, and some proxies do not normalize a path first. */
    @ParameterizedTest
    @ValueSource(strings = {"/webhooks/..", "/webhooks/..;", "/webhooks/%2e%2e", "/webhooks/ledger/..%2f.."})
    void path_traversal_from_webhook_url_cannot_reach_desk(String prefix) {
        String url = stack.applicationUrl();

        assertThat(RawRequest.call(url, "GET /desk/login", "Accept: text/html")).startsWith("HTTP/1.1 200");
        assertThat(RawRequest.call(url, "GET " + prefix + "/desk/login", "Accept: text/html"))
                .containsPattern("^HTTP/1.1 40[04]");
    }
}
