package dev.refundfence.app.desk;

import dev.refundfence.core.Sha256;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;

/** Carries a {@link Notice} across a redirect in a cookie. Spring's own way needs a session in one instance's memory. */
final class Notices implements HandlerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(Notices.class);

    // In characters. A cookie holds 4,096 bytes, and a character takes up to four after encoding.
    private static final int LONGEST = 900;
    // Unicode's separators of records and of units.
    private static final String BETWEEN_PARTS = "\u001e";
    private static final String BEFORE_ENGLISH = "\u001f";

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object target, @Nullable ModelAndView page) {
        Map<String, Object> flash = RequestContextUtils.getOutputFlashMap(request);
        if (flash != null && flash.remove(Notice.ATTRIBUTE) instanceof Notice(boolean good, List<Told> parts)) {
            String text = parts.stream()
                    .map(part -> part.text() + BEFORE_ENGLISH + part.english())
                    .collect(Collectors.joining(BETWEEN_PARTS));
            String cut = text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
            String value =
                    Base64.getUrlEncoder().encodeToString(((good ? "+" : "-") + cut).getBytes(StandardCharsets.UTF_8));
            DeskCookie.NOTICE.write(request, response, value + "." + seal(request, value));
        } else if (page != null
                && !String.valueOf(page.getViewName()).startsWith("redirect:")
                && !DeskSecurity.isPolling(request)) {
            show(request, response, page);
        }
    }

    private static void show(HttpServletRequest request, HttpServletResponse response, ModelAndView page) {
        String[] parts = DeskCookie.NOTICE.read(request).split("\\.", -1);
        // Without a session anybody could make the seal.
        if (((Reader) request.getAttribute(Reader.ATTRIBUTE)).isLoggedIn()
                && parts.length == 2
                && parts[1].equals(seal(request, parts[0]))) {
            try {
                String text = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
                page.getModel()
                        .putIfAbsent(
                                Notice.ATTRIBUTE,
                                new Notice(text.startsWith("+"), parts(text.replaceFirst("^[+-]", ""))));
            } catch (IllegalArgumentException madeByHand) {
                LOG.debug("A damaged notice is dropped", madeByHand);
            }
            DeskCookie.NOTICE.write(request, response, "");
        }
    }

    private static List<Told> parts(String text) {
        return Stream.of(text.split(BETWEEN_PARTS, -1))
                .map(part -> (part + BEFORE_ENGLISH).split(BEFORE_ENGLISH, -1))
                .map(halves -> new Told(halves[0], halves[1]))
                .toList();
    }

    // A site on another port or subdomain can set cookies, but does not know the session's.
    private static String seal(HttpServletRequest request, String value) {
        return Sha256.hex(value + " " + DeskCookie.SESSION.read(request));
    }
}
