package dev.refundfence.app.sweep;

import dev.refundfence.activity.OutflowCalls;
import dev.refundfence.activity.Providers;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.temporal.WorkflowWaker;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.OutflowLookUps;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.store.operations.OverdueRefunds;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

/** Runs the sweep in every instance. */
@Configuration(proxyBeanMethods = false)
class SweepConfiguration {

    @Bean
    Sweep sweep(
            OverdueRefunds overdueRefunds,
            WorkflowClient client,
            @Value("${refunds.sweep-after:30s}") Duration after,
            RefundsProperties properties) {
        return new Sweep(overdueRefunds, client, after, properties.lease());
    }

    @Bean
    ReviewSweep reviewSweep(OverdueRefunds overdueRefunds, WorkflowClient client) {
        return new ReviewSweep(overdueRefunds, client);
    }

    @Bean
    OutflowSweep outflowSweep(
            Transactions transactions,
            Providers providers,
            RateLimitedClaims rateLimit,
            WorkflowWaker waker,
            RefundsProperties properties) {
        OutflowLookUps lookUps = new OutflowLookUps(transactions, properties.lease());
        return new OutflowSweep(
                new OutflowCalls(lookUps, new EvidenceInbox(transactions), providers, rateLimit::takeCall, waker::wake),
                providers.names());
    }

    @Bean
    Schedule sweepSchedule(Sweep sweep) {
        return new Schedule(sweep);
    }

    /** Uses a fixed delay, so that a slow pass is not followed by a burst. */
    static class Schedule {

        private final Sweep sweep;

        Schedule(Sweep sweep) {
            this.sweep = sweep;
        }

        @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
        void run() {
            sweep.pass();
        }
    }
}
