package dev.refundfence.app.reference;

import static dev.refundfence.app.reference.Markdown.code;
import static dev.refundfence.app.reference.Markdown.row;
import static dev.refundfence.app.reference.Markdown.table;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.AntPathMatcher;

/** Every endpoint of the application's REST controllers. The template names the controllers of each section. */
final class ApiPage {

    private static final Map<String, String> JSON_TYPES =
            Map.of("string", "string", "long", "integer", "double", "number", "boolean", "boolean");

    record Endpoint(String verb, String path, MethodDeclaration method) {}

    private ApiPage() {}

    static String text() {
        return Markdown.fill("api", part -> {
            List<String> words = List.of(part.split(" "));
            List<String> names = words.subList(1, words.size());
            return switch (words.getFirst()) {
                case "endpoints" -> section(names);
                case "objects" -> CallersApi.objects(names);
                case "events" -> CallersApi.events();
                case "fields" -> table(meanings((RecordDeclaration) type(names.getFirst())), "field", "meaning");
                default -> throw new IllegalArgumentException(part);
            };
        });
    }

    static RecordDeclaration record(String name, Node user) {
        return (RecordDeclaration) Sources.type(name, user).orElseThrow();
    }

    /** A row with the name and the meaning of each component. */
    static List<String> meanings(RecordDeclaration fields) {
        return fields.getParameters().stream()
                .map(Parameter::getNameAsString)
                .map(name -> row(code(Markdown.words(name, "_")), Markdown.param(fields, name)))
                .toList();
    }

    private static String section(List<String> controllers) {
        return controllers.stream()
                .flatMap(name -> endpoints(type(name)))
                .map(endpoint -> "#### " + code(endpoint.verb() + " " + Markdown.words(endpoint.path(), "_")) + "\n\n"
                        + (endpoint.path().startsWith("/v1/") ? CallersApi.endpoint(endpoint) : describe(endpoint)))
                .collect(Collectors.joining("\n\n"));
    }

    private static Stream<Endpoint> endpoints(TypeDeclaration<?> controller) {
        String base = controller
                .getAnnotationByName("RequestMapping")
                .map(ApiPage::first)
                .orElse("");
        return controller.getMethods().stream()
                .flatMap(method -> method.getAnnotations().stream()
                        .filter(annotation -> annotation.getNameAsString().endsWith("Mapping"))
                        .map(mapping -> new Endpoint(
                                mapping.getNameAsString().replace("Mapping", "").toUpperCase(Locale.ROOT),
                                base + first(mapping),
                                method)));
    }

    private static String describe(Endpoint endpoint) {
        MethodDeclaration method = endpoint.method();
        String role = endpoint.path().startsWith("/operator/") ? " Role: " + roles(endpoint) + "." : "";
        List<String> parts = new ArrayList<>(List.of(Markdown.description(method) + role));
        List<String> query = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            String name = parameter.getNameAsString();
            parameter
                    .getAnnotationByName("RequestParam")
                    .map(ApiPage::first)
                    .map(usual -> usual.isEmpty() ? "" : code(usual))
                    .ifPresent(usual -> query.add(row(code(name), usual, Markdown.param(method, name))));
        }
        if (!query.isEmpty()) {
            parts.add(table(query, "query parameter", "default", "meaning"));
        }
        method.findFirst(MethodCallExpr.class, call -> call.getNameAsString().equals("readBody"))
                .flatMap(call -> call.findFirst(ClassExpr.class))
                .map(body -> fields("", record(body.getTypeAsString(), method)))
                .ifPresent(rows -> parts.add(table(rows, "body field", "type", "meaning")));
        parts.add("Reply: " + Markdown.returns(method));
        return String.join("\n\n", parts);
    }

    private static List<String> fields(String prefix, RecordDeclaration body) {
        List<String> rows = new ArrayList<>();
        for (Parameter field : body.getParameters()) {
            String name = prefix + Markdown.words(field.getNameAsString(), "_");
            Type type = field.getType();
            String list = "";
            if (type instanceof ClassOrInterfaceType many
                    && many.getNameAsString().equals("List")) {
                type = many.getTypeArguments().orElseThrow().get(0);
                list = "list of ";
            }
            String json = JSON_TYPES.getOrDefault(type.asString().toLowerCase(Locale.ROOT), "object");
            rows.add(row(code(name), list + json, Markdown.param(body, field.getNameAsString())));
            if (json.equals("object")) {
                rows.addAll(fields(name + (list.isEmpty() ? "." : "[]."), record(type.asString(), body)));
            }
        }
        return rows;
    }

    /** Those of the security configuration's first rule that matches, as in Spring Security. */
    private static String roles(Endpoint endpoint) {
        MethodCallExpr rule = type("OperatorApiConfiguration").findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getNameAsString().matches("has(Any)?Authority"))
                .sorted(Comparator.comparing(call -> call.getName().getBegin().orElseThrow()))
                .filter(call -> matches(call.getScope().orElseThrow().asMethodCallExpr(), endpoint))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no role may call " + endpoint.path()));
        List<String> roles = literals(rule).map(Markdown::code).toList();
        return roles.contains("`viewer`") ? "any" : String.join(" or ", roles);
    }

    private static boolean matches(MethodCallExpr matchers, Endpoint endpoint) {
        return matchers.getArgument(0).toString().equals("HttpMethod." + endpoint.verb())
                && literals(matchers).anyMatch(pattern -> new AntPathMatcher().match(pattern, endpoint.path()));
    }

    private static Stream<String> literals(MethodCallExpr call) {
        return call.getArguments().stream()
                .filter(Expression::isStringLiteralExpr)
                .map(argument -> argument.asStringLiteralExpr().asString());
    }

    private static String first(AnnotationExpr annotation) {
        return Sources.strings(annotation).stream().findFirst().orElse("");
    }

    private static TypeDeclaration<?> type(String name) {
        return Sources.type(name).orElseThrow();
    }
}
