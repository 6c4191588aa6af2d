package dev.refundfence.engine.inbox;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.rules.DifferenceRules;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.EvidenceApplier;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.sql.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Updates a payment's records from its refunded total. A provider without idempotency keys may show no more than that. Thread-safe. */
public final class RefundedTotals {

    private static final int RANDOM_SUFFIX_LENGTH = 13;

    private final Transactions transactions;

    RefundedTotals(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Records the part of the total that exceeds our records as refunded outside this application. Does nothing while one of our own sends
     * may explain the rise, or while a refund is pending, because the total may then fall again. Idempotent.
     *
     * @param captured the payment's amount as the provider has shown it
     * @return whether the total now equals our records, and no refund is pending
     */
    public boolean recordOutsideRefunds(PaymentQuery query, Money captured, RefundedTotal total) {
        return transactions.run(sql -> {
            List<LockedPayment> found =
                    LockedPayment.lock(sql, query.provider(), query.account(), List.of(query.providerPaymentId()));
            if (found.isEmpty() || !found.getFirst().row().getCurrency().equals(captured.currency())) {
                return TransactionResult.rollBack(false);
            }
            LockedPayment payment = found.getFirst();
            PaymentBooks books = payment.allBooks();
            long rise = total.minor() - DifferenceRules.expectedTotal(books);
            if (rise <= 0 || total.pending() || books.hasRefundInFlightWithoutKey()) {
                return TransactionResult.rollBack(rise == 0 && !total.pending());
            }
            Map<String, Long> named = DifferenceRules.unknownRefunds(total, books);
            boolean listExplainsRise =
                    named.values().stream().mapToLong(Long::longValue).sum() == rise
                            && named.keySet().stream().noneMatch(id -> isReversed(books, id));
            if (listExplainsRise) {
                named.forEach((id, minor) -> addOutsideRefund(payment, ReportSource.LOOKUP, id, minor, total));
            } else {
                String name = Outflow.RISE_PREFIX + UUID.randomUUID().toString().substring(0, RANDOM_SUFFIX_LENGTH);
                addOutsideRefund(payment, ReportSource.TOTAL, name, rise, total);
            }
            return TransactionResult.commit(true);
        });
    }

    // Whether operators have dismissed this refund, or its money came back. A report under its id would then be
    // ignored, so the rise of the total must be stored under a new id to lower the balance.
    private static boolean isReversed(PaymentBooks books, String id) {
        return books.outflows().stream()
                .anyMatch(outflow -> outflow.reference().equals(id) && !outflow.lowersBalance());
    }

    private static void addOutsideRefund(
            LockedPayment payment, ReportSource source, String id, long minor, RefundedTotal total) {
        var amount = new Money(minor, payment.row().getCurrency());
        var reported = new ReportedRefund(
                id, List.of(payment.row().getProviderPaymentId()), amount, ReportedRefund.Status.SUCCEEDED);
        EvidenceApplier.applyReport(
                payment.sql,
                null,
                reported,
                payment.origin(source, Origin.Grade.LATEST_PROOF, true),
                reported.outcome());
        var reply = new Reply("total", amount, total.evidence());
        EvidenceInbox.appendUnmatched(
                payment.sql,
                payment.origin(ReportSource.LOOKUP, Origin.Grade.LATEST_PROOF, true),
                "outflow/" + UUID.randomUUID(),
                new ProviderEvent(
                        id, new ProviderEvent.RefundRef(null, id), send -> reported.outcome(), reply, reported));
    }
}
