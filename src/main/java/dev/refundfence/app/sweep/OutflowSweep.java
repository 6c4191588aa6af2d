package dev.refundfence.app.sweep;

import dev.refundfence.activity.OutflowCalls;
import dev.refundfence.activity.Providers;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Starts the due look-ups of outflows. Each provider has its own threads, so a slow one delays no other. */
@Component
final class OutflowSweep {
    private static final Logger LOG = LoggerFactory.getLogger(OutflowSweep.class);

    // A look-up that times out holds its thread for seconds. Each pass adds a thread while the earlier ones are busy.
    private static final int THREADS_A_PROVIDER = 4;

    private final Consumer<String> lookUpDue;
    private final Map<String, Semaphore> threads;

    @Autowired
    OutflowSweep(OutflowCalls calls, Providers providers) {
        this(calls::lookUpDue, providers.names());
    }

    OutflowSweep(Consumer<String> lookUpDue, Set<String> providers) {
        this.lookUpDue = lookUpDue;
        threads = providers.stream().collect(Collectors.toMap(name -> name, name -> new Semaphore(THREADS_A_PROVIDER)));
    }

    @Scheduled(fixedRateString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void pass() {
        threads.forEach((provider, free) -> {
            if (free.tryAcquire()) {
                Thread.ofVirtual().name("outflows-" + provider).start(() -> lookUp(provider, free));
            }
        });
    }

    private void lookUp(String provider, Semaphore free) {
        try {
            lookUpDue.accept(provider);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("outflows at {} could not be looked up, will retry: {}", provider, e.getMessage());
        } finally {
            free.release();
        }
    }
}
