package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REPORTED_REFUNDS;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.refund.ReportedRefund.Status;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.ReportedRefundsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.payment.OutsideMoney.Entry;
import dev.refundfence.store.payment.OutsideMoney.Kind;
import dev.refundfence.store.payment.OutsideMoney.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the refunds of one provider account that matched none of ours, and counts them on their payments, in whatever order
 * they and the payment arrive (docs/outside-refunds.md). A hint can only close a balance; opening it takes a look-up.
 *
 * <p>Works in the transaction of {@code sql}. The lock order is job, reported refund, payment.
 */
public record ReportedRefunds(DSLContext sql, String provider, String account) {

    /** The {@code source} of what only a settlement file has told. */
    public static final String SETTLEMENT = "settlement";

    /**
     * Stores a hint, counts it if its payment is ours, and makes its look-up due unless it names another payment.
     *
     * @param source the kind of its observation
     * @param observationId null if none is stored
     * @return whether its payment is ours
     */
    public boolean add(ReportedRefund hint, String source, @Nullable Long observationId) {
        insertMissing(List.of(hint), source, observationId);
        ReportedRefundsRecord row = lock(hint.providerRefundId());
        State state = state(row);
        if (state != State.BOOKED && state != State.OURS) {
            merge(row, hint, source);
        }
        row.setFailureReported(row.getFailureReported() || hint.status() == Status.FAILED);
        boolean known = count(row);
        askAgain(row, known || paymentIds(row).isEmpty());
        return known;
    }

    /**
     * Stores lines of a settlement file that match none of our refunds; at most 1,000. Those of other payments take two
     * statements together. The lines have no observations here.
     */
    public static void addAll(DSLContext sql, String provider, String account, List<ReportedRefund> lines) {
        if (lines.isEmpty()) {
            return;
        }
        ReportedRefunds reported = new ReportedRefunds(sql, provider, account);
        reported.insertMissing(lines, SETTLEMENT, null);
        Set<String> ours =
                reported
                        .lockPayments(lines.stream()
                                .flatMap(line -> line.providerPaymentIds().stream())
                                .toList())
                        .stream()
                        .map(PaymentsRecord::getProviderPaymentId)
                        .collect(Collectors.toSet());
        lines.stream()
                .filter(line -> line.providerPaymentIds().isEmpty()
                        || line.providerPaymentIds().stream().anyMatch(ours::contains))
                .forEach(line -> reported.add(line, SETTLEMENT, null));
    }

    /** Whether a file names the payment by one id only. It may be registered under another, which a look-up shows. */
    public static boolean mayLackAnId(String source, List<String> providerPaymentIds) {
        return source.equals(SETTLEMENT) && providerPaymentIds.size() == 1;
    }

    // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
    private void insertMissing(List<ReportedRefund> hints, String source, @Nullable Long observationId) {
        List<@Nullable Object> values = new ArrayList<>();
        for (ReportedRefund hint : hints.stream()
                .sorted(Comparator.comparing(ReportedRefund::providerRefundId))
                .toList()) {
            List<String> ids = hint.providerPaymentIds();
            Money amount = hint.amount();
            boolean failed = hint.status() == Status.FAILED;
            values.addAll(List.of(
                    provider,
                    account,
                    hint.providerRefundId(),
                    (failed ? State.REVERSED : State.REPORTED).word(),
                    failed,
                    source));
            values.add(ids.isEmpty() ? null : ids.getFirst());
            values.add(ids.size() < 2 ? null : ids.getLast());
            values.add(amount == null ? null : amount.minor());
            values.add(amount == null ? null : amount.currency());
            values.add(observationId);
            values.add(!failed && mayLackAnId(source, ids));
        }
        String row = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, IF(?, UTC_TIMESTAMP(6), NULL))";
        PlainSql.execute(
                sql,
                "INSERT INTO reported_refunds (provider, provider_account, provider_refund_id, state, failure_reported, source,"
                        + " provider_payment_id, other_payment_id, amount_minor, currency, observation_id, next_look_up_at) VALUES "
                        + String.join(", ", Collections.nCopies(hints.size(), row))
                        + " ON DUPLICATE KEY UPDATE attempt = attempt",
                values.toArray());
    }

    private void merge(ReportedRefundsRecord row, ReportedRefund hint, String source) {
        boolean fromProvider = !source.equals(SETTLEMENT);
        // A file corrects only another file, and only while that opens no balance.
        if (!hint.providerPaymentIds().isEmpty()
                && (fromProvider
                        || paymentIds(row).isEmpty()
                        || (row.getSource().equals(SETTLEMENT) && !hasEntry(row.getProviderRefundId())))) {
            setPaymentIds(row, hint.providerPaymentIds());
        }
        Money stored = amount(row);
        Money told = hint.amount();
        if (told != null
                && (stored == null || (stored.currency().equals(told.currency()) && stored.minor() < told.minor()))) {
            setAmount(row, told);
        }
        if (fromProvider) {
            row.setSource(source);
        }
        if (state(row) == State.REVERSED && (hint.status() == Status.SUCCEEDED || hint.status() == Status.PENDING)) {
            row.setState(State.REPORTED.word());
        }
    }

    /** For a hint that matched one of our refunds: if it was reported before that refund was stored, it is looked up again. */
    public void matched(String providerRefundId) {
        ReportedRefundsRecord row = sql.selectFrom(REPORTED_REFUNDS)
                .where(is(providerRefundId))
                .forUpdate()
                .fetchOne();
        if (row != null && state(row) != State.OURS) {
            askAgain(row, true);
        }
    }

    /** Counts what was reported before this transaction registered the payment. Returns whether there is any. */
    boolean countOn(String providerPaymentId) {
        // The locks wait for a hint that is being stored. UNION instead of OR, so that each half locks by its own
        // index.
        List<String> ids = sql
                .fetch(
                        "(SELECT provider, provider_account, provider_refund_id FROM reported_refunds WHERE provider_payment_id = ? FOR UPDATE)"
                                + " UNION (SELECT provider, provider_account, provider_refund_id FROM reported_refunds WHERE other_payment_id = ? FOR UPDATE)",
                        providerPaymentId,
                        providerPaymentId)
                .stream()
                .filter(row -> provider.equals(row.get(0)) && account.equals(row.get(1)))
                .map(row -> row.get(2, String.class))
                .toList();
        for (String id : ids) {
            ReportedRefundsRecord row = lock(id);
            askAgain(row, count(row));
        }
        return !ids.isEmpty();
    }

    // The new attempt refuses the write of a look-up that is under way, because its reply may be older than the hint.
    private void askAgain(ReportedRefundsRecord row, boolean due) {
        row.setAttempt(row.getAttempt() + 1);
        row.setFirstLookUpAt(null);
        if (due) {
            row.setNextLookUpAt(DatabaseClock.read(sql));
        }
        row.update();
    }

    /** Locks a refund that was reported. */
    public ReportedRefundsRecord lock(String providerRefundId) {
        return sql.selectFrom(REPORTED_REFUNDS)
                .where(is(providerRefundId))
                .forUpdate()
                .fetchSingle();
    }

    /** Reads without a lock; null if that refund was never reported. */
    public @Nullable ReportedRefundsRecord find(String providerRefundId) {
        return sql.fetchOne(REPORTED_REFUNDS, is(providerRefundId));
    }

    /**
     * Makes the books of the payments that a locked row names agree with it. If a refund of ours has its id, sets the row's
     * state to {@code ours} first; the caller stores the row. Returns whether such a payment is registered.
     */
    public boolean count(ReportedRefundsRecord row) {
        List<PaymentsRecord> payments = lockPayments(paymentIds(row));
        // Read under the payments' locks: a booking with this id either shows here, or comes later and finds the entry.
        if (isOurs(row.getProviderRefundId())) {
            row.setState(State.OURS.word());
        }
        payments.forEach(
                payment -> OutsideMoney.put(sql, payment.getScope(), payment.getPaymentId(), entry(row, state(row))));
        return !payments.isEmpty();
    }

    /** Whether a refund of ours has this provider id. */
    public boolean isOurs(String providerRefundId) {
        return sql.fetchExists(
                        REFUND_JOBS,
                        REFUND_JOBS.PROVIDER.eq(provider),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(account),
                        REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId))
                || ObservationLog.failedAs(sql, provider, account, providerRefundId) != null;
    }

    /** Takes the provider's own description into a locked row, and reverses what a hint has counted on another payment. */
    public void correct(ReportedRefundsRecord row, ReportedRefund shown) {
        setAmount(row, shown.amount());
        if (shown.providerPaymentIds().isEmpty()) {
            return;
        }
        setPaymentIds(row, shown.providerPaymentIds());
        sql.select(PAYMENTS.SCOPE, PAYMENTS.PAYMENT_ID)
                .from(OUTSIDE_MONEY)
                .join(PAYMENTS)
                .on(isEntryOf(DSL.val(provider), DSL.val(account), DSL.val(row.getProviderRefundId())))
                .where(PAYMENTS.PROVIDER_PAYMENT_ID.notIn(shown.providerPaymentIds()))
                .fetch()
                .forEach(wrong -> OutsideMoney.put(sql, wrong.value1(), wrong.value2(), entry(row, State.REVERSED)));
    }

    /** Whether that refund is in the books of a payment of ours, in any state. */
    public boolean hasEntry(String providerRefundId) {
        return sql.fetchExists(OUTSIDE_MONEY
                .join(PAYMENTS)
                .on(isEntryOf(DSL.val(provider), DSL.val(account), DSL.val(providerRefundId))));
    }

    /** Joins {@code outside_money} with {@code payments} and selects the entries of that provider refund. */
    public static Condition isEntryOf(Field<String> provider, Field<String> account, Field<String> providerRefundId) {
        return OUTSIDE_MONEY
                .REFERENCE
                .eq(providerRefundId)
                .and(OUTSIDE_MONEY.KIND.eq(Kind.REFUND.word()))
                .and(PAYMENTS.SCOPE.eq(OUTSIDE_MONEY.SCOPE))
                .and(PAYMENTS.PAYMENT_ID.eq(OUTSIDE_MONEY.PAYMENT_ID))
                .and(PAYMENTS.PROVIDER.eq(provider))
                .and(PAYMENTS.PROVIDER_ACCOUNT.eq(account));
    }

    // The lock waits for a payment that is being registered.
    private List<PaymentsRecord> lockPayments(Collection<String> providerPaymentIds) {
        return providerPaymentIds.isEmpty()
                ? List.of()
                : sql.selectFrom(PAYMENTS.forceIndex("uk_payments_one_owner"))
                        .where(PAYMENTS.PROVIDER.eq(provider))
                        .and(PAYMENTS.PROVIDER_ACCOUNT.eq(account))
                        .and(PAYMENTS.PROVIDER_PAYMENT_ID.in(providerPaymentIds))
                        .forUpdate()
                        .fetch();
    }

    private Condition is(String providerRefundId) {
        return REPORTED_REFUNDS
                .PROVIDER
                .eq(provider)
                .and(REPORTED_REFUNDS.PROVIDER_ACCOUNT.eq(account))
                .and(REPORTED_REFUNDS.PROVIDER_REFUND_ID.eq(providerRefundId));
    }

    private static Entry entry(ReportedRefundsRecord row, State state) {
        return new Entry(
                Kind.REFUND, row.getProviderRefundId(), state, amount(row), row.getSource(), row.getObservationId());
    }

    public static State state(ReportedRefundsRecord row) {
        return State.of(row.getState());
    }

    public static List<String> paymentIds(ReportedRefundsRecord row) {
        return Stream.of(row.getProviderPaymentId(), row.getOtherPaymentId())
                .filter(Objects::nonNull)
                .toList();
    }

    /** Null if unknown. */
    public static @Nullable Money amount(ReportedRefundsRecord row) {
        return row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency());
    }

    private static void setPaymentIds(ReportedRefundsRecord row, List<String> ids) {
        row.setProviderPaymentId(ids.isEmpty() ? null : ids.getFirst());
        row.setOtherPaymentId(ids.size() < 2 ? null : ids.getLast());
    }

    private static void setAmount(ReportedRefundsRecord row, @Nullable Money amount) {
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
    }
}
