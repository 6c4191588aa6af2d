package dev.refundfence.app.sweep;

import dev.refundfence.activity.OutsideCalls;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/** Starts the due look-ups of refunds that matched none of ours. Each provider has its own thread, so a slow one delays nothing else. */
final class OutsideSweep {
    private static final Logger LOG = LoggerFactory.getLogger(OutsideSweep.class);

    private final OutsideCalls calls;
    private final Set<String> providers;
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    OutsideSweep(OutsideCalls calls, Set<String> providers) {
        this.calls = calls;
        this.providers = providers;
    }

    @Scheduled(fixedRateString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void pass() {
        for (String provider : providers) {
            if (busy.add(provider)) {
                Thread.ofVirtual().name("outside-" + provider).start(() -> lookUp(provider));
            }
        }
    }

    private void lookUp(String provider) {
        try {
            calls.lookUpDue(provider);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("outside refunds at {} could not be looked up, will retry: {}", provider, e.getMessage());
        } finally {
            busy.remove(provider);
        }
    }
}
