package dev.refundfence.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.types.Policy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database's clock stands still here, so no result depends on the speed of the machine. */
@Tag("service")
class PaymentReadQuotaTest {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    @Test
    void fetching_payments_from_provider_respects_rate_limit() {
        try (StoreFixture store = StoreFixture.shared();
                var oneSession = Databases.pool(store.login(), "read-quota", 1)) {
            var quota = new PaymentReadQuota(Engine.transactions(oneSession, Policy.DEFAULT));
            IntConsumer setClock = second -> DSL.using(oneSession, SQLDialect.MYSQL)
                    .transaction(session -> session.dsl().execute("SET timestamp = " + (1_600_000_000 + second)));
            Function<String, Optional<Long>> millisToWait =
                    provider -> quota.reserve(provider, 30, 39, LONGEST_WAIT).map(Duration::toMillis);
            setClock.accept(0);

            // The quota is 30 requests a second, with a burst of 9.
            assertThat(millisToWait.apply("busy")).contains(0L);
            assertThat(millisToWait.apply("busy")).contains(1_000L);
            assertThat(millisToWait.apply("busy")).isEmpty();
            assertThat(millisToWait.apply("idle")).contains(0L);

            setClock.accept(2);
            assertThat(millisToWait.apply("busy"))
                    .hasValueSatisfying(wait -> assertThat(wait).isBetween(299L, 300L));
        }
    }
}
