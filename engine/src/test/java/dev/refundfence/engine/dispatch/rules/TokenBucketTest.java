package dev.refundfence.engine.dispatch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TokenBucketTest {

    private static final Instant NOW = Instant.parse("2026-12-31T09:00:00Z");

    @Test
    void overdrawn_bucket_refills_at_configured_rate() {
        TokenBucket inDebt = TokenBucket.restore(25, NOW.minusMillis(200), NOW).minus(7);

        assertThat(inDebt.allowsAnotherCall()).isFalse();
        assertThat(inDebt.permitsUsedUntil(NOW)).isEqualTo(NOW.plusMillis(80));
    }

    @Test
    void long_idle_period_allows_only_a_short_burst_of_requests() {
        TokenBucket idle = TokenBucket.restore(25, NOW.minus(Duration.ofDays(1)), NOW);

        assertThat(idle.permits()).isEqualTo(7.5);
        assertThat(idle.minus(-100).permits()).isEqualTo(7.5);
    }

    @Test
    void raising_the_rate_limit_shortens_the_wait() {
        Instant paidUntil = TokenBucket.restore(0.001, NOW, NOW).minus(2).permitsUsedUntil(NOW);

        assertThat(TokenBucket.restore(25, paidUntil, NOW).permitsUsedUntil(NOW))
                .isEqualTo(NOW.plusSeconds(10));
    }
}
