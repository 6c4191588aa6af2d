package dev.refundfence.store.job;

import dev.refundfence.model.CallOutcome;
import dev.refundfence.model.ClaimKind;
import dev.refundfence.model.Event;
import dev.refundfence.model.Operation;
import dev.refundfence.model.WriteDecision;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Decision.Why;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.InboxAnswer;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;

/** Runs the model's operations on the real store, and converts the results to the model's terms. */
record ScriptedOperation(ScriptSession session, ScriptedRefund refund, StoreFixture store) {

    private static final CallResult.Reply WORDS = new CallResult.Reply("200", null, "{}");

    String carryOut(Operation operation) {
        return switch (operation) {
            case Operation.Claim claim -> claim(claim);
            case Operation.Begin begin -> begin(begin.holder());
            case Operation.StoreResult hear -> hear(hear.holder(), hear.outcome());
            case Operation.Write write -> write(write);
            case Operation.Resolve resolving -> resolve(resolving);
            case Operation.Cancel cancel ->
                session.cancels.cancel(refund.key).getClass().getSimpleName();
            case Operation.StoreEvent tell -> tell(tell);
            case Operation.Pass pass -> pass(pass.time());
        };
    }

    private String claim(Operation.Claim claim) {
        ClaimAnswer answer = session.claims.claim(refund.key, refund.claim(claim.claim()), provider -> true);
        return answer.fence() == null
                ? answer.result().word()
                : answer.refund().nextAction().word() + " " + answer.fence().attempt();
    }

    private String begin(Operation.Holder holder) {
        BeginAnswer answer =
                session.calls.begin(fence(holder), kind(holder), order -> "request of " + order.providerKey());
        return answer instanceof BeginAnswer.Refused refused ? refused.reason().word() : "begun";
    }

    private String hear(Operation.Holder holder, CallOutcome answer) {
        return session.calls
                .store(new CallResult(
                        refund.key, fence(holder), kind(holder), outcome(answer), answer.isEvidence() ? WORDS : null))
                .name();
    }

    private ProviderOutcome outcome(CallOutcome answer) {
        return switch (answer) {
            case SUCCEEDED -> new ProviderOutcome.Succeeded(refundId(false));
            case SUCCEEDED_ANEW -> new ProviderOutcome.Succeeded(refundId(true));
            case FAILED -> new ProviderOutcome.Failed(refundId(false), "account_closed");
            case PENDING -> new ProviderOutcome.Pending(refundId(false), "in the queue");
            case DECLINED -> new ProviderOutcome.Declined("card_gone");
            case NOT_FOUND -> new ProviderOutcome.NotFound("key");
            case NOT_SENT -> new ProviderOutcome.NotSent("refused");
            case UNKNOWN -> new ProviderOutcome.Unknown("timeout");
            case THROTTLED -> new ProviderOutcome.NotSent("too_many_requests", Duration.ofHours(1));
            case NONE -> throw new IllegalArgumentException("nobody hears " + answer);
        };
    }

    /** Applies the model's decision, and records what the real policy read and whether it would have booked. */
    private String write(Operation.Write write) {
        StringBuilder read = new StringBuilder();
        WriteAnswer answer = session.writes.write(
                fence(write.holder()),
                (locked, contract) -> {
                    read.append(
                            reading(locked, FencedWrites.decideOpen(locked, contract) instanceof Decision.Complete));
                    return decision(write.decision(), locked);
                },
                (locked, contract) -> {
                    read.append(reading(
                            locked, FencedWrites.decideClosed(locked, contract) instanceof VerifyDecision.Returned));
                    return end(write.decision());
                });
        return answer.result().word() + read;
    }

    private String reading(LockedRefund locked, boolean books) {
        ProviderOutcome last = locked.history().lastOutcome();
        String word =
                isAnew(last) ? CallOutcome.SUCCEEDED_ANEW.name() : last.word().toUpperCase(Locale.ROOT);
        return " on " + word + (books ? ", to be booked" : "");
    }

    private boolean isAnew(ProviderOutcome outcome) {
        return refundId(true).equals(outcome.namedRefundId());
    }

