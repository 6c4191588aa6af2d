package dev.refundfence.app.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.refundfence.services.StackOperators.Operator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.util.regex.Pattern;

/** A request on a socket of its own, whose body may stay unfinished. */
public final class RawRequest implements AutoCloseable {

    public static final String FORM = "Content-Type: application/x-www-form-urlencoded";

    // Only ends a test that has failed.
    private static final int PATIENCE_MILLIS = 30_000;

    private final Socket socket;

    /** Sends the head. {@code call}: such as {@code GET /desk}. */
    public RawRequest(String url, String call, String... headers) {
        URI address = URI.create(url);
        try {
            socket = new Socket(address.getHost(), address.getPort());
            socket.setSoTimeout(PATIENCE_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        send(call + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n");
    }

    /** The whole response to a request without a body. */
    public static String call(String url, String call, String... headers) {
        try (RawRequest request = new RawRequest(url, call, headers)) {
            return request.response();
        }
    }

    /** The header that logs in at the operator API. */
    public static String password(Operator operator) {
        return "Authorization: " + OperatorClient.basic(operator.name(), operator.secret());
    }

    /** Logs in at the desk, and returns the header with the session's cookie. */
    public static String session(String url, Operator operator) {
        String fields = "name=" + operator.name() + "&password=" + URLEncoder.encode(operator.secret(), ISO_8859_1);
        return "Cookie: " + first("(desk-session=[^;]+)", submit(url, "/desk/login", "Cookie: none=0", fields));
    }

    /** Sends a form of the desk with a valid CSRF token, and returns the response. */
    public static String submit(String url, String path, String cookies, String fields) {
        String page = call(url, "GET /desk/login", "Accept: text/html");
        String form = fields + "&_csrf=" + first("name=\"_csrf\" value=\"([^\"]+)", page);
        String both = cookies + "; " + first("(desk-csrf=[^;]+)", page);
        try (var request = new RawRequest(url, "POST " + path, both, FORM, "Content-Length: " + form.length())) {
            return request.send(form).response();
        }
    }

    private static String first(String group, String text) {
        return Pattern.compile(group)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + group + " in " + text))
                .group(1);
    }

    public RawRequest send(String text) {
        try {
            socket.getOutputStream().write(text.getBytes(ISO_8859_1));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isAnswered() {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Status line, headers and body. The request is broken off only after the response has begun. */
    public String response() {
        try {
            char first = (char) socket.getInputStream().read();
            socket.shutdownOutput();
            return first + new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
