package dev.refundfence.app.upgrade;

import static dev.refundfence.services.Waits.await;
import static dev.refundfence.services.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.Stack;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Map;

/** The shop and the two operators of a dump's installation, both before and after the upgrade. */
record Users(Stack stack) {

    /** A request of the shop. {@code key} and {@code body} may be empty, and a body that is not a JSON object is CSV. */
    record Request(String method, String path, String key, String body) {}

    /** The application's settings, besides those of its providers. */
    static Map<String, String> environment(Receiver events) {
        return Map.of(
                "REFUNDS_APPROVAL_ABOVE_EUR",
                "6000",
                "REFUNDS_DESK_SEARCHMETADATA",
                "email",
                "REFUNDS_SWEEP_EVERY",
                "1s",
                "REFUNDS_CALLERS_SHOP_EVENTS_URL",
                events.address().toString(),
                "REFUNDS_CALLERS_SHOP_EVENTS_SECRET",
                Receiver.SECRET);
    }

    OperatorProbe operators() {
        return new OperatorProbe(stack);
    }

    Response send(Request request) {
        boolean isJson = request.body().isEmpty() || request.body().startsWith("{");
        HttpRequest.Builder http = HttpRequest.newBuilder(URI.create(stack.applicationUrl() + request.path()))
                .header("Authorization", "Bearer " + stack.caller().bearerKey())
                .header("Content-Type", isJson ? "application/json" : "text/csv")
                .method(request.method(), BodyPublishers.ofString(request.body()));
        return Http.send(request.key().isEmpty() ? http : http.header("Idempotency-Key", request.key()));
    }

    Response get(String path) {
        return send(new Request("GET", path, "", ""));
    }

    /** The refund's state, with its review reason or failure code if it has one: {@code failed:expired_card}. */
    String status(String key) {
        Response refund = get("/v1/refunds/" + key);
        String state = refund.status() == 404 ? "none" : refund.text("state");
        String detail = refund.text(state.equals("manual_review") ? "review_reason" : "failure_code");
        return detail.isEmpty() ? state : state + ":" + detail;
    }

    void awaitStatus(String key, String prefix) {
        awaitUntil(
                () -> key + " to be " + prefix + ": "
                        + get("/v1/refunds/" + key).body(),
                () -> status(key).startsWith(prefix));
    }

    Response awaitBatch(String id, String state) {
        String path = "/v1/batches/" + id;
        awaitUntil(
                () -> "a batch to be " + state + ": " + get(path).body(),
                () -> get(path).text("state").equals(state));
        return get(path);
    }

    /** The first operator proposes the resolution, and the second approves it. */
    void decide(String key, String resolution, String moreFields) {
        Response proposal = await().pollInterval(Duration.ofMillis(500))
                .until(
                        () -> operators().propose("shop", key, resolution, moreFields),
                        response -> !response.text("code").equals("too_early"));
        if (ok(proposal).text("status").equals("awaiting_approval")) {
            approve("/refunds/shop/" + key);
        }
    }

    /** The second operator approves what waits at that refund or payment of the operator API. */
    void approve(String subject) {
        ok(operators().approveAsShown(subject));
    }

    static Response ok(Response response) {
        assertThat(response.status())
                .as("%s: %s", response.raw().request(), response.body())
                .isBetween(200, 299);
        return response;
    }
}
