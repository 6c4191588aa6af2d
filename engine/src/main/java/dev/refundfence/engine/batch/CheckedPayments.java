package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.Requester;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The payments that the check of a batch sees, as they will be once the batch's earlier lines are accepted. For
 * example, if line 1 registers a payment of 100.00 and refunds 30.00, line 2 finds that payment with 70.00 left.
 * Nothing is written. Used for one chunk of lines, and not thread-safe.
 */
final class CheckedPayments implements KnownPayments {
    private static final List<LineVerdict> PAYABLE_VERDICTS =
            Stream.of(LineVerdict.values()).filter(LineVerdict::isPayable).toList();

    private final Transactions transactions;
    private final long batchId;
    private final String caller;
    private final Set<String> loadedPaymentIds = new HashSet<>();
    private final Set<String> loadedProviderIds = new HashSet<>();
    private final Map<String, ProjectedPayment> byPaymentId = new HashMap<>();
    private final Map<Payment.ProviderRef, ProjectedPayment> byProviderPayment = new HashMap<>();

    private final Set<UnacceptedLine> earlierLines = new HashSet<>();
    private final Map<String, Set<LineWarning>> warningsByPayment = new HashMap<>();

    private final Map<String, Set<WithdrawnLines.Line>> withdrawnLinesByPayment = new HashMap<>();

    private record UnacceptedLine(String paymentId, long amountMinor) {}

    /** One payment, with what the batch's earlier lines will do to it. Changes of {@code row} are never saved. */
    static final class ProjectedPayment {
        final PaymentsRecord row;
        /** The payment's refunds, and all money that has left it; null if the payment is not registered yet. */
        final @Nullable CompleteBooks books;
        /** The sum that the batch's earlier lines refund from this payment. */
        long earlierLinesMinor;
        /** Whether the provider shows a refund that may fail or have failed, and that {@link #books} cannot tell of. */
        boolean showsRefundThatMayFail;

        ProjectedPayment(PaymentsRecord row, @Nullable CompleteBooks books) {
            this.row = row;
            this.books = books;
        }

        boolean hasRefundThatMayFail() {
            return showsRefundThatMayFail || (books != null && RemainingBalance.hasRefundThatMayFail(books));
        }

        /** Whether the whole captured amount is refunded, with no open refund or dispute that could still leave the customer unpaid. */
        boolean isWhollyRefunded() {
            boolean isUndecided = showsRefundThatMayFail
                    || (books != null && (RemainingBalance.mayIncrease(books, false) || Disputes.isDisputed(row)));
            // A file may have understated the captured amount.
            return !isUndecided
                    && !row.getAmountFromFile()
                    && row.getRefundedMinor() + row.getExternalMinor() >= row.getCapturedMinor();
        }
    }

    CheckedPayments(Transactions transactions, long batchId, String caller) {
        this.transactions = transactions;
        this.batchId = batchId;
        this.caller = caller;
    }

    @Override
    public Optional<StoredPayment> find(Payment.ProviderRef at) {
        if (!loadedProviderIds.contains(at.providerPaymentId())) {
            load(List.of(), List.of(at.providerPaymentId()));
        }
        return Optional.ofNullable(byProviderPayment.get(at)).map(entry -> StoredPayment.of(entry.row));
    }

    @Override
    public Optional<StoredPayment> find(Caller own, String paymentId) {
        return Optional.ofNullable(findProjected(paymentId)).map(entry -> StoredPayment.of(entry.row));
    }

    /** Null if the payment is not registered, and no earlier payable line of the batch will register it. */
    @Nullable
    ProjectedPayment findProjected(String paymentId) {
        if (!loadedPaymentIds.contains(paymentId)) {
            load(List.of(paymentId), List.of());
        }
        return byPaymentId.get(paymentId);
    }

