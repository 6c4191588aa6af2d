package dev.refundfence.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TokenBucketTest {

    private static final Instant NOW = Instant.parse("2026-12-31T09:00:00Z");

    @Test
    void a_debt_is_paid_off_at_the_limit() {
        TokenBucket inDebt = TokenBucket.of(25, NOW.minusMillis(200), NOW).minus(7);

        assertThat(inDebt.hasRoom()).isFalse();
        assertThat(inDebt.paidUntil(NOW)).isEqualTo(NOW.plusMillis(80));
    }

    @Test
    void neither_an_idle_day_nor_returned_permits_allow_more_than_a_short_burst() {
        TokenBucket idle = TokenBucket.of(25, NOW.minus(Duration.ofDays(1)), NOW);

        assertThat(idle.permits()).isEqualTo(7.5);
        assertThat(idle.minus(-100).permits()).isEqualTo(7.5);
    }

    @Test
    void a_debt_from_a_very_low_limit_does_not_outlast_raising_the_limit() {
        Instant paidUntil = TokenBucket.of(0.001, NOW, NOW).minus(2).paidUntil(NOW);

        assertThat(TokenBucket.of(25, paidUntil, NOW).paidUntil(NOW)).isEqualTo(NOW.plusSeconds(10));
    }
}
