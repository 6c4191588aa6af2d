package dev.refundfence.app.metrics;

import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.report.Stalls;
import dev.refundfence.engine.report.Stalls.Report;
import dev.refundfence.engine.report.Stalls.Stall;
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
 * Checks every 15 seconds for stalls, in which refunds are due but not being sent, and for uploaded batches that make no progress. The
 * metrics and the warning on the operators' web pages both show the last result. Thread-safe.
 */
@Component
public final class StallMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);

    private final Supplier<Report> stalls;
    private final MultiGauge stallGauge;
    private final MultiGauge queueWaitGauge;
    private volatile Report lastReport = Report.EMPTY;

    @Autowired
    public StallMonitor(Stalls stalls, MeterRegistry registry) {
        this(stalls::check, registry);
    }

    StallMonitor(Supplier<Report> stalls, MeterRegistry registry) {
        this.stalls = stalls;
        stallGauge = MultiGauge.builder("refund.stall").register(registry);
        queueWaitGauge =
                MultiGauge.builder("refund.queue.wait").baseUnit("seconds").register(registry);
    }

    /** While the database is down no stall is reported, because {@code refund.database.up} has its own alert. */
    @Scheduled(fixedRate = 15_000)
    public synchronized void check() {
        try {
            lastReport = stalls.get();
        } catch (DatabaseFailedException unavailable) {
            LOG.debug("cannot look for a stall: {}", unavailable.getMessage());
            lastReport = Report.EMPTY;
        }
        Stream<Tags> accounts =
                lastReport.stalls().stream().map(found -> providerAndCauseTags(found.provider(), found.cause()));
        Stream<Tags> batches =
                lastReport.stuckBatches().stream().map(id -> providerAndCauseTags("", StallCause.BATCH_STUCK));
        stallGauge.register(Stream.concat(accounts, batches)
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

    private static Tags providerAndCauseTags(String provider, StallCause cause) {
        return Tags.of("provider", provider, "cause", cause.word());
    }

    /** The ids of the batches that were stuck at the last check. Reads only memory. */
    public List<Long> stuckBatches() {
        return lastReport.stuckBatches();
    }

    /** The stalls that the last check found, grouped by their cause. Reads only memory. */
    public Map<StallCause, List<Stall>> byCause() {
        return lastReport.stalls().stream()
                .collect(Collectors.groupingBy(Stall::cause, TreeMap::new, Collectors.toList()));
    }
}
