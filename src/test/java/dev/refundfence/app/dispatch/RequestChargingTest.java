package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.metrics.ProviderCallObserver;
import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.startup.ProcessingConfiguration;
import dev.refundfence.app.startup.SharedTables;
import dev.refundfence.core.Money;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.PaymentQuery;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** A request of a gateway that the application has opened counts towards the rate limit, even if no admission has reserved it. */
@Tag("service")
class RequestChargingTest {

    // Nothing listens at that address. A request is charged whether or not it gets an answer.
    private static final RefundsProperties PROPERTIES = new Binder(new MapConfigurationPropertySource(Map.of(
                    "refunds.db.url", "jdbc:mysql://h:3306/refunds",
                    "refunds.db.user", "app",
                    "refunds.providers.ledger.base-url", "http://127.0.0.1:1",
                    "refunds.providers.ledger.secret", "s".repeat(32))))
            .bind("refunds", RefundsProperties.class)
            .get();

    private final RefundScene scene = new RefundScene();
    private final Providers providers = new ProcessingConfiguration()
            .providers(PROPERTIES, scene.balances, new ProviderCallObserver(ObservationRegistry.NOOP));

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void each_provider_request_counts_against_shared_rate_limit(boolean makesRequest, int admitted) {
        SharedTables.SQL
                .sql("INSERT INTO provider_controls (provider, requests_per_second, changed_by, changed_at)"
                        + " VALUES ('ledger', 0.01, 'test', UTC_TIMESTAMP(6))")
                .update();
        scene.accepted();

        if (makesRequest) {
            providers.get("ledger").find("tx-1");
        }

        assertThat(scene.admissions.admitDueWork()).hasSize(admitted);
    }

    @ParameterizedTest
    @CsvSource({"stripe, true", "stripe, false", "mollie, true"})
    void all_instances_learn_of_429_from_provider(String type, boolean rejected) throws IOException {
        try (FakeProvider fake = FakeProvider.start(type)) {
            // Named ledger, which is the scene's provider.
            Map<String, String> settings = new HashMap<>(Map.of(
                    "refunds.db.url",
                    "jdbc:mysql://h:3306/refunds",
                    "refunds.db.user",
                    "app",
                    "refunds.providers.ledger.type",
                    type,
                    "refunds.providers.ledger.base-url",
                    fake.address().toString()));
            fake.settings().forEach((key, value) -> settings.put("refunds.providers.ledger." + key, value));
            RefundsProperties properties = new Binder(new MapConfigurationPropertySource(settings))
                    .bind("refunds", RefundsProperties.class)
                    .get();
            fake.rejectAsTooMany(request -> rejected);

            new ProcessingConfiguration()
                    .providers(properties, scene.balances, new ProviderCallObserver(ObservationRegistry.NOOP))
                    .get("ledger")
                    .find(
                            "re_1",
                            new PaymentQuery("ledger", "default", fake.paymentId(1), new Money(0, "EUR"), null, null));
            scene.admissions.admitDueWork();

            assertThat(SharedTables.SQL
                            .sql("SELECT COUNT(slowed_until) = 1 FROM provider_controls")
                            .query(Boolean.class)
                            .single())
                    .isEqualTo(rejected);
        }
    }
}
