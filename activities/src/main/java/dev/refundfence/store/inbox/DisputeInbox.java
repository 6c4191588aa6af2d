package dev.refundfence.store.inbox;

import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox.DisputeAnswer;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.UnplacedDisputes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Applies one account's reports of disputes to their payments, and to those payments' waiting refunds. */
record DisputeInbox(Transactions transactions, String provider, String account) {

    /** {@code orphans} gets a report whose payment is not known yet, so that people see it. */
    DisputeAnswer store(Dispute dispute, Consumer<ProviderEvent> orphans) {
        List<Long> wake = new ArrayList<>();
        boolean isUnplaced = dispute.providerPaymentIds().isEmpty();
        if (isUnplaced) {
            UnplacedDisputes.keep(transactions, provider, account, dispute);
        }
        boolean applied = apply(dispute, payment -> Disputes.store(transactions, payment, dispute), wake);
        // Each report is committed before this read, so of two that race at least one sees the other.
        List<Dispute> placed = transactions.read(sql -> UnplacedDisputes.placed(sql, provider, account, dispute.id()));
        for (Dispute kept : placed) {
            applied |= apply(kept, payment -> Disputes.store(transactions, payment, kept), wake);
        }
        if (isUnplaced && placed.isEmpty()) {
            String status = dispute.status().word();
            orphans.accept(ProviderEvent.unreadable(
                    "dispute/" + dispute.id() + "/" + status,
                    "{\"dispute_without_payment\":%s,\"status\":\"%s\"}".formatted(Json.quoted(dispute.id()), status)));
        }
        return new DisputeAnswer(applied, wake);
    }

    DisputeAnswer storeShown(Dispute dispute, Duration took) {
        List<Long> wake = new ArrayList<>();
        return new DisputeAnswer(
                apply(dispute, payment -> Disputes.storeShown(transactions, payment, dispute, took), wake), wake);
    }

    private boolean apply(Dispute dispute, Predicate<Payment.At> store, List<Long> wake) {
        boolean applied = false;
        for (String id : dispute.providerPaymentIds()) {
            Payment.At payment = new Payment.At(provider, account, id);
            applied |= store.test(payment);
            wake.addAll(new Holds(transactions).recheck(payment));
        }
        return applied;
    }
}
