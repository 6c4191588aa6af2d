package dev.refundfence.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.benchmark.DayReport.Period;
import dev.refundfence.benchmark.LimitedStripe.Call;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DayReportTest {
    private static final long SECOND = 1_000_000_000;
    private static final String READ = "GET /v1/charges";
    private static final String SEND = LimitedStripe.REFUND_ENDPOINT;

    @Test
    void report_calculates_rate_limit_usage_from_recorded_stripe_calls() {
        List<Call> calls = List.of(
                new Call(0, READ, "ch_1", 200),
                new Call(0, READ, "ch_2", 429),
                new Call(SECOND, READ, "ch_2", 200),
                new Call(SECOND, SEND, DayReport.SINGLE_PREFIX + 1, 200),
                new Call(5 * SECOND, SEND, "pi_1", 200),
                new Call(6 * SECOND, SEND, "pi_2", 429),
                new Call(18 * SECOND, SEND, "pi_2", 429),
                new Call(19 * SECOND, SEND, "pi_2", 429),
                new Call(20 * SECOND, READ, "pi_2", 200),
                new Call(21 * SECOND, SEND, "pi_2", 200));

        var report = new DayReport(
                1,
                2,
                2,
                calls,
                new Period(0, 4 * SECOND, 0),
                new Period(4 * SECOND, 9 * SECOND, 0),
                new Period(9 * SECOND, 22 * SECOND, 0),
                new Samples(),
                new DayReport.Money(0, 0, 0));

        assertThat(report.text())
                .contains(
                        "requests per line | 1.50",
                        "lines per second | 0.5",
                        "what Stripe allows | 20 %",
                        "after ten seconds | 33.3 % (1 of 3)");
    }

    @Test
    void fake_stripe_enforces_per_endpoint_and_global_rate_limits() {
        var limits = new StripeLimits(5);

        assertThat(countPassing(limits, "a", 0)).isEqualTo(5);
        assertThat(List.of("b", "c", "d", "e"))
                .map(endpoint -> countPassing(limits, endpoint, 0))
                .containsExactly(5L, 5L, 5L, 0L);
        assertThat(countPassing(limits, "a", SECOND / 2)).isEqualTo(2);

        limits.shrinkTo(0.4);
        assertThat(countPassing(limits, "a", 60 * SECOND)).isEqualTo(2);
    }

    private static long countPassing(StripeLimits limits, String endpoint, long nanoTime) {
        return IntStream.range(0, 10)
                .filter(any -> limits.tryToPass(endpoint, nanoTime))
                .count();
    }
}
