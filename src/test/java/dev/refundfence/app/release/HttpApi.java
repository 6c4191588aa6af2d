package dev.refundfence.app.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * An OpenAPI document as a set of facts, without its prose and with its references resolved.
 * The library openapi-diff would bring a second copy of Swagger's classes, beside the one that the application uses.
 */
final class HttpApi {
    private static final Set<String> PROSE = Set.of("description", "summary", "example", "examples", "tags");
    // Keywords that make a request fail which passed without them.
    private static final Set<String> LIMITS = Set.of(
            "required",
            "enum",
            "pattern",
            "format",
            "minimum",
            "maximum",
            "minLength",
            "maxLength",
            "minItems",
            "maxItems");

    private final JsonNode document;
    private final SortedSet<String> facts = new TreeSet<>();
    /** What callers must obey, each with the place to which it applies. */
    private final List<Map.Entry<String, String>> demands = new ArrayList<>();

    HttpApi(JsonNode document) {
        this.document = document;
        for (String part : List.of("/paths", "/webhooks", "/security", "/components/securitySchemes")) {
            walk(part.substring(1), document.at(part));
        }
    }

    /** What a caller of this API could trip over in the later one. */
    List<String> breaksIn(HttpApi later) {
        List<String> breaks = new ArrayList<>();
        facts.stream().filter(fact -> !later.facts.contains(fact)).forEach(fact -> breaks.add("gone: " + fact));
        later.demands.stream()
                .filter(demand -> facts.contains(demand.getValue()) && !demands.contains(demand))
                .forEach(demand -> breaks.add("newly demanded: " + demand.getKey()));
        return breaks;
    }

    private void walk(String place, JsonNode node) {
        facts.add(place);
        if (node.has("$ref")) {
            walk(place, document.at(node.get("$ref").asString().substring(1)));
        } else if (node.isArray()) {
            node.forEach(item -> walk(item.has("in") ? parameter(place, item) : place, item));
        } else if (node.isObject()) {
            node.properties().forEach(entry -> keyword(place, entry.getKey(), entry.getValue()));
        } else {
            facts.add(place + " = " + node);
        }
    }

    private void keyword(String place, String name, JsonNode value) {
        String inner = place + " " + name;
        boolean isRequest = place.startsWith("paths ") && !place.contains(" responses ");
        if (place.endsWith(" properties")) {
            walk(inner, value);
        } else if (isRequest && name.equals("required")) {
            // Not a fact, because a request may become less strict.
            value.forEach(field -> demands.add(Map.entry(inner + " " + field, place)));
            if (value.isBoolean() && value.booleanValue()) {
                // A parameter or a body is demanded of every call of its operation.
                demands.add(Map.entry(inner, place.replaceFirst(" (parameters|requestBody).*", "")));
            }
        } else if (!PROSE.contains(name)) {
            if (isRequest && LIMITS.contains(name)) {
                demands.add(Map.entry(inner, place));
            }
            walk(inner, value);
        }
    }

    private static String parameter(String place, JsonNode parameter) {
        return place + " " + parameter.get("in").asString() + ":"
                + parameter.get("name").asString();
    }
}
