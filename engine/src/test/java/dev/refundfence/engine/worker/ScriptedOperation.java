package dev.refundfence.engine.worker;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.model.CallOutcome;
import dev.refundfence.engine.model.ClaimKind;
import dev.refundfence.engine.model.Event;
import dev.refundfence.engine.model.Operation;
import dev.refundfence.engine.model.WriteDecision;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Runs the model's operations on the real store, and converts the results to the model's terms. */
record ScriptedOperation(ScriptSession session, ScriptedRefund refund, StoreFixture store) {

    private static final Response RESPONSE = new Response("200", null, "{}");

    String run(Operation operation) {
        return switch (operation) {
            case Operation.Claim claim -> claim(claim);
            case Operation.Begin begin -> begin(begin.holder());
            case Operation.StoreResult storeResult -> storeResult(storeResult.holder(), storeResult.outcome());
            case Operation.Write write -> write(write);
            case Operation.Look look -> {
                refund.versions.put(look.version(), version());
                yield "seen";
            }
            case Operation.Resolve resolving -> resolve(resolving);
            case Operation.Cancel cancel ->
                session.cancels.cancel(refund.key, Canceller.SHOP).getClass().getSimpleName();
            case Operation.StoreEvent storeEvent -> storeEvent(storeEvent);
            case Operation.Pass pass -> pass(pass.time());
        };
    }

    private String claim(Operation.Claim claim) {
        ClaimResult result = session.claims.claim(refund.key, refund.claim(claim.claim()), UNLIMITED);
        return result.fence() == null
                ? result.result().word()
                : result.refund().nextAction().word() + " " + result.fence().attempt();
    }

    private String begin(Operation.Holder holder) {
        BeginCallResult result = StoreFixture.begin(session.calls, fence(holder), kind(holder));
        return ResultCode.of(result);
    }

    private String storeResult(Operation.Holder holder, CallOutcome result) {
        return session.callResults
                .store(new CallResult(
                        refund.key,
                        fence(holder),
                        kind(holder),
                        outcome(result),
                        result.isEvidence() ? RESPONSE : null))
                .name();
    }

    private ProviderOutcome outcome(CallOutcome result) {
        return switch (result) {
            case SUCCEEDED -> new ProviderOutcome.Succeeded(refundId(false));
            case SUCCEEDED_ANEW -> new ProviderOutcome.Succeeded(refundId(true));
            case FAILED -> new ProviderOutcome.Failed(refundId(false), "account_closed");
            case PENDING -> new ProviderOutcome.Pending(refundId(false), "in the queue");
            case DECLINED -> new ProviderOutcome.Declined("card_gone");
            case NOT_FOUND -> new ProviderOutcome.NotFound("key");
            case NOT_SENT -> new ProviderOutcome.NotSent("rejected");
            case UNKNOWN -> new ProviderOutcome.Unknown("timeout");
            case THROTTLED -> new ProviderOutcome.NotSent("too_many_requests", Duration.ofHours(1));
            case NONE -> throw new IllegalArgumentException("a call cannot have the outcome " + result);
        };
    }

    /** Applies the model's decision, and records which outcome the real policy saw and whether it would have completed the refund. */
    private String write(Operation.Write write) {
        StringBuilder read = new StringBuilder();
        FencedWrites.Decider policy = (locked, contract) -> {
            // A transaction that has lost a deadlock runs again.
            read.setLength(0);
            read.append(reading(locked, FencedWrites.decide(locked, contract) instanceof Decision.Complete));
            return decision(write.decision(), locked);
        };
        WriteResult result = ClosingSteps.follow(
                verdict(write.decision()), verdict -> session.writes.write(fence(write.holder()), verdict, policy));
        return result.result().word() + read;
    }

    private static Verdict verdict(WriteDecision decision) {
        return switch (decision) {
            case COMPLETE -> Verdict.COMPLETE;
            case SEND_NEXT, LOOK_UP_NEXT -> Verdict.RESCHEDULE;
            case FAIL -> Verdict.FAIL;
            case REVIEW -> Verdict.MANUAL_REVIEW;
        };
    }

    private String reading(LockedRefund locked, boolean completes) {
        ProviderOutcome last = locked.history().outcomeOfNewestClaim();
        String word = isSecondProviderRefund(last)
                ? CallOutcome.SUCCEEDED_ANEW.name()
                : last.word().toUpperCase(Locale.ROOT);
        return " on " + word + (completes ? ", to be booked" : "");
    }

    private boolean isSecondProviderRefund(ProviderOutcome outcome) {
        return refundId(true).equals(outcome.namedRefundId());
    }

