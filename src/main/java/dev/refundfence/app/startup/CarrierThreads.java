package dev.refundfence.app.startup;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.springframework.stereotype.Component;

/**
 * Gives virtual threads more carrier threads than a small machine has cores, so that the operating system shares the cores among them.
 *
 * <p>A virtual thread keeps its carrier for as long as it computes. With Java's default of one carrier per core, two threads that load
 * Temporal's classes or parse a file can stall a request that holds a payment's lock, and the requests behind it time out.
 */
@Component
class CarrierThreads {

    // Threads that wait for the same class to initialize keep their carriers too.
    private static final int AT_LEAST = 32;

    CarrierThreads() {
        if (System.getProperty("jdk.virtualThreadScheduler.parallelism") == null) {
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            scheduler.setParallelism(Math.max(AT_LEAST, scheduler.getParallelism()));
        }
    }
}
