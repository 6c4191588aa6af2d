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

    /**
     * A hint is refuted by two contradicting lookups 30 seconds apart, starting 5 seconds after the hint. An unverified hint is overdue
     * after a day.
     */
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
    private static final OutflowStatus RETURNED = PAID.afterProof(FAILED, false, true, START);
    private static final OutflowStatus REPORTED_BY_FILE = NONE.afterHint(SUCCEEDED, true, true, START);
    private static final OutflowStatus REPORTED_BY_WEBHOOK = NONE.afterHint(SUCCEEDED, false, true, START);

    @Test
    void lookup_can_overrule_operators_who_marked_a_refund_as_paid() {
        OutflowStatus assigned = OutflowStatus.NONE
                .afterProof(Status.FAILED, true, false, START)
                .afterHint(Status.SUCCEEDED, false, false, START)
                .afterOperatorsAssignToRefund(START);

        assertThat(assigned.afterFound(Status.FAILED, false, CONTRACT, NEXT_DAY).state())
                .isEqualTo(OutflowState.REVERSED);
    }

    @Test
    void unverified_webhook_never_confirms_or_reverses_refund() {
        Set<OutflowStatus> all = allReachableStatuses();

        assertThat(all).extracting(OutflowStatus::state).contains(REPORTED, CONFIRMED, REVERSED);
        for (OutflowStatus before : all) {
            for (OutflowStatus after : nextStatusesWithoutProof(before)) {
                assertThat(after.state())
                        .as("%s", before)
                        .isIn(before.state(), before.state() == REVERSED ? REPORTED : before.state());
                assertThat(after.proven()).isEqualTo(before.proven());
            }
        }
    }

    @Test
    void reported_refund_needs_review_if_lookups_cannot_confirm_it_within_a_day() {
        assertThat(allReachableStatuses())
                .filteredOn(status -> status.state() == REPORTED)
                .isNotEmpty()
                .allSatisfy(status -> {
                    assertThat(status.needsLookup()).isTrue();
                    assertThat(status.afterInconclusiveLookup(CONTRACT, NEXT_DAY)
                                    .isOverdue())
                            .isTrue();
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDED", "PENDING", "UNKNOWN"})
    void refund_reported_by_webhook_is_counted_even_before_it_is_verified(Status reported) {
        assertThat(NONE.afterHint(reported, false, true, START).state()).isEqualTo(REPORTED);
    }

    @Test
    void webhook_that_matches_our_records_needs_no_lookup() {
        assertThat(PAID.afterHint(SUCCEEDED, false, true, START)).isEqualTo(PAID);
        assertThat(RETURNED.afterHint(FAILED, false, true, START)).isEqualTo(RETURNED);
    }

    @Test
    void paid_refund_is_looked_up_again_if_a_webhook_says_it_is_pending() {
        OutflowStatus contradicted = PAID.afterHint(PENDING, false, true, START);

        assertThat(contradicted.needsLookup()).isTrue();
        assertThat(contradicted.afterFound(PENDING, true, CONTRACT, START).proven())
                .isEqualTo(PENDING);
        assertThat(contradicted.afterFound(SUCCEEDED, true, CONTRACT, START)).isEqualTo(PAID);
        assertThat(contradicted.afterProof(SUCCEEDED, false, true, START).hasContradictingHint())
                .isTrue();
        assertThat(contradicted.afterInconclusiveLookup(CONTRACT, NEXT_DAY).isOverdue())
                .isTrue();
        assertThat(contradicted.afterInconclusiveLookup(ProviderContract.NO_GUARANTEES, NEXT_DAY))
                .isEqualTo(PAID);
    }

    @Test
    void success_reported_after_a_failure_is_checked_with_a_lookup() {
        OutflowStatus early = NONE.afterHint(FAILED, false, true, START);
        assertThat(early.needsLookup()).isFalse();

        OutflowStatus after = early.afterHint(SUCCEEDED, false, true, START).afterProof(SUCCEEDED, false, true, START);

        assertThat(after.state()).isEqualTo(CONFIRMED);
        assertThat(after.needsLookup()).isTrue();
    }

    @Test
    void failed_refund_stays_failed_until_fresh_lookup_shows_success() {
        assertThat(RETURNED.state()).isEqualTo(REVERSED);
        assertThat(RETURNED.afterProof(SUCCEEDED, true, true, START)).isEqualTo(RETURNED);

        OutflowStatus contradicted = RETURNED.afterHint(SUCCEEDED, false, true, START);
        assertThat(contradicted.state()).isEqualTo(REVERSED);
        assertThat(contradicted
                        .afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(4))
                        .state())
                .isEqualTo(REVERSED);
        assertThat(contradicted
                        .afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(5))
                        .state())
                .isEqualTo(OutflowState.CONFIRMED);
    }

    @Test
    void lookup_can_change_a_refund_from_failed_to_paid() {
        assertThat(RETURNED.afterProof(SUCCEEDED, false, false, START).state()).isEqualTo(REPORTED);
        assertThat(RETURNED.afterProof(SUCCEEDED, true, false, START)).isEqualTo(PAID);

        OutflowStatus contradicted = PAID.afterProof(FAILED, false, false, START);
        assertThat(contradicted.state()).isEqualTo(CONFIRMED);
        assertThat(contradicted.afterFound(FAILED, false, CONTRACT, START)).isEqualTo(RETURNED);
    }

    @Test
    void pending_refund_is_polled_unless_already_known_to_be_paid() {
        OutflowStatus pending = NONE.afterProof(PENDING, false, true, START);

        assertThat(pending.state()).isEqualTo(CONFIRMED);
        assertThat(pending.needsLookup()).isTrue();
        assertThat(PAID.afterProof(PENDING, false, true, START).needsLookup()).isFalse();
        assertThat(PAID.afterProof(PENDING, true, true, START)).isEqualTo(pending);
    }

    @Test
    void webhook_without_a_status_requires_a_new_lookup() {
        OutflowStatus changed = PAID.afterHint(UNKNOWN, false, true, START);

        assertThat(changed.afterProof(SUCCEEDED, false, true, START).needsLookup())
                .isTrue();
        assertThat(changed.afterFound(UNKNOWN, true, CONTRACT, START).needsLookup())
                .isTrue();
        assertThat(changed.afterFound(SUCCEEDED, true, CONTRACT, START)).isEqualTo(PAID);
    }

    @ParameterizedTest
    @CsvSource({"5, 35, REVERSED", "4, 35, REPORTED", "5, 34, REPORTED"})
    void refund_listed_in_a_settlement_file_is_discarded_if_lookups_never_find_it(
            int first, int second, OutflowState state) {
        OutflowStatus after = REPORTED_BY_FILE
                .afterNotFound(true, CONTRACT, START.plusSeconds(first))
                .afterNotFound(true, CONTRACT, START.plusSeconds(second));

        assertThat(after.state()).isEqualTo(state);
    }

    @Test
    void refund_reported_by_webhook_is_kept_even_if_lookups_find_nothing() {
        OutflowStatus notFound = REPORTED_BY_WEBHOOK
                .afterNotFound(false, CONTRACT, START.plusSeconds(5))
                .afterNotFound(false, CONTRACT, NEXT_DAY.minusSeconds(1));

        assertThat(notFound).isEqualTo(REPORTED_BY_WEBHOOK);
        assertThat(notFound.afterNotFound(false, CONTRACT, NEXT_DAY).isOverdue())
                .isTrue();
    }

    @Test
    void lookups_are_trusted_over_a_settlement_file_but_not_over_a_webhook() {
        OutflowStatus byFile = afterTwoSuccessfulLookups(PAID.afterHint(FAILED, true, true, START));
        OutflowStatus byProvider = afterTwoSuccessfulLookups(PAID.afterHint(FAILED, false, true, START));

        assertThat(byFile).isEqualTo(PAID);
        assertThat(byProvider.state()).isEqualTo(CONFIRMED);
        assertThat(byProvider.isOverdue()).isTrue();
    }

    @Test
    void refund_dismissed_by_operators_is_reopened_if_the_provider_reports_it_as_paid() {
        OutflowStatus dismissed = NONE.afterProof(PENDING, false, true, START).afterOperatorDecision(REVERSED);

        assertThat(dismissed.afterHint(SUCCEEDED, true, true, START).state()).isEqualTo(REVERSED);
        assertThat(dismissed.afterHint(PENDING, false, true, START).state()).isEqualTo(REVERSED);
        assertThat(dismissed.afterHint(SUCCEEDED, false, true, START).state()).isEqualTo(REPORTED);
        assertThat(dismissed.afterProof(PENDING, true, true, START)).isEqualTo(dismissed);
        assertThat(dismissed.afterProof(SUCCEEDED, false, true, START)).isEqualTo(PAID);
    }

    @Test
    void reported_refund_is_discarded_if_it_turns_out_not_to_be_a_refund() {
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
    void refund_id_entered_by_operator_needs_review_if_provider_cannot_find_it() {
        OutflowStatus assigned = NONE.afterOperatorsAssignToRefund(START);
        OutflowStatus notFound = assigned.afterNotFound(true, CONTRACT, START.plusSeconds(5))
                .afterNotFound(true, CONTRACT, START.plusSeconds(35));

        assertThat(notFound.state()).isEqualTo(CONFIRMED);
        assertThat(notFound.isOverdue()).isTrue();
        assertThat(assigned.afterInconclusiveLookup(CONTRACT, NEXT_DAY))
                .isEqualTo(NONE.afterOperatorDecision(CONFIRMED));
        assertThat(PAID.afterOperatorsAssignToRefund(START)).isEqualTo(PAID.afterOperatorDecision(CONFIRMED));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "600, 600", "86400, 3600"})
    void lookups_become_less_frequent_as_webhook_gets_older(int age, int seconds) {
        assertThat(REPORTED_BY_WEBHOOK.nextLookupDelay(Instant.EPOCH, CONTRACT, START.plusSeconds(age)))
                .isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void lookup_can_confirm_a_refund_that_operators_marked_as_paid() {
        OutflowStatus checked = confirmedAgainstFailure().afterFound(SUCCEEDED, true, CONTRACT, START);

        assertThat(checked.proven()).isEqualTo(SUCCEEDED);
        assertThat(checked.openHint()).isNull();
    }

    @Test
    void refund_marked_as_paid_by_operators_needs_review_if_a_new_lookup_says_it_failed() {
        OutflowStatus confirmed = confirmedAgainstFailure();

        assertThat(confirmed.afterFound(FAILED, true, CONTRACT, START)).isEqualTo(confirmed);
        assertThat(confirmed.afterFound(FAILED, true, CONTRACT, NEXT_DAY).isOverdue())
                .isTrue();
    }

    @Test
    void provider_can_overrule_operators_who_repeatedly_marked_a_refund_as_paid() {
        OutflowStatus confirmedAgain = confirmedAgainstFailure()
                .afterInconclusiveLookup(CONTRACT, NEXT_DAY)
                .afterOperatorsConfirmRefund(CONTRACT, NEXT_DAY);

        assertThat(confirmedAgain.openHint()).isNull();
        assertThat(confirmedAgain.afterFound(FAILED, true, CONTRACT, NEXT_DAY).state())
                .isEqualTo(REVERSED);
    }

    @Test
    void operators_can_mark_a_refund_as_paid_even_if_the_provider_supports_no_lookups() {
        OutflowStatus confirmed = NONE.afterProof(FAILED, true, true, START)
                .afterOperatorsConfirmRefund(CONTRACT.with(LookupPromise.NONE), START);

        assertThat(confirmed.state()).isEqualTo(CONFIRMED);
        assertThat(confirmed.openHint()).isNull();
    }

    private static OutflowStatus confirmedAgainstFailure() {
        return NONE.afterProof(FAILED, true, true, START).afterOperatorsConfirmRefund(CONTRACT, START);
    }

    private static OutflowStatus afterTwoSuccessfulLookups(OutflowStatus status) {
        return status.afterFound(SUCCEEDED, true, CONTRACT, START.plusSeconds(5))
                .afterFound(SUCCEEDED, true, CONTRACT, NEXT_DAY);
    }

    /** Every status that hints, proofs, failed lookups and operators can lead to, at a provider whose failures are final. */
    private static Set<OutflowStatus> allReachableStatuses() {
        Set<OutflowStatus> seen = new HashSet<>();
        Queue<OutflowStatus> open = new ArrayDeque<>(List.of(NONE));
        while (!open.isEmpty()) {
            OutflowStatus status = open.remove();
            if (seen.add(status)) {
                open.addAll(nextStatusesWithoutProof(status));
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

    private static List<OutflowStatus> nextStatusesWithoutProof(OutflowStatus status) {
        List<OutflowStatus> next = new ArrayList<>();
        next.add(status.afterInconclusiveLookup(CONTRACT, NEXT_DAY));
        next.add(status.afterNotFound(false, CONTRACT, NEXT_DAY));
        for (Status reported : Status.values()) {
            next.add(status.afterHint(reported, true, true, START));
            next.add(status.afterHint(reported, false, true, START));
        }
        return next;
    }
}
