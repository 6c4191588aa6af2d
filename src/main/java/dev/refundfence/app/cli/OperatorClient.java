package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.Reply;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for the operator API. */
final class OperatorClient {

    private static final String BASE_PATH = "/operator/v1";

    private final Connection connection;
    private final OperatorLogin login;

    OperatorClient(OperatorLogin login) {
        this.login = login;
        connection = login.connection();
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

    /** Posts a CSV file of any size. */
    Reply upload(String path, Path csv) {
        return connection.upload(new Call("POST", BASE_PATH + path, ""), csv, login::addTo, sent -> {});
    }

    /** For a response that takes minutes to make. */
    Reply getSlowly(String path) {
        return connection.download(Call.get(BASE_PATH + path), login::addTo, null);
    }

    JsonNode successOf(Reply reply) {
        return connection.requireSuccess(reply).json();
    }

    private JsonNode send(String method, String path, Map<String, Object> body) {
        return connection
                .sendExpectingSuccess(
                        new Call(method, BASE_PATH + path, JsonMapper.shared().writeValueAsString(body)))
                .json();
    }
}
