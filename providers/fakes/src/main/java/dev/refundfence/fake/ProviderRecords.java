package dev.refundfence.fake;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A fake provider's payments, refunds and disputes: what has really happened to the money, whatever its responses said. Amounts are in ISO
 * 4217's minor units, except that the Stripe fake uses Stripe's own. Thread-safe.
 */
public abstract class ProviderRecords {

    record Payment(String id, long captured, String currency) {}

    /** {@code references} holds fields of the refund request, such as metadata or an invoice id, by the provider's field names. */
    record Refund(
            String id, String payment, long amount, Map<String, String> references, String status, Instant createdAt) {

        Refund withStatus(String now) {
            return new Refund(id, payment, amount, references, now, createdAt);
        }

        Refund withAmountRaisedBy(long more) {
            return new Refund(id, payment, amount + more, references, status, createdAt);
        }
    }

    /** The provider's names for a refund's status: one for a paid refund, and several for a failed or returned one. */
    record StatusNames(String paid, List<String> unpaid) {}

    /** The merchant references and metadata of a refund added by {@link #refundByOtherSystem}. None of them is our idempotency key. */
    static final Map<String, String> OTHER_SYSTEM_REFERENCES =
            Map.of("reference", "old-system/return-1", "invoice_id", "return-1", "metadata", "{\"return\":\"1\"}");

    /** Oldest first. */
    final Map<String, Payment> payments = new LinkedHashMap<>();

    final Map<String, Long> authorisedAmounts = new HashMap<>();
    final Map<String, String> disputeStatusByPayment = new HashMap<>();
    final Map<String, String> uncollectedStatusByPayment = new HashMap<>();
    final StatusNames statusNames;

    private final Map<String, List<Refund>> refundsByPayment = new HashMap<>();
    private final Map<String, String> paymentByRefundId = new HashMap<>();
    private final Map<String, Long> partialDisputeAmounts = new HashMap<>();
    private Duration clockOffset = Duration.ZERO;
    private InstantSource clock = InstantSource.system();

    ProviderRecords(StatusNames statusNames) {
        this.statusNames = statusNames;
    }

    public abstract String paymentId(long number);

    abstract String refundId(int number);

    /** Called under the lock whenever a refund is made or changes. */
    abstract void onRefundChanged(Refund refund);

    /** Called under the lock whenever a payment's dispute is opened or changes. */
    abstract void onDisputeChanged(Payment payment, String status);

    String initialStatus() {
        return statusNames.paid();
    }

    public synchronized void capture(String payment, long captured, String currency) {
        uncollectedStatusByPayment.remove(payment);
        payments.put(payment, new Payment(payment, captured, currency.toUpperCase(Locale.ROOT)));
    }

    /**
     * Shows a known payment as not collected, until its next {@link #capture}. {@code status} is Stripe's, Mollie's or PayPal's name for
     * that, such as {@code processing}. No webhook is sent, and the fake still accepts refunds of the payment.
     */
    public synchronized void showAsUncollected(String payment, String status) {
        uncollectedStatusByPayment.put(payment, status);
    }

    /** Removes the payment's refunds without a webhook, as Mollie once did with a cancelled refund. They have paid nothing. */
    public synchronized void deleteRefunds(String payment) {
        refundsByPayment.remove(payment);
    }

    /** Adds a partly captured payment, which {@link #captureMore} can raise later. Only Stripe, Mollie and Adyen have such payments. */
    public synchronized void captureFirstPart(String payment, long captured, long authorisedAmount, String currency) {
        capture(payment, captured, currency);
        authorisedAmounts.put(payment, authorisedAmount);
    }

    /** Captures a further part of a payment under the same id, as Stripe, Mollie and Adyen do. No webhook is sent. */
    public synchronized void captureMore(String payment, long more) {
        capture(payment, payment(payment).captured() + more, payment(payment).currency());
    }

    /**
     * Adds a paid refund that another system made at {@code createdAt}, so it has none of our idempotency keys.
     *
     * @param withWebhook whether its event is created and sent now; an event about a later change is sent in any case
     * @return the provider's id of the refund
     */
    public synchronized String refundByOtherSystem(
            String payment, long amount, Instant createdAt, boolean withWebhook) {
        InstantSource present = clock;
        // Set the clock to createdAt for the moment, so that both the refund and its webhook show that time.
        clock = InstantSource.fixed(createdAt.minus(clockOffset));
        try {
            Refund made = storeRefund(payment, amount, OTHER_SYSTEM_REFERENCES, statusNames.paid());
            if (withWebhook) {
                onRefundChanged(made);
            }
            return made.id();
        } finally {
            clock = present;
        }
    }

