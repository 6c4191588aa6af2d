package dev.refundfence.app.desk;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.ResourceBundleMessageSource;
import org.springframework.web.util.HtmlUtils;

/** The bundles {@code desk/words*.properties}. A key that ends in {@code .html} holds markup, so its arguments are escaped. Thread-safe. */
final class Messages extends ResourceBundleMessageSource {

    Messages() {
        setBasename("desk.words");
        setDefaultEncoding("UTF-8");
        setFallbackToSystemLocale(false);
    }

    boolean has(String key) {
        return resolveCodeWithoutArguments(key, Locale.ENGLISH) != null;
    }

    @Override
    protected @Nullable String getMessageInternal(
            @Nullable String key, Object @Nullable [] arguments, @Nullable Locale locale) {
        boolean isMarkup = key != null && key.endsWith(".html");
        return super.getMessageInternal(
                key,
                isMarkup && arguments != null
                        ? Stream.of(arguments).map(Messages::escaped).toArray()
                        : arguments,
                locale);
    }

    private static Object escaped(Object argument) {
        return argument instanceof Number ? argument : HtmlUtils.htmlEscape(String.valueOf(argument), "UTF-8");
    }

    // So that an apostrophe is written the same way in a sentence with arguments and in one without.
    @Override
    protected MessageFormat createMessageFormat(String pattern, @Nullable Locale locale) {
        return super.createMessageFormat(pattern.replace("'", "''"), locale);
    }
}
