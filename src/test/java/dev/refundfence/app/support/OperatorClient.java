package dev.refundfence.app.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;

/** One operator's client of the operator API. Paths start with {@link #ROOT}. */
public class OperatorClient {

    public static final String ROOT = "/operator/v1";

    private final String url;
    private final String authorization;

    /** {@code authorization}: the value of that header, or empty to send none. */
    public OperatorClient(String url, String authorization) {
        this.url = url;
        this.authorization = authorization;
    }

    public static OperatorClient of(Stack stack, Operator operator) {
        return new OperatorClient(stack.applicationUrl(), basic(operator.name(), operator.secret()));
    }

    /** The value of the Authorization header for a login with a password. */
    public static String basic(String name, String password) {
        return "Basic " + HttpHeaders.encodeBasicAuth(name, password, UTF_8);
    }

    public Response get(String path) {
        return Http.send(request(path));
    }

    public Response put(String path, String body) {
        return Http.send(
                request(path).header("Content-Type", "application/json").PUT(BodyPublishers.ofString(body)));
    }

    public Response post(String path, String body) {
        return upload(path, "application/json", body);
    }

    public Response upload(String path, String mediaType, String body) {
        return Http.send(request(path).header("Content-Type", mediaType).POST(BodyPublishers.ofString(body)));
    }

    /** The response may be an error. */
    public Response approve(long proposal, String effect) {
        return post(ROOT + "/resolutions/" + proposal + "/approve", "{\"effect\":\"" + effect + "\"}");
    }

    /** Approves the proposal that waits at this path of a refund or payment, with the effect that is shown there. */
    public Response approveAsShown(String path) {
        JsonNode shown = get(path).body();
        return approve(
                shown.required("proposal").asLong(), shown.required("effect").asString());
    }

    /** A GET that the test may change. */
    public HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
        return authorization.isEmpty() ? request : request.header("Authorization", authorization);
    }
}
