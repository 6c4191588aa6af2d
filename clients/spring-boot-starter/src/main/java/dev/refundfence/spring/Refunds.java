package dev.refundfence.spring;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Requests refunds inside the application's own transaction (docs/how-to/spring-boot.md). Each call only writes a row to an outbox table,
 * so it works while Refund Fence is down. Background threads (the relay) send the request after the commit, even if the application crashes
 * in between. Nothing is sent after a rollback. {@link RefundListener}s receive the outcome.
 *
 * <p>Each method requires an open read-write transaction on the database that holds the outbox table. Otherwise it throws
 * {@link IllegalTransactionStateException} before writing. That happens after a commit, in a transaction on another database, and for a
 * tenant that has its own outbox table. A malformed request throws {@link IllegalArgumentException}.
 *
 * <p>To cancel a refund, call {@code RefundClient.cancel}. That is safe even if the request is still in the outbox. The refund is then
 * stored as cancelled, and the listeners receive that outcome.
 *
 * <p>Repeating a call with the same values does nothing. A key can be reused with different values only if Refund Fence rejected the first
 * request as invalid. After a row is deleted ({@code refund-fence.outbox.retention}), Refund Fence still recognizes a repeat, and does not
 * pay twice. Thread-safe.
 */
public final class Refunds {

    private final Outbox outbox;
    private final OutboxRelay relay;

    Refunds(Outbox outbox, OutboxRelay relay) {
        this.outbox = outbox;
        this.relay = relay;
    }

    /**
     * Registers a captured payment. Call it again to register an additional capture, or more refunds that other systems have made ("earlier
     * refunds"). No refund of the payment is sent until Refund Fence has received all committed registrations of that payment. A new
     * registration replaces one that Refund Fence rejected.
     *
     * @throws KeyReusedException if this ID was registered for a different provider payment or in a different currency
     */
    public void register(NewPayment payment) {
        outbox.requireTransactionOnRelayTable();
        List<Outbox.PaymentRow> before = outbox.paymentRows(payment.paymentId());
        boolean allRejected = before.stream().allMatch(Outbox.PaymentRow::rejected);
        for (Outbox.PaymentRow row : before) {
            NewPayment other = OutboxJson.parsePayment(row.body());
            boolean isSame = other.isSameAtProviderAs(payment);
            if (!row.rejected() && !isSame) {
                throw new KeyReusedException("payment " + payment.paymentId() + " is already registered as " + other);
            }
            if (row.rejected() && (isSame || allRejected) && mayReplaceRejected(payment, other)) {
                outbox.deleteIfRejected(row);
            }
        }
        // The row's name is a hash of its body, so each different registration of a payment gets its own row and none
        // overwrites another. Refund Fence accepts them in any order.
        String body = OutboxJson.toJson(payment);
        addRowAndWakeRelay(
                Outbox.KIND_PAYMENT,
                UUID.nameUUIDFromBytes(body.getBytes(StandardCharsets.UTF_8)).toString(),
                payment.paymentId(),
                body,
                false);
    }

    /**
     * Whether the new registration may replace the rejected one. It must be different, and must list earlier refunds if the rejected one
     * does.
     *
     * <p>For example, a registration says that an old system paid 30.00 with the key return-1, and is rejected for a wrong date. If a
     * registration without that refund replaced it, a request with the key return-1 would pay the 30.00 again.
     */
    private static boolean mayReplaceRejected(NewPayment payment, NewPayment rejected) {
        return !payment.equals(rejected)
                && (!payment.earlierRefunds().isEmpty()
                        || rejected.earlierRefunds().isEmpty());
    }

    /** Like {@link #request(NewRefund)}, without a reason or metadata. */
    public void request(String key, String paymentId, Money amount) {
        request(new NewRefund(key, paymentId, amount));
    }

    /**
     * Requests a refund. Its {@link NewRefund#payment}, if set, is registered when the request is sent. The request takes priority over
     * other waiting rows unless it is {@link NewRefund#asBulk bulk}.
     *
     * @throws KeyReusedException if the key was already used with a different payment, amount or provider fields
     */
    public void request(NewRefund refund) {
        NewRefund stored = OutboxJson.parseRefund(addRowAndWakeRelay(
                Outbox.KIND_REFUND, refund.key(), refund.paymentId(), OutboxJson.toJson(refund), !refund.bulk()));
        if (!stored.hasSamePaymentAndAmount(refund) || !stored.providerFields().equals(refund.providerFields())) {
            throw new KeyReusedException(
                    "cannot request " + refund + ", because its key was already used for " + stored
                            + ", which may have been paid. A repeated request must have the same payment, amount and provider fields");
        }
        // The refund's row keeps the first request. If this repeat adds a payment, or more refunds made by other
        // systems, they are stored as a separate payment registration.
        NewPayment included = refund.payment();
        if (included != null
                && (stored.payment() == null
                        || !stored.payment().earlierRefunds().containsAll(included.earlierRefunds()))) {
            register(included);
        }
    }

    private String addRowAndWakeRelay(String kind, String name, String paymentId, String body, boolean urgent) {
        String stored = outbox.addOrReplaceRejected(kind, name, paymentId, body, urgent);
        // Wakes the relay after the commit. Without this it would find the row at its next poll, within a second.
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