    private Decision decision(WriteDecision resolve, LockedRefund locked) {
        Explanation why = Explanation.because("as the script says");
        boolean isSecondRefund = locked.history().observations().stream()
                .anyMatch(observation -> isSecondProviderRefund(observation.outcome()));
        return switch (resolve) {
            case COMPLETE -> new Decision.Complete(refundId(isSecondRefund));
            case SEND_NEXT -> new Decision.Reschedule(NextAction.SEND, Duration.ZERO, why);
            case LOOK_UP_NEXT -> new Decision.Reschedule(NextAction.RECONCILE, Duration.ZERO, why);
            case FAIL -> new Decision.Fail("card_gone");
            case REVIEW -> new Decision.ManualReview(ReviewReason.OUTCOME_UNKNOWN, why);
        };
    }

    private String version() {
        return session.resolutions
                .reviewState(Scope.ALL, new Subject.OfRefund(refund.key))
                .version();
    }

    /** Runs an operator's decision. If it needs a second approval, it is checked both when it is proposed and when it is approved. */
    private String resolve(Operation.Resolve resolving) {
        Resolution resolution = resolving.resolution();
        Proposal.Details details = resolution == Resolution.CONFIRM_SUCCEEDED
                ? Proposal.Details.forConfirmSucceeded(refundId(resolving.anew()), null)
                : Proposal.Details.NONE;
        // Unique text: identical text would be the same proposal, which the model does not represent.
        Proposal.Justification grounds =
                new Proposal.Justification("seen", "line " + UUID.randomUUID() + " of the script");
        String seen = resolving.version() == null ? version() : refund.versions.get(resolving.version());
        ResolutionResult result = session.resolutions.propose(
                Scope.ALL,
                new Proposal(new Subject.OfRefund(refund.key), seen, resolution, details, grounds, "ann"),
                Resolutions.DecisionMode.SINGLE);
        if (result instanceof ResolutionResult.AwaitingApproval waiting) {
            String effect = store.engine
                    .reviews
                    .proposals(Scope.ALL, List.of(waiting.id()))
                    .getFirst()
                    .effect();
            result = session.resolutions.approve(
                    Scope.ALL, waiting.id(), effect, "bob", Resolutions.DecisionMode.SINGLE);
        }
        if (!(result instanceof ResolutionResult.Rejected rejected)) {
            return ResultCode.of(result);
        }
        // Both the model and the code reject marking such a refund as unpaid. Only the code knows about the open case,
        // so it gives the recorded payout as the reason.
        boolean isAboutThatCase = rejected.obstacle() == Obstacle.PAYOUT_RECORDED
                && resolution == Resolution.CONFIRM_NOTHING_MOVED
                && refund.awaitsSuccess(store.transactions);
        return (isAboutThatCase ? Obstacle.NOT_APPLICABLE : rejected.obstacle()).name();
    }

    private String storeEvent(Operation.StoreEvent storeEvent) {
        Event event = storeEvent.event();
        boolean proof = event == Event.SUCCESS_PROOF || event == Event.FAILURE_PROOF;
        ProviderOutcome outcome = outcome(
                event == Event.SUCCESS_PROOF || event == Event.SUCCESS_HINT
                        ? CallOutcome.SUCCEEDED
                        : CallOutcome.FAILED);
        InboxResult result = session.events.store(
                new Origin(
                        StoreFixture.LEDGER,
                        StoreFixture.ACCOUNT,
                        ReportSource.EVENT,
                        proof ? Origin.Grade.PROOF : Origin.Grade.HINT,
                        session.contract.isFailureFinal()),
                new ProviderEvent(
                        refund.id + "-" + event,
                        new ProviderEvent.RefundRef(refund.providerKey, null),
                        send -> outcome,
                        RESPONSE));
        refund.rememberEvent(event, ((InboxResult.Matched) result).observationId());
        return "stored";
    }

    private String pass(Operation.Time time) {
        String job = " WHERE id = " + refund.id;
        String attempts = " WHERE job_id = " + refund.id;
        switch (time) {
            case LEASE ->
                store.rows.execute("UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND" + job
                        + " AND lease_until IS NOT NULL");
            case CLAIM ->
                store.rows.execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 30 MINUTE" + attempts
                        + " AND ended_as IS NULL");
            case FLIGHT ->
                store.rows.execute("UPDATE refund_attempts SET called_at = called_at - INTERVAL 2 HOUR,"
                        + " claimed_at = claimed_at - INTERVAL 2 HOUR" + attempts);
            case KEY ->
                store.rows.execute("UPDATE refund_jobs SET first_sent_at = first_sent_at - INTERVAL 30 HOUR" + job);
            case RETRY_AFTER ->
                store.rows.execute("UPDATE refund_jobs SET next_run_at = next_run_at - INTERVAL 2 HOUR,"
                        + " not_before = not_before - INTERVAL 2 HOUR" + job);
        }
        return "passed";
    }

    private Fence fence(Operation.Holder holder) {
        return new Fence(refund.id, new Attempt(holder.attempt()), refund.claim(holder.claim()));
    }

    private static NextAction kind(Operation.Holder holder) {
        return holder.kind() == ClaimKind.SEND ? NextAction.SEND : NextAction.RECONCILE;
    }

    private String refundId(boolean isSecondRefund) {
        return refund.providerRefundId(isSecondRefund);
    }
}
