package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.CONFLICTING_REQUESTS;
import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REJECTED_REQUESTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Takeover;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.ActionTarget;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RejectedRequestsRecord;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record2;
import org.jooq.Result;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records refund requests that were rejected without storing a refund, because the customers may still be owed the money.
 *
 * <p>A request stays listed until a refund or a tombstone takes its key ({@link OperationKeys}). The queries check for that, so accepting a
 * refund never touches this table. The lists also have the {@link ConflictingRequests}.
 *
 * <p>Two limits protect the table from a flood of requests, and the oldest requests are the ones kept. For example, a loop that retries one
 * payment under new keys fills only 25 rows. Likewise, 10,000 requests for unknown payments do not crowd out a request with the wrong
 * currency, or another caller's requests. Concurrent requests can exceed a limit by a few rows.
 */
public final class RejectedRequests {

    public static final int MAX_PER_CODE = 500;

    /** The maximum number of requests recorded for one caller, error code and payment. */
    public static final int MAX_PER_PAYMENT = 25;

    /** The maximum number of requests that a list or a search returns. */
    public static final int PAGE_SIZE = 100;

    /** The code of a request whose key belongs to a different refund. */
    public static final String CONFLICT = "operation_key_conflict";

    private static final Logger LOG = LoggerFactory.getLogger(RejectedRequests.class);
    private static final Pattern ORDER_NUMBER = Pattern.compile("#?(\\d+)");
    private static final Rejected KEY_CANCELLED = new Rejected(
            RejectionCode.OPERATION_KEY_CANCELLED,
            "operation_key: this key was cancelled, so no refund will ever be paid under it. Do not retry this request");
    private static final Rejected KEY_TAKEN_OVER = new Rejected(
            RejectionCode.OPERATION_KEY_CANCELLED,
            KEY_CANCELLED.message() + ". Operators took it over (" + Takeover.CODE
                    + "), and may have refunded the customer under another key");

    private static final Condition HAS_SAME_KEY = OPERATION_KEYS
            .CALLER
            .eq(REJECTED_REQUESTS.CALLER)
            .and(OPERATION_KEYS.OPERATION_KEY.eq(REJECTED_REQUESTS.OPERATION_KEY));

    /**
     * The listed requests of both tables. It has the first table's name, so that the columns of {@code REJECTED_REQUESTS} select from it.
     */
    private static final Table<?> LISTED = DSL.select(REJECTED_REQUESTS.fields())
            .select(DSL.inline("").as(CONFLICTING_REQUESTS.REQUEST_HASH.getName()))
            .from(REJECTED_REQUESTS.leftJoin(OPERATION_KEYS).on(HAS_SAME_KEY))
            .where(OPERATION_KEYS.OPERATION_KEY.isNull())
            .unionAll(DSL.select(List.of(
                            CONFLICTING_REQUESTS.CALLER,
                            CONFLICTING_REQUESTS.OPERATION_KEY,
                            CONFLICTING_REQUESTS.PAYMENT_ID,
                            CONFLICTING_REQUESTS.AMOUNT_MINOR,
                            CONFLICTING_REQUESTS.CURRENCY,
                            DSL.inline(CONFLICT),
                            CONFLICTING_REQUESTS.MESSAGE,
                            CONFLICTING_REQUESTS.FIRST_REJECTED_AT,
                            CONFLICTING_REQUESTS.LAST_REJECTED_AT,
                            CONFLICTING_REQUESTS.REQUEST_HASH))
                    .from(CONFLICTING_REQUESTS)
                    .where(ConflictingRequests.IS_OPEN))
            .asTable(REJECTED_REQUESTS.getName());

    /** Empty unless the request is a conflict. */
    private static final Field<String> REQUEST_HASH =
            DSL.field(DSL.name(CONFLICTING_REQUESTS.REQUEST_HASH.getName()), String.class);

    private final Transactions transactions;

