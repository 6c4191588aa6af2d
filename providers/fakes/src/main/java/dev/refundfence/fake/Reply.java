package dev.refundfence.fake;

/**
 * A fake provider's HTTP reply.
 *
 * @param status the HTTP status; zero if the connection is closed without a reply
 * @param replayed whether it is the stored reply to an earlier request with the same idempotency key
 */
public record Reply(int status, String body, boolean replayed) {

    static final Reply CONNECTION_CLOSED = new Reply(0, "");
    static final Reply BAD_GATEWAY = new Reply(502, "<html>Bad Gateway</html>");

    Reply(int status, String body) {
        this(status, body, false);
    }
}
