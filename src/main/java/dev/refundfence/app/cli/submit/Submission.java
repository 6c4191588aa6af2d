package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Connection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the lines of one file on several threads. */
public final class Submission {

    private final InputFile input;
    private final ResultFile results;
    private final Connection connection;
    private final int atOnce;
    private final Duration retryFor;

    /**
     * Prepares to send the lines that {@code results} does not record as accepted.
     *
     * @param atOnce number of concurrent requests
     * @param retryFor how long to retry one line
     */
    public Submission(InputFile input, ResultFile results, Connection connection, int atOnce, Duration retryFor) {
        this.input = input;
        this.results = results;
        this.connection = connection;
        this.atOnce = atOnce;
        this.retryFor = retryFor;
    }

    /**
     * Returns when every line has been tried, or after a stop once nothing is in flight. Rethrows a sender's failure.
     *
     * @param stop requested by a signal, or here if the application stops responding
     * @param tally counts the results
     * @param bar advances with each result
     */
    public void run(Stop stop, Tally tally, Bar bar) throws IOException {
        try (Lines lines = input.lines();
                ExecutorService senders = Executors.newFixedThreadPool(atOnce)) {
            Sender sender = new Sender(connection, retryFor, stop, bar::say);
            Sending sending = new Sending(lines, sender, stop);
            List<Future<?>> all = Stream.<Future<?>>generate(() -> senders.submit(() -> sending.work(tally, bar)))
                    .limit(atOnce)
                    .toList();
            for (Future<?> one : all) {
                await(one);
            }
        }
    }

    private static void await(Future<?> sender) throws IOException {
        try {
            sender.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while sending", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException broken -> throw broken;
                case RuntimeException wrong -> throw wrong;
                case null, default -> throw new IllegalStateException("a sender failed", e.getCause());
            }
        }
    }

    private final class Sending {

        private final Lines lines;
        private final Sender sender;
        private final Stop stop;

        Sending(Lines lines, Sender sender, Stop stop) {
            this.lines = lines;
            this.sender = sender;
            this.stop = stop;
        }

        /** The loop of one sender. A failure stops all senders, because results may no longer be recorded. */
        @Nullable
        Void work(Tally tally, Bar bar) throws IOException {
            try {
                for (Line.Good line = next(); line != null; line = next()) {
                    Answer answer = sender.submit(line.order());
                    if (answer != null) {
                        results.add(line, answer);
                        tally.count(answer);
                        bar.step();
                    }
                }
                return null;
            } catch (IOException | RuntimeException e) {
                stop.request();
                throw e;
            }
        }

        private synchronized Line.@Nullable Good next() {
            while (!stop.isRequested()) {
                Line line = lines.next();
                // Changed content is not validated, and its results would be stored under the old hash.
                if (line instanceof Line.Bad || !input.isUnchanged()) {
                    throw new IllegalArgumentException(
                            "the file was changed while it was being sent; run the same command again to send the new content");
                }
                if (!(line instanceof Line.Good good)) {
                    return null;
                }
                if (!results.isTaken(good.number())) {
                    return good;
                }
            }
            return null;
        }
    }
}
