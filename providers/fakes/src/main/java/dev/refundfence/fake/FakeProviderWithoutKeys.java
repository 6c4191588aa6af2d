package dev.refundfence.fake;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The base of the fakes of the four Taiwanese providers. Those have no idempotency keys that replay a reply, send no webhooks, and take
 * whole Taiwan dollars. The fakes still store amounts in ISO 4217's minor units. A refund's status is {@code pending}, {@code paid} or
 * {@code cancelled}; these names are ours, not the providers'.
 */
public abstract class FakeProviderWithoutKeys extends FakeProvider {

    public static final List<String> PROVIDERS = List.of("linepay", "ecpay", "tappay", "newebpay");

    static final String PENDING = "pending";
    static final String PAID = "paid";
    static final long CENTS_PER_DOLLAR = 100;

    private final boolean hasPendingRefunds;
    private final Set<String> uncapturedPayments = new HashSet<>();
    private Duration pendingFor = Duration.ofSeconds(1);
    private Duration visibleAfter = Duration.ZERO;
    private Instant lockedUntil = Instant.EPOCH;

    /** If {@code hasPendingRefunds}, a new refund is pending at first, as if it awaited the daily batch; otherwise it is paid at once. */
    FakeProviderWithoutKeys(boolean hasPendingRefunds) throws IOException {
        super(new StatusNames(PAID, List.of("cancelled")), Duration.ZERO);
        this.hasPendingRefunds = hasPendingRefunds;
    }

    /** Adds a payment that is authorised but not captured. It cannot be refunded until {@link #capture} is called for it. */
    public synchronized void authorise(String payment, long minor) {
        capture(payment, minor, "TWD");
        uncapturedPayments.add(payment);
    }

    @Override
    public synchronized void capture(String payment, long captured, String currency) {
        super.capture(payment, captured, currency);
        uncapturedPayments.remove(payment);
    }

    /**
     * Sets how long a new refund stays pending, at a provider that has pending refunds (by default one second), and how
     * long it stays missing from queries for the payment (by default not at all).
     */
    public synchronized void setPendingAndInvisibleTimes(Duration pending, Duration invisible) {
        pendingFor = pending;
        visibleAfter = invisible;
    }

    /** Refuses every request for this long, as after too many calls. Has no effect unless the fake overrides {@link #lockOutReply}. */
    public synchronized void lockOut(Duration time) {
        lockedUntil = now().plus(time);
    }

    @Override
    public Map<String, String> environment(String name) {
        Map<String, String> all = new HashMap<>(super.environment(name));
        // Turn off the daily pause in which the application sends no refunds because the real provider runs its batch.
        all.put("REFUNDS_PROVIDERS_" + name.toUpperCase(Locale.ROOT) + "_CONTRACT_NO_SENDS", "none");
        return all;
    }

    /** The reply to every request during {@link #lockOut}; null if this provider never locks a merchant out. */
    @Nullable
    Reply lockOutReply() {
        return null;
    }

    @Override
    final synchronized @Nullable Reply replyIfLockedOut() {
        return now().isBefore(lockedUntil) ? lockOutReply() : null;
    }

    final boolean isCaptured(String payment) {
        return !uncapturedPayments.contains(payment);
    }

    /** The refunds that a query for the payment shows now, the oldest first. Cancelled ones are among them. */
    final List<Refund> visibleRefunds(String payment) {
        return listNewestFirstUnlessHidden(payment).reversed().stream()
                .filter(refund -> !now().isBefore(refund.createdAt().plus(visibleAfter)))
                .map(refund -> refund.status().equals(PENDING)
                                && !now().isBefore(refund.createdAt().plus(pendingFor))
                        ? refund.withStatus(PAID)
                        : refund)
                .toList();
    }

    @Override
    final String initialStatus() {
        return hasPendingRefunds ? PENDING : PAID;
    }

    @Override
    final boolean isKeptForReplay(Reply reply) {
        return false;
    }

    @Override
    public final Webhook signedWebhook(String event) {
        throw new UnsupportedOperationException("this provider sends no webhooks");
    }

    @Override
    final void onRefundChanged(Refund refund) {
        // These providers send no webhooks.
    }

    @Override
    final void onDisputeChanged(Payment payment, String status) {
        // These providers send no webhooks.
    }
}
