package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Sha256;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.SendRules;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.LockedPayment;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Resolutions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Stores {@link SendRules#hold}. Begin-call enforces the stops; a hold only spares the claims that would be refused. A held refund is
 * {@code ready} without a due time. Thread-safe.
 */
public final class Holds {

    private final Transactions transactions;
    private final WaitingRefunds.Scan heldRefunds =
            new WaitingRefunds.Scan(group -> group.waitsFor().startsWith(WaitingRefunds.HELD));

    public Holds(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Whether the refund needs an approval and has none for its present {@link #digest}: neither its own, nor its batch's. */
    public static boolean lacksApproval(LockedRefund refund) {
        return lacksApproval(refund.sql, refund.row, refund.payment.row);
    }

    /** The same for a refund that need not be locked. */
    public static boolean lacksApproval(DSLContext sql, RefundJobsRecord row, PaymentsRecord payment) {
        return row.getApprovalRequired()
                && !digest(row, payment.getProviderPaymentId()).equals(row.getApprovedDigest())
                && !sql.fetchExists(
                        REVIEW_RESOLUTIONS,
                        REVIEW_RESOLUTIONS.JOB_ID.eq(row.getId()),
                        REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest(row, payment.getProviderPaymentId())),
                        Balances.IS_APPROVED_SEND);
    }

    /** The SHA-256, in hexadecimal digits, of everything that says what is paid to whom. A new provider key needs no new approval. */
    public static String digest(RefundJobsRecord row, String providerPaymentId) {
        // No field can contain a NUL, so different refunds give different text.
        return Sha256.hex(String.join(
                "\0",
                row.getScope(),
                row.getOperationKey(),
                row.getPaymentId(),
                row.getProvider(),
                row.getProviderAccount(),
                providerPaymentId,
                row.getAmountMinor().toString(),
                row.getCurrency()));
    }

    /** Makes a row that is not stored yet wait for an approval. {@code requestedBy}: the operator who asks; null for a caller. */
    public static void requireApproval(RefundJobsRecord row, @Nullable String requestedBy) {
        row.setApprovalRequired(true);
        row.setRequestedBy(requestedBy);
        setHold(row, Hold.APPROVAL, row.getCreatedAt());
        // Whatever needs a person has a workflow, so that it shows in Temporal's UI.
        row.setLane(Lane.NO_CALL.word());
        row.setWakeAt(row.getCreatedAt());
    }

    /** Stores the proposal to send this stored refund as it is now, unless that proposal waits already. */
    public static void proposeSend(LockedPayment payment, RefundJobsRecord refund) {
        String providerPaymentId = payment.row.getProviderPaymentId();
        String digest = digest(refund, providerPaymentId);
        if (payment.sql.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.getId()),
                REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest),
                REVIEW_RESOLUTIONS.STATUS.eq(Resolutions.REQUESTED))) {
            return;
        }
        ReviewResolutionsRecord row = payment.sql.newRecord(REVIEW_RESOLUTIONS);
        row.setScope(refund.getScope());
        row.setPaymentId(refund.getPaymentId());
        row.setJobId(refund.getId());
        row.setAttempt(refund.getAttempt());
        row.setRequestHash(digest);
        row.setVersion("");
        row.setStatus(Resolutions.REQUESTED);
        row.setResolution(Resolution.SEND_WORD);
        row.setEffect("send " + Jobs.amount(refund));
        row.setEvidence("payment " + providerPaymentId + " at " + refund.getProvider() + ", account "
                + refund.getProviderAccount());
        row.setReason(Objects.requireNonNullElse(refund.getReason(), ""));
        row.setProposedBy(Objects.requireNonNullElse(refund.getRequestedBy(), "caller " + refund.getScope()));
        row.setProposedAt(refund.getCreatedAt());
        row.insert();
    }

    /** Sets or lifts the hold of a ready refund, as it and its payment stand now. Returns whether the row changed. */
    public static boolean update(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (refund.state() != RefundState.READY) {
            return false;
        }
        Hold hold = requiredHold(refund);
        if (hold == Hold.APPROVAL) {
            proposeSend(refund.payment, row);
        }
        if (hold == Waits.hold(row)) {
            return false;
        }
        if (hold == null) {
            Waits.end(row);
            row.setPendingReason(null);
            row.setNextRunAt(refund.now().plus(DatabaseClock.between(refund.now(), row.getNotBefore())));
        } else {
            setHold(row, hold, refund.now());
        }
        refund.update();
        return true;
    }

    private static void setHold(RefundJobsRecord row, Hold hold, Instant now) {
        Waits.set(row, Waits.cause(hold), hold == Hold.APPROVAL ? row.getCreatedAt() : now);
        row.setPendingReason(hold.text());
        row.setNextRunAt(null);
    }

    private static @Nullable Hold requiredHold(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (NextAction.of(row.getNextAction()) != NextAction.SEND) {
            return null;
        }
        if (SendRules.isHeldForWebhookGap(refund.facts())) {
            return Hold.WEBHOOK_GAP;
        }
        // A remembered cancel waits for a claim to carry it out.
        if (refund.history().isCancelRequested()) {
            return null;
        }
        boolean lacksApproval = lacksApproval(refund);
        boolean disputed = Disputes.isDisputed(refund.payment.row);
        // Every claim asks, and most are spared the books.
        return lacksApproval || disputed || refund.history().hasOtherRefunds()
                ? SendRules.hold(refund.books(), row.getId(), refund.facts(), lacksApproval, disputed)
                : null;
    }

    /** Sets or lifts the holds of the payment's refunds. Call it in the transaction that has changed the payment's disputes or its turn. */
    public static void update(LockedPayment payment) {
        DSLContext sql = payment.sql;
        sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(
                        REFUND_JOBS.SCOPE.eq(payment.row.getScope()),
                        REFUND_JOBS.PAYMENT_ID.eq(payment.row.getPaymentId()))
                .and(REFUND_JOBS.STATE.eq(RefundState.READY.word()))
                .and(Disputes.isDisputed(payment.row) ? DSL.noCondition() : REFUND_JOBS.NEXT_RUN_AT.isNull())
                .orderBy(REFUND_JOBS.ID)
                .fetch(REFUND_JOBS.ID)
                .forEach(id -> update(LockedRefund.lock(sql, id)));
    }

    /**
     * Lifts the holds whose webhook gap is closed, and those whose end and send may be among lost
     * commits. Each call goes on where this object's last call ended, and lifts at most
     * {@code limit} holds of each kind and provider. Returns the refunds' ids.
     */
    public List<Long> liftLeftOver(int limit) {
        Condition isForGap = REFUND_JOBS.WAITS_FOR.eq(Waits.cause(Hold.WEBHOOK_GAP));
        Condition isLeftOver = DSL.or(
                isForGap.andNot(LostCommits.hasWebhookGap(REFUND_JOBS.PROVIDER)),
                LostCommits.IS_IN_DOUBT.andNot(isForGap));
        return transactions.read(sql -> heldRefunds.next(sql, isLeftOver, limit)).stream()
                .filter(id -> transactions.write(sql -> update(LockedRefund.lock(sql, id))))
                .toList();
    }
}
