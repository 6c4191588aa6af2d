package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.refund.Cause;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives refunds to holders, one at a time. After a {@link CommitUnknownException} the same claim id may be asked with again: the row tells
 * by that id. Thread-safe.
 */
public final class Claims {
    public static final Duration PAUSE_RETRY = Duration.ofSeconds(30);
    static final String WRONG_ACCOUNT = "wrong_account";
    private static final Duration LONGEST_PAUSE_RETRY = Duration.ofHours(1);

    private final Transactions transactions;
    private final Holder holder;
    private final Function<String, @Nullable String> accounts;

    /**
     * Who claims.
     *
     * @param worker names this process, for people; at most 128 characters
     * @param lease how long a claim is held at least, by the database's clock
     */
    public record Holder(String worker, Duration lease) {}

    /** {@code accounts}: the merchant account that this process is configured for, by provider; null where it has none. */
    public Claims(Transactions transactions, Holder holder, Function<String, @Nullable String> accounts) {
        this.transactions = transactions;
        this.holder = holder;
        this.accounts = accounts;
    }

    /**
     * Asks for the refund. The same claim id gets the same fence while it holds the row.
     *
     * @param claimId random, made by the workflow before it asked
     * @param budget takes one call from that provider's budget, if it has one; runs under the row's lock, so it must not wait
     */
    public ClaimAnswer claim(RefundKey key, UUID claimId, Predicate<String> budget) {
        return transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, key);
            if (refund == null) {
                return TransactionResult.rollBack(new ClaimAnswer(Result.NOT_FOUND, null, null));
            }
            if (claimId.toString().equals(refund.row.getClaimId())) {
                return TransactionResult.rollBack(claimed(refund));
            }
            ClaimAnswer refusal = refusal(refund, claimId, budget);
            return refusal == null
                    ? TransactionResult.commit(take(refund, claimId))
                    : TransactionResult.rollBack(refusal);
        });
    }

    /** All that a claim checks; null if nothing is in its way. */
    private @Nullable ClaimAnswer refusal(LockedRefund refund, UUID claimId, Predicate<String> budget) {
        RefundStatus status = refund.status();
        RefundHistory history = refund.history();
        if (history.claims().stream().anyMatch(claim -> claim.claimId().equals(claimId.toString()))) {
            return new ClaimAnswer(Result.SPENT, status, null);
        }
        if (status.dueIn() == null) {
            return new ClaimAnswer(status.state().isClosed() ? Result.CLOSED : Result.IN_REVIEW, status, null);
        }
        if (status.dueIn().isPositive()) {
            return new ClaimAnswer(refund.holder() == null ? Result.NOT_DUE : Result.BUSY, status, null);
        }
        if (!refund.row.getProviderAccount().equals(accounts.apply(status.provider()))) {
            return paused(refund, WRONG_ACCOUNT, Jobs.dueAt(refund.row));
        }
        if (history.pause() != null && action(refund) == NextAction.SEND) {
            return paused(refund, history.pause(), history.switchedAt());
        }
        // Last, so that a claim that is refused anyway costs no call. A proof needs none.
        return EvidenceRule.hasUnreadProof(refund) || budget.test(status.provider())
                ? null
                : new ClaimAnswer(Result.NEEDS_GATE, status, null);
    }

    // The wait grows with the pause, so that a paused backlog is no load. The sweep wakes it after the pause.
    private static ClaimAnswer paused(LockedRefund refund, String why, @Nullable Instant since) {
        long lasted = since == null ? 0 : Duration.between(since, refund.now()).toSeconds();
        Duration wait =
                Duration.ofSeconds(Math.clamp(lasted, PAUSE_RETRY.toSeconds(), LONGEST_PAUSE_RETRY.toSeconds()));
        return new ClaimAnswer(Result.PAUSED, refund.status().delayed(wait, "paused: " + why), null);
    }

    // A takeover and a closed refund always look up: a send may have been carried out.
    private static NextAction action(LockedRefund refund) {
        return refund.state() == RefundState.READY ? NextAction.of(refund.row.getNextAction()) : NextAction.RECONCILE;
    }

    private ClaimAnswer take(LockedRefund refund, UUID claimId) {
        RefundJobsRecord row = refund.row;
        boolean closed = refund.state().isClosed();
        boolean takeover = refund.holder() != null;
        if (takeover) {
            refund.endClaim(Cause.TAKEN_OVER.word());
            Transactions.reportAfterCommit(refund.sql, new MetricEvent.TakenOver());
        }
        row.setNextAction(action(refund).word());
        row.setAttempt(row.getAttempt() + 1);
        row.setClaimId(claimId.toString());
        row.setLeaseUntil(refund.now().plus(holder.lease()));
        if (closed) {
            refund.update();
        } else {
            Transitions.apply(
                    refund, takeover ? Cause.TAKEN_OVER : Cause.CLAIMED, holder.worker(), row.getNextAction());
        }
        PlainSql.execute(
                refund.sql,
                "INSERT INTO refund_attempts (job_id, attempt, claim_id, kind, claimed_at, worker) VALUES (?,"
                        + " ?, ?, ?, ?, ?)",
                row.getId(),
                row.getAttempt(),
                row.getClaimId(),
                closed ? RefundHistory.VERIFY : row.getNextAction(),
                refund.now(),
                holder.worker());
        return claimed(refund);
    }

    private static ClaimAnswer claimed(LockedRefund refund) {
        return new ClaimAnswer(Result.CLAIMED, refund.status(), refund.holder());
    }

    /** How many refunds this process has claimed and nobody has written yet. */
    public int held() {
        return transactions.read(sql -> sql.fetchCount(
                REFUND_ATTEMPTS, REFUND_ATTEMPTS.ENDED_AS.isNull(), REFUND_ATTEMPTS.WORKER.eq(holder.worker())));
    }
}
