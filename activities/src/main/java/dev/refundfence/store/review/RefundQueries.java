package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.Scope;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Looks refunds up for people and for their callers. Nothing decides from what is read here. Thread-safe. */
public final class RefundQueries {

    /** The longest page. */
    public static final int LONGEST_PAGE = 500;

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public RefundQueries(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Which refunds, newest first.
     *
     * @param scope whose
     * @param state only those in this state; null for all
     * @param paymentId only those of this payment; null for all
     * @param provider only those of this provider; null for all
     * @param providerRefundId only those that the provider knows by this id; null for all
     * @param bankReference only those that the customer's bank knows by this; null for all
     * @param before only those older than the one with this number; null for the first page
     * @param limit the longest page, 1 to {@link #LONGEST_PAGE}
     */
    public record Page(
            Scope scope,
            @Nullable RefundState state,
            @Nullable String paymentId,
            @Nullable String provider,
            @Nullable String providerRefundId,
            @Nullable String bankReference,
            @Nullable Long before,
            int limit) {}

    /** What a page holds; {@code next} is where the next one goes on, null on the last. */
    public record Listing(
            List<RefundDetails.Refund> items, @Nullable Long next) {}

    /** The refund as it stands; null if this caller has none of that key. */
    public RefundDetails.@Nullable Refund find(RefundKey key) {
        return transactions.read(sql -> sql.select(RefundDetailsReader.REFUND)
                .from(REFUND_JOBS)
                .where(Jobs.is(key))
                .fetchOne(Record1::value1));
    }

    /** Everything about that refund; null if there is none. */
    public @Nullable RefundDetails file(RefundKey key) {
        return transactions.read(sql -> {
            RefundJobsRecord refund = Jobs.find(sql, key);
            return refund == null ? null : RefundDetailsReader.of(sql, refund.getId());
        });
    }

    /** The request that a refund came from, for whoever wakes its workflow. */
    public RefundRequest request(long jobId) {
        return transactions.read(sql -> Jobs.request(sql.fetchSingle(REFUND_JOBS, REFUND_JOBS.ID.eq(jobId))));
    }

    /** As {@link #request(long)}, of a refund that is stored. */
    public RefundRequest request(RefundKey key) {
        return transactions.read(
                sql -> Jobs.request(Objects.requireNonNull(Jobs.find(sql, key), "refunds are never deleted")));
    }

    /** A page of a caller's refunds. */
    public Listing list(Page page) {
        // One more than asked for tells whether another page follows.
        Map<Long, RefundDetails.Refund> found =
                transactions.read(sql -> sql.select(REFUND_JOBS.ID, RefundDetailsReader.REFUND)
                        .from(REFUND_JOBS)
                        .where(which(page))
                        .orderBy(REFUND_JOBS.ID.desc())
                        .limit(page.limit() + 1)
                        .fetchMap(Record2::value1, Record2::value2));
        List<Long> numbers = found.keySet().stream().limit(page.limit()).toList();
        return new Listing(
                numbers.stream().map(found::get).toList(), found.size() > page.limit() ? numbers.getLast() : null);
    }

    private static Condition which(Page page) {
        Condition which = REFUND_JOBS.SCOPE.eq(page.scope().value());
        if (page.state() != null) {
            which = which.and(REFUND_JOBS.STATE.eq(page.state().word()));
        }
        if (page.paymentId() != null) {
            which = which.and(REFUND_JOBS.PAYMENT_ID.eq(page.paymentId()));
        }
        if (page.provider() != null) {
            which = which.and(REFUND_JOBS.PROVIDER.eq(page.provider()));
        }
        if (page.providerRefundId() != null) {
            which = which.and(REFUND_JOBS.PROVIDER_REFUND_ID.eq(page.providerRefundId()));
        }
        if (page.bankReference() != null) {
            which = which.and(
                    DSL.row(REFUND_JOBS.PROVIDER, REFUND_JOBS.PROVIDER_ACCOUNT, REFUND_JOBS.PROVIDER_REFUND_ID)
                            .in(DSL.select(
                                            PROVIDER_OBSERVATIONS.PROVIDER,
                                            PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT,
                                            PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)
                                    .from(PROVIDER_OBSERVATIONS)
                                    .where(PROVIDER_OBSERVATIONS.BANK_REFERENCE.eq(page.bankReference()))));
        }
        return page.before() == null ? which : which.and(REFUND_JOBS.ID.lt(page.before()));
    }
}
