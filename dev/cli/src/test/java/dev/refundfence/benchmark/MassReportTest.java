package dev.refundfence.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.benchmark.MassReport.MeasuredPeriod;
import dev.refundfence.benchmark.MassReport.Probe;
import dev.refundfence.benchmark.MassReport.ProbeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MassReportTest {
    private final MassReport report = new MassReport(2, "");

    @Test
    void busiest_ten_seconds_may_begin_at_any_time() {
        // Thirty calls from second 7 to second 13, at a limit of 20 in ten seconds.
        List<Double> calls = IntStream.range(0, 30).mapToObj(i -> 7 + i / 5.0).toList();

        report.addMeasuredPeriod(Design.PRODUCT, new MeasuredPeriod(20, calls, List.of()));

        assertThat(report.text()).contains("75.0 %", "1.50 times the limit");
    }

    @Test
    void calls_beyond_the_limit_do_not_make_up_for_a_standstill() {
        // Twice the limit for ten seconds, and then nothing for ten.
        List<Double> calls = IntStream.range(0, 40).mapToObj(i -> i / 4.0).toList();

        report.addMeasuredPeriod(Design.PRODUCT, new MeasuredPeriod(20, calls, List.of()));

        assertThat(report.text()).contains("50.0 %", "2.00 times the limit");
    }

    @Test
    void slowest_wait_is_only_a_lower_bound_while_any_probe_of_its_kind_is_unfinished() {
        List<Probe> probes = List.of(
                new Probe(ProbeKind.SAME_CALLER, 1, 12, true),
                new Probe(ProbeKind.SAME_CALLER, 19, 11, false),
                new Probe(ProbeKind.OTHER_CALLER, 3, 0.7, true));

        report.addMeasuredPeriod(Design.PRODUCT, new MeasuredPeriod(20, List.of(), probes));

        assertThat(report.text())
                .containsPattern("same caller +\\| +over 12.0 s")
                .containsPattern("other caller +\\| +0.7 s")
                .containsPattern("returned refund +\\| +- ");
    }

    @Test
    void writing_leaves_the_other_benchmarks_results_alone(@TempDir Path docs) throws IOException {
        Path images = Files.createDirectory(docs.resolve("images"));
        Path page = Files.writeString(
                Files.createDirectory(docs.resolve("explanation")).resolve("benchmark.md"), """
                <!-- results -->
                kept
                <!-- end of results -->
                <!-- mass results -->
                stale
                <!-- end of mass results -->""");
        report.addMeasuredPeriod(Design.PRODUCT, new MeasuredPeriod(1, List.of(0.1, 0.6), List.of()));

        report.writeToDocs(docs);

        assertThat(page).content().contains("kept", "100.0 %").doesNotContain("stale");
        assertThat(images.resolve("benchmark-mass.svg")).content().contains("Refund Fence: requests a second");
    }
}
