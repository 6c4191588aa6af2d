package dev.refundfence.store.inbox;

import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.UnplacedDisputes;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Applies one account's reports of disputes to their payments, and to those payments' waiting refunds. */
record DisputeInbox(Transactions transactions, String provider, String account) {

    /** {@code orphans} gets a report whose payment is not known yet, so that people see it. */
    boolean store(Dispute dispute, Consumer<ProviderEvent> orphans) {
        boolean isUnplaced = dispute.providerPaymentIds().isEmpty();
        if (isUnplaced) {
            UnplacedDisputes.keep(transactions, provider, account, dispute);
        }
        boolean applied = apply(dispute, payment -> Disputes.store(transactions, payment, dispute));
        // Each report is committed before this read, so of two that race at least one sees the other.
        List<Dispute> placed = transactions.read(sql -> UnplacedDisputes.placed(sql, provider, account, dispute.id()));
        for (Dispute kept : placed) {
            applied |= apply(kept, payment -> Disputes.store(transactions, payment, kept));
        }
        if (isUnplaced && placed.isEmpty()) {
            String status = dispute.status().word();
            orphans.accept(ProviderEvent.unreadable(
                    "dispute/" + dispute.id() + "/" + status,
                    "{\"dispute_without_payment\":%s,\"status\":\"%s\"}".formatted(Json.quoted(dispute.id()), status)));
        }
        return applied;
    }

    boolean storeShown(Dispute dispute, Duration took) {
        return apply(dispute, payment -> Disputes.storeShown(transactions, payment, dispute, took));
    }

    private boolean apply(Dispute dispute, Predicate<Payment.At> store) {
        boolean applied = false;
        for (String id : dispute.providerPaymentIds()) {
            Payment.At payment = new Payment.At(provider, account, id);
            applied |= store.test(payment);
            new Holds(transactions).recheck(payment);
        }
        return applied;
    }
}
