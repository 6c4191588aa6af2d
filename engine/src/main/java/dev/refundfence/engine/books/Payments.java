package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PAYMENT_ALIASES;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentAliasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jooq.Record1;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads registered payments without a lock, and stores their aliases. */
public final class Payments implements KnownPayments {

    private final Transactions transactions;

    public Payments(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A registered payment and its balance, in minor units of its currency.
     *
     * @param payment what was captured
     * @param reservedMinor reserved for open refunds
     * @param refundedMinor refunded and not returned
     * @param externalMinor all other money that lowers the balance, such as chargebacks and refunds made in the provider's dashboard
     * @param excessMinor the amount by which the reserved, refunded and external amounts together exceed the captured amount
     * @param providerLimitMinor the maximum total that the provider will refund; null unless that is less than the captured amount
     * @param unrefundableMinor see {@link PaymentBooks#unrefundableMinor}
     * @param disputed see {@link Disputes#isDisputed}. If true, the payment's refunds are on hold
     * @param secondId the caller's own ID, if it was registered after the payment was stored under another; otherwise null
     */
    public record StoredPayment(
            Payment payment,
            long reservedMinor,
            long refundedMinor,
            long externalMinor,
            long excessMinor,
            @Nullable Long providerLimitMinor,
            long unrefundableMinor,
            boolean disputed,
            @Nullable String secondId,
            FieldsFromFile fieldsFromFile) {

        /** Whether this is the payment's first or second ID. */
        public boolean hasId(String paymentId) {
            return paymentId.equals(payment.paymentId()) || paymentId.equals(secondId);
        }

        /** Whether the caller has not given the payment an ID of its own yet. */
        public boolean mayGetSecondId() {
            return secondId == null && (payment.hasProvidersId() || fieldsFromFile.id());
        }

        /** The refundable balance. Never negative. */
        public long refundableMinor() {
            return payment.isMovedAway()
                    ? 0
                    : Math.max(
                            0,
                            payment.captured().minor()
                                    + excessMinor
                                    - reservedMinor
                                    - refundedMinor
                                    - externalMinor
                                    - unrefundableMinor);
        }

        public static StoredPayment of(PaymentsRecord row) {
            return new StoredPayment(
                    PaymentTables.toPayment(row),
                    row.getReservedMinor(),
                    row.getRefundedMinor(),
                    row.getExternalMinor(),
                    row.getExcessMinor(),
                    row.getProviderLimitMinor(),
                    row.getUnrefundableMinor(),
                    Disputes.isDisputed(row),
                    row.getSecondId(),
                    new FieldsFromFile(row.getIdFromFile(), row.getAmountFromFile()));
        }
    }

    @Override
    public Optional<StoredPayment> find(Payment.ProviderRef at) {
        return transactions
                .read(tx -> tx.fetchOptional(PAYMENTS, PaymentTables.isPayment(PAYMENTS, at)))
                .map(StoredPayment::of);
    }

    @Override
    public Optional<StoredPayment> find(Caller caller, String paymentId) {
        PaymentsRecord row = transactions.read(tx -> PaymentTables.findByEitherId(tx, caller.value(), paymentId));
        return Optional.ofNullable(row).map(StoredPayment::of);
    }

    /** See {@link #findOwnId(Tx, Caller, String)}. */
    public @Nullable String findOwnId(Caller caller, String providerPaymentId) {
        return transactions
                .read(tx -> Optional.ofNullable(findOwnId(tx, caller, providerPaymentId)))
                .orElse(null);
    }

    /**
     * Translates a provider's payment ID into the caller's own ID, for use in error messages. For example, Stripe's pi_1, or its charge
     * ch_1, may be the caller's order-7. Returns null unless exactly one of the caller's payments matches.
     */
    public static @Nullable String findOwnId(Tx tx, Caller caller, String providerPaymentId) {
        List<String> ids = new ArrayList<>(tx.select(PAYMENT_ALIASES.PROVIDER_PAYMENT_ID)
                .from(PAYMENT_ALIASES)
                .where(PAYMENT_ALIASES.ALIAS.eq(providerPaymentId))
                .fetch(PAYMENT_ALIASES.PROVIDER_PAYMENT_ID));
        ids.add(providerPaymentId);
        List<String> found = tx.select(DSL.coalesce(PAYMENTS.SECOND_ID, PAYMENTS.PAYMENT_ID))
                .from(PAYMENTS.forceIndex("ix_payments_find_by_provider_id"))
                .where(PAYMENTS.PROVIDER_PAYMENT_ID.in(ids), PAYMENTS.CALLER.eq(caller.value()))
                .fetch(Record1::value1);
        return found.size() == 1 ? found.getFirst() : null;
    }

    /** Stores other provider IDs of payments, so that a search for such an ID finds the payment once it is registered. Idempotent. */
    public void addAliases(Map<String, Payment.ProviderRef> paymentByAlias) {
        transactions.write(tx -> addAliases(tx, paymentByAlias));
    }

    // Sorted, so that two checks of the same export cannot deadlock.
    static int addAliases(Tx tx, Map<String, Payment.ProviderRef> paymentByAlias) {
        List<PaymentAliasesRecord> rows = new ArrayList<>();
        new TreeMap<>(paymentByAlias)
                .forEach((alias, at) ->
                        rows.add(new PaymentAliasesRecord(alias, at.provider(), at.account(), at.providerPaymentId())));
        return tx.insertInto(PAYMENT_ALIASES).set(rows).onDuplicateKeyIgnore().execute();
    }

    /** Whether this provider ID is known to be another ID of some payment. */
    public boolean isAlias(String provider, String id) {
        return transactions.read(tx ->
                tx.fetchExists(PAYMENT_ALIASES, PAYMENT_ALIASES.ALIAS.eq(id), PAYMENT_ALIASES.PROVIDER.eq(provider)));
    }

    /**
     * Whether the confirmed refunds add up to more than {@code totalMinor}, and we learned of at least one of them within
     * {@code recent}. Manual payouts, and refunds that the provider has never confirmed, do not count toward the sum. The payment must be
     * registered.
     */
    public boolean exceedsTotalAfterRecentRefund(Payment payment, long totalMinor, Duration recent) {
        return transactions.read(tx -> {
            PaymentBooks books = BooksReader.readBooks(
                    tx,
                    tx.fetchSingle(
                            PAYMENTS, PaymentTables.isPayment(payment.caller().value(), payment.paymentId())));
            Instant start = DatabaseClock.read(tx).minus(recent);
            return books.confirmedRefundedMinor() > totalMinor
                    && books.outflows().stream()
                            .filter(outflow -> outflow.kind() == OutflowKind.REFUND && outflow.isConfirmed())
                            .anyMatch(outflow -> !outflow.wasPaidOrKnownBefore(start));
        });
    }

    /** Returns the payment's external refunds, chargebacks and manual payouts, newest first. Empty if the payment is unknown. */
    public List<PaymentBooks.OutflowEntry> externalMoney(Caller caller, String paymentId, int limit) {
        return transactions.read(tx -> {
            PaymentsRecord payment = PaymentTables.find(tx, caller.value(), paymentId);
            if (payment == null) {
                return List.of();
            }
            PaymentBooks books = BooksReader.readBooks(tx, payment);
            return books.outflows().reversed().stream()
                    .filter(outflow -> !books.isRepresentedByRefund(outflow))
                    .filter(outflow -> outflow.lowersBalance() || outflow.kind() != OutflowKind.UNEXPLAINED)
                    .limit(limit)
                    .map(books::entry)
                    .toList();
        });
    }
}
