package dev.refundfence.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Mismatch;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionsTest;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Every store operation that commits, with its first result and its result when repeated. A caller that lost the
 * response to a COMMIT relies on both.
 */
enum Operation {
    REGISTER("registered", "same"),
    ACCEPT("accepted", "already_accepted"),
    CLAIM("claimed", "claimed"),
    TAKE_OVER("claimed", "claimed"),
    BEGIN_CALL("begun", "already_begun"),
    RECEIPT("in_time", "seen_before"),
    HEARD("in_time", "in_time"),
    COMPLETE("applied", "already_applied"),
    RESCHEDULE("applied", "already_applied"),
    FAIL("applied", "already_applied"),
    REVIEW("applied", "already_applied"),
    CANCEL("cancelled", "cancelled"),
    PROPOSE("awaiting_approval", "awaiting_approval"),
    APPROVE("applied", "already_applied"),
    APPLY_ALONE("applied", "already_applied"),
    REOPEN("matched", "seen_before"),
    VERIFY("claimed", "claimed"),
    BEGIN_VERIFY("begun", "already_begun"),
    END_VERIFY("applied", "already_applied");

    /**
     * An operation that is ready to run, any number of times and on any store over the same tables.
     *
     * @param jobId the refund's id; read only after the refund exists
     */
    record Question(LongSupplier jobId, Function<StoreFixture, Object> ask) {
        Question(long jobId, Function<StoreFixture, Object> ask) {
            this(() -> jobId, ask);
        }
    }

    private final String first;
    private final String again;

    Operation(String first, String again) {
        this.first = first;
        this.again = again;
    }

    /** Prepares a new refund for this operation. */
    Question prepared(StoreFixture store) {
        return switch (this) {
            case REGISTER -> register(store);
            case ACCEPT -> accept(store);
            case CLAIM -> claim(store);
            case TAKE_OVER -> takeOver(store);
            case BEGIN_CALL -> beginCall(store);
            case RECEIPT -> receipt(store);
            case HEARD -> heard(store);
            case COMPLETE -> write(store, new Succeeded("pr-" + UUID.randomUUID()));
            case RESCHEDULE -> write(store, new Unknown("http_500"));
            case FAIL -> write(store, new Declined("card_gone"));
            case REVIEW -> write(store, new Mismatch("amount"));
            case CANCEL -> cancel(store);
            case PROPOSE -> propose(store);
            case APPROVE -> approve(store);
            case APPLY_ALONE -> applyAlone(store);
            case REOPEN -> reopen(store);
            case VERIFY -> verify(store);
            case BEGIN_VERIFY -> beginVerify(store);
            case END_VERIFY -> endVerify(store);
        };
    }

    void assertFirst(Object answer) {
        assertThat(AnswerWord.of(answer)).isEqualTo(first);
    }

    void assertAgain(Object answer) {
        assertThat(AnswerWord.of(answer)).isEqualTo(again);
    }

