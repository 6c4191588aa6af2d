package dev.refundfence.activity;

import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells Temporal that this worker is alive during a slow provider call, so that Temporal notices soon when it is not. */
final class Heartbeats {

    // Most calls end sooner, and so cost no heartbeat.
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

    private Heartbeats() {}

    /** The heartbeats have their own thread. If they fail, the call continues, because its response must still be stored. */
    static <T> T during(Supplier<T> call) {
        ActivityExecutionContext activity = Activity.getExecutionContext();
        Thread beating = Thread.ofVirtual().name("heartbeat").start(() -> beatUntilInterrupted(activity));
        try {
            return call.get();
        } finally {
            beating.interrupt();
        }
    }

    private static void beatUntilInterrupted(ActivityExecutionContext activity) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Thread.sleep(INTERVAL);
                activity.heartbeat(null);
            } catch (InterruptedException callHasEnded) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.info(
                        "a heartbeat of {} failed, and its call continues: {}",
                        activity.getInfo().getWorkflowId(),
                        e.toString());
            }
        }
    }
}
