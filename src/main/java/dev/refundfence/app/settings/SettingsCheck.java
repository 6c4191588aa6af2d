package dev.refundfence.app.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/** Binds and validates the settings before start-up. Spring's own binding would stop at the first type error. */
public final class SettingsCheck implements BindHandler {

    private static final int MAX_PORT = 65_535;

    private final List<String> errors = new ArrayList<>();

    private SettingsCheck() {}

    /** Returns all errors, each with its key and the fix. Values are omitted, because one may be a misplaced secret. */
    public static List<String> validate(Binder settings) {
        SettingsCheck check = new SettingsCheck();
        RefundsProperties properties = settings.bindOrCreate("refunds", Bindable.of(RefundsProperties.class), check);
        for (String key : List.of("server.port", "management.server.port")) {
            settings.bind(key, Bindable.of(Integer.class), check)
                    .ifBound(port -> SettingsValidator.addErrorUnless(
                            check.errors, port <= MAX_PORT, key + " must be at most " + MAX_PORT));
        }
        settings.bind("spring.temporal.connection.target", Bindable.of(String.class), check)
                .ifBound(address -> SettingsValidator.addErrorUnless(
                        check.errors,
                        address.matches("(dns|unix):\\S+|[^/\\s]+"),
                        "TEMPORAL_ADDRESS must be host:port, without http:// or a path"));
        Path temporary =
                Path.of(settings.bind("java.io.tmpdir", String.class).orElse(System.getProperty("java.io.tmpdir")));
        SettingsValidator.addErrorUnless(
                check.errors,
                Files.isDirectory(temporary) && Files.isWritable(temporary),
                "java.io.tmpdir must be a folder that can be written, and " + temporary
                        + " is not: mount a volume there, or name another with -Djava.io.tmpdir");
        check.errors.addAll(properties.validate());
        return check.errors;
    }

    /** Binds and validates one provider's settings. Throws an {@link IllegalArgumentException} that lists all errors. */
    public static ProviderProperties bindProvider(Binder settings, String name) {
        SettingsCheck check = new SettingsCheck();
        ProviderProperties bound = settings.bind(
                        "refunds.providers", Bindable.mapOf(String.class, ProviderProperties.class), check)
                .orElseGet(Map::of)
                .get(name);
        if (bound == null && check.errors.isEmpty()) {
            check.errors.add(
                    "no provider has that name: set the variables REFUNDS_PROVIDERS_<NAME>_…, which its page in"
                            + " docs/providers lists");
        } else if (bound != null) {
            bound.withDefaultType(name)
                    .validate()
                    .forEach(error -> check.errors.add("refunds.providers." + name + "." + error));
        }
        if (bound == null || !check.errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", check.errors));
        }
        return bound.withDefaultType(name);
    }

    /**
     * Refuses a one-line value that ends with a line break, as {@code echo} writes it. Such a secret would let the application start, but
     * every signature check would then fail. A value of several lines, such as a certificate, is allowed.
     */
    @Override
    public Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        if (result instanceof String text && text.matches(".*\\R+")) {
            errors.add(withEnvironmentVariableName(name)
                    + " ends with a line break: write it with printf %s, not with echo");
        }
        return result;
    }

    /** Records the error. The setting keeps its default, so that the others can still be checked. */
    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) {
        errors.add(typeError(name, target));
        return null;
    }

    static String typeError(ConfigurationPropertyName name, Bindable<?> target) {
        return withEnvironmentVariableName(name) + " must be " + describeType(target.getBoxedType());
    }

    private static String withEnvironmentVariableName(ConfigurationPropertyName name) {
        return name + " ("
                + name.toString().toUpperCase(Locale.ROOT).replace("]", "").replaceAll("\\W", "_") + ")";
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
            case "Duration" -> "a duration such as 500ms, 30s or 5m";
            case "Integer", "Long" -> "a whole number";
            case "Double" -> "a number such as 12 or 0.5";
            case "Boolean" -> "true or false";
            case "String" -> "text";
            case "URI" -> "like https://host or http://host:port";
            case "List" -> "a list, numbered from 0 without gaps, each entry " + describeType(type.getGeneric());
            default -> "a valid " + kind.getSimpleName();
        };
    }
}
