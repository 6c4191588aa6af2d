package dev.refundfence.app.reference;

import static dev.refundfence.app.reference.Markdown.code;
import static dev.refundfence.app.reference.Markdown.row;
import static dev.refundfence.app.reference.Markdown.table;

import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MemberValuePair;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.services.StackPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Every component of a {@code ConfigurationProperties} record, under the template's longest prefix of its key. */
final class SettingsPage {

    private static final Map<String, String> MAP_KEYS =
            Map.of("providers", "<name>", "dashboards", "<provider>", "roles", "<role>", "callers", "<caller>");
    private static final Map<String, String> CONSTANTS = Map.of("NO_ACCOUNT", ProviderSettings.NO_ACCOUNT);

    private record Setting(String key, String usual, String meaning) {}

    private SettingsPage() {}

    static String text() {
        List<Setting> settings = new ArrayList<>();
        Sources.containing("@ConfigurationProperties(")
                .flatMap(unit -> unit.findAll(RecordDeclaration.class).stream())
                .forEach(group -> group.getAnnotationByName("ConfigurationProperties")
                        .ifPresent(prefix -> collect(Sources.strings(prefix).getFirst(), group, settings)));
        return Markdown.fill("settings", part -> part.equals("ports") ? ports() : section(part, settings));
    }

    private static void collect(String prefix, RecordDeclaration group, List<Setting> settings) {
        for (Parameter component : group.getParameters()) {
            // The keys that only a provider's type knows have no component each; the template lists them.
            if (component.isAnnotationPresent("Name")) {
                continue;
            }
            String name = component.getNameAsString();
            String key = prefix + "." + Markdown.words(name, "-");
            Type type = component.getType();
            while (type instanceof ClassOrInterfaceType many
                    && many.getTypeArguments().isPresent()) {
                type = many.getTypeArguments().orElseThrow().getLast().orElseThrow();
                key += many.getNameAsString().equals("Map") ? "." + mapKey(name, type) : "[]";
            }
            if (Sources.type(type.asString(), group).orElse(null) instanceof RecordDeclaration inner) {
                collect(key, inner, settings);
            } else {
                settings.add(new Setting(key, usual(component), Markdown.param(group, name) + range(component)));
            }
        }
    }

    private static String mapKey(String name, Type value) {
        return MAP_KEYS.getOrDefault(name, value.asString().equals("Long") ? "<CURRENCY>" : "<key>");
    }

    private static String usual(Parameter component) {
        Optional<AnnotationExpr> given = component.getAnnotationByName("DefaultValue");
        String value = given.flatMap(annotation -> annotation.findFirst(FieldAccessExpr.class))
                .map(constant -> Objects.requireNonNull(CONSTANTS.get(constant.getNameAsString()), constant::toString))
                .orElseGet(() -> String.join(",", given.map(Sources::strings).orElse(List.of())));
        return value.isEmpty() ? "" : code(value);
    }

    private static String range(Parameter component) {
        Optional<String> most = bound(component, "DurationMax");
        return bound(component, "DurationMin")
                .map(least ->
                        most.map(end -> " From " + least + " to " + end + ".").orElse(" At least " + least + "."))
                .orElse("");
    }

    /** Such as {@code 5m}. A bound in nanoseconds only says "more than zero". */
    private static Optional<String> bound(Parameter component, String annotation) {
        return component.getAnnotationByName(annotation).stream()
                .flatMap(found -> found.findAll(MemberValuePair.class).stream())
                .filter(pair -> pair.getNameAsString().matches("seconds|minutes|hours|days"))
                .map(pair -> code(pair.getValue().toString().replace("_", "")
                        + pair.getNameAsString().substring(0, 1)))
                .findFirst();
    }

    private static String section(String prefixes, List<Setting> settings) {
        List<String> rows = settings.stream()
                .filter(setting -> List.of(prefixes.split(" ")).contains(sectionOf(setting.key())))
                .map(setting -> row(code(setting.key()), setting.usual(), setting.meaning()))
                .toList();
        return table(rows, "key", "default", "meaning");
    }

    private static String sectionOf(String key) {
        return Markdown.PLACEHOLDER
                .matcher(Markdown.template("settings"))
                .results()
                .flatMap(placeholder -> Stream.of(placeholder.group(1).split(" ")))
                .filter(key::startsWith)
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(() -> new IllegalStateException("the template has no section for " + key));
    }

    private static String ports() {
        List<String> rows = Stream.of(StackPort.values())
                .map(port -> row(code(port.variable()), code(String.valueOf(port.defaultPort()))))
                .toList();
        return table(rows, "variable", "default");
    }
}
