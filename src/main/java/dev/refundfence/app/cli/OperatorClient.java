package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.springframework.http.client.support.BasicAuthenticationInterceptor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for the operator API. */
final class OperatorClient {

    private static final String BASE_PATH = "/operator/v1";

    private final Connection connection;

    OperatorClient(OperatorLogin login) {
        connection = new Connection(
                login.url(),
                new BasicAuthenticationInterceptor(login.name(), login.password(), StandardCharsets.UTF_8));
    }

    static OperatorClient ofEnvironment() {
        return new OperatorClient(OperatorLogin.find(System.getenv(), LocalStack.folder()));
    }

    JsonNode get(String path) {
        return connection.sendExpectingSuccess(Call.get(BASE_PATH + path)).json();
    }

    JsonNode post(String path, Map<String, Object> body) {
        return send("POST", path, body);
    }

    JsonNode put(String path, Map<String, Object> body) {
        return send("PUT", path, body);
    }

    private JsonNode send(String method, String path, Map<String, Object> body) {
        return connection
                .sendExpectingSuccess(new Call(
                        method, BASE_PATH + path, null, JsonMapper.shared().writeValueAsString(body)))
                .json();
    }
}