    /** The payment that a line names. Shopify exports order 1001 as #1001, so an unknown #1001 means the payment 1001. */
    @Nullable
    ProjectedPayment findNamed(String paymentId) {
        ProjectedPayment exact = findProjected(paymentId);
        return exact == null ? findProjected(PaymentIds.withoutNumberSign(paymentId)) : exact;
    }

    /** The payment's money that is external to this batch. Of an unregistered payment we know only the provider's refunded total. */
    long externalMinor(ProjectedPayment payment) {
        return payment.books == null
                ? payment.row.getExternalMinor()
                : payment.books
                        .duplicateRule()
                        .externalTo(new Requester.Batch(batchId, null, false))
                        .minor();
    }

    /** Whether an earlier payable line of this batch has this payment and amount. */
    boolean hasEarlierLine(String paymentId, long amountMinor) {
        return earlierLines.contains(new UnacceptedLine(paymentId, amountMinor));
    }

    /** The warnings of the batch's earlier payable lines for this payment. */
    Set<LineWarning> warningsOfEarlierLines(String paymentId) {
        return warningsByPayment.getOrDefault(paymentId, Set.of());
    }

    /** Makes a payable line visible to the chunk's later lines. */
    void noteLine(String paymentId, long amountMinor, Set<LineWarning> warnings) {
        earlierLines.add(new UnacceptedLine(paymentId, amountMinor));
        warningsByPayment
                .computeIfAbsent(paymentId, first -> EnumSet.noneOf(LineWarning.class))
                .addAll(warnings);
    }

    /** The payment's withdrawn lines, in any batch. */
    List<WithdrawnLines.Line> withdrawnLines(ProjectedPayment payment) {
        return idsInLines(payment)
                .flatMap(id -> withdrawnLinesByPayment.getOrDefault(id, Set.of()).stream())
                .toList();
    }

    /** A line that was checked before its payment was registered may have any of the payment's ids. */
    private static Stream<String> idsInLines(ProjectedPayment payment) {
        return Stream.of(payment.row.getPaymentId(), payment.row.getSecondId(), payment.row.getProviderPaymentId())
                .filter(Objects::nonNull);
    }

    void noteWithdrawn(WithdrawnLines.Line line) {
        withdrawnLinesByPayment
                .computeIfAbsent(line.paymentId(), first -> new HashSet<>())
                .add(line);
    }

    /** Reads a registered payment again, after its records have changed. */
    ProjectedPayment reload(ProjectedPayment stale) {
        ProjectedPayment entry = transactions
                .read(tx -> readPaymentsAfterEarlierLines(tx, Set.of(stale.row.getPaymentId())))
                .getFirst();
        entry.earlierLinesMinor = stale.earlierLinesMinor;
        put(entry);
        return entry;
    }

    /** Makes the entry visible to the chunk's later lines. */
    void put(ProjectedPayment entry) {
        byPaymentId.put(entry.row.getPaymentId(), entry);
        if (entry.row.getSecondId() != null) {
            byPaymentId.put(entry.row.getSecondId(), entry);
        }
        byProviderPayment.put(PaymentTables.providerRef(entry.row), entry);
    }

