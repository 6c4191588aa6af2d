package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.startup.HealthIndicators.TasksHealth;
import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** A background task is running, or the instance is not alive. */
@Timeout(120)
class BackgroundTasksTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean servicesAnswer = new AtomicBoolean(true);
    private final TaskWatch watch = new TaskWatch(nanos::get);
    private final TasksHealth liveness = new TasksHealth(watch, servicesAnswer::get);
    private final PollingTask task = new PollingTask("dispatcher", LIMIT, watch);

    @Test
    void task_runs_again_after_an_error() throws Exception {
        var runs = new AtomicInteger();
        var ranAgain = new CompletableFuture<Boolean>();

        task.start(Duration.ofMillis(1), () -> {
            if (runs.incrementAndGet() == 1) {
                throw new StackOverflowError();
            }
            return ranAgain.complete(true);
        });
        ranAgain.get();
        task.stop();

        assertThat(task.awaitEnd(LIMIT)).isTrue();
        assertThat(statusAfter(Duration.ofHours(1))).isEqualTo(Status.UP);
    }

    @Test
    void liveness_probe_fails_on_repeated_jvm_errors_but_not_on_exceptions() {
        Runnable broken = () -> watch.run("sweep", LIMIT, () -> {
            throw new NoClassDefFoundError();
        });
        Runnable withoutDatabase = () -> watch.run("sweep", LIMIT, () -> {
            throw new IllegalStateException();
        });

        assertThatThrownBy(broken::run).isInstanceOf(NoClassDefFoundError.class);
        assertThat(statusAfter(Duration.ofHours(1))).as("after one error").isEqualTo(Status.UP);
        watch.run("sweep", LIMIT, () -> {});

        assertThatThrownBy(broken::run).isInstanceOf(NoClassDefFoundError.class);
        assertThatThrownBy(broken::run).isInstanceOf(NoClassDefFoundError.class);
        assertThat(statusAfter(Duration.ofSeconds(59))).isEqualTo(Status.UP);
        assertThat(statusAfter(Duration.ofSeconds(2))).isEqualTo(Status.DOWN);
        assertThat(liveness.health().getDetails()).containsEntry("failing", List.of("sweep"));

        assertThatThrownBy(withoutDatabase::run).isInstanceOf(IllegalStateException.class);
        assertThat(statusAfter(Duration.ofHours(1))).isEqualTo(Status.UP);
    }

    @Test
    void hung_task_fails_liveness_probe_unless_dependencies_are_down() throws Exception {
        var step = new HangingStep();
        task.start(Duration.ofMillis(1), () -> {
            step.run();
            return true;
        });
        step.begun.get();

        servicesAnswer.set(false);
        assertThat(statusAfter(Duration.ofHours(1))).isEqualTo(Status.UP);
        servicesAnswer.set(true);
        assertThat(statusAfter(LIMIT)).isEqualTo(Status.UP);
        assertThat(statusAfter(Duration.ofSeconds(1))).isEqualTo(Status.DOWN);

        task.stop();
        assertThat(task.awaitEnd(Duration.ZERO)).isFalse();
        step.released.complete(true);
        assertThat(task.awaitEnd(LIMIT)).isTrue();
        assertThat(liveness.health().getStatus()).isEqualTo(Status.UP);
    }

    @Test
    void hung_spring_scheduled_method_fails_liveness_probe() throws Exception {
        var step = new HangingStep();
        var scheduler = new SimpleAsyncTaskScheduler();
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean(ScheduledAnnotationBeanPostProcessor.class);
            context.registerBean(TaskScheduler.class, () -> scheduler);
            context.registerBean(
                    SchedulingConfigurer.class,
                    () -> new SchedulingConfiguration().watchScheduledTasks(scheduler, watch));
            context.registerBean(HangingStep.class, () -> step);
            context.refresh();
            step.begun.get();

            Status status = statusAfter(Duration.ofHours(1));
            List<String> hanging = watch.hanging();
            step.released.complete(true);

            assertThat(status).isEqualTo(Status.DOWN);
            assertThat(hanging).singleElement().asString().endsWith("HangingStep.run");
        }
    }

    private Status statusAfter(Duration time) {
        nanos.addAndGet(time.toNanos());
        return liveness.health().getStatus();
    }

    static final class HangingStep {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> released = new CompletableFuture<>();

        @Scheduled(fixedDelay = 60_000)
        void run() {
            begun.complete(true);
            released.join();
        }
    }
}
