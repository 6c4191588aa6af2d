package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.payment.Origin;
import dev.refundfence.store.payment.Outflows;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record3;
import org.jooq.Records;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;

/**
 * Matches orphans to refunds that have become known since, by our key or by the provider's id. An orphan was never
 * compared with a refund, so it counts only as a hint and causes a look-up. Thread-safe.
 */
public final class OrphanMatcher {

    private final Transactions transactions;
    private final AtomicLong scannedUpTo = new AtomicLong();

    public OrphanMatcher(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Matches at most {@code limit} orphans and returns how many. Each call scans the next range of ids, because orphans grow without limit
     * where other systems refund through the same account.
     */
    public int matchNext(int limit) {
        IdRange range = transactions.read(sql -> IdRange.after(sql, scannedUpTo.get()));
        List<Match> found = transactions.read(sql -> findMatches(sql, range, limit));
        if (found.size() < limit) {
            scannedUpTo.set(range.isLast() ? 0 : range.to());
        }
        return (int) found.stream().filter(this::store).count();
    }

    private record Match(long observationId, long jobId, String byWhat) {}

    /** The observations without a refund whose ids are above {@code from} and at most {@code to}. */
    private record IdRange(long from, long to) {

        private static final int LENGTH = 10_000;

        static IdRange after(DSLContext sql, long from) {
            Long to = sql.select(PROVIDER_OBSERVATIONS.ID)
                    .from(PROVIDER_OBSERVATIONS)
                    .where(PROVIDER_OBSERVATIONS.JOB_ID.isNull())
                    .and(PROVIDER_OBSERVATIONS.ID.gt(from))
                    .orderBy(PROVIDER_OBSERVATIONS.ID)
                    .offset(LENGTH - 1)
                    .limit(1)
                    .fetchOne(PROVIDER_OBSERVATIONS.ID);
            return new IdRange(from, to == null ? Long.MAX_VALUE : to);
        }

        boolean isLast() {
            return to == Long.MAX_VALUE;
        }

        private Condition condition() {
            return PROVIDER_OBSERVATIONS
                    .JOB_ID
                    .isNull()
                    .and(PROVIDER_OBSERVATIONS.ID.gt(from))
                    .and(PROVIDER_OBSERVATIONS.ID.le(to));
        }
    }

    /** At most {@code limit} new matches in that range, the oldest first. */
    private static List<Match> findMatches(DSLContext sql, IdRange range, int limit) {
        Condition byKey = REFUND_JOBS.PROVIDER_KEY.eq(PROVIDER_OBSERVATIONS.PROVIDER_KEY);
        Condition byId = REFUND_JOBS.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID);
        // UNION instead of OR, so that each half uses its own index. An orphan that names a key is never matched by id.
        return sql.fetch(matched(range, byKey, "provider_key")
                        .union(matched(
                                range, byId.and(PROVIDER_OBSERVATIONS.PROVIDER_KEY.isNull()), "provider_refund_id"))
                        .orderBy(1)
                        .limit(limit))
                .map(Records.mapping(Match::new));
    }

    private static SelectConditionStep<Record3<Long, Long, String>> matched(
            IdRange range, Condition same, String byWhat) {
        return DSL.select(PROVIDER_OBSERVATIONS.ID, REFUND_JOBS.ID, DSL.inline(byWhat))
                .from(PROVIDER_OBSERVATIONS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                .and(same)
                .leftAntiJoin(OBSERVATION_MATCHES)
                .on(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .where(range.condition());
    }

    /** Returns false if another instance stored the match first. */
    private boolean store(Match match) {
        try {
            return transactions.write(sql -> {
                LockedRefund refund = LockedRefund.lock(sql, match.jobId());
                store(refund, List.of(match.observationId()), match.byWhat());
                if (refund.state().isClosed()) {
                    lookUpOutflow(refund, refund.history().observation(match.observationId()));
                }
                return true;
            });
        } catch (DuplicateKeyException alreadyMatched) {
            return false;
        }
    }

    /** A closed refund is never claimed, so only a look-up of the outflow can show that the outflow pays it. */
    private static void lookUpOutflow(LockedRefund refund, Observation orphan) {
        String id = orphan.providerRefundId();
        if (id == null) {
            return;
        }
        RefundJobsRecord job = refund.row;
        OutflowsRecord outflow = Outflows.findRefund(refund.sql, job.getProvider(), job.getProviderAccount(), id);
        if (outflow == null || !job.getId().equals(outflow.getJobId())) {
            var origin = new Origin(
                    job.getProvider(),
                    job.getProviderAccount(),
                    Outflow.Source.of(orphan.kind()),
                    Origin.Grade.HINT,
                    true);
            var changed = new ReportedRefund(id, List.of(), null, ReportedRefund.Status.UNKNOWN);
            EvidenceRule.count(refund.sql, refund, changed, origin, changed.outcome());
        }
    }

    /** Matches the orphans that name this provider id to a refund whose history has not been read yet. */
    static void matchAll(LockedRefund refund, String providerRefundId) {
        List<Long> orphans = refund.sql
                .select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .leftAntiJoin(OBSERVATION_MATCHES)
                .on(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .where(PROVIDER_OBSERVATIONS.PROVIDER.eq(refund.row.getProvider()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(refund.row.getProviderAccount()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(providerRefundId))
                .and(PROVIDER_OBSERVATIONS.JOB_ID.isNull())
                .fetch(PROVIDER_OBSERVATIONS.ID);
        store(refund, orphans, "provider_refund_id");
    }

    // All matches are inserted first, because the refund's history is read only once.
    private static void store(LockedRefund refund, List<Long> observationIds, String byWhat) {
        for (long id : observationIds) {
            refund.sql
                    .insertInto(OBSERVATION_MATCHES)
                    .set(OBSERVATION_MATCHES.OBSERVATION_ID, id)
                    .set(OBSERVATION_MATCHES.JOB_ID, refund.row.getId())
                    .set(OBSERVATION_MATCHES.BY_WHAT, byWhat)
                    .set(OBSERVATION_MATCHES.AT, DatabaseClock.NOW)
                    .execute();
        }
        observationIds.forEach(
                id -> EvidenceRule.arrived(refund, refund.history().observation(id)));
    }
}
