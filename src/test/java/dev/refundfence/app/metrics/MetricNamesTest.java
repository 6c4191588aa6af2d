package dev.refundfence.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.metrics.ProviderCallObserverTest.SlowGateway;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.report.BacklogCounts.Alerts;
import dev.refundfence.engine.report.BacklogCounts.Backlog;
import dev.refundfence.engine.report.Stalls;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.services.Folders;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.DefaultHealthContributorRegistry;

/** The documentation, dashboard and alert rules name only metrics that exist. */
class MetricNamesTest {

    static final Path HOME = Folders.home();
    private static final Path DEPLOY = HOME.resolve("deploy");
    static final Path ALERTS = DEPLOY.resolve("prometheus/alerts.yml");

    private static final Pattern METER = Pattern.compile("(?m)^\\| `(refund\\.[a-z.]+)`");
    private static final Pattern SERIES = Pattern.compile("\\brefund_[a-z_]+");

    private static final List<MetricEvent> EVERYTHING = List.of(
            new MetricEvent.RefundRequested(new IntakeResult.Conflict("a")),
            new MetricEvent.ClaimRequested(new ClaimResult(ClaimResult.Status.NOT_FOUND, null, null, null)),
            new MetricEvent.ProviderCallRequested(new BeginCallResult.Rejected(StopReason.LOOK_UP_FIRST)),
            new MetricEvent.ResultWriteRequested(WriteResult.SUPERSEDED),
            new MetricEvent.LateResponse(),
            new MetricEvent.ClaimTakenOver(),
            new MetricEvent.EvidenceStored("event", true),
            new MetricEvent.StateChanged(RefundState.SUCCEEDED, Duration.ofSeconds(2)),
            new MetricEvent.AdmissionExpired());

    private static final PrometheusMeterRegistry REGISTRY = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @BeforeAll
    static void count() {
        RefundMetrics metrics = new RefundMetrics(REGISTRY);
        EVERYTHING.forEach(metrics);
        // In production the buckets are set in application.yml, which LostResponseIT checks.
        REGISTRY.config().meterFilter(new MeterFilter() {
            @Override
            public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
                return DistributionStatisticConfig.builder()
                        .serviceLevelObjectives(1e9)
                        .build()
                        .merge(config);
            }
        });
        ProviderCallObserverTest.observed(REGISTRY, new SlowGateway(new MockClock()))
                .find("tx-1");
        Backlog.JobCount jobs = new Backlog.JobCount("ledger", RefundState.READY, 3);
        new BacklogGauges(
                        () -> new Backlog(
                                List.of(jobs),
                                Map.of("ledger", 120L),
                                0,
                                Map.of(),
                                Map.of("approval", 0L),
                                Map.of("approval", 0L),
                                Map.of("ledger", 0.5),
                                new Alerts(
                                        Map.of(),
                                        0,
                                        0,
                                        1,
                                        List.of(new LowBalance(
                                                "ledger", "EUR", 2, 9_000, Instant.EPOCH, false, null)))),
                        () -> false,
                        REGISTRY)
                .refresh();
        new InboxGauge(Map::of, REGISTRY).refresh();
        var health = new DefaultHealthContributorRegistry();
        health.registerContributor(
                "settings", (HealthIndicator) () -> Health.up().build());
        new HealthGauges(health, () -> false, REGISTRY).refresh();
        var example = new RefundKey(new Caller("shop"), new OperationKey("r-1"));
        var report = new Stalls.Report(
                List.of(new Stalls.Stall("ledger", StallCause.PAUSED, example)),
                Map.of("ledger", Duration.ofMinutes(2)),
                List.of(7L));
        new StallMonitor(() -> report, REGISTRY).check();
    }

    @Test
    void sample_events_in_this_test_cover_every_metric_event_type() {
        assertThat(EVERYTHING.stream().<Class<?>>map(MetricEvent::getClass))
                .containsExactlyInAnyOrder(MetricEvent.class.getPermittedSubclasses());
    }

    @Test
    void metrics_documentation_lists_exactly_the_existing_metrics() {
        Set<String> there = REGISTRY.getMeters().stream()
                .map(Meter::getId)
                .map(Meter.Id::getName)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(found(METER, read(HOME.resolve("docs/reference/metrics.md"))))
                .isEqualTo(there);
    }

    @Test
    void monitoring_files_and_docs_mention_only_metrics_that_exist() {
        Set<String> there = found(SERIES, REGISTRY.scrape());
        List<Path> speaking = List.of(
                ALERTS,
                HOME.resolve("src/test/resources/prometheus/alerts-test.yml"),
                DEPLOY.resolve("grafana/dashboards/refunds.json"),
                HOME.resolve("docs/reference/metrics.md"));

        assertThat(speaking)
                .allSatisfy(file ->
                        assertThat(found(SERIES, read(file))).isNotEmpty().isSubsetOf(there));
    }

    /** The first group of each match, or all of it. */
    static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.groupCount() == 0 ? match.group() : match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
