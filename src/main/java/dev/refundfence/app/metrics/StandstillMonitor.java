package dev.refundfence.app.metrics;

import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.report.Standstills;
import dev.refundfence.engine.report.Standstills.Report;
import dev.refundfence.engine.report.Standstills.Standstill;
import dev.refundfence.sql.DatabaseFailedException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Checks every 15 seconds for standstills, in which refunds are due but not being sent, and for uploaded batches that make no progress. The
 * metrics and the warning on the operators' web pages both show the last result. Thread-safe.
 */
@Component
public final class StandstillMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(StandstillMonitor.class);

    private final Supplier<Report> standstills;
    private final MultiGauge standstillGauge;
    private final MultiGauge queueWaitGauge;
    private volatile Report lastReport = Report.EMPTY;

    @Autowired
    public StandstillMonitor(Standstills standstills, MeterRegistry registry) {
        this(standstills::check, registry);
    }

    StandstillMonitor(Supplier<Report> standstills, MeterRegistry registry) {
        this.standstills = standstills;
        standstillGauge = MultiGauge.builder("refund.standstill").register(registry);
        queueWaitGauge =
                MultiGauge.builder("refund.queue.wait").baseUnit("seconds").register(registry);
    }

    /** While the database is down no standstill is reported, because {@code refund.database.up} has its own alert. */
    @Scheduled(fixedRate = 15_000)
    public synchronized void check() {
        try {
            lastReport = standstills.get();
        } catch (DatabaseFailedException unavailable) {
            LOG.debug("cannot look for a standstill: {}", unavailable.getMessage());
            lastReport = Report.EMPTY;
        }
        Stream<Tags> accounts =
                lastReport.standstills().stream().map(found -> providerAndCauseTags(found.provider(), found.cause()));
        Stream<Tags> batches =
                lastReport.stuckBatches().stream().map(id -> providerAndCauseTags("", StandstillCause.BATCH_STUCK));
        standstillGauge.register(Stream.concat(accounts, batches)
                .distinct()
                .<Row<?>>map(tags -> Row.of(tags, 1))
                .toList());
        queueWaitGauge.register(lastReport.queueWaits().keySet().stream()
                .<Row<?>>map(provider -> Row.of(
                        Tags.of("provider", provider),
                        () -> lastReport
                                .queueWaits()
                                .getOrDefault(provider, Duration.ZERO)
                                .toSeconds()))
                .toList());
    }

    private static Tags providerAndCauseTags(String provider, StandstillCause cause) {
        return Tags.of("provider", provider, "cause", cause.word());
    }

    /** The ids of the batches that were stuck at the last check. Reads only memory. */
    public List<Long> stuckBatches() {
        return lastReport.stuckBatches();
    }

    /** The standstills that the last check found, grouped by their cause. Reads only memory. */
    public Map<StandstillCause, List<Standstill>> byCause() {
        return lastReport.standstills().stream()
                .collect(Collectors.groupingBy(Standstill::cause, TreeMap::new, Collectors.toList()));
    }
}
