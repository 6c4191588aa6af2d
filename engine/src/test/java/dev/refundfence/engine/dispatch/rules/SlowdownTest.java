package dev.refundfence.engine.dispatch.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowdownTest {

    private static final Instant START = Instant.EPOCH;

    @ParameterizedTest
    @CsvSource({"12, 2", "25, 2", "50, 2", "50, 10", "100, 5", "100, 30"})
    void send_rate_adapts_when_other_clients_use_most_of_provider_limit(double limit, int left) {
        var backlog = new Backlog(limit, new PerSecondLimiter(left));
        backlog.sendFor(10);

        Counts counts = backlog.sendFor(90);

        assertThat(counts.rejected()).isLessThan(counts.made() / 10);
        assertThat(counts.made() - counts.rejected()).isGreaterThan(90 * left * 3 / 4);
    }

    @Test
    void occasional_429_responses_barely_lower_send_rate() {
        int[] requests = {0};

        Counts counts = new Backlog(25, at -> ++requests[0] % 33 != 0).sendFor(600);

        assertThat(counts.made()).isGreaterThan(600 * 24);
    }

    @Test
    void send_rate_recovers_within_four_minutes_after_throttling() {
        Instant until = START.plus(Slowdown.NONE.afterRejections(100_000, 25).left());

        assertThat(Slowdown.restore(until, START).rate(25)).isCloseTo(0.25, within(1e-6));
        assertThat(Slowdown.restore(until, START.plusSeconds(60)).rate(25)).isCloseTo(1, within(1e-6));
        assertThat(Slowdown.restore(until, START.plusSeconds(240)).rate(25)).isEqualTo(25);
    }

    @Test
    void clock_moving_backward_does_not_stop_calls() {
        assertThat(new Slowdown(Duration.ofDays(1)).rate(25)).isEqualTo(0.25);
    }

    @Test
    void throttling_does_not_reduce_a_rate_limit_that_is_already_very_low() {
        assertThat(Slowdown.NONE.afterRejections(3, 0.2).rate(0.2)).isEqualTo(0.2);
    }

    private record Counts(int made, int rejected) {}

    /** Lets that many requests through in each second of the clock. */
    private static final class PerSecondLimiter implements Predicate<Instant> {
        private final int perSecond;
        private long second;
        private int passed;

        PerSecondLimiter(int perSecond) {
            this.perSecond = perSecond;
        }

        @Override
        public boolean test(Instant at) {
            passed = at.getEpochSecond() == second ? passed : 0;
            second = at.getEpochSecond();
            return ++passed <= perSecond;
        }
    }

    /**
     * An endless backlog, admitted in ten rounds a second. A refund is a read and then a send, and a request's answer comes 0.3 s after it.
     * If the read is rejected, the send's permit is returned.
     */
    private static final class Backlog {
        private static final Duration ROUND = Duration.ofMillis(100);
        private static final Duration LATENCY = Duration.ofMillis(300);

        private record Answer(Instant at, boolean isRead, boolean passed) {}

        private final double limit;
        private final Predicate<Instant> provider;
        private final Deque<Answer> answers = new ArrayDeque<>();
        private Instant now = START;
        private Instant slowedUntil = START;
        private Instant permitsUsedUntil = START;
        private int made;
        private int rejected;

        Backlog(double limit, Predicate<Instant> provider) {
            this.limit = limit;
            this.provider = provider;
        }

        Counts sendFor(int seconds) {
            made = 0;
            rejected = 0;
            for (Instant end = now.plusSeconds(seconds); now.isBefore(end); now = now.plus(ROUND)) {
                round();
            }
            return new Counts(made, rejected);
        }

        private void round() {
            int rejections = 0;
            int returned = 0;
            while (!answers.isEmpty() && !answers.peek().at().isAfter(now)) {
                Answer answer = answers.remove();
                if (!answer.passed()) {
                    rejections++;
                    returned += answer.isRead() ? 1 : 0;
                } else if (answer.isRead()) {
                    request(false);
                }
            }
            Slowdown slowdown = Slowdown.restore(slowedUntil, now).afterRejections(rejections, limit);
            slowedUntil = now.plus(slowdown.left());
            TokenBucket bucket = TokenBucket.restore(slowdown.rate(limit), permitsUsedUntil, now)
                    .minus(-returned);
            while (bucket.allowsAnotherCall()) {
                bucket = bucket.minus(2);
                request(true);
            }
            permitsUsedUntil = bucket.permitsUsedUntil(now);
        }

        private void request(boolean isRead) {
            boolean passed = provider.test(now);
            made++;
            rejected += passed ? 0 : 1;
            answers.add(new Answer(now.plus(LATENCY), isRead, passed));
        }
    }
}
