package dev.refundfence.names;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects an OpenAPI document's endpoints, events, parameters, headers, fields, field types and enum values.
 *
 * <p>The library openapi-diff cannot do this for OpenAPI 3.1: version 2.1.7 overlooks fields that are removed from events and array items.
 */
final class OpenApiNames {

    private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

    private final JsonNode document;
    private final String prefix;
    private final Names names;

    /** The schemas that are being read, so that a schema may contain itself. */
    private final Set<JsonNode> enclosing = new HashSet<>();

    private OpenApiNames(JsonNode document, String prefix, Names names) {
        this.document = document;
        this.prefix = prefix;
        this.names = names;
    }

    /** {@code prefix} starts the label of each field, to tell apart the schemas of different documents. */
    static void collect(String json, String prefix, Names names) {
        new OpenApiNames(JsonMapper.shared().readTree(json), prefix, names).addOperations();
    }

    private void addOperations() {
        for (String section : List.of("paths", "webhooks")) {
            document.path(section)
                    .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                        if (METHODS.contains(method)) {
                            String label = method.toUpperCase(Locale.ROOT) + " " + path;
                            // A client never sends the name of a path parameter.
                            addOperation(
                                    names.add(List.of(section), label.replaceAll("\\{\\w+}", "{}"), label),
                                    label,
                                    operation);
                        }
                    }));
        }
    }

    private void addOperation(List<String> place, String label, JsonNode operation) {
        for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolve(reference);
            String in = parameter.path("in").asString();
            String name = parameter.path("name").asString();
            if (!in.equals("path")) {
                String named = label + " " + name;
                addSchema(names.add(place, in + " " + name, named), named, parameter.path("schema"));
            }
        }
        addContent(place, "request", label, operation.path("requestBody"));
        operation.path("responses").forEachEntry((status, response) -> {
            List<String> responsePlace = names.add(place, status, label + " " + status);
            addContent(responsePlace, "response", label, response);
            for (String header : resolve(response).path("headers").propertyNames()) {
                names.add(responsePlace, "header " + header, label + " " + header);
            }
        });
    }

    private void addContent(List<String> place, String direction, String label, JsonNode body) {
        resolve(body).path("content").forEachEntry((type, content) -> {
            String named = label + " " + direction + " " + type;
            addSchema(names.add(place, direction + " " + type, named), named, content.path("schema"));
        });
    }

    private void addSchema(List<String> place, String inlineLabel, JsonNode reference) {
        JsonNode schema = resolve(reference);
        if (!enclosing.add(schema)) {
            return;
        }
        String label = reference.has("$ref")
                ? prefix + reference.path("$ref").asString().replaceFirst(".*/", "")
                : inlineLabel;
        JsonNode type = schema.path("type");
        for (JsonNode name : type.isString() ? List.of(type) : type.values()) {
            names.add(place, "type " + name.asString(), inlineLabel);
        }
        for (JsonNode value : schema.path("enum")) {
            // An error code has the same label as on the page of errors.
            String word = value.asString();
            names.add(place, "value " + word, label.equals(prefix + "Problem.code") ? word : label + "." + word);
        }
        schema.path("properties").forEachEntry((field, value) -> {
            String named = label + "." + field;
            addSchema(names.add(place, "field " + field, named), named, value);
        });
        for (String element : List.of("items", "additionalProperties")) {
            if (schema.path(element).isObject()) {
                addSchema(names.add(place, element, label), label, schema.path(element));
            }
        }
        for (String composition : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(composition).forEach(part -> addSchema(place, label, part));
        }
        enclosing.remove(schema);
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref")
                ? document.requiredAt(node.path("$ref").asString().substring(1))
                : node;
    }
}
