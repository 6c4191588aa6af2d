package dev.refundfence.app.startup;

import dev.refundfence.app.limits.RateLimits;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Maintenance that every instance runs. It is idempotent, so instances need no coordination. */
@Component
class PeriodicTasks {

    private static final int SECONDS = 15;

    private final RateLimits rateLimits;

    PeriodicTasks(RateLimits rateLimits) {
        this.rateLimits = rateLimits;
    }

    // Fixed rate, because all fixed-delay tasks share one thread. After Temporal loses its data,
    // the rate limits must be restored while a long sweep is restarting the workflows.
    @Scheduled(fixedRate = SECONDS, initialDelay = 0, timeUnit = TimeUnit.SECONDS)
    void run() {
        rateLimits.applyAll();
    }
}
