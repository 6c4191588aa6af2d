package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.WaitingRefunds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads the refunds that are held for an approval, as the desk shows them. {@link Resolutions} decides them. Thread-safe. */
public final class WaitingSends {

    private final Transactions transactions;

    public WaitingSends(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A refund that awaits its approval, as it would be sent.
     *
     * @param id the refund's row
     * @param reason the free text of whoever asked; null if none
     * @param requestedBy the operator who asked; null if its caller did
     * @param since when it was accepted, by the database's clock
     * @param proposal the id to approve or reject
     * @param effect what an approval must repeat
     * @param outsideMinor what has left the payment other than by our refunds, which may be this very debt
     * @param otherRefunds of the same payment, which may be this very debt too
     */
    public record Waiting(
            long id,
            String scope,
            String operationKey,
            String paymentId,
            String provider,
            String providerAccount,
            String providerPaymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable String requestedBy,
            Instant since,
            long proposal,
            String effect,
            long outsideMinor,
            OtherRefunds otherRefunds) {

        static Waiting of(
                RefundJobsRecord row, String providerPaymentId, Long outsideMinor, Long proposal, OtherRefunds others) {
            return new Waiting(
                    row.getId(),
                    row.getScope(),
                    row.getOperationKey(),
                    row.getPaymentId(),
                    row.getProvider(),
                    row.getProviderAccount(),
                    providerPaymentId,
                    row.getAmountMinor(),
                    row.getCurrency(),
                    row.getReason(),
                    row.getRequestedBy(),
                    row.getCreatedAt(),
                    proposal,
                    SendProposal.effect(row, outsideMinor, others),
                    outsideMinor,
                    others);
        }
    }

    /** A page, the oldest first. {@code after}: the last id of the page before, or 0. */
    public List<Waiting> page(long after, int limit) {
        return held(limit, sql -> {
            Condition later = sql.select(REFUND_JOBS.CREATED_AT)
                    .from(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.le(after))
                    .orderBy(REFUND_JOBS.ID.desc())
                    .limit(1)
                    .fetchOptional(last ->
                            new PageCursor(last.value1(), after).precedes(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID))
                    .orElse(DSL.noCondition());
            return WaitingRefunds.oldest(sql, group -> group.waitsFor().equals(Reviews.HELD_APPROVAL), later, limit);
        });
    }

    /** Null unless that refund is held for an approval. */
    public @Nullable Waiting find(RefundKey key) {
        return held(1, sql -> WaitingRefunds.ids(Jobs.is(key))).stream()
                .findAny()
                .orElse(null);
    }

    private List<Waiting> held(int limit, Function<DSLContext, Select<Record1<Long>>> ids) {
        return transactions.read(sql -> {
            var rows = sql.select(
                            REFUND_JOBS, PAYMENTS.PROVIDER_PAYMENT_ID, PAYMENTS.OUTSIDE_MINOR, Reviews.SEND_PROPOSAL)
                    .from(WaitingRefunds.rows(ids.apply(sql)))
                    .straightJoin(PAYMENTS)
                    .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .where(REFUND_JOBS.WAITS_FOR.eq(Reviews.HELD_APPROVAL))
                    .orderBy(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID)
                    .limit(limit)
                    .fetch();
            Map<Long, OtherRefunds> others =
                    OtherRefunds.of(sql, rows.map(row -> row.value1().getId()));
            return rows.map(row -> Waiting.of(
                    row.value1(),
                    row.value2(),
                    row.value3(),
                    row.value4(),
                    others.getOrDefault(row.value1().getId(), OtherRefunds.NONE)));
        });
    }
}
