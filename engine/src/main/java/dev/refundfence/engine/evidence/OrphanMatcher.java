package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Matches orphans to refunds that have become known since the orphans arrived. An <em>orphan</em> is a provider report that matched no
 * refund on arrival. It is matched by idempotency key or by provider refund ID.
 *
 * <p>An orphan was never compared with the refund's request, so it cannot determine the refund's outcome. It only triggers a lookup.
 */
public final class OrphanMatcher {

    // An orphan that has an idempotency key is never matched by the provider's refund ID.
    private static final Field<Long> MATCHING_JOB_ID = DSL.when(
                    PROVIDER_OBSERVATIONS.PROVIDER_KEY.isNull(),
                    jobIdWhere(REFUND_JOBS.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)))
            .otherwise(jobIdWhere(REFUND_JOBS
                    .PROVIDER_KEY
                    .eq(PROVIDER_OBSERVATIONS.PROVIDER_KEY)
                    .andNot(isOfAnotherSeller())));

    private static final Condition IS_NEW_MATCH = MATCHING_JOB_ID
            .isNotNull()
            .andNotExists(DSL.selectOne()
                    .from(OBSERVATION_MATCHES)
                    .where(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)));

    private final Transactions transactions;
    private final RollingScan cyclingScan = newScanFromNewest();

    public OrphanMatcher(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Matches a limited number of orphans and returns how many were matched.
     *
     * <p>Orphans accumulate without limit if other systems refund through the same account. So each call examines two groups: the newest
     * orphans, which are the most likely to match, and the next part of a scan that cycles through all orphans. It matches at most
     * {@code limit} from each group.
     */
    public int matchNext(int limit) {
        List<Candidate> found = transactions.read(tx -> {
            List<Long> ids = Stream.of(newScanFromNewest(), cyclingScan)
                    .flatMap(scan -> scan.next(tx, IS_NEW_MATCH, limit).stream())
                    .map(row -> row.get(PROVIDER_OBSERVATIONS.ID))
                    .toList();
            return tx.select(PROVIDER_OBSERVATIONS.ID, MATCHING_JOB_ID)
                    .from(PROVIDER_OBSERVATIONS)
                    .where(PROVIDER_OBSERVATIONS.ID.in(ids), IS_NEW_MATCH)
                    .orderBy(PROVIDER_OBSERVATIONS.ID)
                    .fetch(Records.mapping(Candidate::new));
        });
        return (int) found.stream().filter(this::tryStoreMatch).count();
    }

    private record Candidate(long observationId, long jobId) {}

    private static RollingScan newScanFromNewest() {
        return new RollingScan(
                PROVIDER_OBSERVATIONS.forceIndex("ix_provider_observations_job"),
                PROVIDER_OBSERVATIONS.JOB_ID.isNull(),
                List.of(PROVIDER_OBSERVATIONS.ID.desc()));
    }

    /** Whether the orphan's payment has a different seller than the refund's payment. A seller can copy any key into its own refunds. */
    private static Condition isOfAnotherSeller() {
        var theirs = PAYMENTS.as("theirs");
        return DSL.exists(DSL.selectOne()
                .from(OUTFLOWS)
                .join(theirs)
                .on(theirs.CALLER.eq(OUTFLOWS.CALLER), theirs.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID))
                .crossJoin(PAYMENTS)
                .where(
                        OUTFLOWS.REFERENCE.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                        OUTFLOWS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                .and(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER))
                .and(PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .and(PAYMENTS.SELLER.isDistinctFrom(theirs.SELLER)));
    }

    private static Field<Long> jobIdWhere(Condition same) {
        return DSL.field(DSL.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                .and(same));
    }

    /** Returns false if another instance stored the match first. */
    private boolean tryStoreMatch(Candidate match) {
        try {
            return transactions.write(tx -> {
                LockedRefund refund = LockedRefund.lock(tx, match.jobId());
                Observation orphan = refund.matchObservation(match.observationId());
                ReconcileTriggers.onNewObservation(refund, orphan);
                if (refund.state().isClosed()) {
                    scheduleOutflowLookup(refund, orphan);
                }
                return true;
            });
        } catch (DuplicateKeyException alreadyMatched) {
            return false;
        }
    }

    /** Schedules a lookup of the provider refund in the orphan, which may have paid {@code refund}. No worker polls a finished refund. */
    private static void scheduleOutflowLookup(LockedRefund refund, Observation orphan) {
        String id = orphan.providerRefundId();
        if (id == null) {
            return;
        }
        Refund job = refund.row();
        OutflowsRecord outflow = Outflows.findRefund(refund.tx, job.provider(), job.providerAccount(), id);
        if (outflow == null || !Objects.equals(outflow.getJobId(), job.id())) {
            Origin origin = refund.payment.origin(orphan.kind(), Origin.Grade.HINT, true);
            var changed = new ReportedRefund(id, List.of(), null, ReportedRefund.Status.UNKNOWN);
            OutflowRecorder.apply(refund.tx, refund, changed, origin, changed.outcome());
        }
    }

    /**
     * Returns the amount of a refund that the provider reported under this idempotency key before we stored any request with that key. This
     * happens if the database lost the request, or if an earlier installation sent it. Returns null if the payment has no such refund, or
     * if that refund failed.
     */
    public static @Nullable Long findUnmatchedRefundMinor(Tx tx, PaymentsRecord payment, ProviderKey key) {
        // Such a refund counts as external money, so an ordinary payment needs no query.
        if (payment.getExternalMinor() == 0) {
            return null;
        }
        return tx.select(OUTFLOWS.AMOUNT_MINOR)
                .from(PROVIDER_OBSERVATIONS)
                .join(OUTFLOWS)
                .on(OUTFLOWS.REFERENCE.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                .where(isOrphanWithKey(payment.getProvider(), payment.getProviderAccount(), key.value()))
                .and(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()))
                .and(OUTFLOWS.JOB_ID.isNull())
                .and(OUTFLOWS.STATE.ne(OutflowState.REVERSED))
                .limit(1)
                .fetchOne(OUTFLOWS.AMOUNT_MINOR);
    }

    /** Matches the orphans with a new refund's idempotency key to that refund, which is then looked up instead of sent. */
    public static void matchByProviderKey(LockedRefund refund) {
        Refund row = refund.row();
        matchAll(refund, isOrphanWithKey(row.provider(), row.providerAccount(), row.providerKey()));
    }

    private static Condition isOrphanWithKey(String provider, String account, String providerKey) {
        return isOrphanOfAccount(provider, account).and(PROVIDER_OBSERVATIONS.PROVIDER_KEY.eq(providerKey));
    }

    private static Condition isOrphanOfAccount(String provider, String account) {
        return DSL.and(
                PROVIDER_OBSERVATIONS.PROVIDER.eq(provider),
                PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(account),
                PROVIDER_OBSERVATIONS.JOB_ID.isNull());
    }

    static void matchByProviderRefundId(LockedRefund refund, String providerRefundId) {
        Refund row = refund.row();
        matchAll(
                refund,
                isOrphanOfAccount(row.provider(), row.providerAccount())
                        .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(providerRefundId)));
    }

    private static void matchAll(LockedRefund refund, Condition which) {
        List<Long> orphans = refund.tx
                .select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .leftAntiJoin(OBSERVATION_MATCHES)
                .on(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .where(which)
                .fetch(PROVIDER_OBSERVATIONS.ID);
        orphans.forEach(id -> ReconcileTriggers.onNewObservation(refund, refund.matchObservation(id)));
    }
}
