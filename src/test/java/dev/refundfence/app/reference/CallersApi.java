package dev.refundfence.app.reference;

import static dev.refundfence.app.reference.Markdown.code;
import static dev.refundfence.app.reference.Markdown.row;
import static dev.refundfence.app.reference.Markdown.table;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.RecordDeclaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The callers' API: its shapes are those of the OpenAPI document, and its meanings are in the Javadoc. */
final class CallersApi {

    private static final JsonNode DOCUMENT =
            JsonMapper.shared().readTree(Sources.read(Sources.HOME.resolve("docs/reference/openapi.json")));

    private CallersApi() {}

    static String endpoint(ApiPage.Endpoint endpoint) {
        MethodDeclaration method = endpoint.method();
        JsonNode operation = DOCUMENT.required("paths")
                .required(endpoint.path())
                .required(endpoint.verb().toLowerCase(Locale.ROOT));
        List<String> parts = new ArrayList<>(List.of(Markdown.description(method)));
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asString().equals("header")) {
                parts.add("The header %s is required. %s, and matches %s."
                        .formatted(
                                code(parameter.path("name").asString()),
                                parameter.path("description").asString().replaceFirst("^Names", "It names"),
                                code(parameter.at("/schema/pattern").asString())));
            }
        }
        method.getParameters().stream()
                .filter(parameter -> parameter.isAnnotationPresent("ParameterObject"))
                .map(parameter -> ApiPage.record(parameter.getTypeAsString(), method))
                .forEach(fields -> parts.add(table(ApiPage.meanings(fields), "query parameter", "meaning")));
        List<String> query = method.getParameters().stream()
                .filter(parameter -> parameter.isAnnotationPresent("RequestParam"))
                .map(parameter ->
                        row(code(parameter.getNameAsString()), Markdown.param(method, parameter.getNameAsString())))
                .toList();
        if (!query.isEmpty()) {
            parts.add(table(query, "query parameter", "meaning"));
        }
        operation.path("requestBody").findValuesAsString("$ref").stream()
                .map(CallersApi::name)
                .forEach(body -> parts.add(fields(body, "body field", "required")));
        parts.add("Reply: " + replies(operation) + ".");
        return String.join("\n\n", parts);
    }

    /** The schemas of replies, from a list of names. */
    static String objects(List<String> names) {
        return names.stream()
                .map(name -> "#### " + name + "\n\n" + Markdown.description(declaration(name)) + "\n\n"
                        + fields(name, "field", "always there"))
                .collect(Collectors.joining("\n\n"));
    }

    static String events() {
        List<String> rows = new ArrayList<>();
        for (String event : DOCUMENT.required("webhooks").propertyNames()) {
            JsonNode data =
                    schema(name(schema(event).at("/properties/data/$ref").asString()));
            rows.add(row(
                    values(schema(event).at("/properties/type")),
                    data.path("properties").propertyNames().stream()
                            .map(Markdown::code)
                            .collect(Collectors.joining(", "))));
        }
        return table(rows, "`type`", "fields of `data`");
    }

    private static String replies(JsonNode operation) {
        List<String> statuses = new ArrayList<>();
        for (Map.Entry<String, JsonNode> reply : operation.path("responses").properties()) {
            String when = reply.getValue().path("description").asString().toLowerCase(Locale.ROOT);
            if (reply.getKey().startsWith("2")) {
                statuses.add(reply.getKey() + (when.equals("ok") ? "" : " (" + when + ")"));
            }
        }
        JsonNode json = operation.at("/responses/200/content/application~1json/schema");
        return String.join(" or ", statuses) + " with " + (json.isMissingNode() ? code("text/csv") : type(json));
    }

    private static String fields(String name, String field, String required) {
        RecordDeclaration declaration = declaration(name);
        JsonNode schema = schema(name);
        List<String> needed =
                schema.path("required").valueStream().map(JsonNode::asString).toList();
        List<String> rows = declaration.getParameters().stream()
                .map(component -> {
                    String key = Markdown.words(component.getNameAsString(), "_");
                    return row(
                            code(key),
                            type(schema.required("properties").required(key)),
                            needed.contains(key) ? "yes" : "",
                            Markdown.param(declaration, component.getNameAsString()));
                })
                .toList();
        return table(rows, field, "type", required, "meaning");
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            String name = name(schema.path("$ref").asString());
            return schema(name).has("enum")
                    ? "one of " + values(schema(name))
                    : "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
        }
        if (schema.has("items")) {
            return "list of " + type(schema.path("items"));
        }
        return schema.path("format").asString("").equals("date-time")
                ? "time"
                : schema.path("type").asString();
    }

    private static String values(JsonNode schema) {
        return schema.path("enum")
                .valueStream()
                .map(value -> code(value.asString()))
                .collect(Collectors.joining(", "));
    }

    private static RecordDeclaration declaration(String name) {
        return Stream.of("orders", "batch")
                .flatMap(part -> Sources.containing("package dev.refundfence.app." + part + ";"))
                .flatMap(unit -> unit.findAll(RecordDeclaration.class).stream())
                .filter(found -> found.getNameAsString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode schema(String name) {
        return DOCUMENT.requiredAt("/components/schemas/" + name);
    }

    private static String name(String reference) {
        return reference.substring(reference.lastIndexOf('/') + 1);
    }
}
