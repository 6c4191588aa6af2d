package dev.refundfence.fake;

/**
 * A fake provider's HTTP response.
 *
 * @param status the HTTP status; zero if the connection is closed without a response
 * @param replayed whether it is the stored response to an earlier request with the same idempotency key
 */
public record Response(int status, String body, boolean replayed) {

    static final Response CONNECTION_CLOSED = new Response(0, "");
    static final Response BAD_GATEWAY = new Response(502, "<html>Bad Gateway</html>");

    Response(int status, String body) {
        this(status, body, false);
    }
}
