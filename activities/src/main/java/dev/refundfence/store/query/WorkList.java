package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.rules.Hold;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.About;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.OperatorActions.Kind;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.job.Waits;
import dev.refundfence.store.review.OtherRefunds;
import dev.refundfence.store.review.Reviews;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * What waits for a person: reviews, cases, proposals, returns, holds and low balances. The list has the {@link WaitingRefunds#MOST} oldest
 * entries of each cause and provider, and later ones move up as these are dealt with. Thread-safe.
 */
public final class WorkList {

    /** The cause of a review whose proposal waits for a second operator. */
    public static final String PROPOSED = Reviews.OpenReview.PROPOSED;

    /** The cause of a returned refund that nobody has dealt with. */
    public static final String RETURNED = WaitingRefunds.RETURNED;

    /** The cause of a refund that waits for a top-up, whether the provider has refused it or queued it. */
    public static final String LOW_BALANCE = ReviewReason.INSUFFICIENT_BALANCE.word();

    /** The cause of a held refund is this and its hold: {@code held_disputed}. */
    public static final String HELD = WaitingRefunds.HELD;

    private static final Set<String> BESIDES_REVIEWS =
            Set.of(RETURNED, HELD + Hold.APPROVAL.word(), HELD + Hold.DISPUTED.word(), WaitingRefunds.TOP_UP);

    private static final Field<String> CAUSE = DSL.field(DSL.name("cause"), String.class);
    private static final Field<String> REASON = DSL.field(DSL.name("reason"), String.class);
    private static final Field<Long> PROPOSAL = DSL.field(DSL.name("awaiting_approval"), Long.class);
    private static final Field<Long> ID = column(REFUND_JOBS.ID);
    private static final Field<Long> AMOUNT = column(REFUND_JOBS.AMOUNT_MINOR);
    private static final Field<String> CURRENCY = column(REFUND_JOBS.CURRENCY);
    private static final Field<Instant> SINCE = column(REFUND_JOBS.UPDATED_AT);
    // The first components of an Item, which a review and a refund's row both have.
    private static final List<Field<?>> SUBJECT = List.of(
            ID,
            column(REFUND_JOBS.SCOPE),
            column(REFUND_JOBS.OPERATION_KEY),
            column(REFUND_JOBS.PAYMENT_ID),
            column(REFUND_JOBS.PROVIDER),
            AMOUNT,
            CURRENCY,
            column(REFUND_JOBS.ATTEMPT),
            SINCE);

    private final Transactions transactions;

    public WorkList(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * One refund or payment on the list. For a payment, {@code id} and {@code attempt} are zero and {@code operationKey} is null.
     *
     * @param since when the refund was last updated
     * @param reason why it is on the list, such as a review reason
     * @param proposal the id of the proposal that waits for approval; null if none
     * @param cause {@link WorkList#PROPOSED} if there is a proposal, else the reason
     */
    public record Item(
            long id,
            String scope,
            @Nullable String operationKey,
            String paymentId,
            String provider,
            long amountMinor,
            String currency,
            long attempt,
            Instant since,
            String reason,
            @Nullable Long proposal,
            String cause) {}

    /** The refunds of one cause in one currency. {@code minor}: their sum. */
    public record Total(String cause, String currency, int count, BigDecimal minor) {}

    /** The order of the list. Ties are broken by age. */
    public enum Order {
        /** The longest waiting first. */
        AGE,
        /** By currency, then the largest first: no exchange rate is known. */
        MONEY,
        CAUSE
    }

    /** A page of the list. {@code cause}: null for all. */
    public List<Item> page(@Nullable String cause, Order order, int offset, int limit) {
        List<OrderField<?>> fields = switch (order) {
            case AGE -> List.of(SINCE, ID);
            case MONEY -> List.of(CURRENCY, AMOUNT.desc(), SINCE, ID);
            case CAUSE -> List.of(CAUSE, SINCE, ID);
        };
        return transactions.read(sql -> sql.selectFrom(table(sql))
                .where(cause == null ? DSL.noCondition() : CAUSE.eq(cause))
                .orderBy(fields)
                .limit(limit)
                .offset(offset)
                .fetchInto(Item.class));
    }

    /** The refund's entry; null if it waits for nobody. */
    public @Nullable Item find(RefundKey key) {
        return transactions
                .read(sql -> Optional.ofNullable(Jobs.find(sql, key))
                        .map(refund -> table(Reviews.of(refund), WaitingRefunds.ids(Jobs.is(key))))
                        .flatMap(entries -> sql.selectFrom(entries).limit(1).fetchOptionalInto(Item.class)))
                .orElse(null);
    }

    /** Those items that wait for the approval of what this operator proposed or asked for. */
    public Set<Item> begunBy(String operator, List<Item> items) {
        return transactions.read(sql -> {
            Set<Long> proposed = sql.select(REVIEW_RESOLUTIONS.ID)
                    .from(REVIEW_RESOLUTIONS)
                    .where(REVIEW_RESOLUTIONS.ID.in(items.stream()
                            .flatMap(item -> Stream.ofNullable(item.proposal()))
                            .toList()))
                    .and(REVIEW_RESOLUTIONS.PROPOSED_BY.equalIgnoreCase(operator))
                    .fetchSet(REVIEW_RESOLUTIONS.ID);
            Set<Long> asked = sql.select(REFUND_JOBS.ID)
                    .from(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.in(items.stream().map(Item::id).toList()))
                    .and(REFUND_JOBS.WAITS_FOR.eq(Waits.cause(Hold.APPROVAL)))
                    .and(REFUND_JOBS.REQUESTED_BY.equalIgnoreCase(operator))
                    .fetchSet(REFUND_JOBS.ID);
            return items.stream()
                    .filter(item -> proposed.contains(item.proposal()) || asked.contains(item.id()))
                    .collect(Collectors.toSet());
        });
    }

    /**
     * Those items whose payment has {@link OtherRefunds}, or has lost money in another way. A payment's own entry is
     * always among them, because it is about such money.
     */
    public Set<Item> withOtherMoney(Collection<Item> items) {
        List<Long> ids = items.stream().map(Item::id).toList();
        Set<Long> refunds = transactions.read(sql -> sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .straightJoin(PAYMENTS)
                .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .where(REFUND_JOBS.ID.in(ids))
                .and(PAYMENTS.OUTSIDE_MINOR
                        .gt(0L)
                        .or(REFUND_JOBS.ID.in(OtherRefunds.of(sql, ids).keySet())))
                .fetchSet(REFUND_JOBS.ID));
        return items.stream()
                .filter(item -> item.operationKey() == null || refunds.contains(item.id()))
                .collect(Collectors.toSet());
    }

    /** The whole list, summed by cause and currency. */
    public List<Total> totals() {
        return transactions.read(sql -> sql.select(CAUSE, CURRENCY, DSL.count(), DSL.sum(AMOUNT))
                .from(table(sql))
                .groupBy(CAUSE, CURRENCY)
                .orderBy(CAUSE, CURRENCY)
                .fetch(Records.mapping(Total::new)));
    }

    /** Takes these returned refunds off the list, and changes nothing else. Skips other ids. Returns how many it took. */
    public int markHandled(List<Long> ids, String operator, String reason) {
        return transactions.write(sql -> {
            List<RefundJobsRecord> open = sql.selectFrom(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.in(ids), REFUND_JOBS.WAITS_FOR.eq(RETURNED))
                    .orderBy(REFUND_JOBS.ID)
                    .fetch();
            int handled = 0;
            for (RefundJobsRecord row : open) {
                if (Jobs.markReturnHandled(sql, row.getId())) {

                    OperatorActions.record(
                            sql, new Action(operator, Kind.HANDLE_RETURN, About.refund(row), null, reason));
                    handled++;
                }
            }
            return handled;
        });
    }

    private static Table<?> table(DSLContext sql) {
        return table(
                Reviews.oldest(sql), WaitingRefunds.oldest(sql, group -> BESIDES_REVIEWS.contains(group.waitsFor())));
    }

    private static Table<?> table(Table<?> reviews, Select<Record1<Long>> otherRefunds) {
        Field<String> cause = DSL.when(REFUND_JOBS.WAITS_FOR.eq(WaitingRefunds.TOP_UP), DSL.inline(LOW_BALANCE))
                .otherwise(REFUND_JOBS.WAITS_FOR);
        return DSL.select(SUBJECT)
                .select(
                        REASON,
                        PROPOSAL,
                        DSL.when(PROPOSAL.isNull(), REASON)
                                .otherwise(DSL.inline(PROPOSED))
                                .as(CAUSE))
                .from(reviews)
                .unionAll(DSL.select(SUBJECT)
                        .select(cause, DSL.inline((Long) null), cause)
                        .from(WaitingRefunds.rows(otherRefunds))
                        .where(REFUND_JOBS.WAITS_FOR.in(BESIDES_REVIEWS)))
                .asTable("work");
    }

    /** Without its table's name, so that it can be selected from the union too. */
    private static <T> Field<T> column(Field<T> field) {
        return DSL.field(field.getUnqualifiedName(), field.getDataType());
    }
}
