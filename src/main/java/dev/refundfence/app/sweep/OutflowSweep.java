package dev.refundfence.app.sweep;

import dev.refundfence.activity.OutflowCalls;
import dev.refundfence.activity.Providers;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Starts the due look-ups of outflows. Each provider has its own thread, so a slow one delays nothing else. */
@Component
final class OutflowSweep {
    private static final Logger LOG = LoggerFactory.getLogger(OutflowSweep.class);

    private final OutflowCalls calls;
    private final Set<String> providers;
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    OutflowSweep(OutflowCalls calls, Providers providers) {
        this.calls = calls;
        this.providers = providers.names();
    }

    @Scheduled(fixedRateString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void pass() {
        for (String provider : providers) {
            if (busy.add(provider)) {
                Thread.ofVirtual().name("outflows-" + provider).start(() -> lookUp(provider));
            }
        }
    }

    private void lookUp(String provider) {
        try {
            calls.lookUpDue(provider);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("outflows at {} could not be looked up, will retry: {}", provider, e.getMessage());
        } finally {
            busy.remove(provider);
        }
    }
}
