package dev.refundfence.app.settings;

import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.report.ReportFormat;
import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.system.ApplicationHome;

/**
 * The provider types and settlement file formats that this process has: ours, and those in the jars of the folder {@code REFUNDS_PLUGINS},
 * which is {@code plugins} beside the application's jar by default. They are loaded once. Thread-safe.
 */
public final class InstalledProviders {

    private static final List<String> LOAD_ERRORS = new ArrayList<>();
    private static final ClassLoader PLUGIN_CLASS_LOADER = newPluginClassLoader();
    private static final Map<String, ProviderType> TYPES = load(ProviderType.class, ProviderType::name);
    private static final Map<String, ReportFormat> FORMATS = load(ReportFormat.class, ReportFormat::name);

    private InstalledProviders() {}

    /** The provider types, sorted by name. */
    public static Map<String, ProviderType> types() {
        return TYPES;
    }

    /** The settlement file formats, sorted by name. */
    public static Map<String, ReportFormat> formats() {
        return FORMATS;
    }

    /** Whether files of this format have a closing row, by which a cut-off file is detected; false if the format is not installed. */
    public static boolean hasEndMarker(String format) {
        return FORMATS.containsKey(format) && FORMATS.get(format).hasEndMarker();
    }

    static List<String> loadErrors() {
        return List.copyOf(LOAD_ERRORS);
    }

    private static <T> Map<String, T> load(Class<T> service, Function<T, String> name) {
        Map<String, T> byName = new TreeMap<>();
        try {
            for (T found : ServiceLoader.load(service, PLUGIN_CLASS_LOADER)) {
                if (byName.putIfAbsent(name.apply(found), found) != null) {
                    LOAD_ERRORS.add("REFUNDS_PLUGINS has a second " + service.getSimpleName() + " named "
                            + name.apply(found) + "; remove that jar");
                }
            }
        } catch (ServiceConfigurationError | LinkageError broken) {
            LOAD_ERRORS.add("REFUNDS_PLUGINS has a jar that cannot be loaded: " + broken);
        }
        return Collections.unmodifiableMap(byName);
    }

    /**
     * The folder of the plugins; null if there is none. Their code runs with the application's full privileges, so the default is beside
     * the jar, and never
     * the working directory.
     *
     * @param configured the value of {@code REFUNDS_PLUGINS}. An empty one, as a deployment template may leave it,
     *     counts as unset
     * @param jar the application's jar; null if it runs without one
     */
    static @Nullable File pluginFolder(@Nullable String configured, @Nullable File jar) {
        if (configured != null && !configured.isBlank()) {
            return new File(configured);
        }
        return jar == null ? null : new File(jar.getParent(), "plugins");
    }

    private static ClassLoader newPluginClassLoader() {
        File folder = pluginFolder(
                System.getenv("REFUNDS_PLUGINS"), new ApplicationHome(InstalledProviders.class).getSource());
        File[] jars = folder == null ? null : folder.listFiles((parent, name) -> name.endsWith(".jar"));
        URL[] addresses = Stream.ofNullable(jars)
                .flatMap(Stream::of)
                .sorted()
                .map(InstalledProviders::toUrl)
                .toArray(URL[]::new);
        return new URLClassLoader(addresses, InstalledProviders.class.getClassLoader());
    }

    private static URL toUrl(File jar) {
        try {
            return jar.toURI().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
