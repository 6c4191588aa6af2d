package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;

import dev.refundfence.refund.Money;
import dev.refundfence.schema.tables.records.OutsideMoneyRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.outbox.RefundEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Books money that left a payment other than by one of our refunds (docs/outside-refunds.md). It is gone already, so it is never
 * refused: what exceeds the captured amount becomes the payment's excess. All methods run in the caller's transaction.
 */
public final class OutsideMoney {

    /** Selects the rows of {@code outside_money} that lower the balance. */
    public static final Condition COUNTS = OUTSIDE_MONEY.STATE.notIn(State.REVERSED.word(), State.OURS.word());

    private OutsideMoney() {}

    /** How the money left. */
    public enum Kind {
        /** A refund at the provider that we did not order. */
        REFUND,
        /** A lost dispute. */
        DISPUTE,
        /** A payout by another way, such as a bank transfer. */
        TRANSFER;

        /** The stored value. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What is known about the money. */
    public enum State {
        /** Only a hint shows it, and a look-up is to come. It counts. */
        REPORTED,
        /** It is gone or on its way. It counts. */
        BOOKED,
        /** No look-up confirmed or refuted it in time. It counts. */
        UNCONFIRMED,
        /** It failed, came back or never existed. */
        REVERSED,
        /** It is one of our refunds, which has its own booking. Final. */
        OURS;

        /** The stored value. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static State of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }

        /** Whether it lowers the balance. */
        public boolean counts() {
            return this != REVERSED && this != OURS;
        }

        /** Whether receivers of events have been told that it is gone. */
        boolean isPublished() {
            return this == BOOKED || this == UNCONFIRMED;
        }
    }

    /**
     * Outside money as it is known now.
     *
     * @param reference the id of the provider's refund, of the dispute or of the transfer; at most 255 characters
     * @param amount more than zero; null if unknown
     * @param source where we learnt of it: {@code event}, {@code lookup}, {@code settlement}, {@code caller} or {@code operator}; the first is kept
     * @param observationId that evidence; null if none is stored
     */
    public record Entry(
            Kind kind,
            String reference,
            State state,
            @Nullable Money amount,
            String source,
            @Nullable Long observationId) {}

    /**
     * A stored entry.
     *
     * @param countedMinor what it takes from the balance now, in minor units of the payment's currency
     * @param createdAt when it was first stored
     * @param updatedAt when it last changed
     */
    public record StoredEntry(Entry entry, long countedMinor, Instant createdAt, Instant updatedAt) {}

    /**
     * Stores or changes the entry of that kind and reference, with the payment's balance and the outgoing event. Locks the
     * payment, which must exist. Idempotent. Returns whether anything changed.
     */
    public static boolean put(DSLContext sql, String scope, String paymentId, Entry entry) {
        PaymentsRecord payment = sql.selectFrom(PAYMENTS)
                .where(Balances.is(scope, paymentId))
                .forUpdate()
                .fetchSingle();
        OutsideMoneyRecord row = sql.fetchOne(OUTSIDE_MONEY, is(scope, paymentId, entry.kind(), entry.reference()));
        Entry before = row == null ? null : entry(row);
        if (before != null
                && (before.state() == State.OURS
                        || (before.state() == entry.state() && Objects.equals(before.amount(), entry.amount())))) {
            return false;
        }
        long countedBefore = row == null ? 0 : counted(row);
        Instant now = DatabaseClock.read(sql);
        if (row == null) {
            row = newRow(sql, payment, entry, now);
        }
        Money amount = entry.amount();
        row.setState(entry.state().word());
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
        // No exchange rate is known, so an amount that cannot be compared closes the whole balance.
        boolean comparable = amount != null && amount.currency().equals(payment.getCurrency());
        row.setCountedMinor(comparable ? row.getAmountMinor() : payment.getCapturedMinor());
        row.setCountedAt(countedBefore == 0 ? now : row.getCountedAt());
        row.setUpdatedAt(now);
        row.store();
        Balances.shiftOutside(sql, scope, paymentId, counted(row) - countedBefore);
        publish(sql, payment, row, before);
        if (entry.state().isPublished()) {
            reportIfExceeded(sql, scope, paymentId);
        }
        return true;
    }

