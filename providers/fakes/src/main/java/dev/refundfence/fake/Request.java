package dev.refundfence.fake;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A request that a fake has received. The names of its headers are in lower case. */
public record Request(String method, String path, Map<String, String> query, Map<String, String> headers, String body) {

    static Request of(HttpExchange exchange) throws IOException {
        Map<String, String> headers = new HashMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                parseForm(exchange.getRequestURI().getRawQuery()),
                headers,
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    }

    /** The value of the header with this lower-case name; empty if it is missing. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /**
     * A segment of the path, counted from 1; empty if there is none. Segment 2 of {@code /v1/refunds} is
     * {@code refunds}.
     */
    String pathSegment(int index) {
        String[] parts = path.split("/", -1);
        return index < parts.length ? parts[index] : "";
    }

    boolean isPost() {
        return method.equals("POST");
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(body);
    }

    static Map<String, String> parseForm(@Nullable String text) {
        return Stream.of(text == null ? new String[0] : text.split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(
                        field -> URLDecoder.decode(field[0], StandardCharsets.UTF_8),
                        field -> URLDecoder.decode(field.length > 1 ? field[1] : "", StandardCharsets.UTF_8)));
    }
}
