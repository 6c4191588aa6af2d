package dev.refundfence.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.HistoryEvent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BenchmarkStatisticsTest {
    @Test
    void median_handles_odd_and_even_sample_counts() {
        assertThat(samples(9, 1, 2).median()).isEqualTo(2);
        assertThat(samples(9, 1, 2, 3).median()).isEqualTo(2.5);
    }

    @Test
    void p99_equals_maximum_with_fewer_than_100_samples() {
        assertThat(samples(IntStream.rangeClosed(1, 99).asDoubleStream().toArray())
                        .percentile(99))
                .isEqualTo(99);
        assertThat(samples(IntStream.rangeClosed(1, 100).asDoubleStream().toArray())
                        .percentile(99))
                .isEqualTo(99);
    }

    @Test
    void jit_compiler_cpu_time_excludes_garbage_collector_threads() {
        String rest = " S 1 7 7 0 -1 4194368 900 0 0 0 120 3 50 60 20 0";

        assertThat(Cpu.compilerThreadMillis("8 (C2 CompilerThre)" + rest)).isEqualTo(1230);
        assertThat(Cpu.compilerThreadMillis("9 (GC Thread#0)" + rest)).isZero();
    }

    @Test
    void cost_estimate_counts_local_activities_once_per_workflow_task() {
        assertThat(ContenderTemporal.billableActions(List.of(localActivity(4), localActivity(4), localActivity(9))))
                .isEqualTo(2);
    }

    @Test
    void cost_estimate_does_not_count_a_signal_sent_with_the_workflow_start() {
        HistoryEvent start =
                event(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_STARTED).build();
        HistoryEvent.Builder signal = event(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_SIGNALED);

        assertThat(ContenderTemporal.billableActions(
                        List.of(start, signal.setEventId(2).build())))
                .isEqualTo(1);
        assertThat(ContenderTemporal.billableActions(
                        List.of(start, signal.setEventId(5).build())))
                .isEqualTo(2);
    }

    private static Samples samples(double... values) {
        Samples samples = new Samples();
        Arrays.stream(values).forEach(samples::add);
        return samples;
    }

    private static HistoryEvent localActivity(long task) {
        HistoryEvent.Builder marker = event(EventType.EVENT_TYPE_MARKER_RECORDED);
        marker.getMarkerRecordedEventAttributesBuilder()
                .setMarkerName("LocalActivity")
                .setWorkflowTaskCompletedEventId(task);
        return marker.build();
    }

    private static HistoryEvent.Builder event(EventType type) {
        return HistoryEvent.newBuilder().setEventType(type);
    }
}
