package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.springframework.http.client.support.BasicAuthenticationInterceptor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The review desk, as an operator's client. */
final class OperatorClient {

    private static final String DESK = "/operator/v1";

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
        return connection.ask(Call.get(DESK + path)).json();
    }

    JsonNode post(String path, Map<String, Object> body) {
        return ask("POST", path, body);
    }

    JsonNode put(String path, Map<String, Object> body) {
        return ask("PUT", path, body);
    }

    private JsonNode ask(String method, String path, Map<String, Object> body) {
        return connection
                .ask(new Call(method, DESK + path, null, JsonMapper.shared().writeValueAsString(body)))
                .json();
    }
}
