package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.DISMISSED_ORPHANS;
import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.schema.tables.ProviderObservations;
import dev.refundfence.engine.types.ReportSource;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.SortOrder;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Lists and dismisses orphans: provider events that match none of our refunds or payments. */
public final class Orphans {

    /** The most provider reports that one query examines. A limit is needed because dismissed orphans stay in the table. */
    public static final int SCAN_LIMIT = 10_000;

    private static final Table<?> OBSERVATIONS_VIA_JOB_INDEX =
            PROVIDER_OBSERVATIONS.forceIndex("ix_provider_observations_job");
    private static final ProviderObservations SAME_REFUND_REPORTS = PROVIDER_OBSERVATIONS.as("same_refund");

    // A webhook saying that another system's refund failed or was cancelled. No money moved, so no report of that
    // refund is listed.
    private static final Condition IS_OUTSIDE_REFUND_FAILED_WEBHOOK = SAME_REFUND_REPORTS
            .KIND
            .eq(ReportSource.EVENT)
            .and(SAME_REFUND_REPORTS.PROVIDER_KEY.isNull())
            .and(SAME_REFUND_REPORTS.STATUS_WORD.in("failed", "canceled"));

    /** Selects the open orphans in {@code provider_observations}. Dismissing one closes all with the same provider refund id. */
    public static final Condition IS_OPEN = PROVIDER_OBSERVATIONS
            .JOB_ID
            .isNull()
            .and(isUndismissed(PROVIDER_OBSERVATIONS))
            .and(notExists(OBSERVATION_MATCHES, OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)))
            .and(notExists(
                    OUTFLOWS,
                    OUTFLOWS.REFERENCE.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                    OUTFLOWS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER),
                    OUTFLOWS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT),
                    OUTFLOWS.CALLER.isNotNull()))
            // An orphan about a dispute or a refunded total names its payment instead of a refund.
            .and(notExists(
                    PAYMENTS,
                    PAYMENTS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER),
                    PAYMENTS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT),
                    PAYMENTS.PROVIDER_PAYMENT_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)))
            .and(notExists(
                    SAME_REFUND_REPORTS,
                    SAME_REFUND_REPORTS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER),
                    SAME_REFUND_REPORTS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT),
                    SAME_REFUND_REPORTS.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                    // These may name a payment. A dismissed refund must not hide that payment's later chargeback.
                    SAME_REFUND_REPORTS.STATUS_WORD.isDistinctFrom(WebhookInbox.UNKNOWN_PAYMENT),
                    SAME_REFUND_REPORTS.STATUS_WORD.isDistinctFrom(WebhookInbox.OTHER_ACCOUNT),
                    IS_OUTSIDE_REFUND_FAILED_WEBHOOK.orNot(isUndismissed(SAME_REFUND_REPORTS))));

    private Orphans() {}

    /**
     * A provider's event that matches none of our refunds or registered payments.
     *
     * @param id its row in {@code provider_observations}
     * @param providerKey the merchant reference that it names; null if none
     * @param providerRefundId the provider's id of the refund, or of the payment for a dispute or a refunded total; null if none was
     *     understood
     * @param outcome the reported outcome, such as {@code succeeded}; {@code unknown} if the event was not understood
     * @param statusWord the provider's status; null if none
     * @param amountMinor what it says was refunded; null, like {@code currency}, if it does not say
     * @param payload truncated to {@link Reviews#MAX_PAYLOAD_LENGTH} characters
     */
    public record Orphan(
            long id,
            String provider,
            String account,
            String kind,
            @Nullable String providerKey,
            @Nullable String providerRefundId,
            String outcome,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            Instant receivedAt,
            String payload) {}

    /** {@code next} is the cursor of the next page; null at the end. A short page has one too if the scan hit {@link #SCAN_LIMIT}. */
    public record Page(List<Orphan> items, @Nullable Long next) {}

    /** How many of the newest {@link #SCAN_LIMIT} provider reports that are linked to none of our refunds are open orphans. */
    public static int countRecent(Tx tx) {
        return tx.fetchCount(OBSERVATIONS_VIA_JOB_INDEX, PROVIDER_OBSERVATIONS.ID.gt(idBeforeRecentScan(tx)), IS_OPEN);
    }

    static long idBeforeRecentScan(Tx tx) {
        return Objects.requireNonNullElse(idBeyondScanLimit(tx, DSL.noCondition(), SortOrder.DESC), 0L);
    }

    private static @Nullable Long idBeyondScanLimit(Tx tx, Condition start, SortOrder order) {
        return tx.select(PROVIDER_OBSERVATIONS.ID)
                .from(OBSERVATIONS_VIA_JOB_INDEX)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.isNull(), start)
                .orderBy(PROVIDER_OBSERVATIONS.ID.sort(order))
                .offset(SCAN_LIMIT)
                .limit(1)
                .fetchOne(PROVIDER_OBSERVATIONS.ID);
    }

    static Page page(Tx tx, long after, int limit) {
        Long end = idBeyondScanLimit(tx, PROVIDER_OBSERVATIONS.ID.gt(after), SortOrder.ASC);
        List<Orphan> items = tx.select(Reviews.OBSERVATION_COLUMNS)
                .select(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.as("account"))
                .from(OBSERVATIONS_VIA_JOB_INDEX)
                .where(IS_OPEN)
                .and(PROVIDER_OBSERVATIONS.ID.gt(after))
                .and(end == null ? DSL.noCondition() : PROVIDER_OBSERVATIONS.ID.le(end))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .limit(limit)
                .fetchInto(Orphan.class);
        return new Page(
                items, items.size() < limit ? end : Long.valueOf(items.getLast().id()));
    }

    public static int dismiss(Tx tx, List<Long> ids, String operator, String reason) {
        var open = tx.select(
                        PROVIDER_OBSERVATIONS.ID,
                        PROVIDER_OBSERVATIONS.PROVIDER,
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.ID.in(ids), IS_OPEN)
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .fetch();
        int dismissed = 0;
        for (var orphan : open) {
            int inserted = tx.insertInto(DISMISSED_ORPHANS)
                    .set(DISMISSED_ORPHANS.OBSERVATION_ID, orphan.value1())
                    .set(DISMISSED_ORPHANS.DISMISSED_BY, operator)
                    .set(DISMISSED_ORPHANS.AT, DatabaseClock.NOW)
                    .onDuplicateKeyIgnore()
                    .execute();
            if (inserted > 0) {
                String detail = orphan.value2() + (orphan.value3() == null ? "" : ", " + orphan.value3());
                OperatorActions.record(tx, new Action(operator, Kind.DISMISS_ORPHAN, null, detail, reason));
                dismissed++;
            }
        }
        return dismissed;
    }

    private static Condition isUndismissed(ProviderObservations observation) {
        return notExists(DISMISSED_ORPHANS, DISMISSED_ORPHANS.OBSERVATION_ID.eq(observation.ID));
    }

    /** Like NOT EXISTS, but makes MySQL probe an index for each row. For a real NOT EXISTS it may first read the subquery's whole table. */
    static Condition notExists(Table<?> table, Condition... which) {
        return DSL.field(DSL.selectCount().from(table).where(which)).eq(DSL.inline(0));
    }
}
