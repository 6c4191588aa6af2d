package dev.refundfence.app.desk.page;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpHeaders;

/** The languages of the desk. Templates call the public methods. */
public enum Language {
    ENGLISH("en", Locale.ENGLISH),
    TRADITIONAL_CHINESE("zh-Hant-TW", Locale.TAIWAN);

    private static final String ATTRIBUTE = Language.class.getName();
    private static final Set<String> REGIONS_WITH_TRADITIONAL_SCRIPT = Set.of("TW", "HK", "MO");

    private final String tag;
    private final Locale locale;

    Language(String tag, Locale locale) {
        this.tag = tag;
        this.locale = locale;
    }

    /** The language that the operator chose, or else the first of the browser's languages that the desk offers, or else English. */
    public static Language of(HttpServletRequest request) {
        // Cached in the request, because the locale is resolved again for every message of a page.
        if (request.getAttribute(ATTRIBUTE) instanceof Language known) {
            return known;
        }
        Language language = ofTag(DeskCookie.LANGUAGE.read(request))
                .or(() -> fromAcceptLanguage(request))
                .orElse(ENGLISH);
        request.setAttribute(ATTRIBUTE, language);
        return language;
    }

    /** The language of the request that this thread serves; English outside a request. */
    static Language current() {
        LocaleContext context = LocaleContextHolder.getLocaleContext();
        return context != null && TRADITIONAL_CHINESE.locale.equals(context.getLocale())
                ? TRADITIONAL_CHINESE
                : ENGLISH;
    }

    public static Optional<Language> ofTag(String tag) {
        return Stream.of(values()).filter(language -> language.tag.equals(tag)).findAny();
    }

    // Parses Accept-Language itself, because HttpServletRequest.getLocales loses the script of zh-Hant.
    private static Optional<Language> fromAcceptLanguage(HttpServletRequest request) {
        try {
            return Locale.LanguageRange.parse(
                            Objects.requireNonNullElse(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE), "en"))
                    .stream()
                    .filter(range -> range.getWeight() > 0)
                    .flatMap(range -> matchingLanguage(Locale.forLanguageTag(range.getRange())).stream())
                    .findFirst();
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<Language> matchingLanguage(Locale wanted) {
        boolean isTraditional = wanted.getScript().isEmpty()
                ? REGIONS_WITH_TRADITIONAL_SCRIPT.contains(wanted.getCountry())
                : wanted.getScript().equals("Hant");
        return wanted.getLanguage().equals("zh") && isTraditional
                ? Optional.of(TRADITIONAL_CHINESE)
                : ofTag(wanted.getLanguage());
    }

    public String tag() {
        return tag;
    }

    public Locale locale() {
        return locale;
    }

    public String ownName() {
        return Messages.SOURCE.getMessage("language.name", null, locale);
    }

    public List<Language> others() {
        return Stream.of(values()).filter(other -> other != this).toList();
    }
}
