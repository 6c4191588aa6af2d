package dev.refundfence.app.desk.page;

import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.context.support.ResourceBundleMessageSource;
import org.springframework.web.util.HtmlUtils;

/** The messages of {@code desk/messages}, which has one bundle for each area of the desk. The static methods use the language of the current request. Thread-safe. */
public final class Messages extends ResourceBundleMessageSource {

    public static final List<String> BUNDLES = List.of("common", "refund", "batch", "file", "forms", "report");
    public static final Messages SOURCE = new Messages();

    private Messages() {
        setBasenames(BUNDLES.stream().map(name -> "desk/messages/" + name).toArray(String[]::new));
        setDefaultEncoding("UTF-8");
        setFallbackToSystemLocale(false);
    }

    /** Throws {@code NoSuchMessageException} for an unknown key. */
    public static String message(String key, Object... arguments) {
        return SOURCE.getMessage(key, arguments, Language.current().locale());
    }

    /** The message of the first key that has one. */
    public static String firstOf(String... keys) {
        return SOURCE.getMessage(
                new DefaultMessageSourceResolvable(keys), Language.current().locale());
    }

    public static boolean exists(String key) {
        return SOURCE.resolveCodeWithoutArguments(key, Locale.ENGLISH) != null;
    }

    /** Joins sentences with the separator of the user's language. Empty ones are left out. */
    public static String joinSentences(String... sentences) {
        return Stream.of(sentences)
                .filter(sentence -> !sentence.isEmpty())
                .reduce((some, next) -> message("format.sentences", some, next))
                .orElse("");
    }

    static DateTimeFormatter dateFormat(String key) {
        return DateTimeFormatter.ofPattern(message(key), Language.current().locale());
    }

    // Templates write the message of a key that ends in .html unescaped, so its arguments are escaped here.
    @Override
    protected @Nullable String getMessageInternal(
            @Nullable String key, Object @Nullable [] arguments, @Nullable Locale locale) {
        boolean isMarkup = key != null && key.endsWith(".html") && arguments != null;
        return super.getMessageInternal(
                key, isMarkup ? Stream.of(arguments).map(Messages::escaped).toArray() : arguments, locale);
    }

    private static Object escaped(Object argument) {
        return argument instanceof Number ? argument : HtmlUtils.htmlEscape(String.valueOf(argument), "UTF-8");
    }
}
