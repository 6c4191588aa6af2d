package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.CAPTURES;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.CapturesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.provider.WebhookMessage;

/**
 * The captures that a provider reports by webhook. For example, a shop captures and registers 60.00 of an authorized 120.00, and cancels
 * the other 60.00. Only the capture shows that the cancellation is not about the registered 60.00.
 */
public final class Captures {

    private Captures() {}

    /** Stores the capture, whether or not its payment is registered. Idempotent. */
    public static void record(Tx tx, String provider, String account, WebhookMessage.Captured event) {
        String id = event.providerPaymentId();
        LockedPayment payment = PaymentLocks.lock(tx, new Payment.ProviderRef(provider, account, id));
        tx.insertInto(CAPTURES)
                .set(new CapturesRecord(
                        provider,
                        account,
                        id,
                        event.captureId(),
                        event.amount().minor(),
                        event.amount().currency()))
                .onDuplicateKeyIgnore()
                .execute();
        if (payment != null && coverRegisteredAmount(tx, payment.row)) {
            for (String type : event.remainderEventTypes()) {
                Outflows.reverseUncollected(tx, provider, account, new WebhookMessage.Collected(id, type));
            }
        }
    }

    static boolean coverRegisteredAmount(Tx tx, PaymentsRecord payment) {
        return tx.fetch(CAPTURES, PaymentTables.isPayment(CAPTURES, PaymentTables.providerRef(payment))).stream()
                        .filter(capture -> capture.getCurrency().equals(payment.getCurrency()))
                        .mapToLong(CapturesRecord::getAmountMinor)
                        .sum()
                >= payment.getCapturedMinor();
    }
}
