package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.DISMISSED_ORPHANS;
import static dev.refundfence.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.schema.tables.ProviderObservations;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.OperatorActions.Kind;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Orphans: evidence that matches none of our refunds or payments and is not yet explained. */
public final class Orphans {
    private static final ProviderObservations SAME = PROVIDER_OBSERVATIONS.as("same_refund");

    // Another system's refund that moved no money in the end.
    private static final Condition MOVED_NO_MONEY =
            SAME.KIND.eq("event").and(SAME.PROVIDER_KEY.isNull()).and(SAME.STATUS_WORD.in("failed", "canceled"));

    /**
     * Selects the open orphans in {@code provider_observations}. Once one observation of a provider's refund is
     * explained, all are.
     */
    public static final Condition IS_OPEN = PROVIDER_OBSERVATIONS
            .JOB_ID
            .isNull()
            .andNotExists(DSL.selectOne()
                    .from(OBSERVATION_MATCHES)
                    .where(OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)))
            .andNot(isDismissed(PROVIDER_OBSERVATIONS))
            .andNotExists(DSL.selectOne()
                    .from(OUTFLOWS)
                    .where(OUTFLOWS.REFERENCE.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                    .and(OUTFLOWS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                    .and(OUTFLOWS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                    .and(OUTFLOWS.SCOPE.isNotNull()))
            .andNotExists(DSL.selectOne()
                    .from(SAME)
                    .where(SAME.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                    .and(SAME.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                    .and(SAME.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                    .and(MOVED_NO_MONEY.or(isDismissed(SAME))));

    private Orphans() {}

    /**
     * A provider's report of a refund that is not ours.
     *
     * @param id the observation
     * @param provider the provider's name
     * @param account the merchant account it belongs to
     * @param kind the value of {@code provider_observations.kind}
     * @param providerKey the merchant reference that it names; null if none
     * @param providerRefundId the provider's id that it names; null if none was understood
     * @param statusWord the provider's status; null if none
     * @param amountMinor what it says was refunded, in minor units; null if it does not say
     * @param currency of that amount; null with it
     * @param receivedAt when it was stored
     * @param payload truncated to {@link Reviews#LONGEST_PAYLOAD} characters
     */
    public record Orphan(
            long id,
            String provider,
            String account,
            String kind,
            @Nullable String providerKey,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            Instant receivedAt,
            String payload) {}

    static List<Orphan> page(DSLContext sql, long after, int limit) {
        return sql.select(
                        PROVIDER_OBSERVATIONS.ID,
                        PROVIDER_OBSERVATIONS.PROVIDER,
                        PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT,
                        PROVIDER_OBSERVATIONS.KIND,
                        PROVIDER_OBSERVATIONS.PROVIDER_KEY,
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
                        PROVIDER_OBSERVATIONS.STATUS_WORD,
                        PROVIDER_OBSERVATIONS.AMOUNT_MINOR,
                        PROVIDER_OBSERVATIONS.CURRENCY,
                        PROVIDER_OBSERVATIONS.RECEIVED_AT,
                        DSL.left(PROVIDER_OBSERVATIONS.PAYLOAD, Reviews.LONGEST_PAYLOAD))
                .from(PROVIDER_OBSERVATIONS)
                .where(IS_OPEN)
                .and(PROVIDER_OBSERVATIONS.ID.gt(after))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .limit(limit)
                .fetch(Records.mapping(Orphan::new));
    }

    static int dismiss(DSLContext sql, List<Long> ids, String operator, String reason) {
        var open = sql.select(
                        PROVIDER_OBSERVATIONS.ID,
                        PROVIDER_OBSERVATIONS.PROVIDER,
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.ID.in(ids), IS_OPEN)
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .fetch();
        int dismissed = 0;
        for (var orphan : open) {
            int inserted = sql.insertInto(DISMISSED_ORPHANS)
                    .set(DISMISSED_ORPHANS.OBSERVATION_ID, orphan.value1())
                    .set(DISMISSED_ORPHANS.DISMISSED_BY, operator)
                    .set(DISMISSED_ORPHANS.REASON, reason)
                    .set(DISMISSED_ORPHANS.AT, DatabaseClock.NOW)
                    .onDuplicateKeyIgnore()
                    .execute();
            if (inserted > 0) {
                String detail = orphan.value2() + (orphan.value3() == null ? "" : ", " + orphan.value3());
                OperatorActions.record(sql, new Action(operator, Kind.DISMISS_ORPHAN, null, detail, reason));
                dismissed++;
            }
        }
        return dismissed;
    }

    private static Condition isDismissed(ProviderObservations observation) {
        return DSL.exists(
                DSL.selectOne().from(DISMISSED_ORPHANS).where(DISMISSED_ORPHANS.OBSERVATION_ID.eq(observation.ID)));
    }
}
