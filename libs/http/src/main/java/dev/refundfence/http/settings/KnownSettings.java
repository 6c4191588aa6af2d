package dev.refundfence.http.settings;

import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.core.ResolvableType;

/**
 * The names that a service understands. Immutable.
 *
 * @param prefix the first part of every key, such as {@code refunds}
 * @param type the record that the keys are bound to
 * @param adapterKeys by group, such as {@code refunds.providers.stripe}, the keys that no record declares, such as {@code api-key}
 * @param uncheckedGroups the groups whose keys cannot be known
 * @param otherNames variables and system properties that are read by their exact name, such as {@code REFUNDS_PLUGINS}
 */
public record KnownSettings(
        String prefix,
        Class<?> type,
        Map<String, Set<String>> adapterKeys,
        Set<String> uncheckedGroups,
        Set<String> otherNames) {

    private static final Pattern SEPARATORS = Pattern.compile("[^A-Za-z0-9]");

    public KnownSettings {
        adapterKeys = Map.copyOf(adapterKeys);
        uncheckedGroups = Set.copyOf(uncheckedGroups);
        otherNames = Set.copyOf(otherNames);
    }

    /**
     * The known key with the fewest edits from {@code name}, which may be written as a key or as a variable. For example, {@code
     * refunds.callers.shop.limit.EUR} gives {@code refunds.callers.shop.limits.EUR}.
     */
    String nearest(String name) {
        List<String> words = Stream.of(name.split("[._\\[\\]]+")).distinct().toList();
        Stream<String> ofAdapters = adapterKeys.entrySet().stream()
                .flatMap(group -> group.getValue().stream().map(key -> group.getKey() + "." + key));
        return Stream.of(keys(prefix, ResolvableType.forClass(type), words), ofAdapters, otherNames.stream())
                .flatMap(keys -> keys)
                .map(key -> Map.entry(distance(name, key), key))
                .min(Map.Entry.<Integer, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()))
                .orElseThrow()
                .getValue();
    }

    /** Whether this is the part of a key that follows the prefix, such as {@code approval}. */
    boolean isTopLevel(String word) {
        return Stream.of(type.getRecordComponents())
                .anyMatch(part -> letters(part.getName()).equals(letters(word)));
    }

    /** All keys under {@code key}, with each of {@code words} tried as the key of a map and as the number in a list. */
    private static Stream<String> keys(String key, ResolvableType type, List<String> words) {
        Class<?> kind = type.toClass();
        if (kind.isRecord()) {
            return Stream.of(kind.getDeclaredConstructors()[0].getParameters())
                    .filter(part -> !part.isAnnotationPresent(Name.class))
                    .flatMap(part -> keys(key + "." + dashed(part), typeOf(part), words));
        }
        if (kind == Map.class) {
            return words.stream().flatMap(word -> keys(key + "." + word, type.getGeneric(1), words));
        }
        if (kind == List.class) {
            Stream<String> entries = Stream.concat(
                            Stream.of("0"), words.stream().filter(word -> word.matches("\\d+")))
                    .flatMap(number -> keys(key + "[" + number + "]", type.getGeneric(), words));
            return type.getGeneric().toClass().isRecord() ? entries : Stream.concat(Stream.of(key), entries);
        }
        return Stream.of(key);
    }

    private static String dashed(Parameter part) {
        return DataObjectPropertyName.toDashedForm(part.getName());
    }

    private static ResolvableType typeOf(Parameter part) {
        return ResolvableType.forType(part.getParameterizedType());
    }

    /** The Levenshtein distance, without regard to case and separators. */
    static int distance(String one, String other) {
        String from = letters(one);
        String to = letters(other);
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }

    static String letters(String name) {
        return SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Without hyphens: Spring takes an underscore for a hyphen in some keys, but not in the name of a map. */
    static String variableName(String key) {
        return key.toUpperCase(Locale.ROOT).replaceAll("[]-]", "").replaceAll("\\W", "_");
    }
}
