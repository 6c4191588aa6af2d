package dev.refundfence.engine.trust;

import static dev.refundfence.engine.schema.Tables.CLOSED_WEBHOOK_GAPS;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.trust.rules.DatabaseTrust;
import dev.refundfence.engine.trust.rules.DatabaseTrust.LossCheck;
import dev.refundfence.engine.trust.rules.FailoverDoubt;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.function.Supplier;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Which commits a database failover or restore may have lost; {@link #trust} derives what that means for one refund. Sends stop until an
 * operator <em>adopts</em> the database, that is accepts it despite the loss, and {@code epoch} counts those adoptions. A refund is <em>in
 * doubt</em> while the provider may have got a send of it whose record is lost. The schema's comments on {@code database_identity} and
 * {@code closed_webhook_gaps} explain the other fields; see also docs/explanation/failover.md.
 *
 * @param paymentIdCorrectedAt when the provider's id of the refund's payment was last corrected; null if never
 */
public record LostCommits(
        LossCheck check,
        boolean awaitsAdoption,
        long epoch,
        long epochBeforeLoss,
        long webhookGapClosedEpoch,

        @Nullable Instant lostFrom,
        @Nullable Instant lostUntil,
        @Nullable Instant cancelsLostUntil,
        @Nullable Instant doubtUntil,
        @Nullable Instant paymentIdCorrectedAt) {

    /** The columns that {@link #fromRow} reads. Their SQL parameters are {@link Witnesses#noCommitLostParameters}. */
    public static final String COLUMNS =
            "(i.unadopted OR i.server <> " + Witnesses.SERVER_NAME_SQL + " OR NOT " + Witnesses.NO_COMMIT_LOST_SQL
                    + ") AS database_changed, " + Witnesses.SERVER_START_SQL
                    + " AS server_start, i.unadopted, i.epoch, i.epoch_before_loss, g.closed_epoch,"
                    + " i.lost_from, i.lost_until, i.cancels_lost_until, i.doubt_until, p.id_corrected_at,\n";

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
                        DATABASE_IDENTITY.SERVER.ne(DSL.field(Witnesses.SERVER_NAME_SQL, String.class))));
    }

    public static LostCommits fromRow(ResultSet row, Witnesses witnesses) throws SQLException {
        return new LostCommits(
                readLossCheck(row, witnesses),
                row.getBoolean("unadopted"),
                row.getLong("epoch"),
                row.getLong("epoch_before_loss"),
                row.getLong("closed_epoch"),
                DatabaseClock.timeOrNull(row, "lost_from"),
                DatabaseClock.timeOrNull(row, "lost_until"),
                DatabaseClock.timeOrNull(row, "cancels_lost_until"),
                DatabaseClock.timeOrNull(row, "doubt_until"),
                DatabaseClock.timeOrNull(row, "id_corrected_at"));
    }

    // This instance may send only during a short lease that starts with each check of the database for lost commits.
    // The lease is tested after the query has read the database's time, so if the test passes, the time that is
    // recorded for the send lies within the lease.
    private static LossCheck readLossCheck(ResultSet row, Witnesses witnesses) throws SQLException {
        if (row.getBoolean("database_changed")) {
            return LossCheck.FAILED;
        }
        if (witnesses.hasUncheckedRestart(row.getLong("server_start"))) {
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
        FailoverDoubt doubt = awaitsAdoption ? new FailoverDoubt(lostFrom, now, true) : findDoubt(job);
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
                (wasAcceptedBeforeLoss(job) || mayLostSendHaveUsedOldPaymentId()) && !job.getCancelRequested());
    }

    // Example: a send whose record is lost has refunded payment pi_12, and the caller then corrects the payment's id to
    // pi_21. Asking the provider about pi_21 does not find that refund.
    private boolean mayLostSendHaveUsedOldPaymentId() {
        return paymentIdCorrectedAt != null && (lostFrom == null || paymentIdCorrectedAt.isAfter(lostFrom));
    }

    private boolean wasAcceptedBeforeLoss(RefundJobsRecord job) {
        return job.getCreatedAt().isBefore(cancelsLostUntil);
    }

    /** Records that no send of the refund was lost in any failover so far. The row must be locked, and updated afterwards. */
    public void markNoSendLost(RefundJobsRecord job) {
        job.setDoubtClearedEpoch(epoch);
    }
}
