package dev.refundfence.app.metrics;

import static dev.refundfence.app.metrics.MetricNamesTest.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.services.TemporalServer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every alert has a runbook section, and the runbook's queries are valid. */
class RunbookTest {

    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Pattern ANCHOR = Pattern.compile("runbook: docs/how-to/runbook\\.md#(\\w+)");
    private static final Pattern SECTION = Pattern.compile("(?m)^### (Refund\\w+)$");
    private static final Pattern REASON = Pattern.compile("refund_review_open\\{reason=~?\"([\\w|]+)\"");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `([a-z_]+)` \\|");
    private static final Pattern QUERY = Pattern.compile("(?m)^ {4}(Refund.*)$|`(Refund\\w+[=>][^`]*)`");
    private static final Pattern ATTRIBUTE = Pattern.compile("(Refund\\w+)[=>]");

    private static final String PAGE = MetricNamesTest.read(MetricNamesTest.HOME.resolve("docs/how-to/runbook.md"));

    @Test
    void every_alert_links_to_its_runbook_section() {
        String rules = MetricNamesTest.read(MetricNamesTest.ALERTS);
        Set<String> alerts = found(ALERT, rules);

        assertThat(found(SECTION, PAGE)).isNotEmpty().isEqualTo(alerts);
        assertThat(found(ANCHOR, rules))
                .isEqualTo(alerts.stream()
                        .map(alert -> alert.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void runbook_lists_every_state_and_review_reason() {
        Set<String> rows = found(FIRST_CELL, PAGE);

        assertThat(rows)
                .containsAll(Arrays.stream(RefundState.values())
                        .map(RefundState::word)
                        .toList());
        assertThat(rows)
                .containsAll(Arrays.stream(ReviewReason.values())
                        .map(ReviewReason::word)
                        .toList());
    }

    @Test
    void runbook_lists_every_cause_of_stalled_processing() {
        assertThat(found(
                        FIRST_CELL,
                        PAGE.substring(PAGE.indexOf("### RefundsStalled"), PAGE.indexOf("### RefundsTooOld"))))
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(StallCause.values()).map(StallCause::word).toList());
    }

    @Test
    void every_reason_for_flagging_a_payment_has_a_monitoring_alert() {
        List<String> named = found(REASON, MetricNamesTest.read(MetricNamesTest.ALERTS)).stream()
                .flatMap(either -> Stream.of(either.split("\\|")))
                .toList();
        List<String> cases =
                Arrays.stream(CaseReason.values()).map(CaseReason::word).toList();

        assertThat(named).containsAll(cases);
        assertThat(named)
                .filteredOn(reason -> !cases.contains(reason))
                .isSubsetOf(Arrays.stream(ReviewReason.values())
                        .map(ReviewReason::word)
                        .toList());
    }

    @Test
    void documented_temporal_queries_use_existing_search_attributes() {
        List<String> queries =
                QUERY.matcher(PAGE).results().map(match -> match.group()).toList();

        assertThat(queries).isNotEmpty().allSatisfy(query -> {
            assertThat(query).contains("ExecutionStatus=\"Running\"");
            assertThat(TemporalServer.SEARCH_ATTRIBUTES.keySet()).containsAll(found(ATTRIBUTE, query));
        });
    }
}
