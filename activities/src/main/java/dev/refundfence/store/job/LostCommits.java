package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Doubt;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.Witnesses;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * What the database may have lost, as each {@link RefundHistory} reads it from {@code database_identity}. That table explains the times.
 *
 * @param changed whether this is another server or lacks a witness, or that was noticed and no operator has adopted it yet
 * @param unadopted whether that was noticed and recorded
 * @param restarted whether the server has restarted, and another instance may be about to miss a witness
 */
public record LostCommits(
        boolean changed,
        boolean unadopted,
        long epoch,
        boolean restarted,
        @Nullable Instant lostFrom,
        @Nullable Instant lostUntil,
        @Nullable Instant oldBefore,
        @Nullable Instant doubtUntil) {

    /** Takes {@link Witnesses#values}. */
    static final String COLUMNS = "(i.unadopted OR i.server <> " + Witnesses.SERVER + " OR NOT " + Witnesses.ARE_PRESENT
            + ") AS database_changed, " + Witnesses.SERVER_START
            + " AS server_start, i.unadopted, i.epoch, i.lost_from, i.lost_until, i.old_before, i.doubt_until,\n";

    /** The refunds that have a {@link #doubt} from the last adoption. */
    static final Condition IS_IN_DOUBT = DSL.exists(DSL.selectOne()
            .from(DATABASE_IDENTITY)
            .where(DATABASE_IDENTITY.EPOCH.gt(REFUND_JOBS.CLEARED_EPOCH))
            .and(DATABASE_IDENTITY.DOUBT_UNTIL.gt(REFUND_JOBS.CREATED_AT)));

    static LostCommits of(ResultSet row, Witnesses witnesses) throws SQLException {
        return new LostCommits(
                row.getBoolean("database_changed"),
                row.getBoolean("unadopted"),
                row.getLong("epoch"),
                witnesses.awaitsChecks(row.getLong("server_start")),
                RefundHistory.timeOrNull(row, "lost_from"),
                RefundHistory.timeOrNull(row, "lost_until"),
                RefundHistory.timeOrNull(row, "old_before"),
                RefundHistory.timeOrNull(row, "doubt_until"));
    }

    /** Whether the tables may lack a send that no adoption has accounted for. */
    public boolean mayBeBehind() {
        return changed || restarted;
    }

    /**
     * Null if nothing about this refund can have been lost. A refund that was accepted afterwards is in doubt too: it may be the repeated
     * request for one that was lost together with its send.
     */
    @Nullable
    Doubt doubt(RefundJobsRecord job, Instant now) {
        if (unadopted) {
            // The old server may still be sending.
            return new Doubt(lostFrom, now, true);
        }
        return lostUntil != null
                        && epoch > job.getClearedEpoch()
                        && job.getCreatedAt().isBefore(doubtUntil)
                ? new Doubt(lostFrom, lostUntil, job.getCreatedAt().isBefore(oldBefore) && !job.getCancelRequested())
                : null;
    }

    /**
     * Whether the provider may have forgotten a key under which a lost send has paid this refund, and no read of the payment would show that.
     *
     * <p>For example, Adyen refuses 45.00 for a low balance on day 0, and pays it on day 1 under the {@linkplain KeyRenewal next key}. A
     * restore loses that send. A send of the same key on day 9 would be the first in our records, but Adyen would pay again. Any number of
     * renewals may be lost, so no key of the refund counts as younger than the loss, even after operators have ended the {@link #doubt}.
     *
     * @param keySentAt the first recorded send under the key that the next send would carry; null if there is none
     */
    boolean mayLostKeyHaveExpired(
            RefundJobsRecord job, @Nullable Instant keySentAt, ProviderContract contract, Instant now) {
        Instant firstSentAt = job.getFirstSentAt();
        boolean wasInDoubt = job.getClearedEpoch() > 0 || doubt(job, now) != null;
        if (contract.showsOutflows() || !wasInDoubt || firstSentAt == null || lostUntil == null) {
            return false;
        }
        if (lostFrom != null && firstSentAt.isBefore(lostFrom.plus(contract.resendWindow()))) {
            // lostFrom may not cover an earlier loss, whose keys can be as old as the refund's first send.
            boolean hasEarlierLoss = epoch > 1 || unadopted;
            Instant sentAt = hasEarlierLoss ? firstSentAt : keySentAt;
            Instant oldestKey = sentAt != null && sentAt.isBefore(lostFrom) ? sentAt : lostFrom;
            return !now.isBefore(oldestKey.plus(contract.resendWindow()));
        }
        // A first send after the lost keys had expired relied on the operators' check, and not on any key.
        return firstSentAt.isBefore(lostUntil) && !now.isBefore(firstSentAt.plus(contract.resendWindow()));
    }

    /** Ends the refund's doubt. The row must be locked, and updated afterwards. */
    public void clear(RefundJobsRecord job) {
        job.setClearedEpoch(epoch);
    }
}
