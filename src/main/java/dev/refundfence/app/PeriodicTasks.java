package dev.refundfence.app;

import dev.refundfence.provider.Providers;
import dev.refundfence.store.operations.ServerIdentity;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** What every instance looks after now and then: two that do the same do no harm. */
@Component
class PeriodicTasks {

    private static final int SECONDS = 15;

    private final RateLimits budgets;
    private final ServerWatch server;

    PeriodicTasks(RateLimits budgets, ServerIdentity server, Providers providers) {
        this.budgets = budgets;
        this.server = new ServerWatch(server, providers.names());
    }

    // By a rate: what runs with a delay shares one thread, and while a long pass of the sweep starts all refunds of a
    // Temporal that lost its data, the gates' budgets must come back.
    @Scheduled(fixedRate = SECONDS, initialDelay = 0, timeUnit = TimeUnit.SECONDS)
    void go() {
        server.look();
        budgets.hold();
    }
}
