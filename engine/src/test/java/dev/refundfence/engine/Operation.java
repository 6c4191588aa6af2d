package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Every store operation that commits, with its first result and its result when repeated. A caller that lost the
 * response to a COMMIT relies on both.
 */
enum Operation {
    REGISTER("registered", "already_registered"),
    ACCEPT("accepted", "already_accepted"),
    CLAIM("claimed", "claimed"),
    TAKE_OVER("claimed", "claimed"),
    BEGIN_CALL("begun", "already_sent"),
    RECEIPT("in_time", "duplicate"),
    HEARD("in_time", "in_time"),
    COMPLETE("applied", "already_applied"),
    RESCHEDULE("applied", "already_applied"),
    FAIL("applied", "already_applied"),
    REVIEW("applied", "already_applied"),
    CANCEL("cancelled", "cancelled"),
    PROPOSE("awaiting_approval", "awaiting_approval"),
    APPROVE("applied", "already_applied"),
    APPLY_ALONE("applied", "already_applied"),
    REOPEN("matched", "duplicate"),
    RETURN("matched", "duplicate"),
    PAID_AFTER_FAILURE("matched", "duplicate");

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
            case APPLY_ALONE -> proposal(store, Resolution.LOOK_UP_AGAIN);
            case REOPEN -> success(store, store.inReview().jobId(), false);
            case RETURN -> returned(store);
            case PAID_AFTER_FAILURE -> success(store, store.closedAsFailed().jobId(), true);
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
                new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-" + id),
                new Money(10_000, "EUR"));
        return new Question(() -> store.accepted(id), asked -> asked.paymentIntake.register(payment));
    }

    private static Question accept(StoreFixture store) {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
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
        return new Question(job, asked -> asked.claims.claim(store.rows.key(job), claimId, null));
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
        return proposal(store, Resolution.SEND_AGAIN);
    }

    private static Question approve(StoreFixture store) {
        Question proposal = propose(store);
        long id = ((ResolutionResult.AwaitingApproval) proposal.ask().apply(store)).id();
        String effect = new Reviews(store.transactions)
                .proposals(List.of(id))
                .getFirst()
                .effect();
        return new Question(
                proposal.jobId(),
                asked -> asked.resolutions.approve(id, effect, "bob", Resolutions.DecisionMode.SINGLE));
    }

    private static Question proposal(StoreFixture store, Resolution resolution) {
        long job = store.inReview().jobId();
        Proposal proposal = store.proposal(job, resolution, Proposal.Details.NONE);
        return new Question(job, asked -> asked.resolutions.propose(proposal, Resolutions.DecisionMode.SINGLE));
    }

    private static Question returned(StoreFixture store) {
        long job = store.closedAsSucceeded().jobId();
        return webhook(store, job, new ProviderOutcome.Failed("pr-" + job, "account_closed"), true);
    }

    private static Question success(StoreFixture store, long job, boolean proof) {
        return webhook(store, job, new Succeeded("pr-" + job), proof);
    }

    private static Question webhook(StoreFixture store, long job, ProviderOutcome says, boolean proof) {
        ProviderEvent event = new ProviderEvent(
                "event-" + job,
                new ProviderEvent.RefundRef(store.rows.job(job).getProviderKey(), null),
                send -> says,
                new Response("OK", null, "{}"));
        var source = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof);
        return new Question(job, asked -> new EvidenceInbox(asked.transactions).store(source, event));
    }
}