    private static Question register(StoreFixture store) {
        String id = "pay-" + UUID.randomUUID();
        Payment payment = new Payment(
                StoreFixture.SHOP,
                id,
                new Payment.At(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-" + id),
                new Money(10_000, "EUR"));
        return new Question(() -> store.accepted(id), asked -> asked.payments.register(payment));
    }

    private static Question accept(StoreFixture store) {
        RefundRequest request = StoreFixture.request(store.payment(), 1_500);
        return new Question(() -> store.rows.jobId(request.key()), asked -> asked.acceptances.accept(request));
    }

    private static Question claim(StoreFixture store) {
        return claimOf(store, store.accepted());
    }

    private static Question takeOver(StoreFixture store) {
        long job = store.sending().jobId();
        store.rows.leaseIsOver(job);
        return claimOf(store, job);
    }

    private static Question claimOf(StoreFixture store, long job) {
        UUID claimId = UUID.randomUUID();
        return new Question(job, asked -> asked.claims.claim(store.rows.key(job), claimId, provider -> true));
    }

    private static Question beginCall(StoreFixture store) {
        Fence fence = store.held();
        return new Question(fence.jobId(), asked -> asked.begin(fence, NextAction.SEND));
    }

    private static Question receipt(StoreFixture store) {
        Fence fence = store.sending();
        CallResult receipt = store.callResult(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        return new Question(fence.jobId(), asked -> asked.calls.store(receipt));
    }

    private static Question heard(StoreFixture store) {
        Fence fence = store.sending();
        CallResult silence = new CallResult(
                store.rows.key(fence.jobId()),
                fence,
                NextAction.SEND,
                new ProviderOutcome.NotSent("connection refused"),
                null);
        return new Question(fence.jobId(), asked -> asked.calls.store(silence));
    }

    private static Question write(StoreFixture store, ProviderOutcome heard) {
        Fence fence = store.sending();
        store.answered(fence, NextAction.SEND, heard);
        return new Question(fence.jobId(), asked -> asked.writes.write(fence));
    }

    private static Question cancel(StoreFixture store) {
        long job = store.accepted();
        RefundKey key = store.rows.key(job);
        return new Question(job, asked -> asked.cancels.cancel(key));
    }

    private static Question propose(StoreFixture store) {
        ExpectedVersion review = store.inReview();
        Proposal proposal = ResolutionsTest.proposal(review, Resolution.CONFIRM_SUCCEEDED);
        return new Question(review.jobId(), asked -> asked.resolutions.propose(proposal));
    }

    private static Question approve(StoreFixture store) {
        ExpectedVersion review = store.inReview();
        Proposal proposal = ResolutionsTest.proposal(review, Resolution.CONFIRM_SUCCEEDED);
        long id = ((ResolutionAnswer.AwaitingApproval) store.resolutions.propose(proposal)).id();
        return new Question(review.jobId(), asked -> asked.resolutions.approve(id, "bob"));
    }

    private static Question applyAlone(StoreFixture store) {
        ExpectedVersion review = store.inReview();
        Proposal proposal = ResolutionsTest.proposal(review, Resolution.LOOK_UP_AGAIN);
        return new Question(review.jobId(), asked -> asked.resolutions.applyAlone(proposal));
    }

    private static Question reopen(StoreFixture store) {
        long job = store.inReview().jobId();
        ProviderEvent event = new ProviderEvent(
                "event-" + job,
                new ProviderEvent.About(store.rows.job(job).getProviderKey(), null),
                order -> new Succeeded("pr-" + job),
                new CallResult.Reply("OK", null, "{}"));
        EvidenceInbox.EvidenceSource teller =
                new EvidenceInbox.EvidenceSource(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);
        return new Question(job, asked -> new EvidenceInbox(asked.transactions).store(teller, event));
    }

    /** A booked refund of which an event says that its money came back. */
    private static ExpectedVersion doubted(StoreFixture store) {
        ExpectedVersion success = store.closedAsSucceeded();
        store.evidenceArrived(
                success.jobId(), new ProviderOutcome.Failed("pr-" + success.jobId(), "account_closed"), false);
        return success;
    }

    private static Question verify(StoreFixture store) {
        return claimOf(store, doubted(store).jobId());
    }

    private static Question beginVerify(StoreFixture store) {
        Fence fence = store.claimed(doubted(store).jobId());
        return new Question(fence.jobId(), asked -> asked.begin(fence, NextAction.RECONCILE));
    }

    private static Question endVerify(StoreFixture store) {
        Fence fence = store.claimed(doubted(store).jobId());
        store.begin(fence, NextAction.RECONCILE);
        store.answered(
                fence, NextAction.RECONCILE, new ProviderOutcome.Failed("pr-" + fence.jobId(), "account_closed"));
        return new Question(fence.jobId(), asked -> asked.writes.write(fence));
    }
}
