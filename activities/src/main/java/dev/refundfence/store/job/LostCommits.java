package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.CLOSED_GAPS;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.rules.DatabaseTrust;
import dev.refundfence.rules.DatabaseTrust.Check;
import dev.refundfence.rules.Doubt;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.Witnesses;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of {@code database_identity} and {@code closed_gaps} into a refund's {@link DatabaseTrust}. Those tables explain the
 * fields. Each {@link RefundHistory} reads them.
 *
 * @param idCorrectedAt that column of the refund's payment
 */
public record LostCommits(
        Check check,
        boolean unadopted,
        long epoch,
        long closedEpoch,

        @Nullable Instant lostFrom,
        @Nullable Instant lostUntil,
        @Nullable Instant oldBefore,
        @Nullable Instant doubtUntil,
        @Nullable Instant idCorrectedAt) {

    /** Takes {@link Witnesses#values}. */
    static final String COLUMNS = "(i.unadopted OR i.server <> " + Witnesses.SERVER + " OR NOT " + Witnesses.ARE_PRESENT
            + ") AS database_changed, " + Witnesses.SERVER_START
            + " AS server_start, i.unadopted, i.epoch, g.closed_epoch,"
            + " i.lost_from, i.lost_until, i.old_before, i.doubt_until, p.id_corrected_at,\n";

    /** The refunds whose send may be among the commits that the last adoption has given up. */
    static final Condition IS_IN_DOUBT = DSL.exists(DSL.selectOne()
            .from(DATABASE_IDENTITY)
            .where(DATABASE_IDENTITY.EPOCH.gt(REFUND_JOBS.CLEARED_EPOCH))
            .and(DATABASE_IDENTITY
                    .DOUBT_UNTIL
                    .gt(REFUND_JOBS.CREATED_AT)
                    .or(DATABASE_IDENTITY.LOST_UNTIL.gt(REFUND_JOBS.UPLOADED_AT))));

    /** Whether that provider's webhook gap is open. */
    public static Condition hasWebhookGap(Field<String> provider) {
        Field<Long> closed = DSL.field(
                DSL.select(CLOSED_GAPS.CLOSED_EPOCH).from(CLOSED_GAPS).where(CLOSED_GAPS.PROVIDER.eq(provider)));
        return DSL.exists(DSL.selectOne()
                .from(DATABASE_IDENTITY)
                .where(
                        DATABASE_IDENTITY.LOST_UNTIL.isNotNull(),
                        DATABASE_IDENTITY.EPOCH.gt(DSL.coalesce(closed, DSL.inline(0L)))));
    }

    /** Whether a request that arrives at this time may repeat one that the database has lost. Takes one statement. */
    public static boolean mayHaveLostRequest(DSLContext sql, Instant now) {
        return sql.fetchExists(
                DATABASE_IDENTITY,
                DSL.or(
                        DATABASE_IDENTITY.UNADOPTED.isTrue(),
                        DATABASE_IDENTITY.DOUBT_UNTIL.gt(now),
                        DATABASE_IDENTITY.SERVER.ne(DSL.field(Witnesses.SERVER, String.class))));
    }

    static LostCommits of(ResultSet row, Witnesses witnesses) throws SQLException {
        return new LostCommits(
                check(row, witnesses),
                row.getBoolean("unadopted"),
                row.getLong("epoch"),
                row.getLong("closed_epoch"),
                RefundHistory.timeOrNull(row, "lost_from"),
                RefundHistory.timeOrNull(row, "lost_until"),
                RefundHistory.timeOrNull(row, "old_before"),
                RefundHistory.timeOrNull(row, "doubt_until"),
                RefundHistory.timeOrNull(row, "id_corrected_at"));
    }

    // The lease is asked after the statement has read the time, so a send that is dated by that time began within the
    // lease.
    private static Check check(ResultSet row, Witnesses witnesses) throws SQLException {
        if (row.getBoolean("database_changed")) {
            return Check.FAILED;
        }
        if (witnesses.awaitsChecks(row.getLong("server_start"))) {
            return Check.RESTARTED;
        }
        return witnesses.holdsLease() ? Check.PASSED : Check.OVERDUE;
    }

    /** {@code keySentAt}: the first recorded send under the key that the next send would carry, or null. */
    DatabaseTrust trust(RefundJobsRecord job, Supplier<@Nullable Instant> keySentAt, Instant now) {
        // The old server may still be sending until this one is adopted.
        Doubt doubt = unadopted ? new Doubt(lostFrom, now, true) : doubt(job);
        if (lostUntil == null) {
            return new DatabaseTrust(check, false, doubt, null, null);
        }
        DatabaseTrust.LostKeys keys = null;
        Instant firstSentAt = job.getFirstSentAt();
        if (firstSentAt != null && (doubt != null || job.getClearedEpoch() > 0)) {
            // lostFrom may not cover an earlier loss, whose keys can be as old as the refund's first send.
            boolean hasEarlierLoss = epoch > 1 || unadopted;
            keys = new DatabaseTrust.LostKeys(
                    lostFrom, lostUntil, firstSentAt, hasEarlierLoss ? firstSentAt : keySentAt.get());
        }
        boolean mayRepeat = job.getCreatedAt().isBefore(doubtUntil) && !wasAcceptedBeforeLoss(job);
        return new DatabaseTrust(
                check,
                epoch > closedEpoch,
                doubt,
                keys,
                mayRepeat ? Objects.requireNonNullElse(lostFrom, Instant.EPOCH) : null);
    }

    // A refund that was accepted after the loss is in doubt too: its request may have been lost together with its send.
    // So is a line of a batch that is older than the loss, however long that batch has been paused since.
    private @Nullable Doubt doubt(RefundJobsRecord job) {
        if (lostUntil == null || epoch <= job.getClearedEpoch()) {
            return null;
        }
        boolean isOfOldBatch =
                job.getUploadedAt() != null && job.getUploadedAt().isBefore(lostUntil);
        if (!isOfOldBatch && !job.getCreatedAt().isBefore(doubtUntil)) {
            return null;
        }
        return new Doubt(lostFrom, lostUntil, (wasAcceptedBeforeLoss(job) || mayHaveUsedAnotherId()) && !job.getCancelRequested());
    }

    // Example: a lost send has paid pi_12, and the caller then corrects the id to pi_21. No look-up there finds it.
    private boolean mayHaveUsedAnotherId() {
        return idCorrectedAt != null && (lostFrom == null || idCorrectedAt.isAfter(lostFrom));
    }

    private boolean wasAcceptedBeforeLoss(RefundJobsRecord job) {
        return job.getCreatedAt().isBefore(oldBefore);
    }

    /** Undoes {@link #clear} after a correction of the payment's id, because a lost send was looked for only under the old id. */
    public static void doubtAgain(LockedRefund refund) {
        if (refund.row.getClearedEpoch() > 0) {
            refund.row.setClearedEpoch(0L);
            refund.update();
        }
    }

    /** Ends the refund's doubt. The row must be locked, and updated afterwards. */
    public void clear(RefundJobsRecord job) {
        job.setClearedEpoch(epoch);
    }
}
