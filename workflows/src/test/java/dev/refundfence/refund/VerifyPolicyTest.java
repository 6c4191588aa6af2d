package dev.refundfence.refund;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ProviderContract.Resend;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.NotFound;
import dev.refundfence.refund.ProviderOutcome.Pending;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.VerifyDecision.Confirmed;
import dev.refundfence.refund.VerifyDecision.GivenUp;
import dev.refundfence.refund.VerifyDecision.PaidTwice;
import dev.refundfence.refund.VerifyDecision.Refuted;
import dev.refundfence.refund.VerifyDecision.Returned;
import dev.refundfence.refund.VerifyDecision.Unconfirmed;
import dev.refundfence.refund.VerifyPolicy.Closed;
import dev.refundfence.refund.VerifyPolicy.Evidence;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Only proof about the same refund reverses a closed one. */
class VerifyPolicyTest {

    private static final Instant TOLD_AT = Instant.parse("2026-12-01T10:00:00Z");
    private static final Instant SOON = TOLD_AT.plusSeconds(1);
    private static final Failed RETURN = new Failed("re_1", "account_closed");

    @Test
    void a_success_whose_look_up_says_that_it_failed_is_returned() {
        assertThat(decide(RefundState.SUCCEEDED, RETURN)).isEqualTo(new Returned("account_closed"));
    }

    @Test
    void a_return_that_was_proven_elsewhere_needs_no_second_proof() {
        assertThat(decide(RefundState.SUCCEEDED, new Unknown("timeout"), RETURN))
                .isEqualTo(new Returned("account_closed"));
    }

    @Test
    void a_look_up_that_still_finds_the_success_leaves_a_proof_against_it_unconfirmed() {
        assertThat(decide(RefundState.SUCCEEDED, new Succeeded("re_1"), RETURN)).isInstanceOf(Unconfirmed.class);
    }

    @ParameterizedTest
    @MethodSource
    void nothing_else_undoes_a_success(ProviderOutcome lookUp) {
        assertThat(decide(RefundState.SUCCEEDED, lookUp)).isInstanceOf(Unconfirmed.class);
    }

    static List<ProviderOutcome> nothing_else_undoes_a_success() {
        return List.of(
                new Failed("re_2", "another refund"),
                new Declined("no"),
                new NotFound("by_key"),
                new Pending("re_1", "still"),
                new Succeeded("re_1"),
                new Unknown("timeout"));
    }

    /** Whatever the look-up shows: it may see only one success, and returning that one leaves the other paid. */
    @ParameterizedTest
    @MethodSource
    void a_success_under_another_id_is_money_that_moved_twice(ProviderOutcome lookUp) {
        Closed booked = new Closed(RefundState.SUCCEEDED, "re_1", 1, TOLD_AT, List.of("re_1", "re_2"));
        assertThat(VerifyPolicy.decide(booked, new Evidence(lookUp, List.of(), List.of()), Contracts.USUAL, SOON))
                .isEqualTo(new PaidTwice());
    }

    static List<ProviderOutcome> a_success_under_another_id_is_money_that_moved_twice() {
        return List.of(new Succeeded("re_1"), new Unknown("timeout"), RETURN);
    }

    @Test
    void a_success_that_is_proven_to_have_failed_is_none_unless_the_provider_executes_it_again() {
        List<ProviderOutcome> evidence = List.of(new Succeeded("re_1"), new Succeeded("re_2"), RETURN);
        assertThat(VerifyPolicy.successes(evidence, List.of(RETURN), Contracts.USUAL))
                .containsExactly("re_2");
        assertThat(VerifyPolicy.successes(evidence, List.of(), Contracts.USUAL))
                .as("a hint is no proof")
                .containsExactlyInAnyOrder("re_1", "re_2");
        assertThat(VerifyPolicy.successes(evidence, List.of(RETURN), Contracts.resending(Resend.EXECUTES_FAILED_AGAIN)))
                .containsExactlyInAnyOrder("re_1", "re_2");
    }

    @Test
    void a_failure_whose_money_moved_is_confirmed_for_an_operator() {
        assertThat(decide(RefundState.FAILED, new Succeeded("re_9"))).isEqualTo(new Confirmed());
        assertThat(decide(RefundState.FAILED, new Unknown("timeout"), new Succeeded("re_9")))
                .isEqualTo(new Confirmed());
    }

