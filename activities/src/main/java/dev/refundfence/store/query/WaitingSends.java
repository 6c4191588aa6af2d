package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.payment.Payments.StoredPayment;
import dev.refundfence.store.review.OtherRefunds;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.SendProposal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jooq.Select;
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
     * @param refund without a bank reference
     * @param reason the free text of whoever asked; null if none
     * @param requestedBy the operator who asked; null if its caller did
     * @param proposal the id to approve or reject
     * @param effect what an approval must repeat
     * @param stored its payment, whose {@code outsideMinor} may be this very debt
     * @param otherRefunds of the same payment, which may be this very debt too
     */
    public record Waiting(
            long id,
            RefundDetails.Refund refund,
            @Nullable String reason,
            @Nullable String requestedBy,
            long proposal,
            String effect,
            StoredPayment stored,
            OtherRefunds otherRefunds) {}

    /** A page, the oldest first. {@code after}: the last id of the page before, or 0. */
    public List<Waiting> page(long after, int limit) {
        return held(limit, sql -> {
            PageCursor last = sql.select(REFUND_JOBS.CREATED_AT)
                    .from(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.le(after))
                    .orderBy(REFUND_JOBS.ID.desc())
                    .limit(1)
                    .fetchOne(row -> new PageCursor(row.value1(), after));
            Condition later = PageCursor.newerThan(last, REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID);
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
            var rows = sql.select(REFUND_JOBS, PAYMENTS, Reviews.SEND_PROPOSAL)
                    .from(WaitingRefunds.rows(ids.apply(sql)))
                    .straightJoin(PAYMENTS)
                    .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .where(REFUND_JOBS.WAITS_FOR.eq(Reviews.HELD_APPROVAL))
                    .orderBy(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID)
                    .limit(limit)
                    .fetch();
            Map<Long, OtherRefunds> othersById =
                    OtherRefunds.of(sql, rows.map(row -> row.value1().getId()));
            return rows.map(row -> {
                RefundJobsRecord job = row.value1();
                StoredPayment stored = StoredPayment.of(row.value2());
                OtherRefunds others = othersById.getOrDefault(job.getId(), OtherRefunds.NONE);
                return new Waiting(
                        job.getId(),
                        job.into(RefundDetails.Refund.class),
                        job.getReason(),
                        job.getRequestedBy(),
                        row.value3(),
                        SendProposal.effect(job, stored.outsideMinor(), others),
                        stored,
                        others);
            });
        });
    }
}
