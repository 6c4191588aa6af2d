package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.NoResponseException;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.cli.submit.Answer.Status;
import dev.refundfence.http.RequestProblem;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Retries an order until it has a final result. Each retry has the same key and a new signature, so at most one refund
 * is created. Thread-safe.
 */
final class Sender {

    private static final Duration FIRST_WAIT = Duration.ofMillis(250);
    private static final int MAX_DOUBLINGS = 5;

    private final Connection connection;
    private final Duration retryFor;
    private final Stop stop;
    private final Consumer<String> progress;
    private volatile long lastAnswer = System.nanoTime();

    /**
     * Creates a sender.
     *
     * @param retryFor how long to retry one order
     * @param stop requested here if no request at all got a response during that time
     * @param progress gets a short message before each wait, and an empty string after each response
     */
    Sender(Connection connection, Duration retryFor, Stop stop, Consumer<String> progress) {
        this.connection = connection;
        this.retryFor = retryFor;
        this.stop = stop;
        this.progress = progress;
    }

    /** Returns the result; null if a stop was requested or the retry time ran out. */
    @Nullable
    Answer submit(Order order) {
        Reply reply = send(order.call());
        return reply != null && Verdict.of(reply, order) instanceof Verdict.Final result ? result.answer() : null;
    }

    /** Returns the first response that needs no retry; null if a stop was requested or the retry time ran out. */
    @Nullable
    Reply send(Call call) {
        long begun = System.nanoTime();
        for (int tries = 0; !stop.isRequested(); tries++) {
            Verdict.Retry retry;
            try {
                Reply reply = connection.send(call);
                retry = Verdict.retry(reply);
                if (retry == null) {
                    lastAnswer = System.nanoTime();
                    progress.accept("");
                    return reply;
                }
            } catch (NoResponseException unknown) {
                retry = new Verdict.Retry("no answer from " + connection.url(), null);
            }
            Duration wait = wait(tries, retry.retryAfter());
            progress.accept("(" + retry.why() + ": asking again)");
            if (Duration.ofNanos(System.nanoTime() - begun).plus(wait).compareTo(retryFor) > 0) {
                giveUp(begun);
                return null;
            }
            stop.awaitStop(wait);
        }
        return null;
    }

    private static Duration wait(int tries, @Nullable Duration askedFor) {
        return askedFor != null && askedFor.isPositive()
                ? askedFor
                : FIRST_WAIT.multipliedBy(1L << Math.min(tries, MAX_DOUBLINGS));
    }

    /** Stops the whole run only if no other order got a response in the meantime. */
    private void giveUp(long begun) {
        if (lastAnswer - begun <= 0) {
            stop.request();
        }
    }

    /** What a response means for its line. */
    sealed interface Verdict {

        /** The line has its final result. */
        record Final(Answer answer) implements Verdict {}

        /**
         * The same request must be sent again.
         *
         * @param why a short reason for the progress display
         * @param retryAfter the delay that the application requested; null for none
         */
        record Retry(String why, @Nullable Duration retryAfter) implements Verdict {}

        int CREATED = 201;
        int UNAUTHORIZED = 401;
        int REQUEST_TIMEOUT = 408;
        int TOO_MANY_REQUESTS = 429;
        int FIRST_SERVER_FAULT = 500;

        /** Statuses that refuse the line itself, provided that the body has the application's problem code. */
        Set<Integer> ABOUT_THE_LINE = Set.of(400, 409, 413, 422);

        /**
         * Classifies a response. Throws {@link RefusedException} if every line would fail: wrong credentials or
         * address.
         */
        static Verdict of(Reply reply, Order order) {
            int status = reply.status();
            if (reply.isSuccess() && isAbout(reply, order)) {
                return new Final(Answer.of(status == CREATED ? Status.ACCEPTED : Status.REPLAYED));
            }
            if (ABOUT_THE_LINE.contains(status) && !reply.code().isEmpty()) {
                Status result = reply.code().endsWith("_conflict") ? Status.CONFLICT : Status.REFUSED;
                return new Final(new Answer(result, reply.code(), reply.detail()));
            }
            Retry retry = retry(reply);
            if (retry != null) {
                return retry;
            }
            if (status == UNAUTHORIZED && !reply.code().isEmpty()) {
                throw new RefusedException(reply.code() + ": " + reply.detail()
                        + "; check REFUNDS_CLIENT and its signing secret REFUNDS_SECRET");
            }
            throw new RefusedException("the answer to " + order.call() + " was status " + status
                    + " and not the application's: is REFUNDS_URL its address?");
        }

        /** Returns null unless a retry may succeed. Throws {@link RefusedException} if the application says that none can. */
        static @Nullable Retry retry(Reply reply) {
            if (reply.code().equals(RequestProblem.DATABASE_REFUSED.word())) {
                throw new RefusedException(reply.code() + ": " + reply.detail());
            }
            int status = reply.status();
            // A proxy sent the request twice, and the first copy may have been carried out.
            boolean isCopy = status == UNAUTHORIZED && reply.code().equals("replayed_request");
            return isCopy || status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_FAULT
                    ? new Retry("status " + status + " " + reply.code(), retryAfter(reply))
                    : null;
        }

        /** Guards against a 200 from another service, such as a login page. */
        static boolean isAbout(Reply reply, Order order) {
            return reply.json().path(order.keyField()).asString("").equals(order.key());
        }

        /** Parses seconds or a date (RFC 9110); null if the header is missing or invalid. */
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
