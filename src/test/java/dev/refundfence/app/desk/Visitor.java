package dev.refundfence.app.desk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.springframework.web.util.HtmlUtils;

/** A browser whose cookies and headers a test may read and change. Unlike {@link DeskClient}, it follows no redirect. Thread-safe. */
public final class Visitor {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public final Map<String, String> cookies = new ConcurrentHashMap<>();
    public final Map<String, String> headers = new ConcurrentHashMap<>();

    private final String address;

    /** {@code location}: empty unless it is a redirect. {@code body}: with HTML's entities resolved. */
    public record Response(int status, String location, String body) {}

    public Visitor(DeskFixture desk) {
        address = desk.address;
    }

    public Visitor logIn(String account) {
        post("/desk/login", "name=" + account + "&password=" + DeskFixture.SECRET);
        return this;
    }

    public Response get(String path) {
        return send("GET", path, "text/plain", "");
    }

    /** Sends a form with a valid CSRF token. */
    public Response post(String path, String form) {
        return send("POST", path, "application/x-www-form-urlencoded", form + "&_csrf=" + csrfToken());
    }

    String csrfToken() {
        return Jsoup.parse(get("/desk/login").body())
                .expectFirst("input[name=_csrf]")
                .val();
    }

    Response send(String method, String path, String type, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", type)
                .header(
                        "Cookie",
                        cookies.entrySet().stream().map(String::valueOf).collect(Collectors.joining("; ")));
        headers.forEach(request::header);
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            for (String header : response.headers().allValues("Set-Cookie")) {
                String[] cookie = header.split("[=;]", 3);
                cookies.compute(cookie[0], (name, old) -> cookie[1].isEmpty() ? null : cookie[1]);
            }
            return new Response(
                    response.statusCode(),
                    response.headers().firstValue("Location").orElse("").replace(address, ""),
                    HtmlUtils.htmlUnescape(response.body()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