    void load(List<String> paymentIds, List<String> providerPaymentIds) {
        Set<String> ids = new HashSet<>(paymentIds);
        List<ProjectedPayment> entries = transactions.read(tx -> {
            ids.addAll(tx.fetchValues(PAYMENTS.PAYMENT_ID, PaymentTables.hasSecondId(caller, paymentIds)));
            for (PaymentsRecord row : tx.fetch(PAYMENTS, PAYMENTS.PROVIDER_PAYMENT_ID.in(providerPaymentIds))) {
                if (row.getCaller().equals(caller)) {
                    ids.add(row.getPaymentId());
                } else {
                    byProviderPayment.put(PaymentTables.providerRef(row), new ProjectedPayment(row, null));
                }
            }
            ids.addAll(tx.selectDistinct(BATCH_VERDICTS.PAYMENT_ID)
                    .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_provider_payment"))
                    .where(isPayableLineOfThisBatch(), BATCH_VERDICTS.PROVIDER_PAYMENT_ID.in(providerPaymentIds))
                    .fetch(BATCH_VERDICTS.PAYMENT_ID));
            ids.removeAll(loadedPaymentIds);

            loadEarlierLines(tx, ids);
            List<ProjectedPayment> found = readPaymentsAfterEarlierLines(tx, ids);

            Set<String> allIds = new HashSet<>(ids);
            found.stream().flatMap(CheckedPayments::idsInLines).forEach(allIds::add);
            allIds.addAll(providerPaymentIds);
            WithdrawnLines.read(tx, caller, allIds).forEach(this::noteWithdrawn);
            return found;
        });
        entries.forEach(this::put);
        loadedPaymentIds.addAll(ids);
        loadedProviderIds.addAll(providerPaymentIds);
    }

    private void loadEarlierLines(Tx tx, Set<String> ids) {
        tx.selectDistinct(BATCH_VERDICTS.PAYMENT_ID, BATCH_VERDICTS.AMOUNT_MINOR, BATCH_VERDICTS.WARNINGS)
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_payment"))
                .where(isPayableLineOfThisBatch(), BATCH_VERDICTS.PAYMENT_ID.in(ids))
                .forEach(line -> noteLine(line.value1(), line.value2(), LineWarning.split(line.value3())));
    }

    private List<ProjectedPayment> readPaymentsAfterEarlierLines(Tx tx, Set<String> ids) {
        List<PaymentsRecord> rows = PaymentTables.findAll(tx, caller, ids);
        Map<String, CompleteBooks> books = rows.isEmpty() ? Map.of() : BooksReader.readBooks(tx, caller, rows);
        Map<String, ProjectedPayment> entries = new HashMap<>();
        for (PaymentsRecord row : rows) {
            CompleteBooks seen = Objects.requireNonNull(books.get(row.getPaymentId()));
            // The row was read earlier, without a lock. A line's amount must be computed from the same records as the
            // external money that is stored with the line.
            PaymentTables.setBalance(row, seen);
            entries.put(row.getPaymentId(), new ProjectedPayment(row, seen));
        }
        List<Field<String>> paymentColumns = List.of(
                BATCH_VERDICTS.PAYMENT_ID,
                BATCH_VERDICTS.PROVIDER,
                BATCH_VERDICTS.PROVIDER_ACCOUNT,
                BATCH_VERDICTS.PROVIDER_PAYMENT_ID,
                BATCH_VERDICTS.SELLER,
                BATCH_VERDICTS.CURRENCY);
        Field<BigDecimal> refundedByLines = DSL.sum(BATCH_VERDICTS.AMOUNT_MINOR);
        tx.select(paymentColumns)
                .select(
                        DSL.coalesce(DSL.max(BATCH_VERDICTS.CAPTURED_MINOR), 0L).as(BATCH_VERDICTS.CAPTURED_MINOR),
                        refundedByLines)
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_payment"))
                .where(isPayableLineOfThisBatch(), BATCH_VERDICTS.PAYMENT_ID.in(ids))
                .groupBy(paymentColumns)
                .forEach(group -> {
                    Payment linePayment = CheckedLine.paymentToRegister(caller, group.into(BATCH_VERDICTS));
                    ProjectedPayment entry = entries.getOrDefault(
                            linePayment.paymentId(), new ProjectedPayment(PaymentTables.newRow(linePayment), null));
                    entry.earlierLinesMinor += group.get(refundedByLines).longValueExact();
                    entries.put(linePayment.paymentId(), entry);
                });
        return List.copyOf(entries.values());
    }

    private Condition isPayableLineOfThisBatch() {
        return BATCH_VERDICTS.BATCH_ID.eq(batchId).and(BATCH_VERDICTS.VERDICT.in(PAYABLE_VERDICTS));
    }
}
