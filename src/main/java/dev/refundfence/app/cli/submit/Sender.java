package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.NoResponseException;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.cli.submit.Answer.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks for an order until its answer is certain. The same request goes out each time, with the same key and a new signature: whatever became
 * of the copies before, one refund is all that can come of them. Thread-safe.
 */
final class Sender {

    private static final Duration FIRST_WAIT = Duration.ofMillis(250);
    private static final int MOST_DOUBLINGS = 5;

    private final Connection connection;
    private final Duration patience;
    private final Stop stop;
    private final Consumer<String> news;
    private volatile long lastAnswer = System.nanoTime();

    /**
     * @param patience how long to ask for one order
     * @param stop is asked for here when the application has answered nobody for so long
     * @param news gets a few words for people whenever there is to be a wait, and none when it is over
     */
    Sender(Connection connection, Duration patience, Stop stop, Consumer<String> news) {
        this.connection = connection;
        this.patience = patience;
        this.stop = stop;
        this.news = news;
    }

    /** The answer; null if there was none before the stop or the end of patience. */
    @Nullable
    Answer ask(Order order) {
        Reply reply = send(order.call());
        return reply != null && Verdict.of(reply, order) instanceof Verdict.Final certain ? certain.answer() : null;
    }

    /** The first reply that is no reason to try again; null as above. */
    @Nullable
    Reply send(Call call) {
        long begun = System.nanoTime();
        for (int tries = 0; !stop.isAsked(); tries++) {
            Verdict.Retry again;
            try {
                Reply reply = connection.send(call);
                again = Verdict.again(reply);
                if (again == null) {
                    lastAnswer = System.nanoTime();
                    news.accept("");
                    return reply;
                }
            } catch (NoResponseException unknown) {
                again = new Verdict.Retry("no answer from " + connection.url(), null);
            }
            Duration wait = wait(tries, again.retryAfter());
            news.accept("(" + again.why() + ": asking again)");
            if (Duration.ofNanos(System.nanoTime() - begun).plus(wait).compareTo(patience) > 0) {
                giveUp(begun);
                return null;
            }
            stop.comesWithin(wait);
        }
        return null;
    }

    private static Duration wait(int tries, @Nullable Duration askedFor) {
        return askedFor != null && askedFor.isPositive()
                ? askedFor
                : FIRST_WAIT.multipliedBy(1L << Math.min(tries, MOST_DOUBLINGS));
    }

    /** One order that gets no answer does not keep the others from theirs; an application that answers none does. */
    private void giveUp(long begun) {
        if (lastAnswer - begun <= 0) {
            stop.ask();
        }
    }

    /** What one reply means for its line. */
    sealed interface Verdict {

        /** The line has its answer. */
        record Final(Answer answer) implements Verdict {}

        /**
         * Nobody knows, or not now: the same again.
         *
         * @param why for people, in a few words
         * @param retryAfter what the application asked for; null if nothing
         */
        record Retry(String why, @Nullable Duration retryAfter) implements Verdict {}

        int CREATED = 201;
        int UNAUTHORIZED = 401;
        int REQUEST_TIMEOUT = 408;
        int TOO_MANY_REQUESTS = 429;
        int FIRST_SERVER_FAULT = 500;

        /** Bad request, conflict, too large, unprocessable: verdicts about the line itself, if the application's own code is there. */
        Set<Integer> ABOUT_THE_LINE = Set.of(400, 409, 413, 422);

        /** Judges a reply; a {@link RefusedException} if no line will fare better: no credentials, or none of our applications. */
        static Verdict of(Reply reply, Order order) {
            int status = reply.status();
            if (reply.isGood() && isAbout(reply, order)) {
                return new Final(Answer.of(status == CREATED ? Status.ACCEPTED : Status.REPLAYED));
            }
            if (ABOUT_THE_LINE.contains(status) && !reply.code().isEmpty()) {
                Status what = reply.code().endsWith("_conflict") ? Status.CONFLICT : Status.REFUSED;
                return new Final(new Answer(what, reply.code(), reply.detail()));
            }
            Retry again = again(reply);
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
        static @Nullable Retry again(Reply reply) {
            int status = reply.status();
            // Something on the way sent the request twice: the first copy may have been carried out.
            boolean isCopy = status == UNAUTHORIZED && reply.code().equals("replayed_request");
            return isCopy || status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_FAULT
                    ? new Retry("status " + status + " " + reply.code(), retryAfter(reply))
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
}
