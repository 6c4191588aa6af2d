package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.cli.submit.Answer.What;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one reply means for its line. */
sealed interface Heard {

    /** The line has its answer. */
    record Certain(Answer answer) implements Heard {}

    /**
     * Nobody knows, or not now: the same again.
     *
     * @param why for people, in a few words
     * @param retryAfter what the application asked for; null if nothing
     */
    record Again(String why, @Nullable Duration retryAfter) implements Heard {}

    int CREATED = 201;
    int UNAUTHORIZED = 401;
    int REQUEST_TIMEOUT = 408;
    int TOO_MANY_REQUESTS = 429;
    int FIRST_SERVER_FAULT = 500;

    /** Bad request, conflict, too large, unprocessable: verdicts about the line itself, if the application's own code is there. */
    Set<Integer> ABOUT_THE_LINE = Set.of(400, 409, 413, 422);

    /** Judges a reply; a {@link RefusedException} if no line will fare better: no credentials, or none of our applications. */
    static Heard of(Reply reply, Order order) {
        int status = reply.status();
        if (reply.isGood() && isAbout(reply, order)) {
            return new Certain(Answer.of(status == CREATED ? What.ACCEPTED : What.REPLAYED));
        }
        if (ABOUT_THE_LINE.contains(status) && !reply.code().isEmpty()) {
            What what = reply.code().endsWith("_conflict") ? What.CONFLICT : What.REFUSED;
            return new Certain(new Answer(what, reply.code(), reply.detail()));
        }
        Again again = again(reply);
        if (again != null) {
            return again;
        }
        if (status == UNAUTHORIZED && !reply.code().isEmpty()) {
            throw new RefusedException(reply.code() + ": " + reply.detail()
                    + "; the order service is REFUNDS_CLIENT, and REFUNDS_SECRET is what it signs with");
        }
        throw new RefusedException("the answer to " + order.call() + " was status " + status
                + " and not the application's: is REFUNDS_URL its address?");
    }

    /** Null unless the same request may do better later. */
    static @Nullable Again again(Reply reply) {
        int status = reply.status();
        // Something on the way sent the request twice: the first copy may have been carried out.
        boolean isCopy = status == UNAUTHORIZED && reply.code().equals("replayed_request");
        return isCopy || status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_FAULT
                ? new Again("status " + status + " " + reply.code(), retryAfter(reply))
                : null;
    }

    /** A page of somebody else's, with status 200, is no refund. */
    static boolean isAbout(Reply reply, Order order) {
        return reply.json().path(order.keyField()).asString("").equals(order.key());
    }

    /** In seconds or as a date (RFC 9110); null if there is none that can be read. */
    private static @Nullable Duration retryAfter(Reply reply) {
        String text = reply.headers().getFirst("Retry-After");
        if (text == null) {
            return null;
        }
        if (text.matches("\\d{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(text));
        }
        try {
            ZonedDateTime then = reply.headers().getFirstZonedDateTime("Retry-After");
            return then == null ? null : Duration.between(Instant.now(), then);
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }
}
