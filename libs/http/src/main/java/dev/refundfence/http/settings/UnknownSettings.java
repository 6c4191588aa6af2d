package dev.refundfence.http.settings;

import static dev.refundfence.http.settings.KnownSettings.letters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the settings that would have no effect, such as {@code refunds.approvals.above.EUR} for {@code refunds.approval.above.EUR}. It binds
 * each source alone and notes which of its names Spring has read, so a setting that another source overrides still counts as known.
 *
 * <p>Spring's {@code NoUnboundElementsBindHandler} cannot check the environment: it would reject {@code REFUNDS_SWEEP_EVERY}, which Spring
 * does read.
 */
final class UnknownSettings {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}]+)");

    private final KnownSettings known;
    private final List<IterableConfigurationPropertySource> sources;

    UnknownSettings(KnownSettings known, Iterable<ConfigurationPropertySource> sources) {
        this.known = known;
        this.sources = StreamSupport.stream(sources.spliterator(), false)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast)
                .toList();
    }

    /** One error for each unknown name that is {@code isChecked}, except for names at or under {@code alreadyRejected}. */
    List<String> describe(
            Predicate<ConfigurationPropertyName> isChecked, List<ConfigurationPropertyName> alreadyRejected) {
        List<ConfigurationPropertyName> skipped = new ArrayList<>(alreadyRejected);
        known.uncheckedGroups().forEach(group -> skipped.add(nameOf(group)));
        List<String> errors = new ArrayList<>();
        for (IterableConfigurationPropertySource source : sources) {
            boolean isEnvironment = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
            List<ConfigurationProperty> read = readFrom(source);
            properties(source)
                    .filter(given -> isChecked.test(given.getName())
                            && isMeantForUs(given.getName(), isEnvironment)
                            && read.stream().noneMatch(other -> isSame(given, other))
                            && !known.otherNames().contains(spelling(given))
                            && !ServiceLinks.isLink(
                                    spelling(given), given.getValue().toString())
                            && !isAdapterKey(given.getName())
                            && !given.getValue().toString().isEmpty()
                            && skipped.stream().noneMatch(group -> isAtOrUnder(group, given.getName()))
                            && !isUsedAsPlaceholder(given))
                    .map(UnknownSettings::error)
                    .sorted()
                    .forEach(errors::add);
        }
        return errors;
    }

    private List<ConfigurationProperty> readFrom(ConfigurationPropertySource source) {
        List<ConfigurationProperty> read = new ArrayList<>();
        new Binder(source).bind(known.prefix(), Bindable.of(known.type()), new BindHandler() {
            // A map with an empty name takes every key of its group, so it proves nothing.
            @Override
            public <T> @Nullable Bindable<T> onStart(
                    ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                return target.getAnnotation(Name.class) == null ? target : null;
            }

            @Override
            public Object onSuccess(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                noteRead(target, context);
                return result;
            }

            // StrictBinder reports wrong values. Here, placeholders are not even resolved.
            @Override
            public @Nullable Object onFailure(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) {
                noteRead(target, context);
                return null;
            }

            private void noteRead(Bindable<?> target, BindContext context) {
                Class<?> kind = target.getType().toClass();
                ConfigurationProperty property = context.getConfigurationProperty();
                if (property != null && !kind.isRecord() && kind != Map.class) {
                    read.add(property);
                }
            }
        });
        return read;
    }

    /** Also true if the prefix itself is misspelt, or if a file omits it, as after a wrong indentation in YAML. */
    private boolean isMeantForUs(ConfigurationPropertyName name, boolean isEnvironment) {
        String all = letters(name.toString());
        String first = letters(name.getElement(0, ConfigurationPropertyName.Form.UNIFORM));
        String prefix = known.prefix();
        return first.equals(prefix)
                || (first.startsWith(prefix) && known.startsWithTopLevelName(all.substring(prefix.length())))
                || (known.resemblesPrefix(first) && known.startsWithTopLevelName(all.substring(first.length())))
                || (!isEnvironment && known.startsWithTopLevelName(first));
    }

    private boolean isAdapterKey(ConfigurationPropertyName name) {
        return known.adapterKeys().entrySet().stream()
                .filter(group -> nameOf(group.getKey()).isAncestorOf(name))
                .flatMap(group -> group.getValue().stream().map(key -> letters(group.getKey() + key)))
                .anyMatch(letters(name.toString())::equals);
    }

    /** For example {@code REFUNDS_STRIPE_KEY}, if a file says {@code api-key: ${REFUNDS_STRIPE_KEY}}. */
    private boolean isUsedAsPlaceholder(ConfigurationProperty given) {
        return sources.stream()
                .flatMap(UnknownSettings::properties)
                .flatMap(other ->
                        PLACEHOLDER.matcher(other.getValue().toString()).results())
                .anyMatch(placeholder -> letters(placeholder.group(1)).equals(letters(spelling(given))));
    }

    private static String error(ConfigurationProperty given) {
        // Truncate the name, because in --refunds.db.password:secret the secret is parsed as part of the name.
        String name = spelling(given).replaceFirst("(?s)[^\\w.\\[\\]-].*", "");
        return name.matches(".*(_\\d+|\\d])") || !name.equals(spelling(given))
                ? name + " is ignored: check its name, write it as key=value, and number a list from 0 without gaps"
                : name + " is not a setting (see docs/reference/settings.md)";
    }

    private static Stream<ConfigurationProperty> properties(IterableConfigurationPropertySource source) {
        return source.stream()
                .filter(name -> !name.isEmpty())
                .flatMap(name -> Stream.ofNullable(source.getConfigurationProperty(name)));
    }

    private static boolean isSame(ConfigurationProperty one, ConfigurationProperty other) {
        return one.getName().equals(other.getName()) || spelling(one).equals(spelling(other));
    }

    /** The name as its source spells it, such as {@code REFUNDS_SWEEP_EVERY}. */
    private static String spelling(ConfigurationProperty property) {
        String name = property.getName().toString();
        // The origin of every key in SPRING_APPLICATION_JSON is that variable.
        return property.getOrigin() instanceof PropertySourceOrigin origin
                        && letters(origin.getPropertyName()).equals(letters(name))
                ? origin.getPropertyName()
                : name;
    }

    private static boolean isAtOrUnder(ConfigurationPropertyName group, ConfigurationPropertyName name) {
        return group.isAncestorOf(name) || letters(group.toString()).equals(letters(name.toString()));
    }

    private static ConfigurationPropertyName nameOf(String key) {
        return ConfigurationPropertyName.adapt(key, '.');
    }
}