    public synchronized void refundInDashboard(String payment, long amount) {
        addRefundWithEvent(payment, amount, Map.of(), initialStatus());
    }

    /** Sets the status of all of this payment's refunds. {@code status} is the provider's name for it. */
    public synchronized void setStatusOfAllRefunds(String payment, String status) {
        replaceRefunds(payment, refund -> refund.withStatus(status));
        refundsOf(payment).forEach(this::onRefundChanged);
    }

    /** Simulates the customer's bank sending back all of this payment's refunds, which then show as failed. */
    public void failAllRefunds(String payment) {
        setStatusOfAllRefunds(payment, statusNames.unpaid().getFirst());
    }

    /**
     * Opens or changes a dispute of the whole payment; {@code status} is the provider's name for it. The fake still
     * accepts refunds of the payment.
     */
    public synchronized void dispute(String payment, String status) {
        disputeStatusByPayment.put(payment, status);
        if (payments.containsKey(payment)) {
            onDisputeChanged(payment(payment), status);
        }
    }

    /** From now on this payment's dispute is about this amount only. Only the fakes of Stripe and Adyen show that. */
    public synchronized void limitDisputeTo(String payment, long amount) {
        partialDisputeAmounts.put(payment, amount);
    }

    long disputedAmount(Payment payment) {
        return partialDisputeAmounts.getOrDefault(payment.id(), payment.captured());
    }

    /** Moves the provider's clock forward, so that idempotency keys and access tokens expire. */
    public synchronized void advanceClock(Duration time) {
        clockOffset = clockOffset.plus(time);
    }

    public synchronized List<Long> paidOrPendingAmounts(String payment) {
        return refundsOf(payment).stream()
                .filter(this::isPaidOrPending)
                .map(Refund::amount)
                .toList();
    }

    public synchronized List<Long> failedAmounts(String payment) {
        return refundsOf(payment).stream()
                .filter(refund -> !isPaidOrPending(refund))
                .map(Refund::amount)
                .toList();
    }

    /** The fields that the request for each of this payment's refunds had, oldest first, by the provider's names. */
    public synchronized List<Map<String, String>> receivedFields(String payment) {
        return refundsOf(payment).stream().map(Refund::references).toList();
    }

    /** The provider's ids of all of this payment's refunds, oldest first. */
    public synchronized List<String> refundIds(String payment) {
        return refundsOf(payment).stream().map(Refund::id).toList();
    }

    Refund addRefundWithEvent(String payment, long amount, Map<String, String> references, String status) {
        Refund made = storeRefund(payment, amount, references, status);
        onRefundChanged(made);
        return made;
    }

    private Refund storeRefund(String payment, long amount, Map<String, String> references, String status) {
        var made = new Refund(refundId(paymentByRefundId.size()), payment, amount, references, status, now());
        refundsByPayment.computeIfAbsent(payment, first -> new ArrayList<>()).add(made);
        paymentByRefundId.put(made.id(), payment);
        return made;
    }

    void replaceRefunds(String payment, UnaryOperator<Refund> change) {
        refundsByPayment.getOrDefault(payment, new ArrayList<>()).replaceAll(change);
    }

    boolean isPaidOrPending(Refund refund) {
        return !statusNames.unpaid().contains(refund.status());
    }

    List<Refund> refundsOf(String payment) {
        return List.copyOf(refundsByPayment.getOrDefault(payment, List.of()));
    }

    Optional<Refund> refundById(String id) {
        return refundsOf(paymentByRefundId.getOrDefault(id, "")).stream()
                .filter(refund -> refund.id().equals(id))
                .findFirst();
    }

    Payment payment(String id) {
        return Objects.requireNonNull(payments.get(id), id);
    }

    long paidOrPendingTotal(String payment) {
        return paidOrPendingAmounts(payment).stream().mapToLong(Long::longValue).sum();
    }

    long refundableAmount(String payment) {
        return payment(payment).captured() - paidOrPendingTotal(payment);
    }

    synchronized Instant now() {
        return clock.instant().plus(clockOffset);
    }

    /** Formats a time as Adyen and PayPal do: in whole seconds, with the offset of their own time zone. */
    static String formatInZone(Instant time, String zone) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT)
                .format(time.atZone(ZoneId.of(zone)));
    }

    static int decimals(String currency) {
        return Currency.getInstance(currency).getDefaultFractionDigits();
    }
}
