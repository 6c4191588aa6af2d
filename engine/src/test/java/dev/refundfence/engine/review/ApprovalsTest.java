package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ClaimResult.Status;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jooq.Table;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class ApprovalsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final DirectIntake intake =
            new DirectIntake(store.engine(StoreFixture.POLICY.withApprovalAbove(Map.of("EUR", 1_000L))));
    private final Approver approvals = new Approver(store.engine);
    private final long job = accepted(new Money(1_500, "EUR"), "ann");
    private final RefundKey key = store.rows.key(job);
    private final ReviewState shown = approvals.look(key);

    @ParameterizedTest
    @CsvSource({
        "1000, EUR, , CLAIMED",
        "1001, EUR, , HELD",
        "1, USD, , HELD",
        "100, EUR, ann, CLAIMED",
        "101, EUR, ann, HELD"
    })
    void large_or_operator_requested_refund_awaits_approval(
            long minor, String currency, String operator, Status result) {
        assertThat(store.claim(accepted(new Money(minor, currency), operator)).result())
                .isEqualTo(result);
    }

    @Test
    void second_concurrent_refund_needs_approval_if_their_sum_exceeds_threshold() {
        String payment = store.payment();
        ValidRefundRequest second = StoreFixture.request(payment, 600);
        try (var first = Paused.at(PausePoint.BEFORE_COMMIT, () -> intake.accept(StoreFixture.request(payment, 600)))) {
            var racing = CompletableFuture.supplyAsync(() -> intake.accept(second));
            Blocked.untilWaiting(store, racing);
            first.goOn();
            racing.join();
        }

        assertThat(store.engine.workList.awaitingDecision(Scope.ALL, Reviews.HELD_APPROVAL, null, null, 10))
                .filteredOn(waiting -> waiting.paymentId().equals(payment))
                .extracting(waiting -> waiting.operationKey())
                .containsExactly(second.key().operationKey().value());
    }

    @Test
    void cancelled_or_unapproved_refund_does_not_count_toward_approval_threshold() {
        String payment = store.rows.job(job).getPaymentId();
        ValidRefundRequest cancelled = StoreFixture.request(payment, 1_000);
        ValidRefundRequest next = StoreFixture.request(payment, 1_000);
        intake.accept(cancelled);
        store.cancel(cancelled.key());

        intake.accept(next);

        assertThat(store.claim(store.rows.jobId(next.key())).result()).isEqualTo(Status.CLAIMED);
    }

    @Test
    void rejecting_a_refund_frees_its_amount_for_a_new_request() {
        DirectIntake limited = new DirectIntake(withDailyLimit(10_000));
        String payment = store.payment();
        ValidRefundRequest whole = StoreFixture.request(payment, 10_000);
        ValidRefundRequest ofCaller = StoreFixture.request(payment, 10_000);
        limited.accept(whole, new Requester.Operator("ann"));
        assertThat(brief(limited.accept(ofCaller))).isEqualTo("balance_reserved");

        approvals.reject(approvals.look(whole.key()), "a mistake", "ann");

        assertThat(brief(limited.accept(ofCaller))).isEqualTo("Accepted");
    }

    @Test
    void request_is_rejected_only_temporarily_if_an_unapproved_refund_holds_the_balance() {
        String payment = store.rows.job(job).getPaymentId();
        ValidRefundRequest fitsAlone = StoreFixture.request(payment, 10_000);
        assertThat(brief(intake.accept(StoreFixture.request(payment, 10_001)))).isEqualTo("exceeds_refundable");
        assertThat(brief(intake.accept(fitsAlone))).isEqualTo("balance_reserved");

        approvals.approve(shown, "bob");

        assertThat(brief(intake.accept(fitsAlone))).isEqualTo("exceeds_refundable");
    }

    @Test
    void refund_requested_by_an_operator_counts_toward_the_daily_limit_once_approved() {
        assertThat(new Approver(withDailyLimit(1_499)).approve(shown, "bob")).isEqualTo("DAILY_LIMIT_EXCEEDED");
        assertThat(store.claim(job).result()).isEqualTo(Status.HELD);

        Approver limited = new Approver(withDailyLimit(2_000));
        assertThat(limited.approve(shown, "bob")).isEqualTo("applied");
        assertThat(limited.approve(shown, "bob")).isEqualTo("repeated");

        DirectIntake ofCaller = new DirectIntake(withDailyLimit(2_000));
        assertThat(Stream.of(501, 500)
                        .map(minor -> brief(ofCaller.accept(StoreFixture.request(store.payment(), minor)))))
                .containsExactly("daily_limit_exceeded", "Accepted");
    }

    @Test
    void refund_requested_by_a_caller_can_be_approved_even_if_the_daily_limit_is_reached() {
        RefundKey large = store.rows.key(accepted(new Money(1_500, "EUR"), null));

        assertThat(new Approver(withDailyLimit(1)).approve(approvals.look(large), "bob"))
                .isEqualTo("applied");
    }

    private Engine withDailyLimit(long minor) {
        return store.engine(StoreFixture.POLICY.withDailyLimits(Map.of("shop", Map.of("EUR", minor))));
    }

    @Test
    void refund_awaiting_approval_is_listed_for_operators() {
        assertThat(store.engine.workList.awaitingDecision(Scope.ALL, Reviews.HELD_APPROVAL, null, null, 10))
                .extracting(Reviews.OpenReview::id)
                .containsExactly(job);
        assertThat(store.engine.backlogCounts.read().held()).containsEntry("approval", 1L);
        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.NO_CALL);
        store.claim(job);
        assertThat(store.rows.job(job).getDueAt()).isNull();
    }

    @Test
    void approver_sees_refunds_made_outside_this_service() {
        new ReviewFixture(store).outside(store.rows.job(job).getPaymentId(), 700, true);

        assertThat(approvals.look(key).otherRefundTotals().externalMinor()).isEqualTo(700);
    }

    @Test
    void approver_sees_that_a_failed_refund_may_have_been_paid_after_all() {
        long failed = store.closedAsFailed().jobId();
        RefundKey replacement = replacementOf(failed);
        assertThat(approvals.look(replacement).otherRefundTotals()).isEqualTo(OtherRefundTotals.NONE);

        ProviderOutcome paid = new ProviderOutcome.Succeeded("pr-" + failed);
        store.storeWebhook(failed, paid, false);

        assertThat(approvals.look(replacement).otherRefundTotals().refundsMinor())
                .isEqualTo(1_500);
    }

    @Test
    void approver_sees_unapproved_manual_payout() {
        ReviewFixture desk = new ReviewFixture(store);
        long failed = desk.failed();
        desk.waiting(desk.proposal(failed, PAID_ANOTHER_WAY));

        assertThat(approvals.look(replacementOf(failed)).otherRefundTotals().externalMinor())
                .isEqualTo(1_500);
    }

    private RefundKey replacementOf(long failed) {
        ValidRefundRequest request = StoreFixture.request(store.rows.job(failed).getPaymentId(), 1_500);
        intake.accept(request, new Requester.Operator("ann"));
        return request.key();
    }

    @Test
    void repeated_approval_has_no_effect() {
        assertThat(approvals.approve(shown, "ANN")).isEqualTo("SELF_APPROVAL");
        assertThat(store.resolutions.approve(
                        Scope.ALL, shown.proposal(), "send 1.00 EUR", "bob", Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionResult.Rejected.class);
        assertThat(approvals.approve(shown, "bob")).isEqualTo("applied");
        assertThat(store.rows.job(job).getNextRunAt()).isNotNull();
        store.callAndWrite(store.claimed(job), NextAction.SEND, new ProviderOutcome.Succeeded("pr-1"));

        assertThat(approvals.approve(shown, "bob")).isEqualTo("repeated");
        assertThat(store.rows.causes(job)).containsExactly("accepted", "claimed", "completed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE refund_jobs SET approval_required = FALSE",
                "UPDATE refund_jobs SET requested_by = NULL",
                "UPDATE review_resolutions SET request_hash = ''",
                "UPDATE review_resolutions SET resolution = 'send'",
                "DELETE FROM review_resolutions",
                "UPDATE operator_actions SET operator = 'eve'"
            })
    void application_database_user_cannot_tamper_with_approvals(String change) {
        assertThatThrownBy(() -> store.rows.execute(change)).hasStackTraceContaining("denied");
    }

    @Test
    void approval_fails_if_the_payment_id_changed_after_the_page_was_loaded() {
        store.asOwner("UPDATE payments SET provider_payment_id = 'another'");

        assertThat(approvals.approve(shown, "bob")).isEqualTo("REVIEW_CHANGED");

        assertThat(approvals.approve(approvals.look(key), "bob")).isEqualTo("applied");
        assertThat(store.claim(job).result()).isEqualTo(Status.CLAIMED);
    }

    @Test
    void approval_request_shows_refunds_made_outside_this_service() {
        new ReviewFixture(store).outside(store.rows.job(job).getPaymentId(), 700, true);

        assertThat(store.engine.workList.awaitingDecision(Scope.ALL, "held_approval", null, null, 10))
                .extracting(Reviews.OpenReview::awaitingApproval)
                .containsExactly(shown.proposal());
        assertThat(store.resolutions.reviewState(Scope.ALL, new Subject.OfRefund(key)))
                .extracting(ReviewState::proposal, ReviewState::effect)
                .containsExactly(shown.proposal(), "send 15.00 EUR in addition to 7.00 EUR refunded elsewhere");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE refund_jobs SET amount_minor = 9000",
                "UPDATE refund_jobs SET currency = 'USD'",
                "UPDATE payments SET provider_payment_id = 'another'"
            })
    void change_to_refund_voids_approval(String change) {
        approvals.approve(shown, "bob");

        store.asOwner(change);

        assertThat(store.claim(job).result()).isEqualTo(Status.HELD);
        assertThat(approvals.approve(shown, "bob")).isEqualTo("repeated");
        assertThat(store.claim(job).result()).isEqualTo(Status.HELD);
        assertThat(approvals.approve(approvals.look(key), "bob")).isEqualTo("applied");
    }

    @Test
    void approved_refund_is_not_sent_if_changed_after_claim() {
        approvals.approve(shown, "bob");
        Fence fence = store.claimed(job);

        store.asOwner("UPDATE refund_jobs SET amount_minor = 9000");

        assertThat(store.begin(fence, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.NOT_APPROVED));
    }

    @Test
    void approved_refund_still_waits_while_payment_is_disputed() {
        store.rows.dispute(store.rows.job(job).getPaymentId());

        approvals.approve(shown, "bob");

        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(new WaitsFor.Held(HoldReason.DISPUTED));
    }

    @Test
    void rejected_refund_cannot_be_approved_afterwards() {
        assertThat(approvals.reject(shown, "wrong order", "bob")).isEqualTo("rejected");

        assertThat(approvals.reject(shown, "wrong order", "bob")).isEqualTo("rejected");
        assertThat(approvals.approve(shown, "bob")).isEqualTo("REVIEW_CHANGED");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.events(job)).containsExactly("refund.accepted", "refund.cancelled");
        assertThat(store.rows.lastEvent(job)).contains("rejected").doesNotContain("wrong order");
    }

    @Test
    void refund_that_may_have_been_paid_cannot_be_rejected() {
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-1"), true);

        assertThat(approvals.reject(shown, "wrong order", "bob")).isEqualTo("TOO_EARLY");
    }

    @Test
    void only_one_of_concurrent_approval_and_rejection_wins() {
        List<?> answers = Concurrently.run(List.of(
                Concurrently.call(() -> approvals.approve(shown, "bob")),
                Concurrently.call(() -> approvals.reject(shown, "no", "cleo"))));

        assertThat(answers).isIn(List.of("applied", "REVIEW_CHANGED"), List.of("REVIEW_CHANGED", "rejected"));
    }

    @Test
    void caller_can_cancel_refund_awaiting_approval() {
        assertThat(store.cancel(key)).isInstanceOf(CancellationResult.Cancelled.class);

        assertThat(approvals.approve(shown, "bob")).isEqualTo("REVIEW_CHANGED");
    }

    @Test
    void refund_preview_predicts_result_of_real_request_and_stores_nothing() {
        DirectIntake limited = new DirectIntake(withDailyLimit(12_000));
        String first = store.payment();
        String second = store.payment();
        String disputed = store.payment();
        store.rows.dispute(disputed);
        String large = store.payment(20_000, "EUR");
        ValidRefundRequest stored = StoreFixture.request(second, 1_000);
        limited.accept(stored);
        List<ValidRefundRequest> requests = List.of(
                stored,
                StoreFixture.request(first, 6_000),
                StoreFixture.request(first, 4_001),
                StoreFixture.request(first, 4_000),
                StoreFixture.request(second, 9_001),
                StoreFixture.request(large, 12_001),
                StoreFixture.request(large, 12_000),
                StoreFixture.request(disputed, 1),
                StoreFixture.request("unknown", 1));

        List<String> predicted = new ArrayList<>();
        for (ValidRefundRequest request : requests) {
            List<Integer> rowsBefore = rowCounts();
            predicted.add(brief(limited.engine().refunds.preview(request, RequestSource.operator("ann"))));
            assertThat(rowCounts()).isEqualTo(rowsBefore);
            assertThat(brief(limited.accept(request, new Requester.Operator("ann"))))
                    .isEqualTo(predicted.getLast());
        }

        assertThat(predicted)
                .containsExactly(
                        "AlreadyAccepted",
                        "Accepted",
                        "balance_reserved",
                        "Accepted",
                        "exceeds_refundable",
                        "daily_limit_exceeded",
                        "Accepted",
                        "Accepted",
                        "payment_unknown");
    }

    private List<Integer> rowCounts() {
        return Stream.<Table<?>>of(REFUND_JOBS, REVIEW_RESOLUTIONS, OPERATOR_ACTIONS, OUTBOX_EVENTS)
                .map(table -> store.transactions.<Integer>read(sql -> sql.fetchCount(table)))
                .toList();
    }

    private static String brief(IntakeResult answer) {
        if (answer instanceof IntakeResult.Rejected rejected) {
            return rejected.code().word();
        }
        return answer == null ? "Accepted" : answer.getClass().getSimpleName();
    }

    private long accepted(Money amount, String operator) {
        String payment = store.payment(10_000, amount.currency());
        ValidRefundRequest request = StoreFixture.request("of-" + payment, payment, amount);
        Requester requester = operator == null ? Requester.SHOP : new Requester.Operator(operator);
        return ((IntakeResult.Accepted) intake.accept(request, requester))
                .refund()
                .jobId();
    }
}
