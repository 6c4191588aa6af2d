package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REJECTED_REQUESTS;

import dev.refundfence.core.Money;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.engine.schema.tables.records.RejectedRequestsRecord;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records refund requests that were rejected without storing a refund, because the customers may still be owed the money.
 *
 * <p>A request stays listed until a refund or a tombstone takes its key ({@link OperationKeys}). The queries check for that, so accepting a
 * refund never touches this table. Lists include only the {@link VisibleCallers}.
 *
 * <p>Two limits protect the table from a flood of requests, and the oldest requests are the ones kept. For example, a loop that retries one
 * payment under new keys fills only 25 rows. Likewise, 10,000 requests for unknown payments do not crowd out a request with the wrong
 * currency, or another caller's requests. Concurrent requests can exceed a limit by a few rows.
 */
public final class RejectedRequests {

    /** The maximum number of requests recorded for one caller and error code. */
    public static final int MAX_PER_CODE = 500;

    /** The maximum number of requests recorded for one caller, error code and payment. */
    public static final int MAX_PER_PAYMENT = 25;

    /** The maximum number of requests that a list or a search returns. */
    public static final int PAGE_SIZE = 100;

    private static final Logger LOG = LoggerFactory.getLogger(RejectedRequests.class);
    private static final Pattern ORDER_NUMBER = Pattern.compile("#?(\\d+)");
    private static final Rejected KEY_CANCELLED = new Rejected(
            RejectionCode.OPERATION_KEY_CANCELLED,
            "operation_key: this key was cancelled, so no refund will ever be paid under it. Do not retry this request");

    private static final Condition HAS_SAME_KEY = OPERATION_KEYS
            .CALLER
            .eq(REJECTED_REQUESTS.CALLER)
            .and(OPERATION_KEYS.OPERATION_KEY.eq(REJECTED_REQUESTS.OPERATION_KEY));
    private static final Table<?> WITH_KEYS =
            REJECTED_REQUESTS.leftJoin(OPERATION_KEYS).on(HAS_SAME_KEY);

    private final Transactions transactions;

