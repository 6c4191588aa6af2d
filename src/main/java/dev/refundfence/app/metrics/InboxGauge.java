package dev.refundfence.app.metrics;

import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.sql.DatabaseFailedException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Publishes the number of the inbox's items by kind. It reads the same list as the page, so the alert cannot miss a new kind of
 * item. Like the other backlog gauges, it is removed while the database is unavailable.
 */
@Component
public final class InboxGauge {

    /** The desk's inbox. */
    public interface Source {
        /** How many things wait, by kind. A kind without any may be missing. */
        Map<String, Long> sizesByKind();
    }

    private final Source inbox;
    private final MultiGauge gauge;

    // A kind that has emptied stays at zero. One is there from the start, so that an empty inbox has a value too.
    private volatile Map<String, Long> counts = Map.of(WaitsFor.Simple.UNPAID.word(), 0L);

    InboxGauge(Source inbox, MeterRegistry registry) {
        this.inbox = inbox;
        this.gauge = MultiGauge.builder("refund.inbox.items").register(registry);
    }

    @Scheduled(fixedRate = 30, timeUnit = TimeUnit.SECONDS)
    void refresh() {
        try {
            Map<String, Long> current = new HashMap<>(inbox.sizesByKind());
            counts.keySet().forEach(kind -> current.putIfAbsent(kind, 0L));
            counts = current;
            gauge.register(current.keySet().stream()
                    .<Row<?>>map(kind -> Row.of(Tags.of("kind", kind), () -> counts.getOrDefault(kind, 0L)))
                    .toList());
        } catch (DatabaseFailedException _) {
            gauge.register(List.of());
        }
    }
}
