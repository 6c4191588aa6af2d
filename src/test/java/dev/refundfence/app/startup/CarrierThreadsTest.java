package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

class CarrierThreadsTest {

    private static final int CORES = 2;

    @Test
    void virtual_thread_starts_while_others_compute_on_every_core() throws InterruptedException {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int before = scheduler.getParallelism();
        scheduler.setParallelism(CORES);
        new CarrierThreads();

        var started = new CountDownLatch(CORES + 1);
        var isComputing = new AtomicBoolean(true);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i <= CORES; i++) {
                threads.execute(() -> {
                    started.countDown();
                    while (isComputing.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            boolean allStarted = started.await(30, TimeUnit.SECONDS);
            isComputing.set(false);

            assertThat(allStarted).isTrue();
        } finally {
            scheduler.setParallelism(before);
        }
    }
}
