package dev.refundfence.app.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.ProviderControls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class RateLimitsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void reads_of_an_old_backlog_are_counted_while_it_lasts() {
        List<Double> gate = new ArrayList<>();
        var limits = new RateLimits(
                Map.of("ledger", 6.0),
                Set.of("ledger"),
                new ProviderControls(store.transactions),
                (provider, rate, why) -> gate.add(rate));
        long job = store.accepted();

        limits.applyAll();
        store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL 10 MINUTE");
        limits.applyAll();
        assertThat(limits.factor("ledger")).isEqualTo(3);
        store.claim(job);
        limits.applyAll();

        assertThat(gate).containsExactly(0.0, 2.0, 0.0);
        assertThat(limits.factor("ledger")).isOne();
    }
}
