package dev.refundfence.app.desk.page;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;

/** The desk's cookies. Browsers send them only to {@code /desk}, and not with another site's forms. */
public enum DeskCookie {
    SESSION("desk-session"),
    /** Names the form whose notice the next page shows, after that form was submitted again. */
    REPEATED_FORM("desk-repeated-form"),

    /** The user's time zone. desk.js sets it too, to the browser's zone. */
    ZONE("desk-zone"),
    /** The user's language. It is set only when the operator chooses one. */
    LANGUAGE("desk-language");

    private final String cookieName;

    DeskCookie(String cookieName) {
        this.cookieName = cookieName;
    }

    /** The cookie's value; empty if the browser sent none. */
    public String read(HttpServletRequest request) {
        return readAll(request).stream().findFirst().orElse("");
    }

    /** All values under this name. There are several if a site on another port or subdomain has set one too. */
    public List<String> readAll(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Stream::of)
                .filter(sent -> sent.getName().equals(cookieName))
                .map(Cookie::getValue)
                .toList();
    }

    /** An empty value deletes the cookie. Only the zone and the language are kept when the browser closes. */
    public void write(HttpServletRequest request, HttpServletResponse response, String value) {
        long maxAgeSeconds =
                this == ZONE || this == LANGUAGE ? Duration.ofDays(365).toSeconds() : -1;
        response.addHeader(
                HttpHeaders.SET_COOKIE,
                ResponseCookie.from(cookieName, value)
                        .path(request.getContextPath() + "/desk")
                        .httpOnly(this != ZONE)
                        .secure(request.isSecure())
                        .sameSite("Lax")
                        .maxAge(value.isEmpty() ? 0 : maxAgeSeconds)
                        .build()
                        .toString());
    }
}
