package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;

class CarrierThreadsTest {

    private static final int CORES = 2;

    @Test
    void configured_parallelism_is_kept() {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int before = scheduler.getParallelism();
        scheduler.setParallelism(CORES);
        System.setProperty("jdk.virtualThreadScheduler.parallelism", String.valueOf(CORES));
        try {
            var _ = new CarrierThreads();

            assertThat(scheduler.getParallelism()).isEqualTo(CORES);
        } finally {
            System.clearProperty("jdk.virtualThreadScheduler.parallelism");
            scheduler.setParallelism(before);
        }
    }

    @Test
    void virtual_thread_starts_while_others_compute_on_every_core() throws InterruptedException {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int before = scheduler.getParallelism();
        scheduler.setParallelism(CORES);
        var context = new AnnotationConfigApplicationContext();
        var components = new ClassPathBeanDefinitionScanner(context);
        components.setResourcePattern("CarrierThreads.class");
        components.scan(CarrierThreads.class.getPackageName());
        context.refresh();
        context.close();
        // Idle carriers of earlier tests would hide a missing component from the check below.
        assertThat(scheduler.getParallelism()).isGreaterThan(CORES);

        var started = new CountDownLatch(CORES + 1);
        var isComputing = new AtomicBoolean(true);
        try {
            for (int i = 0; i <= CORES; i++) {
                Thread.startVirtualThread(() -> {
                    started.countDown();
                    while (isComputing.get()) {
                        Thread.onSpinWait();
                    }
                });
            }

            assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            isComputing.set(false);
            scheduler.setParallelism(before);
        }
    }
}
