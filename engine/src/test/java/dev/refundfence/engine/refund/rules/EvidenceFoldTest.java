package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Evidence is ranked by what it proves, whatever order it arrives in. */
class EvidenceFoldTest {

    private static final ProviderOutcome DONE = new Succeeded("re_1");
    private static final ProviderOutcome DONE_TWICE = new Succeeded("re_2");
    private static final ProviderOutcome FAILED = new Failed("re_1", "closed");
    private static final ProviderOutcome FAILED_OTHER = new Failed("re_0", "closed");
    private static final ProviderOutcome PENDING = new Pending("re_1", "processing");
    private static final ProviderOutcome PENDING_OTHER = new Pending("re_2", "processing");
    private static final ProviderOutcome PENDING_WITHOUT_ID = new Pending(null, "received");
    private static final ProviderOutcome DECLINED = new Declined("no");
    private static final ProviderOutcome MISMATCH = new Mismatch("amount");
    private static final ProviderOutcome AMBIGUOUS = new Ambiguous(List.of("re_1", "re_9"));
    private static final ProviderOutcome UNKNOWN = new Unknown("timeout");
    private static final ProviderOutcome NOT_FOUND = new NotFound("by key");
    private static final ProviderOutcome NOT_SENT = new NotSent("connect_refused");

    private static final List<ProviderOutcome> ALL = List.of(
            DONE,
            DONE_TWICE,
            FAILED,
            FAILED_OTHER,
            PENDING,
            PENDING_OTHER,
            PENDING_WITHOUT_ID,
            DECLINED,
            MISMATCH,
            AMBIGUOUS,
            UNKNOWN,
            NOT_FOUND,
            NOT_SENT);

    /** The earlier proofs, the outcome of the current call, and the expected result. */
    record Row(List<ProviderOutcome> proven, ProviderOutcome current, ProviderOutcome expected) {}

    static Stream<Row> ranks() {
        return Stream.of(
                new Row(List.of(), NOT_FOUND, NOT_FOUND),
                new Row(List.of(), NOT_SENT, NOT_SENT),
                // A proven success outranks these later outcomes.
                new Row(List.of(DONE), NOT_FOUND, DONE),
                new Row(List.of(DONE), UNKNOWN, DONE),
                new Row(List.of(DONE), PENDING, DONE),
                new Row(List.of(DONE), DECLINED, DONE),
                new Row(List.of(DONE), MISMATCH, DONE),
                new Row(List.of(DONE), AMBIGUOUS, DONE),
                new Row(List.of(DONE), FAILED_OTHER, DONE),
                // Contradictions about money need review.
                new Row(List.of(DONE), FAILED, new Ambiguous(List.of("re_1"))),
                new Row(List.of(FAILED), DONE, new Ambiguous(List.of("re_1"))),
                new Row(List.of(DONE), DONE_TWICE, new Ambiguous(List.of("re_1", "re_2"))),
                new Row(List.of(PENDING), PENDING_OTHER, new Ambiguous(List.of("re_1", "re_2"))),
                new Row(List.of(MISMATCH), FAILED, MISMATCH),
                new Row(List.of(MISMATCH), AMBIGUOUS, MISMATCH),
                // An ambiguous response to an earlier lookup proves nothing.
                new Row(List.of(AMBIGUOUS), FAILED, FAILED),
                new Row(List.of(AMBIGUOUS), NOT_FOUND, NOT_FOUND),
                new Row(List.of(FAILED), AMBIGUOUS, AMBIGUOUS),
                // A failure outranks a pending status of the same refund, but not of another refund.
                new Row(List.of(PENDING), FAILED, FAILED),
                new Row(List.of(FAILED), PENDING, FAILED),
                new Row(List.of(PENDING_WITHOUT_ID), FAILED, FAILED),
                new Row(List.of(FAILED_OTHER), PENDING, PENDING),
                // What we know about the refund outranks the result of a single send or lookup.
                new Row(List.of(PENDING), NOT_FOUND, PENDING),
                new Row(List.of(PENDING), UNKNOWN, PENDING),
                new Row(List.of(PENDING), DECLINED, PENDING),
                new Row(List.of(PENDING_WITHOUT_ID), PENDING, PENDING),
                new Row(List.of(PENDING_WITHOUT_ID), NOT_FOUND, PENDING_WITHOUT_ID),
                new Row(List.of(FAILED), NOT_FOUND, FAILED),
                new Row(List.of(FAILED), DECLINED, FAILED),
                new Row(List.of(DECLINED), NOT_FOUND, DECLINED),
                new Row(List.of(DECLINED), UNKNOWN, DECLINED));
    }

    @ParameterizedTest
    @MethodSource("ranks")
    void most_conclusive_provider_result_decides_refund_outcome(Row row) {
        assertThat(fold(verified(row.proven()), row.current())).isEqualTo(row.expected());
    }

