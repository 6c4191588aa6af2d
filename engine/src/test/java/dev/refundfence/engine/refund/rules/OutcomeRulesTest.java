package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OutcomeRulesTest {

    private static final ProviderOutcome PAID = new Succeeded("re_1");
    private static final ProviderOutcome PENDING = new Pending("re_1", "processing");
    private static final ProviderOutcome FAILED = new Failed("re_1", "closed");
    private static final ProviderOutcome DECLINED = new Declined("no");
    private static final ProviderOutcome AMBIGUOUS = new Ambiguous(List.of("re_9"));
    private static final ProviderOutcome UNKNOWN = new Unknown("timeout");
    private static final ProviderOutcome NOT_FOUND = new NotFound("by key");
    private static final ProviderOutcome NOT_IN_OUR_RECORDS = new NotFound("our records");
    private static final ProviderOutcome PAUSED = new NotSent(StopReason.PAUSED);
    private static final ProviderOutcome DUPLICATE = new NotSent(StopReason.POSSIBLE_DUPLICATE);
    private static final ProviderOutcome HINT_AGAINST_NOT_FOUND = new Unknown("unconfirmed_hint_against_not_found");
    private static final ProviderOutcome HINT_AGAINST_NOT_SENT = new Unknown("unconfirmed_hint_against_not_sent");

    /** {@code calls} is a line for {@link CallHistory#of}, and {@code current} is the outcome of its last call. */
    record Row(String calls, ProviderOutcome current, List<Observation> reports, ProviderOutcome expected) {
        ProviderOutcome combine(Set<String> refutedIds) {
            return OutcomeRules.combine(CallHistory.of(calls).facts(), current, reports, refutedIds, true);
        }
    }

    static Stream<Row> reports() {
        return Stream.of(
                new Row("send 0 succeeded", PAID, proof(PAID), PAID),
                new Row("send 0 unknown, lookup 60 not_found", NOT_FOUND, hint(PAID), HINT_AGAINST_NOT_FOUND),
                // If no send can have paid, an inconclusive lookup counts as "not found".
                new Row("claim-send 0, lookup 60 unknown", UNKNOWN, List.of(), NOT_IN_OUR_RECORDS),
                new Row("claim-send 0, lookup 60 ambiguous", AMBIGUOUS, List.of(), NOT_IN_OUR_RECORDS),
                new Row("send 0 declined, lookup 60 ambiguous", AMBIGUOUS, proof(DECLINED), DECLINED),
                // It does not if a send may have paid, or if a report names a refund.
                new Row("send 0 unknown, lookup 60 unknown", UNKNOWN, List.of(), UNKNOWN),
                new Row("send 0 unknown, lookup 60 ambiguous", AMBIGUOUS, List.of(), AMBIGUOUS),
                new Row("claim-send 0, lookup 60 unknown", UNKNOWN, hint(PAID), UNKNOWN),
                new Row("claim-send 0, lookup 60 ambiguous", AMBIGUOUS, hint(PAID), HINT_AGAINST_NOT_FOUND),
                // An unsent refund that only has to wait ignores hints, but not proofs.
                new Row("stopped 0 paused", PAUSED, hint(PAID), PAUSED),
                new Row("stopped 0 paused", PAUSED, proof(PAID), PAID),
                // Hints count after a send, and before a review.
                new Row("send 0 unknown, stopped 60 paused", PAUSED, hint(PAID), HINT_AGAINST_NOT_SENT),
                new Row("stopped 0 possible_duplicate", DUPLICATE, hint(PAID), HINT_AGAINST_NOT_SENT));
    }

    @ParameterizedTest
    @MethodSource("reports")
    void several_provider_results_combine_into_one_outcome(Row row) {
        assertThat(row.combine(Set.of())).isEqualTo(row.expected());
    }

    static Stream<Row> reportsAfterRefutation() {
        String notFound = "send 0 unknown, lookup 60 not_found";
        return Stream.of(
                new Row(notFound, NOT_FOUND, hint(PAID), NOT_FOUND),
                new Row("claim-send 0, lookup 60 unknown", UNKNOWN, hint(PAID), NOT_IN_OUR_RECORDS),
                // Proofs still count, and so do hints about another refund or without a refund ID.
                new Row(notFound, NOT_FOUND, proof(FAILED), FAILED),
                new Row(notFound, NOT_FOUND, hint(new Succeeded("re_2")), HINT_AGAINST_NOT_FOUND),
                new Row(notFound, NOT_FOUND, hint(new Pending(null, "received")), HINT_AGAINST_NOT_FOUND));
    }

    @ParameterizedTest
    @MethodSource("reportsAfterRefutation")
    void ignores_webhooks_that_provider_lookup_has_disproved(Row row) {
        assertThat(row.combine(Set.of("re_1"))).isEqualTo(row.expected());
    }

    static Stream<Arguments> confirmations() {
        return Stream.of(
                arguments(UNKNOWN, PAID),
                arguments(PENDING, PENDING),
                arguments(FAILED, FAILED),
                arguments(AMBIGUOUS, AMBIGUOUS),
                arguments(NOT_FOUND, NOT_FOUND));
    }

    @ParameterizedTest
    @MethodSource("confirmations")
    void marking_a_refund_paid_takes_effect_only_if_its_outcome_is_unknown(
            ProviderOutcome combined, ProviderOutcome expected) {
        assertThat(OutcomeRules.withConfirmation(combined, "re_1")).isEqualTo(expected);
        assertThat(OutcomeRules.withConfirmation(combined, null)).isEqualTo(combined);
    }

    private static List<Observation> hint(ProviderOutcome outcome) {
        return List.of(new Observation(1, ReportSource.EVENT, null, outcome, outcome.namedRefundId(), false));
    }

    private static List<Observation> proof(ProviderOutcome outcome) {
        return List.of(new Observation(1, ReportSource.SEND, 1L, outcome, outcome.namedRefundId(), true));
    }
}
