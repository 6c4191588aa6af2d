package dev.refundfence.app.settings;

import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Reads the settings again from their files, such as a mounted Secret, and compares them with those at startup. Thread-safe. */
public final class SettingsFiles {

    private static final List<String> COMPARED_PREFIXES = List.of("refunds", "server.ssl");

    // Tomcat reads these certificate files only once. An SSL bundle is not listed, because it can reload its files.
    private static final Set<String> CERTIFICATE_FILES = Set.of("server.ssl.certificate", "server.ssl.key-store");

    private final ConfigurableEnvironment environment;
    private final Map<String, String> atStartup;

    public SettingsFiles(ConfigurableEnvironment environment) {
        this.environment = environment;
        this.atStartup = flatten(Binder.get(environment));
    }

    /** The settings that a restart would get. Throws if a file is missing or malformed; the message may quote a secret. */
    public Binder read() {
        ConfigurableEnvironment fresh = new AbstractEnvironment() {};
        environment.getPropertySources().stream()
                .filter(source -> !isFromFile(source))
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(fresh.getPropertySources()::addLast);
        ConfigDataEnvironmentPostProcessor.applyTo(fresh);
        return Binder.get(fresh);
    }

    private static boolean isFromFile(PropertySource<?> source) {
        return source instanceof OriginTrackedMapPropertySource || source instanceof ConfigTreePropertySource;
    }

    /** The sorted keys that were added, removed or changed since startup. */
    public List<String> changedKeys(Binder current) {
        Map<String, String> now = flatten(current);
        return Stream.concat(atStartup.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(atStartup.get(key), now.get(key)))
                .sorted()
                .toList();
    }

    private static Map<String, String> flatten(Binder settings) {
        Map<String, String> values = new HashMap<>();
        for (String prefix : COMPARED_PREFIXES) {
            settings.bind(prefix, Bindable.mapOf(String.class, String.class))
                    .ifBound(group -> group.forEach((key, value) -> values.put(prefix + "." + key, value)));
        }
        for (String key : CERTIFICATE_FILES) {
            settings.bind(key, String.class)
                    .ifBound(file ->
                            values.put(key, file + " " + new File(file.replaceFirst("^file:", "")).lastModified()));
        }
        return values;
    }
}
