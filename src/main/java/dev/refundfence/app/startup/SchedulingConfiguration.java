package dev.refundfence.app.startup;

import dev.refundfence.http.task.TaskWatch;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Puts every {@code @Scheduled} method under the {@link TaskWatch}, on which liveness depends. */
@Configuration(proxyBeanMethods = false)
class SchedulingConfiguration {

    @Bean
    TaskWatch taskWatch() {
        return new TaskWatch(System::nanoTime);
    }

    @Bean
    SchedulingConfigurer watchScheduledTasks(TaskScheduler scheduler, TaskWatch watch) {
        return tasks -> tasks.setTaskScheduler(new WatchedScheduler(scheduler, watch));
    }

    private record WatchedScheduler(TaskScheduler scheduler, TaskWatch watch) implements TaskScheduler {

        // Spring's task prints as the name of its method.
        private Runnable watched(Runnable task) {
            String name = task.toString();
            return () -> watch.run(name, TaskWatch.USUAL_LIMIT, task);
        }

        @Override
        public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
            return scheduler.schedule(watched(task), trigger);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, Instant start) {
            return scheduler.schedule(watched(task), start);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
            return scheduler.scheduleAtFixedRate(watched(task), start, period);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
            return scheduler.scheduleAtFixedRate(watched(task), period);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
            return scheduler.scheduleWithFixedDelay(watched(task), start, delay);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
            return scheduler.scheduleWithFixedDelay(watched(task), delay);
        }
    }
}
