package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.LockedRefund;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record3;
import org.jooq.Records;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;

/**
 * The refund of what was told before anybody knew whose it was. What it means was never judged, for there was no order to judge it by:
 * it stays a hint, and the next look-up tells.
 */
public record OrphanMatcher(long observationId, long jobId, String byWhat) {

    /** The observations of nobody's refund whose ids follow {@code from}, up to {@code to}. */
    public record Part(long from, long to) {

        private static final int LENGTH = 10_000;

        public static Part after(DSLContext sql, long from) {
            Long to = sql.select(PROVIDER_OBSERVATIONS.ID)
                    .from(PROVIDER_OBSERVATIONS)
                    .where(PROVIDER_OBSERVATIONS.JOB_ID.isNull())
                    .and(PROVIDER_OBSERVATIONS.ID.gt(from))
                    .orderBy(PROVIDER_OBSERVATIONS.ID)
                    .offset(LENGTH - 1)
                    .limit(1)
                    .fetchOne(PROVIDER_OBSERVATIONS.ID);
            return new Part(from, to == null ? Long.MAX_VALUE : to);
        }

        public boolean isLast() {
            return to == Long.MAX_VALUE;
        }

        private Condition holds() {
            return PROVIDER_OBSERVATIONS
                    .JOB_ID
                    .isNull()
                    .and(PROVIDER_OBSERVATIONS.ID.gt(from))
                    .and(PROVIDER_OBSERVATIONS.ID.le(to));
        }
    }

    /** At most {@code limit} of that part that nobody stored yet, the oldest first. */
    public static List<OrphanMatcher> found(DSLContext sql, Part part, int limit) {
        Condition byKey = REFUND_JOBS.PROVIDER_KEY.eq(PROVIDER_OBSERVATIONS.PROVIDER_KEY);
        Condition byId = REFUND_JOBS.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID);
        // Two questions and not one with OR, so that each is answered from its own index. One that names another's key
        // is not ours by the id.
        return sql.fetch(matched(part, byKey, "provider_key")
                        .union(matched(
                                part, byId.and(PROVIDER_OBSERVATIONS.PROVIDER_KEY.isNull()), "provider_refund_id"))
                        .orderBy(1)
                        .limit(limit))
                .map(Records.mapping(OrphanMatcher::new));
    }

    private static SelectConditionStep<Record3<Long, Long, String>> matched(Part part, Condition same, String byWhat) {
        return DSL.select(PROVIDER_OBSERVATIONS.ID, REFUND_JOBS.ID, DSL.inline(byWhat))
                .from(PROVIDER_OBSERVATIONS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                .and(same)
                .leftAntiJoin(OBSERVATION_MATCHES)
                .on(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .where(part.holds());
    }

    /** Whether it was stored by this call; false if another instance was faster. */
    public boolean isStored(Transactions transactions) {
        try {
            return transactions.write(sql -> {
                LockedRefund refund = LockedRefund.lock(sql, jobId);
                sql.insertInto(OBSERVATION_MATCHES)
                        .set(OBSERVATION_MATCHES.OBSERVATION_ID, observationId)
                        .set(OBSERVATION_MATCHES.JOB_ID, jobId)
                        .set(OBSERVATION_MATCHES.BY_WHAT, byWhat)
                        .set(OBSERVATION_MATCHES.AT, DatabaseClock.NOW)
                        .execute();
                EvidenceRule.arrived(refund, refund.history().observation(observationId));
                return true;
            });
        } catch (DuplicateKeyException faster) {
            return false;
        }
    }
}
