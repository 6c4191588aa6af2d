package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.services.ServiceMissingException;
import java.time.Duration;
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
        return reply != null && Heard.of(reply, order) instanceof Heard.Certain certain ? certain.answer() : null;
    }

    /** The first reply that is no reason to try again; null as above. */
    @Nullable
    Reply send(Call call) {
        long begun = System.nanoTime();
        for (int tries = 0; !stop.isAsked(); tries++) {
            Heard.Again again;
            try {
                Reply reply = connection.send(call);
                again = Heard.again(reply);
                if (again == null) {
                    lastAnswer = System.nanoTime();
                    news.accept("");
                    return reply;
                }
            } catch (ServiceMissingException unknown) {
                again = new Heard.Again("no answer from " + connection.url(), null);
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
}
