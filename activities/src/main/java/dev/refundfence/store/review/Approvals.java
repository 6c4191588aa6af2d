package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_APPROVALS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.Hold;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.About;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.OperatorActions.Kind;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.intake.DailyLimits;
import dev.refundfence.store.job.CancelRule;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.job.Waits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Records operators' approvals and rejections of refunds that are not sent yet (docs/how-to/reviews.md). Role and digest are checked here, under the payment's lock. Each decision is idempotent, also after a
 * {@link CommitUnknownException}. Thread-safe.
 */
public final class Approvals {
    /** The decision, and the refund's {@code failure_code}, after a rejection. */
    public static final String REJECTED = "rejected";

    private static final int HALF = 32;

    private final Transactions transactions;
    private final DailyLimits limits;
    private final Staff staff;

    public Approvals(Transactions transactions, DailyLimits limits, Staff staff) {
        this.staff = staff;
        this.limits = limits;
        this.transactions = transactions;
    }

    /**
     * A refund that awaits its approval, as it would be sent.
     *
     * @param id the refund's row
     * @param reason the free text of whoever asked; null if none
     * @param requestedBy the operator who asked; null if its caller did
     * @param since when it was accepted, by the database's clock
     * @param digest covers what would be sent, and the other money of its payment; a decision must repeat it
     * @param outsideMinor what has left the payment other than by our refunds, which may be this very debt
     * @param otherRefunds of the same payment, which may be this very debt too
     */
    public record Waiting(
            long id,
            String scope,
            String operationKey,
            String paymentId,
            String provider,
            String providerAccount,
            String providerPaymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable String requestedBy,
            Instant since,
            String digest,
            long outsideMinor,
            OtherRefunds otherRefunds) {

        static Waiting of(RefundJobsRecord row, String providerPaymentId, Long outsideMinor, OtherRefunds others) {
            return new Waiting(
                    row.getId(),
                    row.getScope(),
                    row.getOperationKey(),
                    row.getPaymentId(),
                    row.getProvider(),
                    row.getProviderAccount(),
                    providerPaymentId,
                    row.getAmountMinor(),
                    row.getCurrency(),
                    row.getReason(),
                    row.getRequestedBy(),
                    row.getCreatedAt(),
                    shownDigest(Holds.digest(row, providerPaymentId), outsideMinor, others),
                    outsideMinor,
                    others);
        }
    }

    /** A row of {@code refund_approvals}. {@code decision}: {@code approved} or {@code rejected}; only a rejection has a reason. */
    public record Decided(
            String decision, String operator, @Nullable String reason, String digest, Instant at) {}

    /** The result of a decision. */
    public enum Answer {
        /** Recorded now. */
        APPLIED,
        /** The same decision was recorded before, by any operator. Nothing was done. */
        ALREADY_APPLIED,
        /** There is no such refund. */
        NOT_FOUND,
        /** The refund or the other money of its payment is not what the digest covers. */
        CHANGED,
        /** The refund needs no approval, has ended, or was decided the other way. */
        NOT_WAITING,
        /** The operator lacks the role. */
        ROLE_MISSING,
        /** Whoever asked for it is no longer a reviewer, so that what a stolen account left behind is void. */
        AUTHOR_REMOVED,
        /** The approver asked for this refund. */
        OWN_REQUEST,
        /** An operator asked for it, and it would take its caller over the daily limit. */
        OVER_DAILY_LIMIT,
        /** It cannot be rejected now: it is being looked up, or may have been sent. */
        IN_PROGRESS
    }

    /** A page of the refunds that are held for an approval, the oldest first. {@code after}: the last id of the page before, or 0. */
    public List<Waiting> waiting(long after, int limit) {
        return held(limit, sql -> {
            Condition later = sql.select(REFUND_JOBS.CREATED_AT)
                    .from(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.le(after))
                    .orderBy(REFUND_JOBS.ID.desc())
                    .limit(1)
                    .fetchOptional(last ->
                            new PageCursor(last.value1(), after).precedes(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID))
                    .orElse(DSL.noCondition());
            return WaitingRefunds.oldest(
                    sql, group -> group.waitsFor().equals(WaitingRefunds.HELD + Hold.APPROVAL.word()), later, limit);
        });
    }

    /** Null unless that refund is held for an approval. */
    public @Nullable Waiting waiting(RefundKey key) {
        return held(1, sql -> WaitingRefunds.ids(Jobs.is(key))).stream()
                .findAny()
                .orElse(null);
    }

    private List<Waiting> held(int limit, Function<DSLContext, Select<Record1<Long>>> ids) {
        return transactions.read(sql -> {
            var rows = sql.select(REFUND_JOBS, PAYMENTS.PROVIDER_PAYMENT_ID, PAYMENTS.OUTSIDE_MINOR)
                    .from(WaitingRefunds.rows(ids.apply(sql)))
                    .straightJoin(PAYMENTS)
                    .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .where(REFUND_JOBS.WAITS_FOR.eq(Waits.cause(Hold.APPROVAL)))
                    .orderBy(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID)
                    .limit(limit)
                    .fetch();
            Map<Long, OtherRefunds> others =
                    OtherRefunds.of(sql, rows.map(row -> row.value1().getId()));
            return rows.map(row -> Waiting.of(
                    row.value1(),
                    row.value2(),
                    row.value3(),
                    others.getOrDefault(row.value1().getId(), OtherRefunds.NONE)));
        });
    }

