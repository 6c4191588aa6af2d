package dev.refundfence.engine.books.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks.RecordedPayout;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Amounts are in cents. The payment is 200.00 EUR. */
class DuplicateRuleTest {
    private final List<Refund> refunds = new ArrayList<>();
    private final List<Outflow> outflows = new ArrayList<>();
    private int thresholdPercent = 50;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            same amount            | REFUND   |  3000 |     0 |  3000 | true
            with shipping          | REFUND   |  3000 |     0 |  3490 | true
            goodwill               | REFUND   |   500 |     0 |  8000 | false
            small lost dispute     | DISPUTE  |  2000 |     0 | 15000 | false
            large lost dispute     | DISPUTE  |  2000 |     0 |  3000 | true
            manual payout          | TRANSFER |  3000 |     0 |  3000 | true
            last year's refund     | REFUND   | 10500 |     0 |  1500 | true
            the same, but declared | REFUND   | 10500 | 10500 |  1500 | false
            seen in part           | REFUND   |  4500 |  3000 |  3000 | true
            seen money returned    | REFUND   |  3000 |  6000 |  3000 | false
            """)
    void refund_is_a_possible_duplicate_if_the_caller_did_not_know_of_a_previous_refund(
            String name, OutflowKind kind, long external, long seen, long amount, boolean isDuplicate) {
        addOutflow(kind, external, null, OutflowState.CONFIRMED, Status.SUCCEEDED);

        assertThat(isPossibleDuplicate(addRefund(Requester.SHOP, amount, seen, RefundState.READY)))
                .isEqualTo(isDuplicate);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
             50 | 1499 | 3000 | false
             50 | 1500 | 3000 | true
             50 | 1500 | 3001 | false
             50 | 1501 | 3001 | true
              0 |    0 | 3000 | false
              0 |    1 | 3000 | true
            100 | 2999 | 3000 | false
            100 | 3000 | 3000 | true
            """)
    void amount_threshold_for_duplicates_is_configurable(int percent, long external, long amount, boolean isDuplicate) {
        thresholdPercent = percent;
        if (external > 0) {
            addDashboardRefund(external);
        }

        assertThat(isPossibleDuplicate(addOpenRefund(Requester.SHOP, amount))).isEqualTo(isDuplicate);
    }

    @Test
    void duplicate_check_does_not_overflow_on_largest_amount() {
        assertThat(DuplicateRule.isPossibleDuplicate(Money.MAX_MINOR - 1, Money.MAX_MINOR, 100))
                .isFalse();
    }

    @Test
    void several_small_refunds_together_can_make_a_refund_a_possible_duplicate() {
        Refund refund = addOpenRefund(Requester.SHOP, 3_000);
        addDashboardRefund(1_000);
        assertThat(isPossibleDuplicate(refund)).isFalse();

        addOpenRefund(requester("desk"), 500);
        assertThat(isPossibleDuplicate(refund)).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            pending refund   | REFUND  | CONFIRMED | PENDING | true
            failed refund    | REFUND  | REVERSED  | FAILED  | false
            unconfirmed hint | REFUND  | REPORTED  |         | false
            open dispute     | DISPUTE | CONFIRMED | PENDING | false
            """)
    void failed_or_unconfirmed_refunds_do_not_count_as_duplicates(
            String name, OutflowKind kind, OutflowState state, Status proven, boolean counts) {
        addOutflow(kind, 3_000, null, state, proven);

        assertThat(isPossibleDuplicate(addOpenRefund(Requester.SHOP, 3_000))).isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop    | shop    |    0
            shop    | desk    | 3000
            shop    | batch 1 | 3000
            desk    | shop    | 3000
            desk    | desk    | 3000
            batch 1 | shop    | 3000
            batch 1 | batch 1 |    0
            batch 1 | batch 2 | 3000
            """)
    void refunds_of_one_payment_from_two_requesters_are_possible_duplicates(
            String first, String second, long externalMinor) {
        Refund refund = addOpenRefund(requester(second), 3_000);
        Refund open = addOpenRefund(requester(first), 3_000);
        assertThat(unseenMinor(refund)).as("reserved").isEqualTo(externalMinor);

        refunds.remove(open);
        addPaidRefund(requester(first), 3_000, 0);
        assertThat(unseenMinor(refund)).as("paid").isEqualTo(externalMinor);
    }

    @Test
    void refund_in_flight_is_not_counted_twice() {
        Refund inFlight = addRefund(requester("desk"), 3_000, 0, RefundState.RUNNING);
        addOutflow(OutflowKind.REFUND, 3_000, inFlight, OutflowState.CONFIRMED, Status.PENDING);

        assertThat(unseenMinor(addOpenRefund(Requester.SHOP, 8_000))).isEqualTo(3_000);
        assertThat(unseenMinor(inFlight)).as("only the shop's reservation").isEqualTo(8_000);
    }

    @ParameterizedTest
    @CsvSource({"FAILED", "CANCELLED", "RETURNED"})
    void retry_is_a_possible_duplicate_if_the_provider_paid_the_original_after_all(RefundState reported) {
        Refund first = addRefund(Requester.SHOP, 3_000, 0, reported);
        Refund retry = addOpenRefund(Requester.SHOP, 3_000);
        assertThat(isPossibleDuplicate(retry)).isFalse();

        addOutflow(OutflowKind.REFUND, 3_000, first, OutflowState.CONFIRMED, Status.SUCCEEDED);
        assertThat(isPossibleDuplicate(retry)).isTrue();
    }

    @Test
    void retry_is_a_possible_duplicate_if_the_original_is_now_recorded_as_paid() {
        var recordedPayout = new RecordedPayout("re_1", new Money(3_000, "EUR"));
        var corrected = new Refund(
                1,
                "first",
                3_000,
                Requester.SHOP,
                0,
                RefundState.SUCCEEDED,
                true,
                false,
                null,
                false,
                true,
                recordedPayout,
                Instant.EPOCH,
                Instant.EPOCH);
        refunds.add(corrected);
        addOutflow(OutflowKind.REFUND, 3_000, corrected, OutflowState.CONFIRMED, Status.SUCCEEDED);

        assertThat(isPossibleDuplicate(addOpenRefund(Requester.SHOP, 3_000))).isTrue();
    }

    @Test
    void manual_payout_is_possible_duplicate_if_same_amount_was_already_refunded() {
        addPaidRefund(Requester.SHOP, 3_000, 0);
        Refund stuck = addOpenRefund(Requester.SHOP, 3_000);

        PaymentBooks asPayout = books().withManualPayoutOf(stuck, 0);

        assertThat(asPayout.duplicateRule().isPossibleDuplicate(asPayout.refund(stuck.id())))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
             1499 |    0 | []
             1500 |    0 | [PAID_TWICE]
             3000 | 3000 | []
             4500 | 3000 | [PAID_TWICE]
            17000 |    0 | [PAID_TWICE]
            17001 |    0 | [EXCEEDS_CAPTURED]
            """)
    void dashboard_refund_after_our_refund_alerts_operator(long external, long seen, String cases) {
        addPaidRefund(Requester.SHOP, 3_000, seen);
        addDashboardRefund(external);

        assertThat(cases()).hasToString(cases);
    }

    @Test
    void payment_has_at_most_one_open_double_refund_alert() {
        addPaidRefund(Requester.SHOP, 3_000, 0);
        addPaidRefund(Requester.SHOP, 2_000, 0);
        addDashboardRefund(3_000);
        addDashboardRefund(2_000);

        assertThat(cases()).containsExactly(CaseReason.PAID_TWICE);
    }

    @Test
    void duplicate_alert_is_not_raised_if_refund_fence_sent_all_the_refunds_itself() {
        addPaidRefund(Requester.SHOP, 3_000, 0);
        addPaidRefund(requester("desk"), 3_000, 3_000);
        addOpenRefund(requester("batch 1"), 3_000);

        assertThat(cases()).isEmpty();
    }

    @Test
    void alerts_when_both_a_failed_refund_and_its_retry_turn_out_to_be_paid() {
        Refund first = addRefund(Requester.SHOP, 3_000, 0, RefundState.FAILED);
        addPaidRefund(Requester.SHOP, 3_000, 0);
        addOutflow(OutflowKind.REFUND, 3_000, first, OutflowState.CONFIRMED, Status.SUCCEEDED);

        assertThat(cases()).containsExactly(CaseReason.SUCCEEDED_AFTER_FAILED, CaseReason.PAID_TWICE);
    }

    /** Operators chose "already paid" when there was 30.00 of external money. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2999 | [NOT_PAID_AFTER_ALL]
            3000 | []
            4500 | [PAID_TWICE]
            """)
    void alerts_when_a_refund_was_paid_in_the_dashboard_with_the_wrong_amount(long external, String cases) {
        addRefund(Requester.SHOP, 3_000, 3_000, RefundState.PAID_ANOTHER_WAY);
        addDashboardRefund(external);

        assertThat(cases()).hasToString(cases);
    }

    private boolean isPossibleDuplicate(Refund refund) {
        return books().duplicateRule().isPossibleDuplicate(refund);
    }

    private long unseenMinor(Refund refund) {
        return books().duplicateRule().unseenMinor(refund);
    }

    private List<CaseReason> cases() {
        return books().cases().stream().map(PaymentBooks.Case::reason).toList();
    }

    private PaymentBooks books() {
        return new PaymentBooks(
                new Money(20_000, "EUR"),
                thresholdPercent,
                refunds,
                outflows,
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);
    }

    private static Requester requester(String name) {
        return switch (name) {
            case "shop" -> Requester.SHOP;
            case "desk" -> new Requester.Operator("ann");
            default -> new Requester.Batch(Long.parseLong(name.replace("batch ", "")), null, true);
        };
    }

    private Refund addOpenRefund(Requester requester, long amountMinor) {
        return addRefund(requester, amountMinor, 0, RefundState.READY);
    }

    private void addPaidRefund(Requester requester, long amountMinor, long seenMinor) {
        Refund refund = addRefund(requester, amountMinor, seenMinor, RefundState.SUCCEEDED);
        addOutflow(OutflowKind.REFUND, amountMinor, refund, OutflowState.CONFIRMED, Status.SUCCEEDED);
    }

    private Refund addRefund(Requester requester, long amountMinor, long seenMinor, RefundState state) {
        long id = refunds.size() + 1;
        boolean isPaid = state == RefundState.SUCCEEDED;
        var refund = new Refund(
                id,
                "refund-" + id,
                amountMinor,
                requester,
                seenMinor,
                state,
                state != RefundState.READY,
                false,
                null,
                false,
                state.isClosed() && !isPaid,
                isPaid ? new RecordedPayout("re_" + id, new Money(amountMinor, "EUR")) : null,
                Instant.EPOCH,
                state.isClosed() ? Instant.EPOCH : null);
        refunds.add(refund);
        return refund;
    }

    private void addDashboardRefund(long amountMinor) {
        addOutflow(OutflowKind.REFUND, amountMinor, null, OutflowState.CONFIRMED, Status.SUCCEEDED);
    }

    /** {@code pays}: null if the money belongs to none of our refunds. */
    private void addOutflow(OutflowKind kind, long amountMinor, Refund pays, OutflowState state, Status proven) {
        long id = outflows.size() + 1;
        outflows.add(new Outflow(
                id,
                kind,
                pays == null ? "external_" + id : "re_" + pays.id(),
                pays == null ? null : pays.id(),
                false,
                new Money(amountMinor, "EUR"),
                new OutflowStatus(state, proven, false, null),
                ReportSource.EVENT,
                false,
                null,
                Instant.EPOCH,
                Instant.EPOCH));
    }
}