    @Test
    void a_failure_that_is_not_found_stays_one_and_is_asked_for_again() {
        assertThat(decide(RefundState.FAILED, new NotFound("by_key"))).isInstanceOf(Unconfirmed.class);
    }

    /** It was paid, the reply was lost, and it was returned before the look-up. */
    @Test
    void a_success_that_failed_since_is_outdated() {
        assertThat(failedSince(new Succeeded("re_1"), Contracts.USUAL)).isEqualTo(new Refuted());
        assertThat(decide(RefundState.FAILED, RETURN, new Succeeded("re_1"))).isEqualTo(new Refuted());
    }

    @Test
    void the_failure_of_one_refund_says_nothing_of_anothers_success() {
        assertThat(failedSince(new Succeeded("re_2"), Contracts.USUAL)).isInstanceOf(Unconfirmed.class);
        assertThat(decide(RefundState.FAILED, RETURN, new Succeeded("re_2"))).isEqualTo(new Confirmed());
    }

    @Test
    void a_failure_is_not_the_end_where_failed_requests_are_executed_again() {
        assertThat(failedSince(new Succeeded("re_1"), Contracts.resending(Resend.EXECUTES_FAILED_AGAIN)))
                .isInstanceOf(Unconfirmed.class);
    }

    private static VerifyDecision failedSince(ProviderOutcome hint, ProviderContract contract) {
        Closed failed = new Closed(RefundState.FAILED, null, 1, TOLD_AT, List.of());
        return VerifyPolicy.decide(failed, new Evidence(RETURN, List.of(), List.of(hint)), contract, SOON);
    }

    @Test
    void what_is_not_confirmed_is_asked_again_ever_later() {
        assertThat(unconfirmed(1, SOON)).isEqualTo(new Unconfirmed(Contracts.POLLING.get(1)));
        assertThat(unconfirmed(9, SOON)).isEqualTo(new Unconfirmed(Contracts.POLLING.getLast()));
    }

    @Test
    void evidence_unconfirmed_within_the_time_limit_is_given_up() {
        Instant end = TOLD_AT.plus(Contracts.UNKNOWN_FOR);
        assertThat(unconfirmed(1, end.minusNanos(1_000))).isInstanceOf(Unconfirmed.class);
        assertThat(unconfirmed(1, end)).isEqualTo(new GivenUp());
    }

    @Test
    void the_time_limit_does_not_apply_to_evidence_that_was_read() {
        Closed nothingLeft = new Closed(RefundState.SUCCEEDED, "re_1", 1, null, List.of("re_1"));
        Evidence evidence = new Evidence(new NotFound("by_key"), List.of(), List.of());
        assertThat(VerifyPolicy.decide(nothingLeft, evidence, Contracts.USUAL, TOLD_AT.plusSeconds(1_000_000)))
                .isInstanceOf(Unconfirmed.class);
    }

    private static VerifyDecision decide(RefundState closedAs, ProviderOutcome lookUp, ProviderOutcome... proofs) {
        Closed closed = new Closed(closedAs, closedAs == RefundState.SUCCEEDED ? "re_1" : null, 1, TOLD_AT, List.of());
        return VerifyPolicy.decide(closed, new Evidence(lookUp, List.of(proofs), List.of()), Contracts.USUAL, SOON);
    }

    private static VerifyDecision unconfirmed(int lookUps, Instant now) {
        Closed closed = new Closed(RefundState.SUCCEEDED, "re_1", lookUps, TOLD_AT, List.of("re_1"));
        return VerifyPolicy.decide(
                closed, new Evidence(new Unknown("timeout"), List.of(), List.of()), Contracts.USUAL, now);
    }

    @Test
    void a_look_up_for_a_change_does_not_take_off_a_reported_failure() {
        var booked = new VerifyPolicy.Closed(RefundState.SUCCEEDED, "re_1", 1, null, List.of("re_1"));
        var evidence = new VerifyPolicy.Evidence(
                new ProviderOutcome.Succeeded("re_1"),
                List.of(),
                List.of(ProviderEvent.CHANGED, new ProviderOutcome.Failed("re_1", "closed")));
        assertThat(VerifyPolicy.decide(booked, evidence, ProviderContract.SILENT, CallHistory.START))
                .isInstanceOf(VerifyDecision.Unconfirmed.class);
    }
}
