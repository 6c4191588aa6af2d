package dev.refundfence.store.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates one provider's rate limit in steps of a millisecond: two instances, both lanes, and the real arithmetic of
 * {@link RateLimitedClaims.Account}. Temporal's gate is a token bucket that holds a second's worth. A call leaves as
 * soon as it is claimed.
 */
class RateLimitModelTest {
    private static final int SECOND = 1_000;
    private static final int SECONDS = 60;

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 50, 200})
    void both_lanes_of_two_instances_keep_one_rate_limit(int rate) {
        int worstSecond = 0;
        int mostCalls = 0;
        for (IntUnaryOperator load : loads(rate)) {
            Simulation run = new Simulation(rate).under(load);
            worstSecond = Math.max(worstSecond, run.worstSecond());
            mostCalls = Math.max(mostCalls, run.total());
        }
        System.out.printf(
                "rate limit: %d a second allowed, %d in the worst second, at most %.2f a second over %d s%n",
                rate, worstSecond, (double) mostCalls / SECONDS, SECONDS);

        // Two allotments that were drawn before the second, one at its end, and the rounding to whole calls.
        int burst = rate * 4 / 10 + 1;
        assertThat(worstSecond).isLessThanOrEqualTo(rate + burst);
        assertThat(mostCalls).isLessThanOrEqualTo(rate * SECONDS + burst);
    }

    @Test
    void a_backlog_gets_the_whole_rate_limit() {
        assertThat(new Simulation(50).under(now -> now == 0 ? 10_000 : 0).total())
                .isGreaterThanOrEqualTo(50 * SECONDS);
    }

    @Test
    void a_light_load_never_waits_at_the_gate() {
        assertThat(new Simulation(50).under(now -> now % 200 == 0 ? 1 : 0).throughGate)
                .isZero();
    }

    /** How many refunds ask in each millisecond: waves that just empty the gate's bucket, and random bursts over a trickle. */
    private static List<IntUnaryOperator> loads(int rate) {
        List<IntUnaryOperator> loads = new ArrayList<>();
        for (int period : new int[] {1_000, 1_050, 1_100, 1_300}) {
            for (int tenths : new int[] {11, 12, 13}) {
                loads.add(now -> now % period == 0 ? Math.ceilDiv(rate * tenths, 10) : 0);
            }
        }
        Random random = new Random(rate);
        for (int percent : new int[] {2, 10, 30, 60, 100, 200}) {
            for (int burst : new int[] {0, rate / 5, rate, 2 * rate}) {
                loads.add(now -> (random.nextInt(100 * SECOND) < rate * percent ? 1 : 0)
                        + (random.nextInt(3 * SECOND) == 0 ? burst : 0));
            }
        }
        return loads;
    }

    /** What one process keeps in memory. */
    private static final class Instance {
        long allotted;
        long used = 1;
        long expires;
        long inDebtUntil;
    }

    private static final class Simulation {
        private final int rate;
        private final Random random = new Random(1);
        private final Instance[] instances = {new Instance(), new Instance()};
        private final int[] calls = new int[(SECONDS + 1) * SECOND];
        private int now;
        private long paidUntil;
        private int waiting;
        private int throughGate;

        Simulation(int rate) {
            this.rate = rate;
        }

        Simulation under(IntUnaryOperator load) {
            // In thousandths of a claim.
            int tokens = rate * SECOND;
            for (now = 0; now < SECONDS * SECOND; now++) {
                for (int asking = load.applyAsInt(now); asking > 0; asking--) {
                    fastLane(instances[random.nextInt(instances.length)]);
                }
                tokens = Math.min(tokens + rate, rate * SECOND);
                for (; waiting > 0 && tokens >= SECOND; tokens -= SECOND) {
                    gate();
                }
            }
            return this;
        }

        private void fastLane(Instance instance) {
            if (now >= instance.expires) {
                instance.allotted = 0;
            }
            if (instance.allotted == 0 && now >= instance.inDebtUntil) {
                RateLimitedClaims.Account account = account();
                instance.allotted = account.allotment(instance.used);
                instance.expires = now + RateLimitedClaims.ALLOTMENT_LIFE.toMillis();
                instance.inDebtUntil = now + account.waitForRoom().toMillis();
                if (instance.allotted > 0) {
                    paidUntil = now + account.debtAfterDraw(instance.allotted).toMillis();
                    instance.used = 0;
                }
            }
            if (instance.allotted > 0) {
                instance.allotted--;
                instance.used++;
                calls[now]++;
            } else {
                waiting++;
            }
        }

        private void gate() {
            RateLimitedClaims.Account account = account();
            paidUntil = now + account.debtAfterGate().toMillis();
            calls[now + Math.toIntExact(account.waitForRoom().toMillis())]++;
            waiting--;
            throughGate++;
        }

        private RateLimitedClaims.Account account() {
            return new RateLimitedClaims.Account(
                    Instant.ofEpochMilli(now), Duration.ofMillis(paidUntil - now), Duration.ofMillis(SECOND / rate));
        }

        int total() {
            return Arrays.stream(calls, 0, SECONDS * SECOND).sum();
        }

        int worstSecond() {
            int worst = 0;
            int window = 0;
            for (int at = 0; at < calls.length; at++) {
                window += calls[at] - (at < SECOND ? 0 : calls[at - SECOND]);
                worst = Math.max(worst, window);
            }
            return worst;
        }
    }
}