    private Decision decision(WriteDecision resolve, LockedRefund locked) {
        Why why = Why.because("as the script says");
        boolean anew = locked.history().observations().stream().anyMatch(heard -> isAnew(heard.outcome()));
        return switch (resolve) {
            case COMPLETE -> new Decision.Complete(refundId(anew));
            case SEND_NEXT -> new Decision.Reschedule(NextAction.SEND, Duration.ZERO, why);
            case LOOK_UP_NEXT -> new Decision.Reschedule(NextAction.RECONCILE, Duration.ZERO, why);
            case FAIL -> new Decision.Fail("card_gone");
            case REVIEW -> new Decision.Review(ReviewReason.OUTCOME_UNKNOWN, why);
            case RETURN, AGREE, ALERT, PAID_TWICE, ASK_LATER, GIVE_UP ->
                throw new IllegalArgumentException("no holder of an open refund writes " + resolve);
        };
    }

    private static VerifyDecision end(WriteDecision resolve) {
        return switch (resolve) {
            case RETURN -> new VerifyDecision.Returned("account_closed");
            case ALERT -> new VerifyDecision.Confirmed();
            case AGREE -> new VerifyDecision.Refuted();
            case PAID_TWICE -> new VerifyDecision.PaidTwice();
            case ASK_LATER -> new VerifyDecision.Unconfirmed(Duration.ZERO);
            case GIVE_UP -> new VerifyDecision.GivenUp();
            case COMPLETE, SEND_NEXT, LOOK_UP_NEXT, FAIL, REVIEW ->
                throw new IllegalArgumentException("no verify ends by " + resolve);
        };
    }

    /** Looking up again needs no approval; everything else is checked at the proposal and again at the approval. */
    private String resolve(Operation.Resolve resolving) {
        Resolution resolution = resolving.resolution();
        Proposal.Moved moved = resolution == Resolution.CONFIRM_SUCCEEDED
                ? new Proposal.Moved(refundId(resolving.anew()), null)
                : null;
        // Unique text: identical text would be the same proposal, which the model does not represent.
        Proposal.Grounds grounds = new Proposal.Grounds("seen", "line " + UUID.randomUUID() + " of the script");
        Proposal proposal = new Proposal(seen(resolving.version()), resolution, grounds, moved, "ann");
        ResolutionAnswer answer = resolution == Resolution.LOOK_UP_AGAIN
                ? session.resolutions.applyAlone(proposal)
                : session.resolutions.propose(proposal);
        if (answer instanceof ResolutionAnswer.AwaitingApproval waiting) {
            answer = session.resolutions.approve(waiting.id(), "bob");
        }
        return switch (answer) {
            case ResolutionAnswer.OtherMoneyMoved other -> "other money moved";
            case ResolutionAnswer.LookUpFirst first -> "look up first";
            case ResolutionAnswer.ProviderUnknown unknown -> "provider unknown";
            case ResolutionAnswer.Applied a -> "applied";
            case ResolutionAnswer.ReviewChanged c -> "review changed";
            case ResolutionAnswer.TooEarly e -> "too early";
            case ResolutionAnswer.KeyTooOld o -> "key too old";
            case ResolutionAnswer.AlreadyApplied a -> a.toString();
            case ResolutionAnswer.AwaitingApproval w -> w.toString();
            case ResolutionAnswer.Ambiguous a -> a.toString();
            case ResolutionAnswer.OwnResolution o -> o.toString();
            case ResolutionAnswer.NotFound n -> n.toString();
        };
    }

    private String tell(Operation.StoreEvent tell) {
        Event event = tell.event();
        boolean proof = event == Event.SUCCESS_PROOF || event == Event.FAILURE_PROOF;
        ProviderOutcome outcome = outcome(
                event == Event.SUCCESS_PROOF || event == Event.SUCCESS_HINT
                        ? CallOutcome.SUCCEEDED
                        : CallOutcome.FAILED);
        InboxAnswer answer = session.events.store(
                new EvidenceInbox.EvidenceSource(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof),
                new ProviderEvent(
                        refund.id + "-" + event,
                        new ProviderEvent.About(refund.providerKey, null),
                        order -> outcome,
                        WORDS));
        refund.told(event, ((InboxAnswer.Matched) answer).observationId());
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
                store.rows.execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 1 HOUR" + attempts);
            case FLIGHT ->
                store.rows.execute("UPDATE refund_attempts SET called_at = called_at - INTERVAL 2 HOUR" + attempts);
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

    private ExpectedVersion seen(Operation.Version look) {
        return new ExpectedVersion(refund.id, look.state(), new Attempt(look.attempt()));
    }

    private String refundId(boolean anew) {
        return (anew ? "second-" : "pr-") + refund.id;
    }
}
