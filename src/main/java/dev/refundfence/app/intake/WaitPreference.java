package dev.refundfence.app.intake;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The preference {@code wait} of RFC 7240, as in {@code Prefer: wait=10}. */
final class WaitPreference {

    static final String PREFER = "Prefer";
    static final String PREFERENCE_APPLIED = "Preference-Applied";

    // Commas separate preferences, except in a quoted string, where Spring's getValuesAsList would split too.
    private static final Pattern PREFERENCE = Pattern.compile("(?:[^,\"]++|\"(?:[^\"\\\\]++|\\\\.)*+\"?)++");
    private static final Pattern NAME = Pattern.compile("(?i)\\s*wait\\s*([=;].*)?");
    private static final Pattern SECONDS = Pattern.compile("(?i)\\s*wait\\s*=\\s*(\"?)(\\d{1,18})\\1\\s*(;.*)?");

    private WaitPreference() {}

    /**
     * The wait time that the header requests; zero if it is missing or malformed. As the RFC requires, only the first {@code wait} counts.
     */
    static Duration parse(@Nullable String prefer) {
        return PREFERENCE
                .matcher(prefer == null ? "" : prefer)
                .results()
                .map(MatchResult::group)
                .filter(NAME.asMatchPredicate())
                .findFirst()
                .map(SECONDS::matcher)
                .filter(Matcher::matches)
                .map(wait -> Duration.ofSeconds(Long.parseLong(wait.group(2))))
                .orElse(Duration.ZERO);
    }

    static String format(Duration wait) {
        return "wait=" + wait.toSeconds();
    }
}
