package dev.refundfence.engine;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.review.Resolutions;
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
 * Every engine operation that commits, with its first result and its result when it is repeated. Code that retries after losing the
 * response to a COMMIT relies on both.
 */
enum Operation {
    REGISTER("registered", "already_registered"),
    ACCEPT("accepted", "already_accepted"),
    CLAIM("claimed", "claimed"),
    TAKE_OVER("claimed", "claimed"),
    BEGIN_CALL("begun", "already_sent"),
    STORE_RESPONSE("in_time", "duplicate"),
    STORE_NOT_SENT("in_time", "in_time"),
    COMPLETE("applied", "already_applied"),
    RESCHEDULE("applied", "already_applied"),
    FAIL("applied", "already_applied"),
    REVIEW("applied", "already_applied"),
    CANCEL("cancelled", "cancelled"),
    PROPOSE("awaiting_approval", "awaiting_approval"),
    APPROVE("applied", "already_applied"),
    APPLY_WITHOUT_APPROVAL("applied", "already_applied"),
    REOPEN("matched", "duplicate"),
    RETURN("matched", "duplicate"),
    PAID_AFTER_FAILURE("matched", "duplicate");

    /**
     * An operation that is ready to run, any number of times and through any fixture that uses the same tables.
     *
     * @param jobId supplies the refund's ID, and is called only after the refund exists
     */
    record PreparedCall(LongSupplier jobId, Function<StoreFixture, Object> run) {
        PreparedCall(long jobId, Function<StoreFixture, Object> run) {
            this(() -> jobId, run);
        }
    }

    private final String first;
    private final String again;

    Operation(String first, String again) {
        this.first = first;
        this.again = again;
    }

    /** Prepares a new refund for this operation. */
    PreparedCall prepared(StoreFixture store) {
        return switch (this) {
            case REGISTER -> register(store);
            case ACCEPT -> accept(store);
            case CLAIM -> claim(store);
            case TAKE_OVER -> takeOver(store);
            case BEGIN_CALL -> beginCall(store);
            case STORE_RESPONSE -> successResponse(store);
            case STORE_NOT_SENT -> storeNotSent(store);
            case COMPLETE -> write(store, new Succeeded("pr-" + UUID.randomUUID()));
            case RESCHEDULE -> write(store, new Unknown("http_500"));
            case FAIL -> write(store, new Declined("card_gone"));
            case REVIEW -> write(store, new Mismatch("amount"));
            case CANCEL -> cancel(store);
            case PROPOSE -> propose(store);
            case APPROVE -> approve(store);
            case APPLY_WITHOUT_APPROVAL -> proposal(store, Resolution.LOOK_UP_AGAIN);
            case REOPEN -> success(store, store.inReview().jobId(), false);
            case RETURN -> returned(store);
            case PAID_AFTER_FAILURE -> success(store, store.closedAsFailed().jobId(), true);
        };
    }

    void assertFirstResult(Object result) {
        assertThat(ResultCode.of(result)).isEqualTo(first);
    }

    void assertRepeatedResult(Object result) {
        assertThat(ResultCode.of(result)).isEqualTo(again);
    }

    private static PreparedCall register(StoreFixture store) {
        String id = "pay-" + UUID.randomUUID();
        Payment payment = new Payment(
                StoreFixture.SHOP,
                id,
                new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-" + id),
                new Money(10_000, "EUR"));
        return new PreparedCall(() -> store.accepted(id), fixture -> fixture.paymentIntake.register(payment));
    }

    private static PreparedCall accept(StoreFixture store) {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        return new PreparedCall(() -> store.rows.jobId(request.key()), fixture -> fixture.refundIntake.accept(request));
    }

    private static PreparedCall claim(StoreFixture store) {
        return claimOf(store, store.accepted());
    }

    private static PreparedCall takeOver(StoreFixture store) {
        long job = store.newStartedSend().jobId();
        store.rows.expireLease(job);
        return claimOf(store, job);
    }

    private static PreparedCall claimOf(StoreFixture store, long job) {
        UUID claimId = UUID.randomUUID();
        return new PreparedCall(job, fixture -> fixture.claims.claim(store.rows.key(job), claimId, UNLIMITED));
    }

    private static PreparedCall beginCall(StoreFixture store) {
        Fence fence = store.newClaim();
        return new PreparedCall(fence.jobId(), fixture -> fixture.begin(fence, NextAction.SEND));
    }

    private static PreparedCall successResponse(StoreFixture store) {
        Fence fence = store.newStartedSend();
        CallResult successResponse = store.callResult(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        return new PreparedCall(fence.jobId(), fixture -> fixture.engine.callResults.store(successResponse));
    }

    private static PreparedCall storeNotSent(StoreFixture store) {
        Fence fence = store.newStartedSend();
        CallResult notSent = new CallResult(
                store.rows.key(fence.jobId()),
                fence,
                NextAction.SEND,
                new ProviderOutcome.NotSent("connection refused"),
                null);
        return new PreparedCall(fence.jobId(), fixture -> fixture.engine.callResults.store(notSent));
    }

    private static PreparedCall write(StoreFixture store, ProviderOutcome outcome) {
        Fence fence = store.newStartedSend();
        store.storeResponse(fence, NextAction.SEND, outcome);
        return new PreparedCall(fence.jobId(), fixture -> fixture.writes.write(fence));
    }

    private static PreparedCall cancel(StoreFixture store) {
        long job = store.accepted();
        RefundKey key = store.rows.key(job);
        return new PreparedCall(job, fixture -> fixture.cancel(key));
    }

    private static PreparedCall propose(StoreFixture store) {
        return proposal(store, Resolution.SEND_AGAIN);
    }

    private static PreparedCall approve(StoreFixture store) {
        PreparedCall proposal = propose(store);
        long id = ((ResolutionResult.AwaitingApproval) proposal.run().apply(store)).id();
        String effect = store.engine
                .reviews
                .proposals(Scope.ALL, List.of(id))
                .getFirst()
                .effect();
        return new PreparedCall(
                proposal.jobId(),
                fixture -> fixture.resolutions.approve(Scope.ALL, id, effect, "bob", Resolutions.DecisionMode.SINGLE));
    }

    private static PreparedCall proposal(StoreFixture store, Resolution resolution) {
        long job = store.inReview().jobId();
        Proposal proposal = store.proposal(job, resolution, Proposal.Details.NONE);
        return new PreparedCall(
                job, fixture -> fixture.resolutions.propose(Scope.ALL, proposal, Resolutions.DecisionMode.SINGLE));
    }

    private static PreparedCall returned(StoreFixture store) {
        long job = store.closedAsSucceeded().jobId();
        return webhook(store, job, new ProviderOutcome.Failed("pr-" + job, "account_closed"), true);
    }

    private static PreparedCall success(StoreFixture store, long job, boolean proof) {
        return webhook(store, job, new Succeeded("pr-" + job), proof);
    }

    private static PreparedCall webhook(StoreFixture store, long job, ProviderOutcome outcome, boolean proof) {
        ProviderEvent event = new ProviderEvent(
                "event-" + job,
                new ProviderEvent.RefundRef(store.rows.job(job).getProviderKey(), null),
                send -> outcome,
                new Response("OK", null, "{}"));
        var source = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof);
        return new PreparedCall(job, fixture -> fixture.engine.evidenceInbox.store(source, event));
    }
}
