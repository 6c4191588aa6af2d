package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.DISMISSED_ORPHANS;
import static dev.refundfence.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.schema.tables.ProviderObservations;
import dev.refundfence.store.database.DatabaseClock;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/** Evidence that belongs to no refund of ours and that nothing has explained. */
public final class Orphans {
    private static final ProviderObservations SAME = PROVIDER_OBSERVATIONS.as("same_refund");

    // Somebody else's refund that moved no money in the end.
    private static final Condition CAME_TO_NOTHING =
            SAME.KIND.eq("event").and(SAME.PROVIDER_KEY.isNull()).and(SAME.STATUS_WORD.in("failed", "canceled"));

    /** Of a row of {@code provider_observations}. What explains one report of a provider's refund explains all of them. */
    public static final Condition IS_OPEN = PROVIDER_OBSERVATIONS
            .JOB_ID
            .isNull()
            .andNotExists(DSL.selectOne()
                    .from(OBSERVATION_MATCHES)
                    .where(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)))
            .andNot(isDismissed(PROVIDER_OBSERVATIONS))
            .andNotExists(DSL.selectOne()
                    .from(SAME)
                    .where(SAME.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                    .and(SAME.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                    .and(SAME.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                    .and(CAME_TO_NOTHING.or(isDismissed(SAME))));

    private Orphans() {}

    public static int dismiss(DSLContext sql, List<Long> ids, String operator, String reason) {
        return sql.insertInto(
                        DISMISSED_ORPHANS,
                        DISMISSED_ORPHANS.OBSERVATION_ID,
                        DISMISSED_ORPHANS.DISMISSED_BY,
                        DISMISSED_ORPHANS.REASON,
                        DISMISSED_ORPHANS.AT)
                .select(DSL.select(PROVIDER_OBSERVATIONS.ID, DSL.val(operator), DSL.val(reason), DatabaseClock.NOW)
                        .from(PROVIDER_OBSERVATIONS)
                        .where(PROVIDER_OBSERVATIONS.ID.in(ids))
                        .and(IS_OPEN))
                .execute();
    }

    private static Condition isDismissed(ProviderObservations observation) {
        return DSL.exists(
                DSL.selectOne().from(DISMISSED_ORPHANS).where(DISMISSED_ORPHANS.OBSERVATION_ID.eq(observation.ID)));
    }
}
