package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.types.Resolution.ACCEPT_DIFFERENCE;
import static dev.refundfence.engine.types.Resolution.CLOSE_DISPUTE;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.RECORD_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Attacks on the limits for acting alone: 50.00 EUR for each payment, and 120.00 EUR a day. Ann is the only reviewer. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class SingleOperatorLimitsTest {

    private static final Policy LIMITS =
            Policy.DEFAULT.withAloneLimits(Map.of("EUR", 5_000L, "USD", 1_000L), Map.of("EUR", 12_000L, "USD", 1_000L));

    private static final String ALONE = "alone";
    private static final String WAITS = "waits";

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final Engine engine = engine(new ScriptedGateway());
    private final DirectIntake intake = new DirectIntake(engine);
    private final Resolutions resolutions = engine.resolutions;
    private final String payment = store.payment();

    @BeforeEach
    void stayWithinOneDay() {
        Waits.awaitUntil(
                () -> "midnight UTC, because it is near",
                () -> store.transactions.read(
                        sql -> sql.fetchValue(DSL.field("UTC_TIME() < '23:59:40'", Boolean.class))));
    }

    private Engine engine(ScriptedGateway ledger) {
        var staff = StoreFixture.staff(Map.of("ann", Set.of(OperatorPermissions.Role.REVIEWER)));
        return store.engine(ledger, settings -> settings.policy(LIMITS).operatorRoles(staff));
    }

    @Test
    void operator_can_refund_a_small_amount_without_approval() {
        ValidRefundRequest request = seen(payment, 5_000);

        assertThat(brief(intake.accept(request, new Requester.Operator("ann")))).isEqualTo(ALONE);

        long job = store.rows.jobId(request.key());
        store.callAndWrite(store.claimed(job), NextAction.SEND, new ProviderOutcome.Succeeded("pr-1"));
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(5_000);
        assertThat(auditLog()).containsExactly("ann refund_alone 5000");
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND_AGAIN", "CONFIRM_SUCCEEDED", "CONFIRM_NOTHING_MOVED", "PAID_ANOTHER_WAY"})
    void operator_can_resolve_a_small_refund_without_approval(Resolution resolution) {
        long job = desk.inReview(payment);
        assertThat(announced(job, resolution)).isEqualTo(ALONE);

        assertThat(decide(desk.proposal(job, resolution))).isEqualTo(ALONE);

        assertThat(auditLog()).containsExactly("ann resolve_alone 1500");
    }

    @Test
    void per_payment_limit_adds_up_refunds_from_all_operators() {
        assertThat(List.of(refund(payment, 5_001), refund(payment, 3_000), refund(payment, 1_999)))
                .containsExactly(WAITS, ALONE, ALONE);
        String other = store.payment();
        refund(other, 3_000);

        assertThat(brief(intake.accept(seen(other, 2_001), new Requester.Operator("bob"))))
                .isEqualTo(WAITS);
        assertThat(refund(other, 2_000)).isEqualTo(ALONE);
    }

    @Test
    void requesting_and_resolving_refunds_count_toward_the_same_daily_limit() {
        refund(payment, 5_000);
        refund(store.payment(), 5_000);
        decide(desk.proposal(desk.inReview(), CONFIRM_NOTHING_MOVED));
        long job = desk.inReview();

        assertThat(List.of(announced(job, CONFIRM_NOTHING_MOVED), decide(desk.proposal(job, CONFIRM_NOTHING_MOVED))))
                .containsOnly(WAITS);
        assertThat(List.of(refund(store.payment(), 501), refund(store.payment(), 500)))
                .containsExactly(WAITS, ALONE);
        assertThat(decide(desk.proposal(job, LOOK_UP_AGAIN))).isEqualTo(ALONE);

        store.asOwner("UPDATE daily_totals_alone SET utc_day = utc_day - INTERVAL 1 DAY");
        assertThat(List.of(refund(payment, 1), refund(store.payment(), 5_000))).containsExactly(WAITS, ALONE);
    }

    @Test
    void double_click_creates_one_refund_and_counts_once_toward_limit() {
        ValidRefundRequest request = seen(payment, 2_000);
        Proposal transfer = transfer(store.payment(), 2_000);
        engine.refunds.preview(request, RequestSource.operator("ann"));

        intake.accept(request, new Requester.Operator("ann"));
        assertThat(intake.accept(request, new Requester.Operator("ann")))
                .isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(List.of(decide(transfer), decide(transfer))).containsOnly(ALONE);

        assertThat(refund(payment, 3_000)).isEqualTo(ALONE);
        assertThat(refund(store.payment(), 5_000)).isEqualTo(ALONE);
    }

    @Test
    void duplicate_request_from_a_second_browser_tab_is_not_paid_automatically() {
        ValidRefundRequest secondTab = seen(payment, 2_000);
        assertThat(brief(intake.accept(StoreFixture.request(payment, 2_000), new Requester.Operator("ann"))))
                .isEqualTo(ALONE);

        assertThat(brief(intake.accept(secondTab, new Requester.Operator("ann"))))
                .isEqualTo("balance_changed");
        assertThat(brief(intake.accept(StoreFixture.request(payment, 2_000), new Requester.Operator("ann"))))
                .isEqualTo(WAITS);
        assertThat(refund(payment, 3_000)).isEqualTo(ALONE);
    }

    @Test
    void refund_needs_approval_while_dispute_leaves_nothing_refundable() {
        var at = store.payments
                .find(StoreFixture.SHOP, payment)
                .orElseThrow()
                .payment()
                .providerRef();
        for (Dispute.Status status : List.of(Dispute.Status.LOST, Dispute.Status.OPEN)) {
            var dispute = new Dispute("dp-" + payment, List.of(at.providerPaymentId()), status, null, null);
            store.transactions.write(sql -> Disputes.storeAndApplyReport(sql, at, dispute, true));
        }
        assertThat(desk.refundable(payment)).isZero();

        assertThat(List.of(refund(payment, 2_000), refund(payment, 2_000))).containsOnly(WAITS);
    }

    @ParameterizedTest
    @CsvSource({"10000, alone", "0, waits"})
    void manual_payout_needs_approval_if_the_provider_shows_too_little_left_to_refund(
            long capturedMinor, String expected) {
        List<Long> balancesDuringRead = new ArrayList<>();
        var ledger = new ScriptedGateway(
                        StoreFixture.CONTRACT.with(new ProviderContract.Capabilities(false, true, Map.of(), true)))
                .onPaymentRead(query -> {
                    balancesDuringRead.add(desk.refundable(payment));
                    return new PaymentRead.Described(
                            new Money(capturedMinor, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED);
                });
        Resolutions reading = engine(ledger).resolutions;

        assertThat(outcome(reading.propose(Scope.ALL, transfer(payment, 4_000), DecisionMode.SINGLE)))
                .isEqualTo(expected);

        assertThat(balancesDuringRead).containsExactly(6_000L);
    }

    @Test
    void operator_cannot_approve_own_manual_payout_even_within_limit() {
        resolutions.propose(Scope.ALL, transfer(payment, 2_000), DecisionMode.SINGLE_WITH_APPROVAL);
        long transfer = desk.standing(payment).outflows().getLast().id();

        assertThat(decide(desk.proposal(payment, Resolution.CONFIRM_OUTFLOW, ProposalDetails.ofOutflow(transfer))))
                .isEqualTo(WAITS);
    }

    @Test
    void new_refund_needs_approval_while_payment_has_refund_in_review() {
        long stuck = desk.inReview(payment);
        assertThat(refund(payment, 1_700)).isEqualTo(WAITS);

        decide(desk.proposal(stuck, CONFIRM_NOTHING_MOVED));

        assertThat(refund(payment, 1_600)).isEqualTo(ALONE);
    }

    @Test
    void concurrent_refunds_on_two_servers_share_one_daily_limit() {
        refund(store.payment(), 5_000);
        ValidRefundRequest here = seen(payment, 4_000);
        ValidRefundRequest there = seen(store.payment(), 4_000);
        DirectIntake otherInstance = new DirectIntake(StoreFixture.builder(store.pool, new ScriptedGateway())
                .policy(LIMITS)
                .build());

        try (var first =
                Paused.at(PausePoint.BEFORE_COMMIT, () -> intake.accept(here, new Requester.Operator("ann")))) {
            var racing =
                    CompletableFuture.supplyAsync(() -> otherInstance.accept(there, new Requester.Operator("bob")));
            Blocked.untilWaiting(store, racing);
            first.goOn();

            assertThat(brief(racing.join())).isEqualTo(WAITS);
        }
    }

    @Test
    void cancelled_refund_counts_toward_the_daily_limit_but_not_the_limit_per_payment() {
        ValidRefundRequest mistyped = seen(payment, 4_500);
        intake.accept(mistyped, new Requester.Operator("ann"));
        store.cancels.cancel(mistyped.key(), new Canceller.Operator("ann"));

        assertThat(refund(payment, 5_000)).isEqualTo(ALONE);
        assertThat(List.of(refund(store.payment(), 2_501), refund(store.payment(), 2_500)))
                .containsExactly(WAITS, ALONE);
    }

    @Test
    void marking_a_refund_as_failed_counts_toward_the_limit_per_payment() {
        decide(desk.proposal(desk.inReview(payment), CONFIRM_NOTHING_MOVED));

        assertThat(List.of(refund(payment, 3_501), refund(payment, 3_500))).containsExactly(WAITS, ALONE);
    }

    @Test
    void requesting_and_then_resolving_same_refund_counts_once_toward_limit() {
        ValidRefundRequest request = seen(payment, 4_000);
        intake.accept(request, new Requester.Operator("ann"));
        long job = store.rows.jobId(request.key());
        store.moveToReview(store.claimed(job));

        assertThat(decide(desk.proposal(job, CONFIRM_NOTHING_MOVED))).isEqualTo(ALONE);

        assertThat(List.of(refund(payment, 1_001), refund(payment, 1_000))).containsExactly(WAITS, ALONE);
    }

    @Test
    void limits_are_separate_for_each_currency() {
        assertThat(List.of(
                        refund(store.payment(10_000, "JPY"), 1),
                        refund(store.payment(10_000, "USD"), 1_001),
                        refund(store.payment(10_000, "USD"), 1_000),
                        refund(store.payment(10_000, "USD"), 1)))
                .containsExactly(WAITS, WAITS, ALONE, WAITS);

        var inDinars = new Details("pr-1", 1L, "KWD", null, null, null);
        assertThat(decide(store.proposal(desk.inReview(), CONFIRM_SUCCEEDED, inDinars)))
                .isEqualTo(WAITS);
    }

    @Test
    void full_refund_needs_approval_if_remaining_balance_exceeds_limit() {
        assertThat(List.of(payment, store.payment(5_000, "EUR")))
                .map(id -> brief(intake.accept(StoreFixture.request(id, 1).asAll(0), new Requester.Operator("ann"))))
                .containsExactly(WAITS, ALONE);
    }

    @Test
    void batch_refunds_and_bulk_decisions_need_approval_even_within_limit() {
        var terms = new Requester.Batch(1, "ann", false);

        var line = StoreFixture.request(payment, 100);

        assertThat(brief(store.transactions.read(sql -> engine.lineIntake.accept(sql, line, terms, 0))))
                .isEqualTo(WAITS);
        assertThat(resolutions.propose(
                        Scope.ALL, desk.proposal(desk.inReview(), CONFIRM_NOTHING_MOVED), DecisionMode.BULK))
                .isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    @Test
    void rejected_request_does_not_count_toward_the_limit() {
        DirectIntake limited =
                new DirectIntake(store.engine(LIMITS.withDailyLimits(Map.of("shop", Map.of("EUR", 4_000L)))));
        limited.accept(seen(payment, 3_000), new Requester.Operator("ann"));

        assertThat(brief(limited.accept(seen(payment, 2_000), new Requester.Operator("ann"))))
                .isEqualTo("daily_limit_exceeded");
        assertThat(refund(payment, 2_000)).isEqualTo(ALONE);
    }

    @Test
    void refund_submitted_for_approval_cannot_be_self_approved() {
        ValidRefundRequest request = seen(payment, 100);
        assertThat(brief(intake.accept(request, new RequestSource.Operator("ann", null, true))))
                .isEqualTo(WAITS);

        var approvals = new Approver(store.engine);
        assertThat(approvals.approve(approvals.look(request.key()), "ann")).isEqualTo("SELF_APPROVAL");
    }

    @Test
    void operator_can_ask_for_approval_even_within_limit() {
        assertThat(List.of(transfer(payment, 100), desk.proposal(desk.inReview(), CONFIRM_NOTHING_MOVED)))
                .map(proposal -> outcome(resolutions.propose(Scope.ALL, proposal, DecisionMode.SINGLE_WITH_APPROVAL)))
                .containsOnly(WAITS);
    }

    @Test
    void moving_payment_to_another_caller_needs_approval_even_within_limit() {
        Details toOutlet = Details.forMoveTo(new Caller("outlet"));

        assertThat(decide(desk.proposal(store.payment(100, "EUR"), Resolution.MOVE_PAYMENT, toOutlet)))
                .isEqualTo(WAITS);
    }

    @Test
    void small_refund_needs_approval_after_provider_payment_id_is_changed() {
        ValidRefundRequest request = seen(payment, 100);
        intake.accept(request, new Requester.Operator("ann"));

        store.asOwner("UPDATE payments SET provider_payment_id = 'another'");

        assertThat(store.claim(store.rows.jobId(request.key())).result().name()).isEqualTo("HELD");
    }

    @Test
    void operator_cannot_avoid_approval_by_understating_an_amount() {
        ValidRefundRequest large = StoreFixture.request(payment, 5_001);
        intake.accept(large);
        long job =
                store.moveToReview(store.claimed(store.rows.jobId(large.key()))).jobId();
        assertThat(decide(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-1", 1L))))
                .isEqualTo(WAITS);

        String hinted = store.payment();
        long small = desk.inReview(hinted);
        long outflow = desk.outside(hinted, 6_000, false);
        String id = desk.standing(hinted).outflows().getLast().outflow().reference();
        assertThat(decide(store.proposal(small, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(id, 1L))))
                .isEqualTo(WAITS);
        assertThat(decide(desk.proposal(hinted, DISMISS_OUTFLOW, ProposalDetails.ofOutflow(outflow))))
                .isEqualTo(WAITS);

        String disputed = store.payment();
        desk.dispute(disputed, Dispute.Status.OPEN);
        assertThat(decide(desk.proposal(disputed, CLOSE_DISPUTE, ProposalDetails.ofDispute("dp-" + disputed, 1L))))
                .isEqualTo(WAITS);

        String exceeded = store.payment();
        desk.outside(exceeded, 10_001, true);
        long excess = desk.standing(exceeded).cases().getFirst().id();
        assertThat(decide(desk.proposal(exceeded, ACCEPT_DIFFERENCE, ProposalDetails.ofCase(excess))))
                .isEqualTo(WAITS);
    }

    @Test
    void dismissing_a_dashboard_refund_counts_toward_the_limit_per_payment() {
        long outflow = desk.outside(payment, 2_000, true);

        assertThat(List.of(
                        decide(desk.proposal(payment, DISMISS_OUTFLOW, ProposalDetails.ofOutflow(outflow))),
                        decide(transfer(payment, 2_000)),
                        refund(payment, 2_000),
                        decide(transfer(payment, 1_001))))
                .containsExactly(ALONE, ALONE, WAITS, WAITS);
    }

    @Test
    void application_cannot_delete_the_log_of_actions_taken_without_approval() {
        assertThatThrownBy(() -> store.rows.execute("DELETE FROM acts_alone")).hasStackTraceContaining("denied");
    }

    /** A request that has seen the payment's present balance, as the desk's has. */
    private ValidRefundRequest seen(String paymentId, long minor) {
        var stored = store.payments.find(StoreFixture.SHOP, paymentId).orElseThrow();
        var amount = new Money(minor, stored.payment().captured().currency());
        return new ValidRefundRequest(
                StoreFixture.request(paymentId, minor).key(),
                paymentId,
                amount,
                ValidRefundRequest.Extras.NONE,
                null,
                false,
                stored.refundableMinor());
    }

    private String refund(String paymentId, long minor) {
        return brief(intake.accept(seen(paymentId, minor), new Requester.Operator("ann")));
    }

    private Proposal transfer(String paymentId, long minor) {
        return desk.proposal(paymentId, RECORD_TRANSFER, new Details(null, minor, null, null, null, null));
    }

    private String decide(Proposal proposal) {
        return outcome(resolutions.propose(Scope.ALL, proposal, DecisionMode.SINGLE));
    }

    private static String outcome(ResolutionResult answer) {
        return switch (answer) {
            case ResolutionResult.Applied applied -> ALONE;
            case ResolutionResult.AwaitingApproval waiting -> WAITS;
            case ResolutionResult other -> other.toString();
        };
    }

    private String announced(long job, Resolution resolution) {
        return resolutions.reviewState(Scope.ALL, new Subject.OfRefund(store.rows.key(job))).choices().stream()
                        .anyMatch(choice -> choice.resolution() == resolution && !choice.needsApproval())
                ? ALONE
                : WAITS;
    }

    private static String brief(IntakeResult answer) {
        if (answer instanceof IntakeResult.Rejected rejected) {
            return rejected.code().word();
        }
        return Reviews.HELD_APPROVAL.equals(
                        ((IntakeResult.Accepted) answer).refund().waitsFor())
                ? WAITS
                : ALONE;
    }

    private List<String> auditLog() {
        return store.transactions.read(sql -> sql.fetch(OPERATOR_ACTIONS)
                .map(row -> row.getOperator() + " " + row.getAction() + " " + row.getAmountMinor()));
    }
}
