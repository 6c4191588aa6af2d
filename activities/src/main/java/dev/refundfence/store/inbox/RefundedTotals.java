package dev.refundfence.store.inbox;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.DifferenceRules;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.Origin;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.payment.LockedPayment;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Brings a payment's books up to the total that a provider without keys has shown. Thread-safe. */
public final class RefundedTotals {

    private static final int RANDOM_SUFFIX_LENGTH = 13;

    private final Transactions transactions;

    RefundedTotals(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Records what the total has beyond our records as refunded outside. While one of our refunds has the turn, the rise is for that refund's
     * look-up to judge. While a refund is pending, it may yet fall again. Idempotent.
     *
     * @param captured the payment's amount as the provider has shown it
     * @return whether the total now equals our records, and nothing is on its way
     */
    public boolean count(PaymentQuery query, Money captured, RefundedTotal total) {
        return transactions.run(sql -> {
            List<LockedPayment> found =
                    LockedPayment.lock(sql, query.provider(), query.account(), List.of(query.providerPaymentId()));
            if (found.isEmpty() || !found.getFirst().row.getCurrency().equals(captured.currency())) {
                return TransactionResult.rollBack(false);
            }
            LockedPayment payment = found.getFirst();
            PaymentBooks books = payment.allBooks();
            long rise = total.minor() - DifferenceRules.booked(books);
            if (rise <= 0 || total.pending() || books.isTurnTaken()) {
                return TransactionResult.rollBack(rise == 0 && !total.pending());
            }
            Map<String, Long> named = DifferenceRules.unknown(total, books);
            boolean namesAll =
                    named.values().stream().mapToLong(Long::longValue).sum() == rise
                            && named.keySet().stream().noneMatch(id -> isDismissed(books, id));
            if (namesAll) {
                named.forEach((id, minor) -> addOutsideRefund(payment, Outflow.Source.LOOKUP, id, minor, total));
            } else {
                String name = "difference-" + UUID.randomUUID().toString().substring(0, RANDOM_SUFFIX_LENGTH);
                addOutsideRefund(payment, Outflow.Source.TOTAL, name, rise, total);
            }
            return TransactionResult.commit(true);
        });
    }

    // The same proof would not count again under that id.
    private static boolean isDismissed(PaymentBooks books, String id) {
        return books.outflows().stream().anyMatch(outflow -> outflow.reference().equals(id) && !outflow.counts());
    }

    private static void addOutsideRefund(LockedPayment payment, Outflow.Source source, String id, long minor, RefundedTotal total) {
        var amount = new Money(minor, payment.row.getCurrency());
        var reported = new ReportedRefund(
                id, List.of(payment.row.getProviderPaymentId()), amount, ReportedRefund.Status.SUCCEEDED);
        EvidenceRule.count(payment.sql, null, reported, payment.origin(source, Origin.Grade.CURRENT, true), reported.outcome());
        var reply = new Reply("total", amount, total.evidence());
        EvidenceInbox.appendUnmatched(
                payment.sql,
                payment.origin(Outflow.Source.LOOKUP, Origin.Grade.CURRENT, true),
                "outflow/" + UUID.randomUUID(),
                new ProviderEvent(id, new ProviderEvent.About(null, id), order -> reported.outcome(), reply, reported));
    }
}