    // The first half covers the order, which is all that a rejection or a repeated approval needs.
    private static String shownDigest(String orderDigest, long outsideMinor, OtherRefunds others) {
        return orderDigest.substring(0, HALF)
                + Sha256.hex(outsideMinor + " " + others).substring(HALF);
    }

    /** A refund's decisions, the oldest first, in the caller's transaction. */
    public static List<Decided> decisions(DSLContext sql, long jobId) {
        return sql.select(
                        REFUND_APPROVALS.DECISION,
                        REFUND_APPROVALS.OPERATOR,
                        REFUND_APPROVALS.REASON,
                        REFUND_APPROVALS.DIGEST,
                        REFUND_APPROVALS.AT)
                .from(REFUND_APPROVALS)
                .where(REFUND_APPROVALS.JOB_ID.eq(jobId))
                .orderBy(REFUND_APPROVALS.ID)
                .fetch(Records.mapping(Decided::new));
    }

    /** Allows the send that {@code digest} covers. */
    public Answer approve(RefundKey key, String digest, String operator) {
        if (!staff.has(operator, Staff.Role.APPROVER)) {
            return Answer.ROLE_MISSING;
        }
        return decide(key, digest, Holds.APPROVED, refund -> {
            if (operator.equalsIgnoreCase(refund.row.getRequestedBy())) {
                return Answer.OWN_REQUEST;
            }
            RefundJobsRecord row = refund.row;
            if (row.getRequestedBy() != null && !staff.has(row.getRequestedBy(), Staff.Role.REVIEWER)) {
                return Answer.AUTHOR_REMOVED;
            }
            long outside = refund.payment.row.getOutsideMinor();
            OtherRefunds others =
                    OtherRefunds.of(refund.sql, List.of(row.getId())).getOrDefault(row.getId(), OtherRefunds.NONE);
            if (!digest.equals(shownDigest(orderDigest(refund), outside, others))) {
                return Answer.CHANGED;
            }
            insert(
                    refund,
                    new Decided(Holds.APPROVED, operator, null, orderDigest(refund), refund.now()),
                    others.newestId());
            Holds.update(refund);
            if (row.getRequestedBy() != null) {
                // What is a case depends on which refunds the approver was shown.
                refund.payment.recount();
            }
            boolean isOverLimit = refund.row.getRequestedBy() != null
                    && limits.count(refund.sql, Jobs.request(refund.row), refund.now()) != null;
            return isOverLimit ? Answer.OVER_DAILY_LIMIT : Answer.APPLIED;
        });
    }

    /** Cancels the refund, which frees its amount. {@code reason}: at most 500 characters. */
    public Answer reject(RefundKey key, String digest, String reason, String operator) {
        if (!staff.mayReject(operator)) {
            return Answer.ROLE_MISSING;
        }
        return decide(key, digest, REJECTED, refund -> {
            if (!CancelRule.allows(refund)) {
                return Answer.IN_PROGRESS;
            }
            insert(refund, new Decided(REJECTED, operator, reason, orderDigest(refund), refund.now()), null);
            refund.row.setFailureCode(REJECTED);
            Transitions.apply(refund, Cause.CANCELLED, operator, REJECTED + ": " + reason);
            return Answer.APPLIED;
        });
    }

    private Answer decide(RefundKey key, String digest, String decision, Function<LockedRefund, Answer> apply) {
        return transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, key);
            if (refund == null) {
                return TransactionResult.rollBack(Answer.NOT_FOUND);
            }
            Answer refusal = refusal(refund, digest, decision);
            Answer answer = refusal == null ? apply.apply(refund) : refusal;
            // A repeated decision commits too: the first one's COMMIT may have gone unconfirmed, and so have no
            // witness.
            return answer == Answer.APPLIED || answer == Answer.ALREADY_APPLIED
                    ? TransactionResult.commit(answer)
                    : TransactionResult.rollBack(answer);
        });
    }

    private static @Nullable Answer refusal(LockedRefund refund, String digest, String decision) {
        RefundJobsRecord row = refund.row;
        String order = orderDigest(refund);
        if (!digest.startsWith(order.substring(0, HALF))) {
            return Answer.CHANGED;
        }
        if (decisions(refund.sql, row.getId()).stream()
                .anyMatch(earlier ->
                        earlier.digest().equals(order) && earlier.decision().equals(decision))) {
            return Answer.ALREADY_APPLIED;
        }
        return refund.state().isClosed() || !Holds.lacksApproval(refund) ? Answer.NOT_WAITING : null;
    }

    private static String orderDigest(LockedRefund refund) {
        return Holds.digest(refund.row, refund.history().providerPaymentId());
    }

    private static void insert(LockedRefund refund, Decided decided, @Nullable Long newestShown) {
        refund.sql
                .insertInto(REFUND_APPROVALS)
                .set(REFUND_APPROVALS.JOB_ID, refund.row.getId())
                .set(REFUND_APPROVALS.DECISION, decided.decision())
                .set(REFUND_APPROVALS.DIGEST, decided.digest())
                .set(REFUND_APPROVALS.OPERATOR, decided.operator())
                .set(REFUND_APPROVALS.REASON, decided.reason())
                .set(REFUND_APPROVALS.NEWEST_SHOWN, newestShown)
                .set(REFUND_APPROVALS.AT, decided.at())
                .execute();
        Kind kind = decided.decision().equals(REJECTED) ? Kind.REJECT_REFUND : Kind.APPROVE_REFUND;
        OperatorActions.record(
                refund.sql, new Action(decided.operator(), kind, About.refund(refund.row), null, decided.reason()));
    }
}
