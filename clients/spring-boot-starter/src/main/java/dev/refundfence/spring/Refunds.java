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
 * so it works while Refund Fence is down. Background threads (the relay) send the request after the commit, even after a crash, and never
 * after a rollback. {@link RefundListener}s receive the outcome.
 *
 * <p>Each method throws {@link IllegalTransactionStateException} before it writes, unless an open read-write transaction holds a connection
 * to the table that the relay reads. So it throws after the commit, in a transaction of another database, and for a tenant with a table of
 * its own. It throws {@link IllegalArgumentException} for a malformed request.
 *
 * <p>To cancel a refund, call {@code RefundClient.cancel}. That is safe while its request still waits in the outbox: the request is then
 * stored as cancelled, and the listeners receive that outcome.
 *
 * <p>A repeat with the same values does nothing. A refund's key may be reused with other values only if Refund Fence has rejected the first
 * request as invalid. Once a row is deleted ({@code refund-fence.outbox.retention}), only Refund Fence recognises a repeat, and it still
 * pays nothing twice. Thread-safe.
 */
public final class Refunds {

    private final Outbox outbox;
    private final OutboxRelay relay;

    Refunds(Outbox outbox, OutboxRelay relay) {
        this.outbox = outbox;
        this.relay = relay;
    }

    /**
     * Registers a captured payment, a further capture of it, or more refunds of it that other systems have made ("earlier refunds"). No
     * refund of the payment is sent until Refund Fence has received all its committed registrations. A registration that the service has
     * rejected is replaced by this one.
     *
     * @throws KeyReusedException if this id was registered for another payment at the provider, or in another currency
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
     * Whether the new registration may replace the rejected one: it must differ, and list refunds of other systems if the rejected one does.
     * Example: a registration says that an old system has paid 30.00 under the key return-1, and is rejected for a wrong date. If a
     * registration without that refund replaced it, a request with the key return-1 would pay the 30.00 again.
     */
    private static boolean mayReplaceRejected(NewPayment payment, NewPayment rejected) {
        return !payment.equals(rejected)
                && (!payment.earlierRefunds().isEmpty()
                        || rejected.earlierRefunds().isEmpty());
    }

    /** As {@link #request(NewRefund)}, without reason and metadata. */
    public void request(String key, String paymentId, Money amount) {
        request(new NewRefund(key, paymentId, amount));
    }

    /**
     * Requests a refund. Its {@link NewRefund#payment}, if set, is registered when the request is sent. It overtakes
     * waiting rows unless it is {@link NewRefund#asBulk bulk}.
     *
     * @throws KeyReusedException if the key was used for another payment or amount, or with other provider fields
     */
    public void request(NewRefund refund) {
        NewRefund stored = OutboxJson.parseRefund(addRowAndWakeRelay(
                Outbox.KIND_REFUND, refund.key(), refund.paymentId(), OutboxJson.toJson(refund), !refund.bulk()));
        if (!stored.hasSamePaymentAndAmount(refund) || !stored.providerFields().equals(refund.providerFields())) {
            throw new KeyReusedException("this is " + refund + ", but its key already names " + stored
                    + ", which may be paid; a repeat needs the same payment, amount and provider fields");
        }
        // The refund's row keeps the first request. If this repeat adds a payment, or more refunds made by other
        // systems, they are stored as a separate payment registration.
        NewPayment carried = refund.payment();
        if (carried != null
                && (stored.payment() == null
                        || !stored.payment().earlierRefunds().containsAll(carried.earlierRefunds()))) {
            register(carried);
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
