package dev.refundfence.spring;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Decides refunds inside the shop's own transaction (docs/how-to/spring-boot.md). Each call only writes a row, so it works while the refund
 * service is down. The order is sent after the commit, also after a crash, and never after a rollback. {@link RefundListener}s hear
 * the outcome.
 *
 * <p>Each method throws {@link IllegalTransactionStateException} before it writes, unless an open read-write transaction holds a
 * connection to the table that the relay reads. So it throws after the commit, in a transaction of another database, and for a tenant with a
 * table of its own. It throws {@link IllegalArgumentException} for a malformed order.
 *
 * <p>A repeat with the same values does nothing. Other values are taken only for an order that the service has refused as wrong. Once a
 * row is deleted ({@code refund-fence.outbox.retention}), only the service recognises a repeat, and still pays nothing twice. Thread-safe.
 */
public final class Refunds {

    private final Outbox outbox;
    private final OutboxRelay relay;

    Refunds(Outbox outbox, OutboxRelay relay) {
        this.outbox = outbox;
        this.relay = relay;
    }

    /**
     * Registers a captured payment. Its refunds are sent once the service has it.
     *
     * @throws KeyReusedException if this id was registered with other values
     */
    public void register(NewPayment payment) {
        NewPayment stored =
                Orders.payment(add(Outbox.PAYMENT, payment.paymentId(), payment.paymentId(), Orders.json(payment)));
        if (!stored.equals(payment)) {
            throw new KeyReusedException("payment " + payment.paymentId() + " is already registered as " + stored);
        }
    }

    /** As {@link #request(NewRefund)}, without reason and metadata. */
    public void request(String key, String paymentId, Money amount) {
        request(new NewRefund(key, paymentId, amount));
    }

    /**
     * Decides a refund.
     *
     * @throws KeyReusedException if its key was used for another payment or amount
     */
    public void request(NewRefund refund) {
        NewRefund stored = Orders.refund(add(Outbox.REFUND, refund.key(), refund.paymentId(), Orders.json(refund)));
        if (!stored.hasTermsOf(refund)) {
            throw new KeyReusedException(
                    "this is " + refund + ", but its key already names " + stored + ", which may be paid");
        }
    }

    private String add(String kind, String name, String paymentId, String body) {
        String stored = outbox.add(kind, name, paymentId, body);
        // Otherwise the relay finds the row within a second.
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    relay.wake();
                }
            });
        }
        return stored;
    }
}
