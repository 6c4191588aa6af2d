package dev.refundfence.app.settings;

import dev.refundfence.engine.types.Policy;
import dev.refundfence.http.settings.KnownSettings;
import dev.refundfence.http.settings.ServiceLinks;
import dev.refundfence.http.settings.StrictBinder;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.RefundLabels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/** Binds and validates the settings before startup. No error quotes a value, which may be a misplaced secret. */
public final class SettingsCheck {

    private static final String PREFIX = "refunds";
    private static final int MAX_PORT = 65_535;

    private static final Set<String> READ_BY_EXACT_NAME = Set.of(
            "REFUNDS_PLUGINS",
            // The commands' address and logins.
            "REFUNDS_URL",
            "REFUNDS_CALLER",
            "REFUNDS_SECRET",
            "REFUNDS_OPERATOR",
            "REFUNDS_OPERATOR_PASSWORD",
            "REFUNDS_OPERATOR_TOKEN",
            // System properties of the launcher, and of tests that start the application in their own JVM.
            "refunds.home",
            "refunds.page-texts",
            "refunds.rewrite-docs",
            "refunds.seed");

    private SettingsCheck() {}

    /** The settings of this environment, from which it removes the variables that Kubernetes adds for Services. */
    public static Binder settingsOf(ConfigurableEnvironment environment) {
        ServiceLinks.hide(environment, PREFIX);
        return Binder.get(environment);
    }

    /** Returns all errors that keep the application from serving, each with its key and the fix. */
    public static List<String> validate(Binder settings) {
        StrictBinder binder = new StrictBinder(settings);
        RefundsProperties properties = binder.bind(PREFIX, RefundsProperties.class);
        binder.rejectUnknown(knownSettings(properties));
        List<String> errors = new ArrayList<>();
        for (String key : List.of("server.port", "management.server.port")) {
            Integer port = binder.bindOrNull(key, Bindable.of(Integer.class));
            SettingsValidator.addErrorUnless(
                    errors, port == null || port <= MAX_PORT, key + " must be at most " + MAX_PORT);
        }
        String temporal = binder.bindOrNull("spring.temporal.connection.target", Bindable.of(String.class));
        SettingsValidator.addErrorUnless(
                errors,
                temporal == null || temporal.matches("(dns|unix):\\S+|[^/\\s]+"),
                "TEMPORAL_ADDRESS must be host:port, without http:// or a path");
        Path temporary =
                Path.of(settings.bind("java.io.tmpdir", String.class).orElse(System.getProperty("java.io.tmpdir")));
        SettingsValidator.addErrorUnless(
                errors,
                Files.isDirectory(temporary) && Files.isWritable(temporary),
                "java.io.tmpdir must be a writable folder, but " + temporary + " is not: mount a volume there,"
                        + " or choose another folder with -Djava.io.tmpdir");
        for (int i = 0; i < properties.operators().size(); i++) {
            String key = PREFIX + ".operators[" + i + "].callers";
            SettingsValidator.addErrorUnless(
                    errors,
                    !settings.bind(key, String.class).map(String::isBlank).orElse(false),
                    key
                            + " is empty: list the account's callers, or remove the account. If you remove only this setting,"
                            + " the account sees all callers");
        }
        String passwordFile = properties.db().migrationPasswordFile();
        SettingsValidator.addErrorUnless(
                errors,
                passwordFile.isBlank() || !Files.isReadable(Path.of(passwordFile)),
                "refunds.db.migration-password-file must not be readable by the serve command: only the migrate command needs it");
        errors.addAll(0, binder.errors());
        errors.addAll(properties.validate());
        return errors;
    }

    /**
     * The database's settings, for a command that needs no others. The other settings are not checked, because a migration job may get only
     * some of the application's variables and files.
     *
     * @throws StartupException if one of the database's settings has an unknown name, or a value of the wrong form
     */
    public static RefundsProperties.Db bindDatabase(Binder settings) {
        StrictBinder binder = new StrictBinder(settings);
        RefundsProperties.Db db = binder.bind(PREFIX + ".db", RefundsProperties.Db.class);
        binder.rejectUnknown(knownSettings(settings), PREFIX + ".db");
        if (!binder.errors().isEmpty()) {
            throw StartupException.wrongConfiguration(binder.errors());
        }
        return db;
    }

    /** Binds the one setting outside {@code refunds.db} that decides what the database holds: a payment's cases depend on it. */
    public static int bindDuplicateThreshold(Binder settings) {
        return settings.bind(PREFIX + ".duplicate-threshold-percent", Integer.class)
                .orElse(Policy.DEFAULT.duplicateThresholdPercent());
    }

    /** Binds and validates one provider's settings. Throws an {@link IllegalArgumentException} that lists all errors. */
    public static ProviderProperties bindProvider(Binder settings, String name) {
        StrictBinder binder = new StrictBinder(settings);
        Map<String, ProviderProperties> all =
                binder.bindOrNull("refunds.providers", Bindable.mapOf(String.class, ProviderProperties.class));
        ProviderProperties bound =
                all == null || !all.containsKey(name) ? null : all.get(name).withDefaultType(name);
        binder.rejectUnknown(knownSettings(settings));
        List<String> errors = new ArrayList<>(binder.errors());
        if (bound == null) {
            errors.add(
                    "no provider with that name is configured: set its REFUNDS_PROVIDERS_<NAME>_… variables (see docs/providers)");
        } else {
            bound.validate().forEach(error -> errors.add("refunds.providers." + name + "." + error));
        }
        if (bound == null || !errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
        return bound;
    }

    /** For a command that uses only some settings: it checks the names of the others, and not their values. */
    private static KnownSettings knownSettings(Binder settings) {
        return knownSettings(new StrictBinder(settings).bind(PREFIX, RefundsProperties.class));
    }

    private static KnownSettings knownSettings(RefundsProperties properties) {
        Map<String, Set<String>> adapterKeys = new HashMap<>();
        // The keys of a provider with an unknown type are not checked, because the unknown type is already reported as
        // an error.
        Set<String> ofUnknownType = new HashSet<>();
        properties.providers().forEach((name, provider) -> {
            String group = "refunds.providers." + name;
            ProviderType type = InstalledProviders.types().get(provider.type());
            if (type == null) {
                ofUnknownType.add(group);
            } else {
                Set<String> keys = new HashSet<>(type.settingKeys());
                keys.addAll(RefundLabels.SETTING_KEYS);
                adapterKeys.put(group, keys);
            }
        });
        return new KnownSettings(PREFIX, RefundsProperties.class, adapterKeys, ofUnknownType, READ_BY_EXACT_NAME);
    }
}
