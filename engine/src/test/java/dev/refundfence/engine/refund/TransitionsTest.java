package dev.refundfence.engine.refund;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.DeclaredHistory;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.refund.rules.RefundTransitions;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Performs every transition of the state machine on a real database. The switch has no default, so a new cause needs a case here. */
@Tag("service")
class TransitionsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    static Stream<RefundTransitions.Row> rows() {
        return RefundTransitions.rows().stream();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void every_transition_writes_exactly_one_history_row(RefundTransitions.Row row) {
        long job = take(row);
        assertThat(store.rows.job(job).getState()).isEqualTo(row.to());
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        if (row.event() != null) {
            assertThat(store.rows.events(job)).endsWith(row.event());
        }

        assertThat(store.rows.transitions(job))
                .filteredOn(record -> record.getCause() == row.cause() && record.getFromState() == row.from())
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.getToState()).isEqualTo(row.to());
                    assertThat(record.getAttempt())
                            .isEqualTo(store.rows.job(job).getAttempt());
                    assertThat(record.getActor()).isNotBlank();
                });
    }

    /** Creates a refund whose last step is this transition. Returns its ID. */
    private static long take(RefundTransitions.Row row) {
        return switch (row.cause()) {
            case ACCEPTED -> store.accepted();
            case REJECTED -> rejected();
            case DECLARED -> declared();
            case CLAIMED -> store.newClaim().jobId();
            case TAKEN_OVER -> store.takeOver(store.newClaim()).jobId();
            case COMPLETED -> completed(store.newStartedSend());
            case RESCHEDULED -> rescheduled(store.newStartedSend());
            case FAILED -> failed(store.rejected());
            case DISPUTE_LOST -> chargedBack(store.accepted());
            case REVIEW -> reviewed(store.newStartedSend());
            case CANCELLED -> row.from() == null ? cancelledBeforeRequest() : cancelled(in(row.from()));
            case DATA_LOSS -> afterDataLoss(store.accepted());
            case REOPENED -> store.reopened(store.inReview().jobId());
            case LOOK_UP_AGAIN, SEND_AGAIN ->
                decided(
                        store.inReview().jobId(),
                        LowerCaseEnum.parse(Resolution.class, row.cause().word()),
                        Details.NONE);
            case BOTH_OWED -> bothOwed();
            case CONFIRM_SUCCEEDED -> confirmedAsPaid(row.from());
            case CONFIRM_NOTHING_MOVED ->
                decided(withoutValidPayout(row.from()), Resolution.CONFIRM_NOTHING_MOVED, Details.NONE);
            case MANUAL_PAYOUT -> paidAnotherWay(row.from());
            case ALREADY_PAID -> alreadyPaid(in(row.from()));
            case RETURNED -> store.returned(store.closedAsSucceeded().jobId());
        };
    }

    private static long declared() {
        var payment = new Payment(
                StoreFixture.SHOP,
                "with-a-past",
                new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-with-a-past"),
                new Money(5_000, "EUR"));
        var earlier = new EarlierRefund(1_500, null, "re_old", "old-key");
        store.paymentIntake.register(
                payment, new DeclaredHistory(List.of(earlier), StoreFixture.CONTRACT, null, List.of(), null));
        return store.transactions.read(
                sql -> Jobs.find(sql, new RefundKey(StoreFixture.SHOP, new OperationKey("old-key")))
                        .id());
    }

    private static long afterDataLoss(long job) {
        store.recoverFromDataLoss();
        return job;
    }

    private static long madeFrom(long unpaid) {
        ValidRefundRequest request = StoreFixture.request(store.rows.job(unpaid).getPaymentId(), 1_500);
        var item = new UnpaidItem.OfKey(store.rows.key(unpaid).operationKey());
        store.engine.refunds.request(request, new RequestSource.Operator("ann", item, true));
        return store.rows.jobId(request.key());
    }

    private static long cancelled(long job) {
        store.cancel(store.rows.key(job));
        return job;
    }

    /** Creates a refund in this state, with no send that could still arrive. */
    private static long in(RefundState state) {
        long job = switch (state) {
            case MANUAL_REVIEW -> reviewed(store.newClaim());
            case SUCCEEDED -> store.closedAsSucceeded().jobId();
            case FAILED -> store.closedAsFailed().jobId();
            case RETURNED -> store.returned(in(RefundState.SUCCEEDED));
            case CANCELLED -> cancelled(madeFrom(in(RefundState.FAILED)));
            case PAID_ANOTHER_WAY -> notPaidAfterAll();
            case READY -> store.accepted();
            case RUNNING -> throw new IllegalArgumentException("operators do not decide in " + state);
        };
        store.rows.backdateSends(job, "2 HOUR");
        return job;
    }

    private static long confirmedAsPaid(RefundState from) {
        long job = in(from);
        String id = "another-" + job;
        if (from.isClosed()) {
            store.storeWebhook(job, new ProviderOutcome.Succeeded(id), true);
        }
        if (from == RefundState.SUCCEEDED) {
            store.returned(job);
        }
        return decided(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(id, null));
    }

    /** Creates a refund in review, or a finished refund that was reported as paid but has no valid payout. */
    private static long withoutValidPayout(RefundState state) {
        if (state == RefundState.SUCCEEDED) {
            // Operators confirm a provider refund ID that turns out to belong to another payment.
            long job = confirmedAsPaid(RefundState.MANUAL_REVIEW);
            prove(job, "another-" + job, store.payment(), Status.SUCCEEDED);
            return job;
        }
        return in(state);
    }

    /** Creates a refund that operators marked as "already paid" because of a dashboard refund, which has since failed. */
    private static long notPaidAfterAll() {
        long job = in(RefundState.MANUAL_REVIEW);
        String payment = store.rows.job(job).getPaymentId();
        String id = Reports.dashboardRefund(store, payment, 1_500);
        decided(job, Resolution.ALREADY_PAID, Details.NONE);
        prove(job, id, payment, Status.FAILED);
        return job;
    }

    private static long chargedBack(long job) {
        Reports.dispute(store, store.rows.job(job).getPaymentId(), Dispute.Status.LOST, 10_000);
        Fence fence = store.claimed(job);
        store.begin(fence, NextAction.SEND);
        store.writes.write(fence);
        return job;
    }

    private static long cancelledBeforeRequest() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        store.cancel(request.key());
        store.refundIntake.accept(request);
        return store.rows.jobId(request.key());
    }

    private static long paidAnotherWay(RefundState from) {
        if (from != RefundState.SUCCEEDED) {
            return decided(in(from), Resolution.PAID_ANOTHER_WAY, Details.NONE);
        }
        // An operator proposes a manual payout, the provider pays after all, and then the provider's refund is
        // returned.
        long job = store.inReview().jobId();
        store.decide(store.proposal(job, Resolution.LOOK_UP_AGAIN, Details.NONE));
        store.moveToReview(store.claimed(job));
        store.resolutions.propose(
                Scope.ALL,
                store.proposal(job, Resolution.PAID_ANOTHER_WAY, Details.NONE),
                Resolutions.DecisionMode.SINGLE);
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-" + job), true);
        store.writes.write(store.claimed(job));
        var payment =
                new Subject.OfPayment(StoreFixture.SHOP, store.rows.job(job).getPaymentId());
        ReviewState reviewState = store.resolutions.reviewState(Scope.ALL, payment);
        store.decide(new Proposal(
                payment,
                reviewState.version(),
                Resolution.CONFIRM_OUTFLOW,
                ProposalDetails.ofOutflow(reviewState.outflows().getFirst().id()),
                new Proposal.Justification("the bank statement", "seen there"),
                "ann"));
        return decided(store.returned(job), Resolution.PAID_ANOTHER_WAY, Details.NONE);
    }

    private static long alreadyPaid(long job) {
        refundInDashboard(job);
        return decided(job, Resolution.ALREADY_PAID, Details.NONE);
    }

    private static long bothOwed() {
        long job = store.accepted();
        refundInDashboard(job);
        Fence fence = store.claimed(job);
        store.begin(fence, NextAction.SEND);
        store.writes.write(fence);
        return decided(job, Resolution.BOTH_OWED, Details.NONE);
    }

    private static void refundInDashboard(long job) {
        Reports.dashboardRefund(store, store.rows.job(job).getPaymentId(), 1_000);
    }

    private static void prove(long job, String id, String payment, Status status) {
        Reports.prove(
                store,
                new ReportedRefund(
                        id,
                        List.of("debit-" + payment),
                        Jobs.toRefund(store.rows.job(job)).amount(),
                        status));
    }

    private static long decided(long job, Resolution resolution, Details details) {
        assertThat(store.decide(store.proposal(job, resolution, details))).isInstanceOf(ResolutionResult.Applied.class);
        return job;
    }

    private static long rejected() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 10_001);
        store.refundIntake.accept(request);
        return store.rows.jobId(request.key());
    }

    private static long completed(Fence fence) {
        store.write(fence, new Decision.Complete("pr-" + fence.jobId()));
        return fence.jobId();
    }

    private static long rescheduled(Fence fence) {
        store.write(
                fence,
                new Decision.Reschedule(NextAction.RECONCILE, Duration.ofSeconds(5), Explanation.because("pending")));
        return fence.jobId();
    }

    private static long failed(Fence fence) {
        store.write(fence, new Decision.Fail("card_gone"));
        return fence.jobId();
    }

    private static long reviewed(Fence fence) {
        store.write(
                fence, new Decision.ManualReview(ReviewReason.OUTCOME_UNKNOWN, Explanation.because("nobody knows")));
        return fence.jobId();
    }
}
