package dev.refundfence.engine.trust;

import static dev.refundfence.engine.schema.Tables.CLOSED_WEBHOOK_GAPS;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.schema.tables.records.ClosedWebhookGapsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.trust.rules.DatabaseTrust;
import dev.refundfence.engine.trust.rules.DatabaseTrust.LossCheck;
import dev.refundfence.engine.trust.rules.FailoverDoubt;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Which commits a database failover or restore may have lost; {@link #trust} derives what that means for one refund. Sends stop until an
 * operator <em>adopts</em> the database, that is accepts it despite the loss, and {@code epoch} counts those adoptions. A refund is <em>in
 * doubt</em> while the provider may have got a send of it whose record is lost. The schema's comments on {@code database_identity} and
 * {@code closed_webhook_gaps} explain the other fields; see also docs/explanation/failover.md.
 *
 * @param webhookGapClosedAt when operators closed the gap of {@code webhookGapClosedEpoch}; null if none was closed
 * @param paymentIdCorrectedAt when the provider's id of the refund's payment was last corrected; null if never
 */
public record LostCommits(
        LossCheck check,
        boolean awaitsAdoption,
        long epoch,
        long epochBeforeLoss,
        long webhookGapClosedEpoch,
        @Nullable Instant webhookGapClosedAt,
        @Nullable Instant lostFrom,
        @Nullable Instant lostUntil,
        @Nullable Instant cancelsLostUntil,
        @Nullable Instant doubtUntil,
        @Nullable Instant paymentIdCorrectedAt) {

    private static final Field<String> SERVER_NAME = DSL.field(Witnesses.SERVER_NAME_SQL, String.class);
    private static final Field<Long> SERVER_START = DSL.field(Witnesses.SERVER_START_SQL, Long.class);

    /** Selects the refunds whose send may be among the commits that were lost in the last failover or restore. */
    public static final Condition MAY_HAVE_LOST_SEND = DSL.exists(DSL.selectOne()
            .from(DATABASE_IDENTITY)
            .where(DATABASE_IDENTITY.EPOCH.gt(REFUND_JOBS.DOUBT_CLEARED_EPOCH))
            .and(DATABASE_IDENTITY
                    .DOUBT_UNTIL
                    .gt(REFUND_JOBS.CREATED_AT)
                    .or(DATABASE_IDENTITY.LOST_UNTIL.gt(REFUND_JOBS.UPLOADED_AT))));

    /** Whether a failover may have lost webhooks of that provider, and operators have not accepted that loss yet. */
    public static Condition hasUnacceptedWebhookLoss(Field<String> provider) {
        Field<Long> closed = DSL.field(DSL.select(CLOSED_WEBHOOK_GAPS.CLOSED_EPOCH)
                .from(CLOSED_WEBHOOK_GAPS)
                .where(CLOSED_WEBHOOK_GAPS.PROVIDER.eq(provider)));
        return DSL.exists(DSL.selectOne()
                .from(DATABASE_IDENTITY)
                .where(
                        DATABASE_IDENTITY.LOST_UNTIL.isNotNull(),
                        DATABASE_IDENTITY.EPOCH.gt(DSL.coalesce(closed, DSL.inline(0L)))));
    }

    /** Whether a refund request that arrives at this time may repeat one that a failover or a restore has lost. Runs one query. */
    public static boolean mayHaveLostRequest(DSLContext sql, Instant now) {
        return sql.fetchExists(
                DATABASE_IDENTITY,
                DSL.or(
                        DATABASE_IDENTITY.UNADOPTED.isTrue(),
                        DATABASE_IDENTITY.DOUBT_UNTIL.gt(now),
                        DATABASE_IDENTITY.SERVER.ne(SERVER_NAME)));
    }

    /** Whether that provider's webhook gap is open, or may open when operators adopt the database. Runs one query. */
    public static boolean mayHaveLostWebhooks(DSLContext sql, String provider) {
        return sql.fetchValue(DSL.or(
                hasUnacceptedWebhookLoss(DSL.val(provider)),
                DSL.exists(DSL.selectOne()
                        .from(DATABASE_IDENTITY)
                        .where(DATABASE_IDENTITY.UNADOPTED.isTrue().or(DATABASE_IDENTITY.SERVER.ne(SERVER_NAME))))));
    }

    /** Reads what may be lost about this payment, and checks that the database still has this process's latest commits. Takes no lock. */
    public static LostCommits read(DSLContext sql, PaymentsRecord payment) {
        Witnesses witnesses = Transactions.of(sql).witnesses();
        Field<Boolean> isIntact = DATABASE_IDENTITY
                .SERVER
                .eq(SERVER_NAME)
                .and(witnesses.noCommitIsLost())
                .as("intact");
        Record row = sql.select(
                        isIntact,
                        SERVER_START,
                        DATABASE_IDENTITY.UNADOPTED,
                        DATABASE_IDENTITY.EPOCH,
                        DATABASE_IDENTITY.EPOCH_BEFORE_LOSS,
                        DATABASE_IDENTITY.LOST_FROM,
                        DATABASE_IDENTITY.LOST_UNTIL,
                        DATABASE_IDENTITY.CANCELS_LOST_UNTIL,
                        DATABASE_IDENTITY.DOUBT_UNTIL)
                .from(DATABASE_IDENTITY)
                .where(DATABASE_IDENTITY.ID.eq(1))
                .fetchOne();
        if (row == null) {
            // A new database, which no instance has checked yet.
            return new LostCommits(
                    lossCheck(witnesses, sql.fetchValue(SERVER_START)),
                    false,
                    0,
                    0,
                    0,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);
        }
        boolean awaitsAdoption = row.get(DATABASE_IDENTITY.UNADOPTED);
        Instant lostUntil = row.get(DATABASE_IDENTITY.LOST_UNTIL);
        ClosedWebhookGapsRecord closedGap = lostUntil == null
                ? null
                : sql.fetchOne(CLOSED_WEBHOOK_GAPS, CLOSED_WEBHOOK_GAPS.PROVIDER.eq(payment.getProvider()));
        return new LostCommits(
                awaitsAdoption || !row.get(isIntact) ? LossCheck.FAILED : lossCheck(witnesses, row.get(SERVER_START)),
                awaitsAdoption,
                row.get(DATABASE_IDENTITY.EPOCH),
                row.get(DATABASE_IDENTITY.EPOCH_BEFORE_LOSS),
                closedGap == null ? 0 : closedGap.getClosedEpoch(),
                closedGap == null ? null : closedGap.getClosedAt(),
                row.get(DATABASE_IDENTITY.LOST_FROM),
                lostUntil,
                row.get(DATABASE_IDENTITY.CANCELS_LOST_UNTIL),
                row.get(DATABASE_IDENTITY.DOUBT_UNTIL),
                payment.getIdCorrectedAt());
    }

    /** What {@link #read} would return for another payment at the same provider. */
    public LostCommits forPaymentAtSameProvider(PaymentsRecord payment) {
        return new LostCommits(
                check,
                awaitsAdoption,
                epoch,
                epochBeforeLoss,
                webhookGapClosedEpoch,
                webhookGapClosedAt,
                lostFrom,
                lostUntil,
                cancelsLostUntil,
                doubtUntil,
                payment.getIdCorrectedAt());
    }

    /** Whether commits are lost, and operators have not yet vouched that the callers have repeated their requests. */
    public boolean mayLackRefunds() {
        return check.mayLackCommits() || (lostUntil != null && epoch > webhookGapClosedEpoch);
    }

    // This instance may send only during a short lease that starts with each check of the database for lost commits.
    private static LossCheck lossCheck(Witnesses witnesses, long serverStart) {
        if (witnesses.hasUncheckedRestart(serverStart)) {
            return LossCheck.RESTARTED;
        }
        return witnesses.maySendAndCancel() ? LossCheck.PASSED : LossCheck.OVERDUE;
    }

    /**
     * How far this refund's records can be trusted after the possible loss. {@code keySentAt}: when the idempotency key that its next send
     * will use was first sent, by our records; null if it never was.
     */
    public DatabaseTrust trust(RefundJobsRecord job, Supplier<@Nullable Instant> keySentAt, Instant now) {
        // Until an operator adopts this database, instances that still use the old database server may be sending, so
        // the doubt lasts to now.
        FailoverDoubt doubt = awaitsAdoption ? new FailoverDoubt(lostFrom, now, true, true) : findDoubt(job);
        if (lostUntil == null) {
            return new DatabaseTrust(check, false, doubt, null, null);
        }
        DatabaseTrust.LostKeys keys = null;
        Instant firstSentAt = job.getFirstSentAt();
        if (firstSentAt != null && (doubt != null || job.getDoubtClearedEpoch() > 0)) {
            // An earlier failover may have lost sends from before lostFrom, so assume that the key is as old as the
            // refund's first send.
            boolean hasEarlierLoss = epoch > 1 || awaitsAdoption;
            keys = new DatabaseTrust.LostKeys(
                    lostFrom, lostUntil, firstSentAt, hasEarlierLoss ? firstSentAt : keySentAt.get());
        }
        boolean mayRepeatLostRequest = job.getCreatedAt().isBefore(doubtUntil) && !wasAcceptedBeforeLoss(job);
        // While the webhook gap of an earlier loss is still open, the refunds that wait for that gap must go on
        // waiting.
        Instant from = lostFrom != null && webhookGapClosedEpoch >= epochBeforeLoss ? lostFrom : Instant.EPOCH;
        var loss = new DatabaseTrust.Loss(from, lostUntil, mayRepeatLostRequest);
        return new DatabaseTrust(check, epoch > webhookGapClosedEpoch, doubt, keys, loss);
    }

    // Null unless a send of the refund may be lost. That includes a refund that was accepted after the loss, because it
    // may repeat a request that was lost together with its send, and every line of a batch that was uploaded before the
    // loss.
    private @Nullable FailoverDoubt findDoubt(RefundJobsRecord job) {
        if (lostUntil == null || epoch <= job.getDoubtClearedEpoch()) {
            return null;
        }
        boolean wasUploadedBeforeLoss =
                job.getUploadedAt() != null && job.getUploadedAt().isBefore(lostUntil);
        if (!wasUploadedBeforeLoss && !job.getCreatedAt().isBefore(doubtUntil)) {
            return null;
        }
        return new FailoverDoubt(
                lostFrom,
                lostUntil,
                (wasAcceptedBeforeLoss(job) || mayLostSendHaveUsedOldPaymentId()) && !job.getCancelRequested(),
                !wasRequestedAfterCallersRepeats(job));
    }

    // The operators who close the webhook gap vouch that the callers have repeated their lost requests. A batch's line
    // was requested by its upload, however late it is accepted.
    private boolean wasRequestedAfterCallersRepeats(RefundJobsRecord job) {
        Instant closedAt = webhookGapClosedAt;
        return closedAt != null
                && webhookGapClosedEpoch >= epoch
                && Stream.of(job.getCreatedAt(), job.getUploadedAt(), job.getFirstAskedAt())
                        .filter(Objects::nonNull)
                        .allMatch(closedAt::isBefore);
    }

    // Example: a send whose record is lost has refunded payment pi_12, and the caller then corrects the payment's id to
    // pi_21. Asking the provider about pi_21 does not find that refund.
    private boolean mayLostSendHaveUsedOldPaymentId() {
        return paymentIdCorrectedAt != null && (lostFrom == null || paymentIdCorrectedAt.isAfter(lostFrom));
    }

    private boolean wasAcceptedBeforeLoss(RefundJobsRecord job) {
        return job.getCreatedAt().isBefore(cancelsLostUntil);
    }
}
