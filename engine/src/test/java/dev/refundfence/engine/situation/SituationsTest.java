package dev.refundfence.engine.situation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.intake.UnpaidItems;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.Rejections;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.OfferedDecision;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What staff are told about refunds that they have worked on. {@code RefundPageTest} covers the words of every status. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class SituationsTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    @Test
    void new_refund_is_offered_for_the_returned_amount_despite_an_earlier_refund() {
        String payment = desk.paymentOf(desk.succeeded());
        Situation returned = store.situation(store.returned(paid(store.accepted(payment))));

        assertThat(returned.status()).isEqualTo(MoneyStatus.RETURNED);
        assertThat(returned.next()).isEqualTo(NextStep.REFUND_AFTER_RETURN);
        assertThat(returned.owed()).isEqualTo(new Money(1_500, "EUR"));
    }

    @Test
    void later_refund_may_be_the_retry_until_operators_say_that_both_are_owed() {
        long job = returned();
        paid(store.accepted(desk.paymentOf(job)));

        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.MAYBE_PAID_OTHERWISE);
        assertOffersNoPayment(job);

        desk.apply(desk.proposal(job, Resolution.BOTH_OWED));
        assertThat(store.situation(job).offers(Action.NEW_REFUND)).isTrue();
    }

    @Test
    void small_refund_since_the_return_may_be_a_part_of_it() {
        long job = returned();
        desk.outside(desk.paymentOf(job), 500, true);

        assertOffersNoPayment(job);
        assertThat(store.situation(job))
                .extracting(Situation::next, Situation::owed)
                .containsExactly(NextStep.CHECK_OTHER_MONEY, new Money(1_000, "EUR"));
    }

    @Test
    void difference_is_not_offered_again_after_the_shop_has_refunded_more() {
        long job = desk.failed();
        desk.outside(desk.paymentOf(job), 1_000, true);
        desk.apply(desk.proposal(job, Resolution.ALREADY_PAID));
        assertThat(store.situation(job).owed()).isEqualTo(new Money(500, "EUR"));
        assertThat(store.situation(job).next()).isEqualTo(NextStep.REFUND_DIFFERENCE);

        store.refundIntake.accept(StoreFixture.request(desk.paymentOf(job), 500));

        assertOffersNoPayment(job);
    }

    @Test
    void refund_made_after_a_bounced_payout_is_not_offered_again() {
        long job = returned();
        String payment = desk.paymentOf(job);
        desk.apply(desk.proposal(job, Resolution.PAID_ANOTHER_WAY));
        desk.apply(desk.proposal(
                payment,
                Resolution.DISMISS_OUTFLOW,
                ProposalDetails.ofOutflow(
                        store.reviewState(job).outflows().getLast().id())));
        desk.outside(payment, 1_500, true);

        desk.apply(desk.proposal(job, Resolution.CONFIRM_NOTHING_MOVED));

        assertOffersNoPayment(job);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail, pay", "pay, fail", "pay"})
    void money_after_a_bounced_payout_lowers_the_difference(String steps) {
        long job = returned();
        String payment = desk.paymentOf(job);
        desk.apply(desk.proposal(job, Resolution.PAID_ANOTHER_WAY));
        desk.apply(desk.proposal(
                payment,
                Resolution.DISMISS_OUTFLOW,
                ProposalDetails.ofOutflow(
                        store.reviewState(job).outflows().getLast().id())));
        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next)
                .containsExactly(MoneyStatus.UNPAID_AFTER_ALL, NextStep.DECIDE_AGAIN);

        for (String step : steps.split(", ", -1)) {
            if (step.equals("pay")) {
                desk.outside(payment, 600, true);
            } else {
                desk.apply(desk.proposal(job, Resolution.CONFIRM_NOTHING_MOVED));
            }
        }
        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.MAYBE_PAID_OTHERWISE);
        assertOffersNoPayment(job);
        desk.apply(desk.proposal(job, Resolution.ALREADY_PAID));

        assertThat(store.situation(job).owed()).isEqualTo(new Money(900, "EUR"));
        assertThat(inbox()).extracting(OpenReview::amountMinor).containsExactly(900L);
    }

    @Test
    void whole_amount_is_not_offered_after_a_new_refund_has_taken_over_the_difference() {
        long job = desk.failed();
        desk.outside(desk.paymentOf(job), 1_000, true);
        desk.apply(desk.proposal(job, Resolution.ALREADY_PAID));
        long difference =
                paid(madeFrom(job, new UnpaidItem.OfKey(store.rows.key(job).operationKey()), 500));
        dismissOtherMoney(job);
        store.returned(difference);
        assertOffersNoPayment(job);

        desk.apply(desk.proposal(difference, Resolution.PAID_ANOTHER_WAY));
        assertOffersNoPayment(job);

        desk.apply(desk.proposal(job, Resolution.CONFIRM_NOTHING_MOVED));
        assertThat(store.situation(job).owed()).isEqualTo(new Money(1_000, "EUR"));
    }

    @Test
    void payout_for_a_reopened_refund_is_shown_as_unconfirmed() {
        long job = desk.failed();
        desk.outside(desk.paymentOf(job), 1_500, true);
        desk.apply(desk.proposal(job, Resolution.ALREADY_PAID));
        dismissOtherMoney(job);

        desk.waiting(desk.proposal(job, Resolution.PAID_ANOTHER_WAY));

        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.TRANSFER_UNCONFIRMED);
    }

    @Test
    void later_refund_does_not_turn_money_that_was_seen_into_a_duplicate() {
        long job = returned();
        var item = new UnpaidItem.OfKey(store.rows.key(job).operationKey());
        desk.apply(payout(desk.paymentOf(job), 500));
        paid(madeFrom(new Debt.Part(item), afterSeeing(9_500, job, 500)));
        paid(madeFrom(item, afterSeeing(9_000, job, 500)));
        assertThat(inbox()).isEmpty();

        desk.outside(desk.paymentOf(job), 500, true);
        assertThat(inbox()).extracting(OpenReview::cause).containsExactly("paid_twice");
    }

    @Test
    void part_that_comes_back_is_listed_once() {
        long job = returned();
        long part = paid(madeFrom(
                job, new Debt.Part(new UnpaidItem.OfKey(store.rows.key(job).operationKey())), 600));
        List<Object> rest =
                List.of(MoneyStatus.PARTLY_REPLACED, NextStep.REFUND_REST, new Money(900, "EUR"), List.of());
        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next, Situation::owed, Situation::decisions)
                .isEqualTo(rest);

        store.returned(part);
        assertThat(inbox())
                .extracting(OpenReview::id, OpenReview::amountMinor)
                .containsExactly(tuple(job, 900L), tuple(part, 600L));

        paid(madeFrom(job, new UnpaidItem.OfKey(store.rows.key(part).operationKey()), 600));
        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next, Situation::owed, Situation::decisions)
                .isEqualTo(rest);
    }

    @Test
    void failed_part_is_owed_in_full_after_the_rest_is_paid() {
        long job = returned();
        var item = new UnpaidItem.OfKey(store.rows.key(job).operationKey());
        long part = store.returned(paid(madeFrom(job, new Debt.Part(item), 1_000)));
        paid(madeFrom(job, item, 500));

        assertThat(store.situation(part))
                .extracting(Situation::next, Situation::owed)
                .containsExactly(NextStep.REFUND_AFTER_RETURN, new Money(1_000, "EUR"));
    }

    @Test
    void shops_retry_of_a_partly_refunded_item_waits_for_an_approval() {
        long job = returned();
        paid(madeFrom(
                job, new Debt.Part(new UnpaidItem.OfKey(store.rows.key(job).operationKey())), 500));

        assertThat(store.situation(retry(job)).next()).isEqualTo(NextStep.APPROVE_REFUND);
    }

    @Test
    void handled_refund_returns_to_the_inbox_when_the_shop_cancels_a_later_one() {
        long job = returned();
        long later = store.accepted(desk.paymentOf(job));
        store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", "the shop has retried it");

        store.engine.refunds.cancel(store.rows.key(later), new Canceller.Shop());

        assertThat(inbox()).extracting(OpenReview::id, OpenReview::cause).containsExactly(tuple(job, "reopened"));
    }

    @Test
    void customer_is_told_the_sum_of_the_parts() {
        long job = returned();
        long part = store.returned(paid(madeFrom(
                job, new Debt.Part(new UnpaidItem.OfKey(store.rows.key(job).operationKey())), 600)));
        paid(madeFrom(job, new UnpaidItem.OfKey(store.rows.key(job).operationKey()), 900));
        paid(madeFrom(job, new UnpaidItem.OfKey(store.rows.key(part).operationKey()), 600));

        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::amount)
                .containsExactly(MoneyStatus.REFUNDED_ANEW, new Money(1_500, "EUR"));
        assertThat(inbox()).isEmpty();
    }

    @Test
    void handled_refund_is_closed() {
        long job = returned();
        paid(store.accepted(desk.paymentOf(job)));

        store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", "paid anew");

        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next, Situation::actions)
                .containsExactly(MoneyStatus.HANDLED, NextStep.NONE, Set.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void handled_refund_returns_to_the_inbox_when_a_payout_is_dismissed(boolean isConfirmed) {
        long job = returned();
        String payment = desk.paymentOf(job);
        if (isConfirmed) {
            desk.apply(payout(payment, 1_500));
        } else {
            store.resolutions.reject(Scope.ALL, desk.waiting(payout(payment, 1_500)), "no ticket", "bob");
        }
        store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", "paid by bank transfer");

        dismissOtherMoney(job);

        assertThat(inbox()).extracting(OpenReview::id, OpenReview::cause).containsExactly(tuple(job, "reopened"));
        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::cause, Situation::next, Situation::owed)
                .containsExactly(
                        MoneyStatus.RETURNED,
                        InboxCause.FollowUp.REOPENED,
                        NextStep.REFUND_AFTER_RETURN,
                        new Money(1_500, "EUR"));
        assertThat(store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", "took a voucher"))
                .isOne();
        assertThat(inbox()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cancelled, 1", "replaced in part, 1", "replaced, 0", "waived, 0"})
    void closed_refund_returns_to_the_inbox_unless_it_never_depended_on_the_other_money(String how, int entries) {
        long job = how.equals("cancelled") ? store.accepted() : returned();
        RefundKey key = store.rows.key(job);
        if (how.equals("waived")) {
            store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", "took a voucher");
            store.engine.cancellations.waiveIfUnpaid(key);
        }
        desk.outside(desk.paymentOf(job), 500, true);
        if (how.equals("cancelled")) {
            store.engine.refunds.cancel(key, new Canceller.Operator("ann", "paid in the dashboard", false));
        } else if (how.startsWith("replaced")) {
            store.engine.refunds.request(
                    StoreFixture.request(desk.paymentOf(job), how.equals("replaced") ? 1_500 : 1_000),
                    new RequestSource.Operator("ann", new UnpaidItem.OfKey(key.operationKey()), true));
        }
        assertThat(store.situation(job).needsFollowUp()).isFalse();

        dismissOtherMoney(job);

        assertThat(inbox()).filteredOn(OpenReview::cause, "reopened").hasSize(entries);
    }

    @ParameterizedTest
    @CsvSource({"1000, returned", "1001, paid_twice returned"})
    void payout_of_the_rest_is_not_a_second_refund(long payoutMinor, String causes) {
        long job = returned();
        paid(((IntakeResult.Accepted) store.refundIntake.accept(StoreFixture.request(desk.paymentOf(job), 500)))
                .refund()
                .jobId());

        desk.apply(payout(desk.paymentOf(job), payoutMinor));

        assertThat(inbox()).extracting(OpenReview::cause).containsExactlyInAnyOrder(causes.split(" "));
    }

    @Test
    void replaced_refund_follows_its_replacement() {
        long job = returned();
        long retry = retry(job);
        assertThat(store.situation(job).next()).isEqualTo(NextStep.SEE_NEW_REFUND);
        assertOffersNoPayment(job);

        paid(retry);
        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.REFUNDED_ANEW);

        store.returned(retry);
        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.REPLACED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "rejection", "retry"})
    void manual_payout_is_listed_once_and_its_confirmation_closes_the_refund(String meanwhile) {
        long job = returned();
        long proposal = desk.waiting(desk.proposal(job, Resolution.PAID_ANOTHER_WAY));
        switch (meanwhile) {
            case "rejection" -> store.resolutions.reject(Scope.ALL, proposal, "no ticket", "bob");
            case "retry" -> retry(job);
            default -> assertThat(store.situation(job).next()).isEqualTo(NextStep.APPROVE_DECISION);
        }
        assertThat(store.situation(job).status()).isEqualTo(MoneyStatus.TRANSFER_UNCONFIRMED);
        assertThat(store.situation(job).next()).isIn(NextStep.APPROVE_DECISION, NextStep.SETTLE_PAYOUT);
        assertOffersNoPayment(job);
        assertThat(inbox()).hasSize(1);

        long payout = store.reviewState(job).outflows().getLast().id();
        desk.apply(desk.proposal(desk.paymentOf(job), Resolution.CONFIRM_OUTFLOW, ProposalDetails.ofOutflow(payout)));

        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next)
                .containsExactly(MoneyStatus.TRANSFERRED, NextStep.NONE);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.PAID_ANOTHER_WAY);
        assertThat(desk.reasons()).isEmpty();
        assertThat(inbox()).isEmpty();
    }

    @Test
    void proposer_learns_why_each_decision_was_rejected() {
        long job = returned();
        store.resolutions.reject(
                Scope.ALL, desk.waiting(desk.proposal(job, Resolution.PAID_ANOTHER_WAY)), "no ticket", "bob");
        long payout = store.reviewState(job).outflows().getLast().id();
        long dismissal = desk.waiting(
                desk.proposal(desk.paymentOf(job), Resolution.DISMISS_OUTFLOW, ProposalDetails.ofOutflow(payout)));
        assertThat(inbox())
                .extracting(OpenReview::cause, OpenReview::amountMinor)
                .containsExactly(tuple("proposed", 1_500L));
        store.resolutions.reject(Scope.ALL, dismissal, "it was sent", "cleo");

        assertThat(store.engine.rejections.ofProposer(Scope.ALL, "Ann", Instant.EPOCH))
                .extracting(Rejections.Rejected::rejectedBy, Rejections.Rejected::rejection)
                .containsExactly(tuple("cleo", "it was sent"), tuple("bob", "no ticket"));
        assertThat(store.engine.rejections.ofProposer(Scope.ALL, "bob", Instant.EPOCH))
                .isEmpty();
        assertThat(store.engine.rejections.ofProposer(Scope.of(Set.of("outlet")), "ann", Instant.EPOCH))
                .isEmpty();
        assertThat(store.engine
                        .refundQueries
                        .details(Scope.ALL, store.rows.key(job))
                        .resolutions())
                .extracting(RefundDetails.ResolutionRow::rejection)
                .containsExactly("no ticket");
    }

    @ParameterizedTest
    @CsvSource({"false, false, 0", "false, true, 0", "true, false, 0", "true, true, 1"})
    void operators_cancel_closes_the_refund_unless_an_item_is_still_owed(
            boolean isMadeFromItem, boolean keepsItem, int entries) {
        long job = isMadeFromItem ? returned() : desk.succeeded();
        ValidRefundRequest request = StoreFixture.request(desk.paymentOf(job), 1_500);
        UnpaidItem item =
                isMadeFromItem ? new UnpaidItem.OfKey(store.rows.key(job).operationKey()) : null;
        store.engine.refunds.request(request, new RequestSource.Operator("ann", item, true));

        store.engine.refunds.cancel(request.key(), new Canceller.Operator("ann", "took a voucher", keepsItem));

        assertThat(store.engine.situations.find(Scope.ALL, request.key()).status())
                .isEqualTo(MoneyStatus.CANCELLED);
        assertThat(inbox()).hasSize(entries);
        assertThat(store.engine.situations.find(Scope.ALL, request.key()).decisions())
                .filteredOn(OfferedDecision::pays)
                .hasSize(entries);
    }

    @Test
    void unclear_decline_is_only_a_delay() {
        Fence send = store.rejected();
        store.writes.forceReview(send, ReviewReason.DECLINE_UNCLEAR);

        Situation situation = store.situation(send.jobId());
        assertThat(situation.cause()).isEqualTo(new InboxCause.Review(ReviewReason.DECLINE_UNCLEAR));
        assertThat(situation.status()).isEqualTo(MoneyStatus.IN_REVIEW_UNPAID);
        assertThat(situation.warning()).isNull();
    }

    @Test
    void recovery_mode_offers_nothing_that_it_would_reject() {
        List<Long> jobs = List.of(store.accepted(), desk.inReview(), returned());

        store.engine.recovery.start(new ProviderControl.AuditInfo("ann", "restored"));

        assertThat(store.situation(jobs.getFirst()).status()).isEqualTo(MoneyStatus.RECOVERY_MODE);
        assertThat(jobs.stream().map(store::situation)).allSatisfy(situation -> {
            assertThat(situation.next()).isEqualTo(NextStep.END_RECOVERY_MODE);
            assertThat(situation.actions()).isSubsetOf(Action.MARK_HANDLED);
            assertThat(situation.decisions()).isEmpty();
        });
    }

    @Test
    void refund_covered_with_an_open_refund_is_not_paid_yet_and_keeps_a_step() {
        long job = desk.inReview();
        desk.outside(desk.paymentOf(job), 1_000, true);
        desk.apply(desk.proposal(job, Resolution.ALREADY_PAID));
        ValidRefundRequest difference = StoreFixture.request(desk.paymentOf(job), 500);
        store.engine.refunds.request(difference, new RequestSource.Operator("ann", null, true));

        assertThat(store.situation(job))
                .extracting(Situation::status, Situation::next)
                .containsExactly(MoneyStatus.MAYBE_PAID_OTHERWISE, NextStep.CHECK_OTHER_MONEY);
        assertOffersNoPayment(job);
    }

    @Test
    void returned_refund_offers_no_payment_while_a_webhook_says_that_it_was_paid_after_all() {
        long job = returned();
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-" + job), false);

        assertThat(store.situation(job).status().received()).isEqualTo(MoneyStatus.Received.UNKNOWN);
        assertOffersNoPayment(job);
    }

    @Test
    void possible_duplicate_can_be_sent_once_there_is_no_other_money() {
        Fence send = store.newClaim();
        store.writes.forceReview(send, ReviewReason.POSSIBLE_DUPLICATE);

        assertThat(store.situation(send.jobId()).next()).isEqualTo(NextStep.DECIDE);
        assertThat(store.situation(send.jobId()).decisions())
                .filteredOn(OfferedDecision::isAnswer)
                .extracting(OfferedDecision::resolution)
                .containsExactly(Resolution.SEND_AGAIN);
    }

    @Test
    void request_that_is_repeated_after_a_restore_may_have_been_paid() {
        var by = new ProviderControl.AuditInfo("ann", "restored");
        store.engine.recovery.start(by);
        store.engine.recovery.endWithDataLoss(by);

        assertThat(store.situation(store.accepted()))
                .extracting(Situation::status, Situation::next)
                .containsExactly(MoneyStatus.RECOVERY_MODE, NextStep.RESUME_SENDS);
    }

    private Proposal payout(String payment, long minor) {
        return desk.proposal(
                payment, Resolution.RECORD_TRANSFER, new Proposal.Details(null, minor, null, null, null, null));
    }

    private void dismissOtherMoney(long job) {
        long outflow = store.reviewState(job).external().outflows().getFirst().id();
        desk.apply(desk.proposal(desk.paymentOf(job), Resolution.DISMISS_OUTFLOW, ProposalDetails.ofOutflow(outflow)));
    }

    /** An operator's approved refund of this refund's payment. */
    private long madeFrom(long job, Debt item, long minor) {
        return madeFrom(item, StoreFixture.request(desk.paymentOf(job), minor));
    }

    private ValidRefundRequest afterSeeing(long refundableMinor, long job, long minor) {
        ValidRefundRequest plain = StoreFixture.request(desk.paymentOf(job), minor);
        return new ValidRefundRequest(
                plain.key(), plain.paymentId(), plain.amount(), plain.extras(), null, false, refundableMinor);
    }

    private long madeFrom(Debt item, ValidRefundRequest request) {
        long made = ((IntakeResult.Accepted)
                        store.refundIntake.accept(request, new RequestSource.Operator("ann", item, true)))
                .refund()
                .jobId();
        ReviewState held = store.reviewState(made);
        store.resolutions.approve(Scope.ALL, held.proposal(), held.effect(), "bob", DecisionMode.SINGLE);
        return made;
    }

    private long returned() {
        return store.returned(desk.succeeded());
    }

    private long paid(long job) {
        Fence send = store.claimed(job);
        store.callAndWrite(send, NextAction.SEND, StoreFixture.succeeded(send));
        return job;
    }

    private long retry(long job) {
        String key = UnpaidItems.successorOf(store.rows.key(job).operationKey().value());
        return ((IntakeResult.Accepted) store.refundIntake.accept(
                        StoreFixture.request(key, desk.paymentOf(job), new Money(1_500, "EUR"))))
                .refund()
                .jobId();
    }

    private void assertOffersNoPayment(long job) {
        assertThat(store.situation(job).offers(Action.NEW_REFUND)).isFalse();
        assertThat(store.situation(job).decisions()).noneMatch(OfferedDecision::pays);
    }

    private List<OpenReview> inbox() {
        return store.engine.workList.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, 100);
    }
}
