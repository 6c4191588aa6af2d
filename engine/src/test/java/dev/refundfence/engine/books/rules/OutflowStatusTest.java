package dev.refundfence.engine.books.rules;

import static dev.refundfence.engine.books.rules.OutflowStatus.NONE;
import static dev.refundfence.engine.types.OutflowState.CONFIRMED;
import static dev.refundfence.engine.types.OutflowState.REPORTED;
import static dev.refundfence.engine.types.OutflowState.REVERSED;
import static dev.refundfence.provider.ReportedRefund.Status.FAILED;
import static dev.refundfence.provider.ReportedRefund.Status.PENDING;
import static dev.refundfence.provider.ReportedRefund.Status.SUCCEEDED;
import static dev.refundfence.provider.ReportedRefund.Status.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OutflowStatusTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NEXT_DAY = START.plus(Duration.ofDays(1));

    /** Two denials refute, 30 seconds apart and from 5 seconds after the hint. A doubt may last a day. */
    private static final ProviderContract CONTRACT = new ProviderContract(
            new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 32, Duration.ofHours(24), Resend.REPLAYS_EVERY_RESPONSE),
            new LookupPromise(
                    List.of(LookupWay.MERCHANT_REFERENCE), Duration.ofSeconds(5), 2, Duration.ofSeconds(30), 3),
            new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofSeconds(5), Duration.ofHours(1)),
                    Duration.ofDays(7),
                    Duration.ofDays(1)),
            new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(3), 50),
            new Capabilities(false, true, Map.of()));

    private static final OutflowStatus PAID = NONE.afterProof(SUCCEEDED, false, true, START);
    private static final OutflowStatus CAME_BACK = PAID.afterProof(FAILED, false, true, START);
    private static final OutflowStatus IN_A_FILE = NONE.afterHint(SUCCEEDED, true, true, START);
    private static final OutflowStatus IN_A_WEBHOOK = NONE.afterHint(SUCCEEDED, false, true, START);

    @Test
    void a_second_failure_beats_operators_who_booked_a_refund_that_was_reported_as_executed_again() {
        OutflowStatus booked = OutflowStatus.NONE
                .afterProof(Status.FAILED, true, false, START)
                .afterHint(Status.SUCCEEDED, false, false, START)
                .afterOperatorsAssignToRefund(START);

        assertThat(booked.afterFound(Status.FAILED, false, CONTRACT, NEXT_DAY).state())
                .isEqualTo(OutflowState.REVERSED);
    }

    @Test
    void no_hint_and_no_silence_stops_an_outflow_from_counting_or_confirms_it() {
        Set<OutflowStatus> all = reachable();

        assertThat(all).extracting(OutflowStatus::state).contains(REPORTED, CONFIRMED, REVERSED);
        for (OutflowStatus before : all) {
            for (OutflowStatus after : withoutProof(before)) {
                assertThat(after.state())
                        .as("%s", before)
                        .isIn(before.state(), before.state() == REVERSED ? REPORTED : before.state());
                assertThat(after.proven()).isEqualTo(before.proven());
            }
        }
    }

    @Test
    void a_reported_outflow_is_always_looked_up_and_is_a_case_after_the_time_limit() {
        assertThat(reachable())
                .filteredOn(status -> status.state() == REPORTED)
                .isNotEmpty()
                .allSatisfy(status -> {
                    assertThat(status.needsLookup()).isTrue();
                    assertThat(status.afterUnansweredLookup(CONTRACT, NEXT_DAY).isOverdue())
                            .isTrue();
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDED", "PENDING", "UNKNOWN"})
    void a_hint_that_money_may_have_left_counts(Status says) {
        assertThat(NONE.afterHint(says, false, true, START).state()).isEqualTo(REPORTED);
    }

    @Test
    void a_hint_that_agrees_with_the_books_needs_no_lookup() {
        assertThat(PAID.afterHint(SUCCEEDED, false, true, START)).isEqualTo(PAID);
        assertThat(CAME_BACK.afterHint(FAILED, false, true, START)).isEqualTo(CAME_BACK);
    }

    @Test
    void a_hint_that_a_proven_success_is_pending_again_outlasts_an_older_proof_and_becomes_a_case() {
        OutflowStatus doubted = PAID.afterHint(PENDING, false, true, START);

        assertThat(doubted.needsLookup()).isTrue();
        assertThat(doubted.afterFound(PENDING, true, CONTRACT, START).proven()).isEqualTo(PENDING);
        assertThat(doubted.afterFound(SUCCEEDED, true, CONTRACT, START)).isEqualTo(PAID);
        assertThat(doubted.afterProof(SUCCEEDED, false, true, START).hasContradictingHint())
                .isTrue();
        assertThat(doubted.afterUnansweredLookup(CONTRACT, NEXT_DAY).isOverdue())
                .isTrue();
        assertThat(doubted.afterUnansweredLookup(ProviderContract.NO_GUARANTEES, NEXT_DAY))
                .isEqualTo(PAID);
    }

    @Test
    void a_hint_of_a_failure_is_kept_for_a_success_that_arrives_after_it() {
        OutflowStatus early = NONE.afterHint(FAILED, false, true, START);
        assertThat(early.needsLookup()).isFalse();

        OutflowStatus after = early.afterHint(SUCCEEDED, false, true, START).afterProof(SUCCEEDED, false, true, START);

        assertThat(after.state()).isEqualTo(CONFIRMED);
        assertThat(after.needsLookup()).isTrue();
    }

    @Test
    void a_final_failure_beats_a_success_until_a_later_lookup_shows_that_success() {
        assertThat(CAME_BACK.state()).isEqualTo(REVERSED);
        assertThat(CAME_BACK.afterProof(SUCCEEDED, true, true, START)).isEqualTo(CAME_BACK);

        OutflowStatus doubted = CAME_BACK.afterHint(SUCCEEDED, false, true, START);
        assertThat(doubted.state()).isEqualTo(REVERSED);
        assertThat(doubted.afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(4))
                        .state())
                .isEqualTo(REVERSED);
        assertThat(doubted.afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(5))
                        .state())
                .isEqualTo(OutflowState.CONFIRMED);
    }

    @Test
    void where_failed_refunds_are_executed_again_only_a_current_proof_settles_a_contradiction() {
        assertThat(CAME_BACK.afterProof(SUCCEEDED, false, false, START).state()).isEqualTo(REPORTED);
        assertThat(CAME_BACK.afterProof(SUCCEEDED, true, false, START)).isEqualTo(PAID);

        OutflowStatus doubted = PAID.afterProof(FAILED, false, false, START);
        assertThat(doubted.state()).isEqualTo(CONFIRMED);
        assertThat(doubted.afterFound(FAILED, false, CONTRACT, START)).isEqualTo(CAME_BACK);
    }

    @Test
    void a_pending_outflow_counts_and_is_polled_and_an_old_proof_does_not_make_it_pending_again() {
        OutflowStatus pending = NONE.afterProof(PENDING, false, true, START);

        assertThat(pending.state()).isEqualTo(CONFIRMED);
        assertThat(pending.needsLookup()).isTrue();
        assertThat(PAID.afterProof(PENDING, false, true, START).needsLookup()).isFalse();
        assertThat(PAID.afterProof(PENDING, true, true, START)).isEqualTo(pending);
    }

    @Test
    void only_a_lookup_that_began_after_a_reported_change_answers_it() {
        OutflowStatus changed = PAID.afterHint(UNKNOWN, false, true, START);

        assertThat(changed.afterProof(SUCCEEDED, false, true, START).needsLookup())
                .isTrue();
        assertThat(changed.afterFound(UNKNOWN, true, CONTRACT, START).needsLookup())
                .isTrue();
        assertThat(changed.afterFound(SUCCEEDED, true, CONTRACT, START)).isEqualTo(PAID);
    }

    @ParameterizedTest
    @CsvSource({"5, 35, REVERSED", "4, 35, REPORTED", "5, 34, REPORTED"})
    void denials_refute_a_file_as_the_contract_counts_them(int first, int second, OutflowState state) {
        OutflowStatus after = IN_A_FILE
                .afterNotFound(true, CONTRACT, START.plusSeconds(first))
                .afterNotFound(true, CONTRACT, START.plusSeconds(second));

        assertThat(after.state()).isEqualTo(state);
    }

    @Test
    void denials_do_not_refute_the_providers_own_word() {
        OutflowStatus denied = IN_A_WEBHOOK
                .afterNotFound(false, CONTRACT, START.plusSeconds(5))
                .afterNotFound(false, CONTRACT, NEXT_DAY.minusSeconds(1));

        assertThat(denied).isEqualTo(IN_A_WEBHOOK);
        assertThat(denied.afterNotFound(false, CONTRACT, NEXT_DAY).isOverdue()).isTrue();
    }

    @Test
    void lookups_that_show_the_success_refute_a_files_return_and_leave_the_providers_to_people() {
        OutflowStatus byFile = shownTwice(PAID.afterHint(FAILED, true, true, START));
        OutflowStatus byProvider = shownTwice(PAID.afterHint(FAILED, false, true, START));

        assertThat(byFile).isEqualTo(PAID);
        assertThat(byProvider.state()).isEqualTo(CONFIRMED);
        assertThat(byProvider.isOverdue()).isTrue();
    }

    @Test
    void a_dismissal_stands_until_the_provider_says_something_new() {
        OutflowStatus dismissed = NONE.afterProof(PENDING, false, true, START).afterOperatorDecision(REVERSED);

        assertThat(dismissed.afterHint(SUCCEEDED, true, true, START).state()).isEqualTo(REVERSED);
        assertThat(dismissed.afterHint(PENDING, false, true, START).state()).isEqualTo(REVERSED);
        assertThat(dismissed.afterHint(SUCCEEDED, false, true, START).state()).isEqualTo(REPORTED);
        assertThat(dismissed.afterProof(PENDING, true, true, START)).isEqualTo(dismissed);
        assertThat(dismissed.afterProof(SUCCEEDED, false, true, START)).isEqualTo(PAID);
    }

    @Test
    void an_entry_that_is_no_refund_stops_counting_unless_operators_have_confirmed_it() {
        OutflowStatus revived = NONE.afterOperatorDecision(REVERSED).afterHint(SUCCEEDED, false, true, START);

        assertThat(revived.state()).isEqualTo(REPORTED);
        assertThat(revived.afterNotARefund(false, START)).isEqualTo(NONE);
        assertThat(NONE.afterProof(PENDING, false, true, START)
                        .afterNotARefund(false, START)
                        .state())
                .isEqualTo(CONFIRMED);
        assertThat(NONE.afterOperatorDecision(CONFIRMED)
                        .afterNotARefund(false, START)
                        .state())
                .isEqualTo(CONFIRMED);
    }

    @Test
    void an_id_that_operators_have_booked_is_a_case_if_the_provider_denies_it_but_not_if_it_is_silent() {
        OutflowStatus booked = NONE.afterOperatorsAssignToRefund(START);
        OutflowStatus denied = booked.afterNotFound(true, CONTRACT, START.plusSeconds(5))
                .afterNotFound(true, CONTRACT, START.plusSeconds(35));

        assertThat(denied.state()).isEqualTo(CONFIRMED);
        assertThat(denied.isOverdue()).isTrue();
        assertThat(booked.afterUnansweredLookup(CONTRACT, NEXT_DAY)).isEqualTo(NONE.afterOperatorDecision(CONFIRMED));
        assertThat(PAID.afterOperatorsAssignToRefund(START)).isEqualTo(PAID.afterOperatorDecision(CONFIRMED));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "600, 600", "86400, 3600"})
    void the_pause_is_the_age_of_the_doubt_within_the_polling_intervals(int age, int seconds) {
        assertThat(IN_A_WEBHOOK.nextLookupDelay(Instant.EPOCH, CONTRACT, START.plusSeconds(age)))
                .isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void a_lookup_that_agrees_with_a_confirmation_against_a_failure_ends_its_check_at_once() {
        OutflowStatus checked = confirmedAgainstFailure().afterFound(SUCCEEDED, true, CONTRACT, START);

        assertThat(checked.proven()).isEqualTo(SUCCEEDED);
        assertThat(checked.openHint()).isNull();
    }

    @Test
    void a_failure_after_such_a_confirmation_asks_operators_only_once_it_cannot_be_old_data() {
        OutflowStatus confirmed = confirmedAgainstFailure();

        assertThat(confirmed.afterFound(FAILED, true, CONTRACT, START)).isEqualTo(confirmed);
        assertThat(confirmed.afterFound(FAILED, true, CONTRACT, NEXT_DAY).isOverdue())
                .isTrue();
    }

    @Test
    void a_failure_is_news_after_operators_have_answered_a_check_that_the_provider_never_did() {
        OutflowStatus confirmedAgain = confirmedAgainstFailure()
                .afterUnansweredLookup(CONTRACT, NEXT_DAY)
                .afterOperatorsConfirmRefund(CONTRACT, NEXT_DAY);

        assertThat(confirmedAgain.openHint()).isNull();
        assertThat(confirmedAgain.afterFound(FAILED, true, CONTRACT, NEXT_DAY).state())
                .isEqualTo(REVERSED);
    }

    @Test
    void a_confirmation_against_a_failure_stands_at_once_where_no_lookup_could_check_it() {
        OutflowStatus confirmed = NONE.afterProof(FAILED, true, true, START)
                .afterOperatorsConfirmRefund(CONTRACT.with(LookupPromise.NONE), START);

        assertThat(confirmed.state()).isEqualTo(CONFIRMED);
        assertThat(confirmed.openHint()).isNull();
    }

    private static OutflowStatus confirmedAgainstFailure() {
        return NONE.afterProof(FAILED, true, true, START).afterOperatorsConfirmRefund(CONTRACT, START);
    }

    private static OutflowStatus shownTwice(OutflowStatus status) {
        return status.afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(5))
                .afterFound(SUCCEEDED, true, CONTRACT, NEXT_DAY);
    }

    /** Every status that hints, proofs, silence and operators can lead to, at a provider whose failures are final. */
    private static Set<OutflowStatus> reachable() {
        Set<OutflowStatus> seen = new HashSet<>();
        Queue<OutflowStatus> open = new ArrayDeque<>(List.of(NONE));
        while (!open.isEmpty()) {
            OutflowStatus status = open.remove();
            if (seen.add(status)) {
                open.addAll(withoutProof(status));
                open.addAll(List.of(
                        status.afterOperatorDecision(CONFIRMED),
                        status.afterOperatorDecision(REVERSED),
                        status.afterOperatorsConfirmRefund(CONTRACT, START),
                        status.afterOperatorsAssignToRefund(START)));
                for (Status shown : Status.values()) {
                    open.add(status.afterProof(shown, false, true, START));
                    open.add(status.afterFound(shown, true, CONTRACT, START));
                }
            }
        }
        return seen;
    }

    private static List<OutflowStatus> withoutProof(OutflowStatus status) {
        List<OutflowStatus> next = new ArrayList<>();
        next.add(status.afterUnansweredLookup(CONTRACT, NEXT_DAY));
        next.add(status.afterNotFound(false, CONTRACT, NEXT_DAY));
        for (Status says : Status.values()) {
            next.add(status.afterHint(says, true, true, START));
            next.add(status.afterHint(says, false, true, START));
        }
        return next;
    }
}
