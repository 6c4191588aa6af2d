package dev.refundfence.app.metrics;

import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.core.Money;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.BacklogCounts.Backlog;
import dev.refundfence.engine.report.BacklogCounts.Backlog.JobCount;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.sql.DatabaseFailedException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Publishes counts of unfinished work, such as open refunds and refunds that wait for an operator, as gauges from the database. The counts
 * are read on a timer, so a slow database never delays a scrape. While the database is unavailable the gauges are removed, because stale
 * values would look healthy.
 */
@Component
class BacklogGauges {

    private static final Logger LOG = LoggerFactory.getLogger(BacklogGauges.class);

    private final Supplier<Backlog> backlog;
    private final MeterRegistry registry;
    private final Map<String, MultiGauge> gauges = new LinkedHashMap<>();
    // The latest values, by gauge name and tags. The registered gauges read them at each scrape.
    private final Map<String, Map<Tags, Number>> values = new ConcurrentHashMap<>();
    // Starts at 1, because the application does not start without its database.
    private final AtomicInteger databaseUp;

    @Autowired
    BacklogGauges(BacklogCounts backlog, RecoveryMonitor recovery, MeterRegistry registry) {
        this(backlog::read, () -> recovery.lastStatus().isOn(), registry);
    }

    BacklogGauges(Supplier<Backlog> backlog, BooleanSupplier isInRecoveryMode, MeterRegistry registry) {
        this.backlog = backlog;
        this.registry = registry;
        this.databaseUp = registry.gauge("refund.database.up", new AtomicInteger(1));
        Gauge.builder("refund.recovery.mode", () -> isInRecoveryMode.getAsBoolean() ? 1 : 0)
                .register(registry);
    }

    // Fixed rate, because all fixed-delay tasks share one thread, which a long housekeeping task would block.
    @Scheduled(fixedRate = 15_000)
    void refresh() {
        try {
            publish(backlog.get());
            databaseUp.set(1);
        } catch (DatabaseFailedException unavailable) {
            gauges.values().forEach(gauge -> gauge.register(List.of()));
            if (databaseUp.getAndSet(0) == 1) {
                LOG.warn("backlog metrics are unavailable until the database responds: {}", unavailable.getMessage());
            }
        }
    }

    private void publish(Backlog open) {
        publishGauge(
                "refund.jobs.open",
                open.jobs().stream().collect(Collectors.toMap(BacklogGauges::providerAndStateTags, JobCount::count)));
        publishGauge("refund.oldest.open.age", keyedByTag("provider", open.oldestAgeSeconds()));
        publishGauge("refund.oldest.seller.wait.age", Map.of(Tags.empty(), open.longestSellerWaitSeconds()));
        publishGauge("refund.review.open", keyedByTag("reason", withEveryReason(open.reviews())));
        publishGauge("refund.held", keyedByTag("reason", open.held()));
        publishGauge("refund.oldest.held.age", keyedByTag("reason", open.longestHoldSeconds()));
        publishGauge("refund.provider.paused", keyedByTag("provider", pausedFlagsByProvider(open)));
        publishGauge("refund.provider.rate.share", keyedByTag("provider", open.rateShares()));
        publishGauge("refund.balance.missing", missingBalances(open.alerts().lowBalances()));
        publishGauge("refund.orphans.open", Map.of(Tags.empty(), open.alerts().orphans()));
        publishGauge(
                "refund.batch.lines.unpaid", Map.of(Tags.empty(), open.alerts().unpaidBatchLines()));
        publishGauge("refund.events.dead", Map.of(Tags.empty(), open.alerts().deadEvents()));
    }

    // Gauges stay registered and only their values change. Overwriting a MultiGauge removes and adds each row,
    // so a concurrent scrape misses it, or sees it twice and fails.
    private void publishGauge(String name, Map<Tags, ? extends Number> current) {
        values.put(name, Map.copyOf(current));
        List<Row<?>> rows = current.keySet().stream()
                .<Row<?>>map(tags ->
                        Row.of(tags, () -> values.getOrDefault(name, Map.of()).getOrDefault(tags, 0L)))
                .toList();
        gauges.computeIfAbsent(name, this::newGauge).register(rows);
    }

    private MultiGauge newGauge(String name) {
        return MultiGauge.builder(name)
                .baseUnit(name.endsWith(".age") ? "seconds" : null)
                .register(registry);
    }

    private static Tags providerAndStateTags(JobCount jobs) {
        return Tags.of("provider", jobs.provider(), "state", jobs.state().word());
    }

    private static <N extends Number> Map<Tags, N> keyedByTag(String tag, Map<String, N> counts) {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(count -> Tags.of(tag, count.getKey()), Map.Entry::getValue));
    }

    // By provider and currency, the sum of the refunds that wait because our balance there is too low. In major units
    // (15.00, not 1500), because alerts print the value as it is.
    private static Map<Tags, BigDecimal> missingBalances(List<LowBalance> balances) {
        return balances.stream()
                .filter(low -> !low.ofSeller())
                .collect(Collectors.toMap(
                        low -> Tags.of("provider", low.provider(), "currency", low.currency()),
                        low -> BigDecimal.valueOf(low.missingMinor(), Money.decimals(low.currency()))));
    }

    // Report zero for reasons without an open review, so that alerts and dashboards see a value instead of a gap.
    private static Map<String, Long> withEveryReason(Map<String, Long> reviews) {
        Map<String, Long> every = new HashMap<>();
        Arrays.stream(ReviewReason.values()).forEach(reason -> every.put(reason.word(), 0L));
        Arrays.stream(CaseReason.values()).forEach(reason -> every.put(reason.word(), 0L));
        every.putAll(reviews);
        return every;
    }

    private static Map<String, Long> pausedFlagsByProvider(Backlog open) {
        Map<String, Long> paused = new HashMap<>();
        open.jobs().forEach(jobs -> paused.put(jobs.provider(), 0L));
        open.alerts().paused().forEach((provider, isPaused) -> paused.put(provider, isPaused ? 1L : 0L));
        return paused;
    }
}