    public RejectedRequests(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * The latest rejection of one operation key.
     *
     * @param paymentId null if the request had no valid payment ID
     * @param amount null if the request had no valid amount, or was for the remaining balance
     * @param code the {@link RejectionCode} in lower case
     * @param message the error message in English, which identifies the field and the fix
     */
    public record RejectedRequest(
            String caller,
            String operationKey,
            @Nullable String paymentId,
            @Nullable Money amount,
            String code,
            String message,
            Instant firstRejectedAt,
            Instant lastRejectedAt) {}

    /**
     * The listed requests of one caller with one error code.
     *
     * @param anyKey the operation key of one of them
     * @param isFull whether a limit is reached, so that further requests may be missing
     */
    public record Group(String caller, String code, int count, String anyKey, Instant since, boolean isFull) {}

    /**
     * Records a rejection, unless the key has a refund or a tombstone. The caller must be authenticated. The other fields are given as
     * they arrived, and may be invalid. Idempotent.
     *
     * @return what to tell the caller: {@code rejection}, or {@link RejectionCode#OPERATION_KEY_CANCELLED} if the key has a tombstone
     */
    public Rejected record(
            RefundKey key,
            @Nullable String paymentId,
            @Nullable Long amountMinor,
            @Nullable String currency,
            Rejected rejection) {
        String currencyCode = currency == null ? "" : Money.normalizeCurrency(currency);
        boolean hasAmount = amountMinor != null
                && amountMinor > 0
                && amountMinor <= Money.MAX_MINOR
                && Money.isCurrency(currencyCode);
        var row = new RejectedRequestsRecord();
        row.setCaller(key.caller().value());
        row.setOperationKey(key.operationKey().value());
        row.setPaymentId(paymentId != null && PaymentIds.isValid(paymentId) ? paymentId : null);
        row.setAmountMinor(hasAmount ? amountMinor : null);
        row.setCurrency(hasAmount ? currencyCode : null);
        row.setCode(rejection.code().word());
        row.setMessage(OperatorText.oneLine(rejection.message()));

        return transactions.run(sql -> {
            var takenKey = sql.select(REFUND_JOBS.ID)
                    .from(OPERATION_KEYS)
                    .leftJoin(REFUND_JOBS)
                    .on(
                            REFUND_JOBS.CALLER.eq(OPERATION_KEYS.CALLER),
                            REFUND_JOBS.OPERATION_KEY.eq(OPERATION_KEYS.OPERATION_KEY))
                    .where(
                            OPERATION_KEYS.CALLER.eq(row.getCaller()),
                            OPERATION_KEYS.OPERATION_KEY.eq(row.getOperationKey()))
                    .fetchOne();
            if (takenKey != null) {
                return TransactionResult.rollBack(takenKey.value1() == null ? KEY_CANCELLED : rejection);
            }
            if (!hasRoomFor(sql, row)) {
                LOG.warn(
                        "{}: request {} was rejected, and was not recorded because the list of rejected requests is full",
                        row.getCode(),
                        key);
                return TransactionResult.rollBack(rejection);
            }
            insertOrUpdate(sql, row);
            return TransactionResult.commit(rejection);
        });
    }

    private static void insertOrUpdate(DSLContext sql, RejectedRequestsRecord row) {
        var insert = sql.insertInto(REJECTED_REQUESTS)
                .set(row)
                .set(REJECTED_REQUESTS.FIRST_REJECTED_AT, DatabaseClock.NOW)
                .set(REJECTED_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW);
        boolean isRepeat = Inserts.orUpdate(sql, insert, REJECTED_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW) == 2;
        if (isRepeat) {
            sql.update(REJECTED_REQUESTS)
                    .set(row)
                    .where(
                            REJECTED_REQUESTS.CALLER.eq(row.getCaller()),
                            REJECTED_REQUESTS.OPERATION_KEY.eq(row.getOperationKey()))
                    .execute();
        }
    }

    private static boolean hasRoomFor(DSLContext sql, RejectedRequestsRecord row) {
        Condition isSamePayment =
                row.getPaymentId() == null ? DSL.falseCondition() : REJECTED_REQUESTS.PAYMENT_ID.eq(row.getPaymentId());
        Record2<Integer, Integer> others = sql.select(DSL.count(), DSL.count(DSL.when(isSamePayment, 1)))
                .from(REJECTED_REQUESTS)
                .where(
                        REJECTED_REQUESTS.CALLER.eq(row.getCaller()),
                        REJECTED_REQUESTS.CODE.eq(row.getCode()),
                        REJECTED_REQUESTS.OPERATION_KEY.ne(row.getOperationKey()))
                .fetchSingle();
        return others.value1() < MAX_PER_CODE && others.value2() < MAX_PER_PAYMENT;
    }

    /** The groups that have a listed request, ordered by caller and code. */
    public List<Group> groups() {
        Field<String> caller = DSL.field(DSL.name("caller"), String.class);
        Field<String> code = DSL.field(DSL.name("code"), String.class);
        Field<Integer> requests = DSL.field(DSL.name("requests"), Integer.class);
        Field<Integer> ofPayment = DSL.field(DSL.name("of_payment"), Integer.class);
        Field<String> anyKey = DSL.field(DSL.name("any_key"), String.class);
        Field<Instant> since = DSL.field(DSL.name("since"), REJECTED_REQUESTS.FIRST_REJECTED_AT.getDataType());
        Table<?> byPayment = DSL.select(
                        REJECTED_REQUESTS.CALLER,
                        REJECTED_REQUESTS.CODE,
                        DSL.count().as(requests),
                        // Zero for the requests without a payment ID, which have no limit of their own.
                        DSL.count(REJECTED_REQUESTS.PAYMENT_ID).as(ofPayment),
                        DSL.min(REJECTED_REQUESTS.OPERATION_KEY).as(anyKey),
                        DSL.min(REJECTED_REQUESTS.FIRST_REJECTED_AT).as(since))
                .from(WITH_KEYS)
                .where(isListed())
                .groupBy(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.CODE, REJECTED_REQUESTS.PAYMENT_ID)
                .asTable("by_payment");
        return transactions.read(sql -> sql.select(
                        caller, code, DSL.sum(requests), DSL.min(anyKey), DSL.min(since), DSL.max(ofPayment))
                .from(byPayment)
                .groupBy(caller, code)
                .orderBy(caller, code)
                .fetch(group -> new Group(
                        group.value1(),
                        group.value2(),
                        group.value3().intValue(),
                        group.value4(),
                        group.value5(),
                        group.value3().intValue() >= MAX_PER_CODE || group.value6() >= MAX_PER_PAYMENT)));
    }

    /** A page of requests, the oldest first. An empty filter matches everything. */
    public List<RejectedRequest> list(String caller, String code, String operationKey, int offset) {
        Condition filter = DSL.and(
                equalsUnlessEmpty(REJECTED_REQUESTS.CALLER, caller),
                equalsUnlessEmpty(REJECTED_REQUESTS.CODE, code),
                equalsUnlessEmpty(REJECTED_REQUESTS.OPERATION_KEY, operationKey));
        return transactions.read(sql -> fetch(sql, filter, offset));
    }

    private static Condition equalsUnlessEmpty(Field<String> column, String value) {
        return value.isEmpty() ? DSL.noCondition() : column.eq(value);
    }

    /** Returns the requests that refer to a payment by any of its IDs. */
    public List<RejectedRequest> ofPayment(String caller, Collection<String> paymentIds) {
        Condition filter = REJECTED_REQUESTS.CALLER.eq(caller).and(REJECTED_REQUESTS.PAYMENT_ID.in(paymentIds));
        return transactions.read(sql -> fetch(sql, filter, 0));
    }

    /**
     * Returns the requests whose key or payment ID equals this text, ignoring case. A number also matches the end of an ID, so #1001 finds
     * order-1001.
     */
    public List<RejectedRequest> search(String text) {
        Condition filter =
                matches(REJECTED_REQUESTS.OPERATION_KEY, text).or(matches(REJECTED_REQUESTS.PAYMENT_ID, text));
        return transactions.read(sql -> fetch(sql, filter, 0));
    }

    private static Condition matches(Field<String> id, String text) {
        Matcher number = ORDER_NUMBER.matcher(text);
        return number.matches() ? id.likeRegex("(^|[^0-9])0*" + number.group(1) + "$") : id.equalIgnoreCase(text);
    }

    /** The listed request with this key; null if there is none. */
    static @Nullable RejectedRequest find(DSLContext sql, RefundKey key) {
        Condition hasKey = REJECTED_REQUESTS
                .CALLER
                .eq(key.caller().value())
                .and(REJECTED_REQUESTS.OPERATION_KEY.eq(key.operationKey().value()));
        return fetch(sql, hasKey, 0).stream().findAny().orElse(null);
    }

    private static List<RejectedRequest> fetch(DSLContext sql, Condition filter, int offset) {
        return sql.select(REJECTED_REQUESTS.fields())
                .from(WITH_KEYS)
                .where(isListed(), filter)
                .orderBy(REJECTED_REQUESTS.FIRST_REJECTED_AT, REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.OPERATION_KEY)
                .limit(offset, PAGE_SIZE)
                .fetchInto(REJECTED_REQUESTS)
                .map(row -> new RejectedRequest(
                        row.getCaller(),
                        row.getOperationKey(),
                        row.getPaymentId(),
                        row.getAmountMinor() == null
                                ? null
                                : new Money(row.getAmountMinor(), Objects.requireNonNull(row.getCurrency())),
                        row.getCode(),
                        row.getMessage(),
                        row.getFirstRejectedAt(),
                        row.getLastRejectedAt()));
    }

    private static Condition isListed() {
        return OPERATION_KEYS.OPERATION_KEY.isNull().and(VisibleCallers.condition(REJECTED_REQUESTS.CALLER));
    }

    /** Makes room by deleting rows whose key has been accepted or cancelled, at most {@link #MAX_PER_CODE} in one call. */
    public void deleteResolved() {
        Map<String, List<String>> keysByCaller =
                transactions.read(sql -> sql.select(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.OPERATION_KEY)
                        .from(REJECTED_REQUESTS)
                        .straightJoin(OPERATION_KEYS)
                        .on(HAS_SAME_KEY)
                        .limit(MAX_PER_CODE)
                        .fetchGroups(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.OPERATION_KEY));
        keysByCaller.forEach((caller, keys) -> transactions.write(sql -> sql.deleteFrom(REJECTED_REQUESTS)
                .where(REJECTED_REQUESTS.CALLER.eq(caller), REJECTED_REQUESTS.OPERATION_KEY.in(keys))
                .execute()));
    }
}
