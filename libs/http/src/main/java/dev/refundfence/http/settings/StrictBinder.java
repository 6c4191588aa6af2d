package dev.refundfence.http.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.ResolvableType;

/**
 * Binds settings and collects all errors, whereas Spring's own binding stops at the first. It also rejects values that Spring would
 * misread: {@code max-in-flight=3600} would be 3.6 seconds. No error quotes a value, which may be a misplaced secret. Not thread-safe.
 */
public final class StrictBinder {

    private final Binder settings;
    private final List<String> errors = new ArrayList<>();
    private final List<ConfigurationPropertyName> rejected = new ArrayList<>();
    private Iterable<ConfigurationPropertySource> sources = List.of();

    public StrictBinder(Binder settings) {
        this.settings = settings;
    }

    /** Binds a record. A setting that is rejected keeps its default, so that the others can still be validated. */
    public <T> T bind(String prefix, Class<T> type) {
        return settings.bindOrCreate(prefix, Bindable.of(type), new ValueCheck());
    }

    /** Binds one value or a map; null if it is not set or is rejected. */
    public <T> @Nullable T bindOrNull(String key, Bindable<T> target) {
        return settings.bind(key, target, new ValueCheck()).orElse(null);
    }

    /** After binding: adds an error for each key under {@code known}'s prefix that nothing reads. */
    public void rejectUnknown(KnownSettings known) {
        errors.addAll(new UnknownSettings(known, sources).describe(name -> true, rejected));
    }

    /** Likewise, but only for the keys under {@code group}, such as {@code refunds.db}. */
    public void rejectUnknown(KnownSettings known, String group) {
        errors.addAll(new UnknownSettings(known, sources)
                .describe(ConfigurationPropertyName.of(group)::isAncestorOf, rejected));
    }

    /** The errors so far. Each starts with the setting's key and gives the fix. */
    public List<String> errors() {
        return errors.stream().distinct().toList();
    }

    /** The error for a value that cannot be converted to the target's type. */
    public static String typeError(ConfigurationPropertyName name, Bindable<?> target) {
        return withVariableName(name) + " must be " + describeType(target.getBoxedType());
    }

    private static String withVariableName(ConfigurationPropertyName name) {
        return name + " (" + KnownSettings.variableName(name.toString()) + ")";
    }

    private static String describeType(ResolvableType type) {
        Class<?> kind = type.toClass();
        if (kind.isEnum()) {
            return "one of " + Arrays.toString(kind.getEnumConstants());
        }
        if (kind.isRecord() || kind == Map.class) {
            return "a group of settings, not one value (docs/reference/settings.md)";
        }
        return switch (kind.getSimpleName()) {
            case "Duration" -> "a duration with its unit, such as 500ms, 30s, 5m, 1h or 7d";
            case "Integer", "Long" -> "a whole number";
            case "Double" -> "a number such as 12 or 0.5";
            case "Boolean" -> "true or false";
            case "String" -> "text";
            case "URI" -> "like https://host or http://host:port";
            case "List" -> "a list, numbered from 0 without gaps, each entry " + describeType(type.getGeneric());
            default -> "a valid " + kind.getSimpleName();
        };
    }

    private final class ValueCheck implements BindHandler {

        @Override
        public <T> @Nullable Bindable<T> onStart(
                ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            if (context.getDepth() == 0) {
                sources = context.getSources();
            }
            if (isMisread(name, target.getType())) {
                reject(name, target);
                return null;
            }
            return target;
        }

        // Spring reads a duration without a unit as milliseconds. It drops an empty amount, and so would lift a limit
        // whose value a deployment template has left out.
        private boolean isMisread(ConfigurationPropertyName name, ResolvableType type) {
            Class<?> kind = type.toClass() == List.class ? type.getGeneric().toClass() : type.toClass();
            if (kind != Duration.class && kind != Long.class) {
                return false;
            }
            String misread = kind == Duration.class ? "[+-]?[\\d.]+" : "";
            return Stream.ofNullable(
                            settings.bind(name, Bindable.of(String.class)).orElse(null))
                    .flatMap(text -> Stream.of(text.split(",", -1)))
                    .anyMatch(entry -> entry.strip().matches(misread));
        }

        // A trailing line break would silently change a secret, and an unresolved placeholder would become a secret
        // that anybody can guess. A multi-line value, such as a certificate, may end with a line break.
        @Override
        public Object onSuccess(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
            if (result instanceof List<?> entries) {
                entries.forEach(entry -> checkPlaceholder(name, entry));
            }
            checkPlaceholder(name, result);
            if (result instanceof String text && text.matches(".*\\R+")) {
                errors.add(withVariableName(name) + " ends with a line break: write it with printf %s, not with echo");
            }
            return result;
        }

        private void checkPlaceholder(ConfigurationPropertyName name, Object value) {
            if (!name.isLastElementIndexed() && value instanceof String text && text.matches(".*\\$\\{[\\w.-]+}.*")) {
                errors.add(withVariableName(name) + " has a ${placeholder} for a variable or key that is not set");
            }
        }

        @Override
        public @Nullable Object onFailure(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) {
            reject(name, target);
            return null;
        }

        private void reject(ConfigurationPropertyName name, Bindable<?> target) {
            // A rejected entry leaves a gap in its list, which should not be reported as a second error.
            if (rejected.stream().noneMatch(name::isAncestorOf)) {
                errors.add(typeError(name, target));
            }
            rejected.add(name);
        }
    }
}
