package dev.refundfence.store.job;

import dev.refundfence.refund.Backoff;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.BeginAnswer.Begun;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.BeginAnswer.Reason;
import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundFacts;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.evidence.OutcomeColumns;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets each claim begin one call, however many copies of it run, and stores how that call ended. Thread-safe. */
public final class FencedCalls {
    private static final Logger LOG = LoggerFactory.getLogger(FencedCalls.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final Function<String, @Nullable String> accounts;
    private final Duration beginWithin;

    /**
     * {@code contracts} and {@code accounts}: by the provider's name, null where this process is not configured for it.
     *
     * @param beginWithin how long after its claim a call may begin
     */
    public FencedCalls(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            Function<String, @Nullable String> accounts,
            Duration beginWithin) {
        this.transactions = transactions;
        this.contracts = contracts;
        this.accounts = accounts;
        this.beginWithin = beginWithin;
    }

    /**
     * Asks whether this claim's call may leave now. Only {@code Begun} lets it; after a {@link CommitUnknownException} there is no call. The
     * reason of a refusal is stored with the claim, for the write that follows.
     *
     * @param request the text to send, from the order; pure. Null if the order's stored request asks for something else
     * @throws IllegalStateException if the claim was given for the other kind of call
     */
    public BeginAnswer begin(Fence fence, NextAction kind, Function<CallOrder, @Nullable String> request) {
        BeginAnswer answer = transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, fence);
            if (refund == null) {
                return TransactionResult.rollBack(new Refused(Reason.SUPERSEDED));
            }
            RefundFacts.Call claim = refund.history().claims().getLast().call();
            if (claim.kind() != kind) {
                throw new IllegalStateException("the claim " + fence + " was given for "
                        + claim.kind().word() + ", not for " + kind.word() + ": no call");
            }
            if (claim.calledAt() != null) {
                return TransactionResult.rollBack(new Refused(Reason.ALREADY_BEGUN));
            }
            Refused refusal = refusal(refund, claim);
            if (refusal == null && kind == NextAction.SEND) {
                refusal = prepareSend(refund, request);
            }
            int rows = PlainSql.execute(
                    sql,
                    "UPDATE refund_attempts SET called_at = ?, detail = ? WHERE job_id = ? AND attempt = ? AND "
                            + "called_at IS NULL",
                    refusal == null ? refund.now() : null,
                    refusal == null ? null : refusal.detail(),
                    fence.jobId(),
                    fence.attempt().number());
            if (rows != 1) {
                throw new IllegalStateException("the call of " + fence + " was begun twice under its lock");
            }
            return TransactionResult.commit(refusal == null ? new Begun(refund.order()) : refusal);
        });
        transactions.report(new MetricEvent.CallRequested(answer));
        return answer;
    }

    private @Nullable Refused refusal(LockedRefund refund, RefundFacts.Call claim) {
        RefundJobsRecord row = refund.row;
        boolean send = claim.kind() == NextAction.SEND;
        if (send ? !refund.history().unread().isEmpty() : EvidenceRule.hasUnreadProof(refund)) {
            return new Refused(Reason.UNREAD_EVIDENCE);
        }
        ProviderContract contract = contracts.apply(row.getProvider());
        if (contract == null || !row.getProviderAccount().equals(accounts.apply(row.getProvider()))) {
            return new Refused(Reason.PAUSED, Claims.WRONG_ACCOUNT);
        }
        Refused refusal = send ? sendRefusal(refund, contract) : null;
        if (refusal != null) {
            return refusal;
        }
        Duration longest = contract.exchangeTimeout(send ? 1 : contract.lookup().maxRequests());
        if (refund.now().plus(longest).isAfter(row.getLeaseUntil())) {
            return new Refused(Reason.LEASE_TOO_SHORT);
        }
        return refund.now().isAfter(claim.claimedAt().plus(beginWithin)) ? new Refused(Reason.CLAIM_TOO_OLD) : null;
    }

    private static @Nullable Refused sendRefusal(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        if (history.pause() != null) {
            return new Refused(Reason.PAUSED, history.pause());
        }
        if (history.disputed()) {
            return new Refused(Reason.DISPUTED);
        }
        if (history.serverChanged()) {
            return new Refused(Reason.PAUSED, LostCommits.DATABASE_CHANGED);
        }
        // Judged at the call itself: backoff, the gate and pauses of any length lie between a decision and its call.
        return history.facts(refund.row).isKeyTooOld(contract, refund.now()) ? new Refused(Reason.KEY_TOO_OLD) : null;
    }

    /** The first send stores the request that every later one repeats to the byte. */
    private static @Nullable Refused prepareSend(LockedRefund refund, Function<CallOrder, @Nullable String> request) {
        String text;
        try {
            text = request.apply(refund.order());
        } catch (IllegalArgumentException e) {
            LOG.error("job {} cannot be sent: {}", refund.row.getId(), e.getMessage());
            return new Refused(Reason.PAUSED, "request_cannot_be_rendered");
        }
        if (text == null) {
            return new Refused(Reason.PAUSED, ReviewReason.REQUEST_ALTERED.word());
        }
        refund.row.setSentRequest(Objects.requireNonNullElse(refund.row.getSentRequest(), text));
        refund.row.setFirstSentAt(Objects.requireNonNullElse(refund.row.getFirstSentAt(), refund.now()));
        refund.update();
        return null;
    }

    /** Counts a call that was made. Stores nothing. */
    public void made(CallOrder order, NextAction kind, ProviderOutcome outcome) {
        transactions.report(new MetricEvent.Called(order.provider(), kind, outcome));
    }

    /** What became of a receipt. */
    public enum Stored {
        /** Its claim still holds the refund. */
        IN_TIME,
        /** Its claim had ended: it took effect like any other evidence. */
        LATE,
        /** It was stored before. */
        SEEN_BEFORE,
        /** The database has lost the refund: see {@link #storeOrphan}. */
        NO_REFUND
    }

    /**
     * Stores how a call ended, however late: evidence is never fenced. Only for the execution that got {@code Begun}. May be repeated, also
     * after a {@link CommitUnknownException}.
     */
    public Stored store(CallResult receipt) {
        try {
            return transactions.write(sql -> store(LockedRefund.lock(sql, receipt.key()), receipt));
        } catch (DuplicateKeyException seen) {
            return Stored.SEEN_BEFORE;
        }
    }

    private static Stored store(@Nullable LockedRefund refund, CallResult receipt) {
        ProviderOutcome outcome = receipt.outcome();
        if (refund == null) {
            LOG.error("the database has lost refund {}, whose call heard {}", receipt.key(), outcome);
            return Stored.NO_REFUND;
        }
        Duration asked = outcome instanceof ProviderOutcome.NotSent notSent ? notSent.retryAfter() : null;
        Long retryAfter = asked == null
                ? null
                : Collections.min(List.of(asked, Backoff.LONGEST_ASKED_FOR)).toMillis();
        // By claim id: after lost commits the same attempt may be another claim's.
        PlainSql.execute(
                refund.sql,
                "UPDATE refund_attempts SET heard = ?, detail = ?, retry_after_ms = ? WHERE claim_id = ? AND "
                        + "called_at IS NOT NULL AND heard IS NULL",
                outcome.word(),
                OutcomeColumns.detail(outcome),
                retryAfter,
                receipt.fence().claimId().toString());
        boolean late = !receipt.fence().equals(refund.holder());
        if (receipt.reply() != null) {
            observe(refund, receipt, receipt.reply(), late);
        }
        return late ? Stored.LATE : Stored.IN_TIME;
    }

    /** Keeps the receipt of a lost refund as an orphan, which is matched if its caller asks again. May be repeated. */
    public void storeOrphan(CallOrder order, CallResult receipt) {
        CallResult.Reply heard = receipt.reply();
        if (heard == null) {
            return;
        }
        var source = source(order.provider(), Objects.requireNonNull(accounts.apply(order.provider())), receipt, false);
        var about = new NewObservation.About(null, null, order.providerKey().value(), null);
        try {
            transactions.write(
                    sql -> ObservationLog.append(sql, new NewObservation(source, about, receipt.outcome(), heard)));
        } catch (DuplicateKeyException seen) {
            LOG.debug("the receipt of {} was stored before", receipt.key());
        }
    }

    private static NewObservation.Source source(String provider, String account, CallResult receipt, boolean proof) {
        String kind = receipt.kind() == NextAction.SEND ? "send" : "lookup";
        return new NewObservation.Source(
                provider, account, kind, kind + "/" + receipt.fence().claimId(), proof);
    }

    private static void observe(LockedRefund refund, CallResult receipt, CallResult.Reply heard, boolean late) {
        RefundJobsRecord row = refund.row;
        long attempt = receipt.fence().attempt().number();
        // The answer to our own request, over our own connection, is a proof.
        var source = source(row.getProvider(), row.getProviderAccount(), receipt, true);
        long id = ObservationLog.append(
                refund.sql,
                new NewObservation(
                        source,
                        NewObservation.About.job(row.getId(), attempt, row.getProviderKey()),
                        receipt.outcome(),
                        heard));
        Transactions.reportAfterCommit(refund.sql, new MetricEvent.Observed(source.kind(), true));
        if (late) {
            Transactions.reportAfterCommit(refund.sql, new MetricEvent.LateReply());
        }
        // A running holder's own answer needs no mark: the next write judges all evidence, and no send comes before it.
        if (late || refund.state().isClosed()) {
            EvidenceRule.arrived(refund, refund.history().observation(id));
        }
    }
}
