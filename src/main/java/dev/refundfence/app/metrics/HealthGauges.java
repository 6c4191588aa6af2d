package dev.refundfence.app.metrics;

import dev.refundfence.app.temporal.TemporalCredentials;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributors;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Publishes the components of {@code /actuator/health} as a gauge and logs their failures, because the probes cover only some of them. */
@Component
class HealthGauges {

    private static final Logger LOG = LoggerFactory.getLogger(HealthGauges.class);
    private static final Set<Status> FAILED = Set.of(Status.DOWN, Status.OUT_OF_SERVICE);

    private final HealthContributors components;
    private final MeterRegistry registry;
    private final Map<String, Boolean> isDown = new ConcurrentHashMap<>();

    @Autowired
    HealthGauges(HealthContributorRegistry components, TemporalCredentials temporal, MeterRegistry registry) {
        this(components, temporal::isCertificateExpiring, registry);
    }

    HealthGauges(HealthContributors components, BooleanSupplier isCertificateExpiring, MeterRegistry registry) {
        this.components = components;
        this.registry = registry;
        Gauge.builder("refund.temporal.certificate.expiring", () -> isCertificateExpiring.getAsBoolean() ? 1 : 0)
                .register(registry);
    }

    // On a timer, so that a slow database or Temporal never delays a scrape.
    @Scheduled(fixedRate = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void refresh() {
        for (HealthContributors.Entry component : components) {
            if (component.contributor() instanceof HealthIndicator indicator) {
                Optional.ofNullable(indicator.health()).ifPresent(health -> publish(component.name(), health));
            }
        }
    }

    private void publish(String name, Health health) {
        boolean down = FAILED.contains(health.getStatus());
        Boolean wasDown = isDown.put(name, down);
        if (wasDown == null) {
            Gauge.builder("refund.health.down", () -> isDown.getOrDefault(name, false) ? 1 : 0)
                    .tag("component", name)
                    .register(registry);
        }
        if (down && !Boolean.TRUE.equals(wasDown)) {
            LOG.warn("health component {} is down: {}", name, health.getDetails());
        }
    }
}
