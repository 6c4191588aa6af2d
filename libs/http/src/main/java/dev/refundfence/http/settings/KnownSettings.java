package dev.refundfence.http.settings;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final int MAX_TYPOS = 2;
    private static final Pattern SEPARATORS = Pattern.compile("[^A-Za-z0-9]");

    public KnownSettings {
        adapterKeys = Map.copyOf(adapterKeys);
        uncheckedGroups = Set.copyOf(uncheckedGroups);
        otherNames = Set.copyOf(otherNames);
    }

    /** Whether these {@link #letters} begin like the part of a key that follows the prefix, such as {@code approval}. */
    boolean startsWithTopLevelName(String letters) {
        return Stream.of(type.getRecordComponents()).anyMatch(part -> letters.startsWith(letters(part.getName())));
    }

    /** Whether the word has the prefix's letters except for one or two, as {@code refund} and {@code refudns} have. */
    boolean resemblesPrefix(String word) {
        long differentLetters = (prefix + word)
                .chars()
                .filter(letter -> prefix.indexOf(letter) < 0 || word.indexOf(letter) < 0)
                .distinct()
                .count();
        return differentLetters <= MAX_TYPOS && Math.abs(word.length() - prefix.length()) <= MAX_TYPOS;
    }

    static String letters(String name) {
        return SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Without hyphens: Spring takes an underscore for a hyphen in some keys, but not in the name of a map. */
    static String variableName(String key) {
        return key.toUpperCase(Locale.ROOT).replaceAll("[]-]", "").replaceAll("\\W", "_");
    }
}