    private static OutsideMoneyRecord newRow(DSLContext sql, PaymentsRecord payment, Entry entry, Instant now) {
        OutsideMoneyRecord row = sql.newRecord(OUTSIDE_MONEY);
        row.setScope(payment.getScope());
        row.setPaymentId(payment.getPaymentId());
        row.setKind(entry.kind().word());
        row.setReference(entry.reference());
        row.setSource(entry.source());
        row.setObservationId(entry.observationId());
        row.setCreatedAt(now);
        return row;
    }

    private static void publish(
            DSLContext sql, PaymentsRecord payment, OutsideMoneyRecord row, @Nullable Entry before) {
        State state = State.of(row.getState());
        boolean wasPublished = before != null && before.state().isPublished();
        if (state.isPublished()) {
            RefundEvent.publish(sql, "outside.booked", payment.getProvider(), row);
        } else if (wasPublished && !state.counts()) {
            RefundEvent.publish(sql, "outside.reversed", payment.getProvider(), row);
        }
    }

    /** Raises the alert if more is gone than was captured. Reservations and hints are not gone yet. */
    static void reportIfExceeded(DSLContext sql, String scope, String paymentId) {
        Field<BigDecimal> gone = DSL.field(DSL.select(DSL.sum(OUTSIDE_MONEY.COUNTED_MINOR))
                .from(OUTSIDE_MONEY)
                .where(of(scope, paymentId), COUNTS, OUTSIDE_MONEY.STATE.ne(State.REPORTED.word())));
        if (sql.fetchExists(
                PAYMENTS,
                Balances.is(scope, paymentId),
                PAYMENTS.REFUNDED_MINOR.plus(gone).gt(PAYMENTS.CAPTURED_MINOR))) {
            Transactions.reportAfterCommit(sql, new MetricEvent.Exceeded());
        }
    }

    /** Stops counting the outside refund that this job is booked as, if there is one. The payment must be locked. */
    static void adopt(DSLContext sql, RefundJobsRecord job) {
        OutsideMoneyRecord row = sql.fetchOne(
                OUTSIDE_MONEY, is(job.getScope(), job.getPaymentId(), Kind.REFUND, job.getProviderRefundId()));
        if (row != null) {
            Entry theirs = entry(row);
            put(
                    sql,
                    job.getScope(),
                    job.getPaymentId(),
                    new Entry(Kind.REFUND, theirs.reference(), State.OURS, theirs.amount(), theirs.source(), null));
        }
    }

    /** A payment's newest entries, at most {@code limit}, without those that turned out to be ours. */
    public static List<StoredEntry> list(DSLContext sql, String scope, String paymentId, int limit) {
        return sql.selectFrom(OUTSIDE_MONEY)
                .where(of(scope, paymentId))
                .and(OUTSIDE_MONEY.STATE.ne(State.OURS.word()))
                .orderBy(OUTSIDE_MONEY.ID.desc())
                .limit(limit)
                .fetch(row -> new StoredEntry(entry(row), counted(row), row.getCreatedAt(), row.getUpdatedAt()));
    }

    /** Selects a payment's rows of {@code outside_money}. */
    public static Condition of(String scope, String paymentId) {
        return OUTSIDE_MONEY.SCOPE.eq(scope).and(OUTSIDE_MONEY.PAYMENT_ID.eq(paymentId));
    }

    private static Condition is(String scope, String paymentId, Kind kind, String reference) {
        return of(scope, paymentId).and(OUTSIDE_MONEY.KIND.eq(kind.word())).and(OUTSIDE_MONEY.REFERENCE.eq(reference));
    }

    private static long counted(OutsideMoneyRecord row) {
        return State.of(row.getState()).counts() ? row.getCountedMinor() : 0;
    }

    private static Entry entry(OutsideMoneyRecord row) {
        return new Entry(
                Kind.valueOf(row.getKind().toUpperCase(Locale.ROOT)),
                row.getReference(),
                State.of(row.getState()),
                row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                row.getSource(),
                row.getObservationId());
    }
}