    @Test
    void order_of_provider_results_does_not_change_refund_outcome() {
        for (List<ProviderOutcome> three : choices(3)) {
            for (ProviderOutcome current : ALL) {
                ProviderOutcome expected = fold(verified(three), current);
                for (List<ProviderOutcome> order : permutations(three)) {
                    assertThat(fold(verified(order), current)).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void order_of_verified_and_unverified_results_does_not_change_refund_outcome() {
        for (List<ProviderOutcome> pair : choices(2)) {
            List<Observation> mixed = List.of(observation(pair.getFirst(), true), observation(pair.getLast(), false));
            for (ProviderOutcome current : ALL) {
                assertThat(fold(mixed, current)).isEqualTo(fold(mixed.reversed(), current));
            }
        }
    }

    @Test
    void duplicate_provider_result_does_not_change_refund_outcome() {
        for (List<ProviderOutcome> two : choices(2)) {
            List<ProviderOutcome> twice = new ArrayList<>(two);
            twice.addAll(two);
            for (ProviderOutcome current : ALL) {
                assertThat(fold(verified(twice), current)).isEqualTo(fold(verified(two), current));
            }
        }
    }

    @Test
    void unverified_webhook_never_decides_refund_outcome() {
        for (ProviderOutcome hint : ALL) {
            for (ProviderOutcome current : ALL) {
                ProviderOutcome folded = fold(List.of(observation(hint, false)), current);
                assertThat(folded).isIn(fold(List.of(), current), unknownDespite(current));
            }
        }
    }

    private static ProviderOutcome unknownDespite(ProviderOutcome outcome) {
        return new Unknown("unconfirmed_hint_against_" + outcome.word());
    }

    static Stream<Row> hints() {
        return Stream.of(
                new Row(List.of(DONE), DECLINED, unknownDespite(DECLINED)),
                new Row(List.of(DONE), NOT_FOUND, unknownDespite(NOT_FOUND)),
                new Row(List.of(DONE), NOT_SENT, unknownDespite(NOT_SENT)),
                new Row(List.of(PENDING), NOT_FOUND, unknownDespite(NOT_FOUND)),
                new Row(List.of(MISMATCH), NOT_FOUND, unknownDespite(NOT_FOUND)),
                new Row(List.of(DONE), UNKNOWN, UNKNOWN),
                new Row(List.of(DONE), PENDING, PENDING),
                new Row(List.of(DONE), FAILED, FAILED),
                new Row(List.of(FAILED), DECLINED, DECLINED),
                new Row(List.of(FAILED), DONE, DONE),
                new Row(List.of(NOT_FOUND), NOT_FOUND, NOT_FOUND));
    }

    @ParameterizedTest
    @MethodSource("hints")
    void outcome_is_unknown_if_an_unverified_webhook_contradicts_a_decline(Row row) {
        Observation hint = observation(row.proven().getFirst(), false);

        assertThat(fold(List.of(hint), row.current())).isEqualTo(row.expected());
    }

    private static List<Observation> verified(List<ProviderOutcome> outcomes) {
        return outcomes.stream().map(outcome -> observation(outcome, true)).toList();
    }

    private static Observation observation(ProviderOutcome outcome, boolean isProof) {
        return new Observation(1, ReportSource.EVENT, null, outcome, outcome.namedRefundId(), isProof);
    }

    /** Every combination of {@code size} different outcomes. */
    private static List<List<ProviderOutcome>> choices(int size) {
        return choices(size, ALL);
    }

    private static List<List<ProviderOutcome>> choices(int size, List<ProviderOutcome> from) {
        if (size == 0) {
            return List.of(List.of());
        }
        List<List<ProviderOutcome>> all = new ArrayList<>();
        for (int first = 0; first < from.size(); first++) {
            for (List<ProviderOutcome> rest : choices(size - 1, from.subList(first + 1, from.size()))) {
                all.add(Stream.concat(Stream.of(from.get(first)), rest.stream()).toList());
            }
        }
        return all;
    }

    private static List<List<ProviderOutcome>> permutations(List<ProviderOutcome> of) {
        if (of.isEmpty()) {
            return List.of(List.of());
        }
        List<List<ProviderOutcome>> all = new ArrayList<>();
        for (int first = 0; first < of.size(); first++) {
            List<ProviderOutcome> rest = new ArrayList<>(of);
            ProviderOutcome chosen = rest.remove(first);
            permutations(rest)
                    .forEach(order -> all.add(
                            Stream.concat(Stream.of(chosen), order.stream()).toList()));
        }
        return all;
    }

    @Test
    void old_temporary_decline_does_not_block_a_retry() {
        Declined noMoney = new Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false);
        assertThat(fold(
                        List.of(new Observation(1, ReportSource.SEND, 1L, noMoney, noMoney.namedRefundId(), true)),
                        NOT_SENT))
                .isEqualTo(NOT_SENT);
    }

    @Test
    void failure_overrides_success_only_if_both_refer_to_the_same_refund_at_the_provider() {
        var paid = new ProviderOutcome.Succeeded("re_1");
        var back = new ProviderOutcome.Failed("re_1", "refund_failed");
        var other = new ProviderOutcome.Succeeded("re_2");

        assertThat(EvidenceFold.fold(verified(List.of(paid)), back, true)).isEqualTo(back);
        assertThat(EvidenceFold.fold(verified(List.of(back)), paid, true)).isEqualTo(back);
        assertThat(EvidenceFold.fold(verified(List.of(back)), other, true)).isEqualTo(other);
        assertThat(EvidenceFold.fold(verified(List.of(paid, back)), other, true))
                .isInstanceOf(ProviderOutcome.Ambiguous.class);
    }

    /** For a provider that may execute a failed refund again. */
    private static ProviderOutcome fold(List<Observation> observations, ProviderOutcome current) {
        return EvidenceFold.fold(observations, current, false);
    }
}