    public RejectedRequests(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Why a request has no refund. Each kind needs other advice. */
    public enum Kind implements LowerCaseEnum {
        /** The caller must correct or retry the request. */
        REJECTED,
        /** Nothing is known to be wrong with the request, but the provider did not respond. */
        WAITING,
        /** The key belongs to a different refund. */
        CONFLICT;

        static Kind of(String code) {
            if (code.equals(RejectedRequests.CONFLICT)) {
                return CONFLICT;
            }
            return code.equals(RejectionCode.PROVIDER_UNAVAILABLE.word()) ? WAITING : REJECTED;
        }
    }

    /**
     * The latest rejection of one operation key, or one conflict.
     *
     * @param paymentId null if the request had no valid payment ID
     * @param registeredPaymentId the ID under which that payment is stored; null if it is not registered
     * @param amount null if the request had no valid amount, or was for the remaining balance
     * @param code the {@link RejectionCode} in lower case, or {@link #CONFLICT}
     * @param message the error message in English, which identifies the field and the fix
     * @param isPossiblySettled see {@link UnpaidItems#isPossiblySettled}
     */
    public record RejectedRequest(
            String caller,
            UnpaidItem item,
            @Nullable String paymentId,
            @Nullable String registeredPaymentId,
            @Nullable Money amount,
            String code,
            String message,
            Instant firstRejectedAt,
            Instant lastRejectedAt,
            boolean isPossiblySettled) {

        public String operationKey() {
            return item.key().value();
        }

        public Kind kind() {
            return Kind.of(code);
        }
    }

    /**
     * The listed requests of one caller with one error code.
     *
     * @param anyKey the operation key of one of them
     * @param isFull whether a limit is reached, so that further requests may be missing
     */
    public record Group(String caller, String code, int count, String anyKey, Instant since, boolean isFull) {

        public Kind kind() {
            return Kind.of(code);
        }
    }

    /**
     * Records a rejection, unless the key has a tombstone or a refund. If that refund is for another payment or amount, records a conflict.
     * The caller must be authenticated. The other fields are given as they arrived, and may be invalid. Idempotent.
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

        return transactions.run(tx -> {
            var takenKey = tx.select(REFUND_JOBS.ID)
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
                return takenKey.value1() == null
                        ? TransactionResult.rollBack(
                                isTakenOver(tx, key, row.getPaymentId(), row.getAmountMinor())
                                        ? KEY_TAKEN_OVER
                                        : KEY_CANCELLED)
                        : recordIfConflict(tx, key, row, rejection);
            }
            // A listed request always gets its latest code. Otherwise it could seem to wait, although it is rejected.
            if (!hasRoomFor(tx, row) && !tx.fetchExists(REJECTED_REQUESTS, hasKeyOf(row))) {
                LOG.warn(
                        "{}: request {} was rejected, and was not recorded because the list of rejected requests is full",
                        row.getCode(),
                        key);
                return TransactionResult.rollBack(rejection);
            }
            insertOrUpdate(tx, row);
            return TransactionResult.commit(rejection);
        });
    }

    /** Whether this key's tombstone comes from an operator who dismissed its request, or made a refund from it. */
    static boolean isTakenOver(Tx tx, RefundKey tombstone) {
        return wasDismissed(tx, tombstone, OPERATOR_ACTIONS.DETAIL.isDistinctFrom(CONFLICT));
    }

    /** Like {@link #isTakenOver(Tx, RefundKey)}, but also true if operators handled this very request while it was a conflict. */
    static boolean isTakenOver(Tx tx, RefundKey tombstone, @Nullable String paymentId, @Nullable Long amountMinor) {
        Condition isThisRequest = OPERATOR_ACTIONS
                .PAYMENT_ID
                .eq(paymentId)
                .and(OPERATOR_ACTIONS.AMOUNT_MINOR.isNull().or(OPERATOR_ACTIONS.AMOUNT_MINOR.eq(amountMinor)));
        return wasDismissed(
                tx, tombstone, OPERATOR_ACTIONS.DETAIL.isDistinctFrom(CONFLICT).or(isThisRequest));
    }

    private static boolean wasDismissed(Tx tx, RefundKey key, Condition which) {
        return tx.fetchExists(DSL.selectOne()
                .from(OPERATOR_ACTIONS.forceIndex("ix_operator_actions_refund"))
                .where(OPERATOR_ACTIONS.OPERATION_KEY.eq(key.operationKey().value()), which)
                .and(OPERATOR_ACTIONS.CALLER.eq(key.caller().value()))
                // Cancelling a waiting run dismisses its request too, but that is the caller's own cancel.
                .and(OPERATOR_ACTIONS.OPERATOR.ne(Canceller.TEMPORAL_USER))
                .and(OPERATOR_ACTIONS.ACTION.eq(OperatorActions.Kind.DISMISS_REQUEST.word())));
    }

    /**
     * Records a conflict with a request that waits for its provider, so the key may have no refund. The caller must be authenticated.
     * Idempotent.
     */
    public void recordConflict(ValidRefundRequest request, Conflict conflict) {
        ConflictingRequests.logAndRecord(transactions, request, conflict);
    }

    private static TransactionResult<Rejected> recordIfConflict(
            Tx tx, RefundKey key, RejectedRequestsRecord row, Rejected rejection) {
        Refund stored = Objects.requireNonNull(Jobs.find(tx, key));
        Money amount = amount(row);
        boolean isOtherPayment = row.getPaymentId() != null
                && !PaymentTables.storedId(tx, row.getCaller(), row.getPaymentId())
                        .equals(stored.paymentId());
        boolean isOtherAmount = amount != null && !amount.equals(stored.amount());
        // With these codes, the key's refund is this very request.
        if (rejection.code().isStoredAsFailedRefund() || !(isOtherPayment || isOtherAmount)) {
            return TransactionResult.rollBack(rejection);
        }
        String difference = isOtherPayment ? "has a different payment ID" : "is for " + amount;
        ConflictingRequests.record(
                tx,
                key,
                row.getPaymentId(),
                amount,
                RejectionMessages.conflict(stored, difference).message());
        return TransactionResult.commit(rejection);
    }

    private static @Nullable Money amount(RejectedRequestsRecord row) {
        return row.getAmountMinor() == null
                ? null
                : new Money(row.getAmountMinor(), Objects.requireNonNull(row.getCurrency()));
    }

    private static void insertOrUpdate(Tx tx, RejectedRequestsRecord row) {
        var insert = tx.insertInto(REJECTED_REQUESTS)
                .set(row)
                .set(REJECTED_REQUESTS.FIRST_REJECTED_AT, DatabaseClock.NOW)
                .set(REJECTED_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW);
        boolean isRepeat = Inserts.orUpdate(tx, insert, REJECTED_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW) == 2;
        if (isRepeat) {
            tx.update(REJECTED_REQUESTS).set(row).where(hasKeyOf(row)).execute();
        }
    }

    private static Condition hasKeyOf(RejectedRequestsRecord row) {
        return REJECTED_REQUESTS
                .CALLER
                .eq(row.getCaller())
                .and(REJECTED_REQUESTS.OPERATION_KEY.eq(row.getOperationKey()));
    }

    private static boolean hasRoomFor(Tx tx, RejectedRequestsRecord row) {
        Condition isSamePayment =
                row.getPaymentId() == null ? DSL.falseCondition() : REJECTED_REQUESTS.PAYMENT_ID.eq(row.getPaymentId());
        Record2<Integer, Integer> others = tx.select(DSL.count(), DSL.count(DSL.when(isSamePayment, 1)))
                .from(REJECTED_REQUESTS)
                .where(
                        REJECTED_REQUESTS.CALLER.eq(row.getCaller()),
                        REJECTED_REQUESTS.CODE.eq(row.getCode()),
                        REJECTED_REQUESTS.OPERATION_KEY.ne(row.getOperationKey()))
                .fetchSingle();
        return others.value1() < MAX_PER_CODE && others.value2() < MAX_PER_PAYMENT;
    }

    /** The groups that have a listed request, ordered by caller and code. */
    public List<Group> groups(Scope scope) {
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
                .from(LISTED)
                .where(scope.includes(REJECTED_REQUESTS.CALLER))
                .groupBy(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.CODE, REJECTED_REQUESTS.PAYMENT_ID)
                .asTable("by_payment");
        return transactions.read(tx -> tx.select(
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
    public List<RejectedRequest> list(Scope scope, String caller, String code, String operationKey, int offset) {
        Condition filter = DSL.and(
                equalsUnlessEmpty(REJECTED_REQUESTS.CALLER, caller),
                equalsUnlessEmpty(REJECTED_REQUESTS.CODE, code),
                equalsUnlessEmpty(REJECTED_REQUESTS.OPERATION_KEY, operationKey));
        return transactions.read(tx -> fetch(scope, tx, filter, offset));
    }

    private static Condition equalsUnlessEmpty(Field<String> column, String value) {
        return value.isEmpty() ? DSL.noCondition() : column.eq(value);
    }

    /** Returns the requests that refer to a payment by any of its IDs. */
    public List<RejectedRequest> ofPayment(Scope scope, String caller, Collection<String> paymentIds) {
        Condition filter = REJECTED_REQUESTS.CALLER.eq(caller).and(REJECTED_REQUESTS.PAYMENT_ID.in(paymentIds));
        return transactions.read(tx -> fetch(scope, tx, filter, 0));
    }

    /**
     * Returns the requests whose key or payment ID equals this text, ignoring case. A number also matches the end of an ID, so #1001 finds
     * order-1001.
     */
    public List<RejectedRequest> search(Scope scope, String text) {
        Condition filter =
                matches(REJECTED_REQUESTS.OPERATION_KEY, text).or(matches(REJECTED_REQUESTS.PAYMENT_ID, text));
        return transactions.read(tx -> fetch(scope, tx, filter, 0));
    }

    private static Condition matches(Field<String> id, String text) {
        Matcher number = ORDER_NUMBER.matcher(text);
        return number.matches() ? id.likeRegex("(^|[^0-9])0*" + number.group(1) + "$") : id.equalIgnoreCase(text);
    }

    /** The listed request; null if there is none. */
    public @Nullable RejectedRequest find(Scope scope, Caller caller, UnpaidItem item) {
        return transactions
                .read(tx -> Optional.ofNullable(find(scope, tx, caller, item)))
                .orElse(null);
    }

    static @Nullable RejectedRequest find(Scope scope, Tx tx, Caller caller, UnpaidItem item) {
        Condition isItem = DSL.and(
                REJECTED_REQUESTS.CALLER.eq(caller.value()),
                REJECTED_REQUESTS.OPERATION_KEY.eq(item.key().value()),
                REQUEST_HASH.eq(item instanceof UnpaidItem.Conflict conflict ? conflict.requestHash() : ""));
        return fetch(scope, tx, isItem, 0).stream().findAny().orElse(null);
    }

    private static List<RejectedRequest> fetch(Scope scope, Tx tx, Condition filter, int offset) {
        Result<Record> rows = tx.select(REJECTED_REQUESTS.fields())
                .select(REQUEST_HASH)
                .from(LISTED)
                .where(scope.includes(REJECTED_REQUESTS.CALLER), filter)
                .orderBy(
                        REJECTED_REQUESTS.FIRST_REJECTED_AT,
                        REJECTED_REQUESTS.CALLER,
                        REJECTED_REQUESTS.OPERATION_KEY,
                        REQUEST_HASH)
                .limit(offset, PAGE_SIZE)
                .fetch();
        Map<String, Map<String, PaymentsRecord>> payments = new HashMap<>();
        rows.intoGroups(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.PAYMENT_ID)
                .forEach((caller, ids) -> payments.put(caller, findPayments(tx, caller, ids)));
        return rows.map(selected -> {
            RejectedRequestsRecord row = selected.into(REJECTED_REQUESTS);
            PaymentsRecord payment =
                    Objects.requireNonNull(payments.get(row.getCaller())).get(row.getPaymentId());
            var key = new OperationKey(row.getOperationKey());
            String hash = selected.get(REQUEST_HASH);
            return new RejectedRequest(
                    row.getCaller(),
                    hash.isEmpty() ? new UnpaidItem.OfKey(key) : new UnpaidItem.Conflict(key, hash),
                    row.getPaymentId(),
                    payment == null ? null : payment.getPaymentId(),
                    amount(row),
                    row.getCode(),
                    row.getMessage(),
                    row.getFirstRejectedAt(),
                    row.getLastRejectedAt(),
                    payment != null && UnpaidItems.isPossiblySettled(payment));
        });
    }

    /** The registered payments among these, under each of their IDs. */
    private static Map<String, PaymentsRecord> findPayments(Tx tx, String caller, List<String> ids) {
        Map<String, PaymentsRecord> byId = new HashMap<>();
        for (PaymentsRecord payment : tx.selectFrom(PAYMENTS)
                .where(PAYMENTS.CALLER.eq(caller), PAYMENTS.PAYMENT_ID.in(ids))
                .unionAll(DSL.selectFrom(PAYMENTS).where(PaymentTables.hasSecondId(caller, ids)))
                .fetch()) {
            byId.put(payment.getPaymentId(), payment);
            byId.put(payment.getNewestId(), payment);
        }
        return byId;
    }

    /**
     * Takes a conflict out of the inbox, and writes the audit log. The key and its refund are left alone.
     *
     * @return false, with nothing changed, if the conflict is not listed
     */
    public boolean dismissConflict(
            Scope scope, Caller caller, UnpaidItem.Conflict conflict, String operator, String reason) {
        return transactions.write(tx -> {
            RejectedRequest request = find(scope, tx, caller, conflict);
            return request != null && tryToDismiss(tx, request, operator, reason);
        });
    }

    /** Returns false, with nothing changed, if the request has just left the inbox. */
    static boolean tryToDismiss(Tx tx, RejectedRequest request, String operator, String reason) {
        boolean isDismissed = switch (request.item()) {
            case UnpaidItem.OfKey(OperationKey key) ->
                OperationKeys.tryToTake(tx, new RefundKey(new Caller(request.caller()), key));
            case UnpaidItem.Conflict(OperationKey key, String hash) ->
                ConflictingRequests.close(tx, request.caller(), key.value(), hash);
        };
        if (isDismissed) {
            var target =
                    new ActionTarget(request.caller(), request.operationKey(), request.paymentId(), request.amount());
            OperatorActions.record(
                    tx, new Action(operator, OperatorActions.Kind.DISMISS_REQUEST, target, request.code(), reason));
        }
        return isDismissed;
    }

    /**
     * Makes room by deleting rows whose key has been accepted or cancelled, at most {@link #MAX_PER_CODE} in one call. Also closes the
     * conflicts that have turned out to be none.
     */
    public void deleteResolved() {
        Map<String, List<String>> keysByCaller =
                transactions.read(tx -> tx.select(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.OPERATION_KEY)
                        .from(REJECTED_REQUESTS)
                        .straightJoin(OPERATION_KEYS)
                        .on(HAS_SAME_KEY)
                        .limit(MAX_PER_CODE)
                        .fetchGroups(REJECTED_REQUESTS.CALLER, REJECTED_REQUESTS.OPERATION_KEY));
        keysByCaller.forEach((caller, keys) -> transactions.write(tx -> tx.deleteFrom(REJECTED_REQUESTS)
                .where(REJECTED_REQUESTS.CALLER.eq(caller), REJECTED_REQUESTS.OPERATION_KEY.in(keys))
                .execute()));
        var repeats = new ArrayList<>(transactions.read(ConflictingRequests::findRepeats));
        repeats.addAll(transactions.read(ConflictingRequests::findAcceptedSince));
        for (var repeat : repeats) {
            transactions.write(tx -> ConflictingRequests.close(
                    tx, repeat.getCaller(), repeat.getOperationKey(), repeat.getRequestHash()));
        }
    }
}
