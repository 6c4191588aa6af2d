package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.dispatch.PaymentReadQuota;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads payments from their providers for somebody who is waiting. These reads skip the refunds' queue, so they get only a share of a
 * provider's rate limit. Call every method outside a transaction. Rejections are thrown as {@link RejectedException}.
 */
public final class ThrottledReads {

    private static final Logger LOG = LoggerFactory.getLogger(ThrottledReads.class);

    // The limit is per provider, so that a provider that hangs does not block registrations at the others.
    private static final int MAX_CONCURRENT_CALLS = 4;

    // The rest is left for queued refunds.
    private static final double SHARE_OF_RATE_LIMIT = 0.75;

    private static final Duration MAX_RATE_LIMIT_WAIT = Duration.ofSeconds(2);

    // One read of a payment takes this many HTTP requests at Stripe, which needs the most.
    private static final int REQUESTS_PER_PAYMENT_READ = 4;

    private final Providers providers;
    private final Payments payments;
    private final PaymentResolver resolver;
    private final ProviderControls controls;
    private final PaymentReader reader;
    private final PaymentReadQuota readQuota;
    private final Map<String, Semaphore> callSlotsByProvider = new ConcurrentHashMap<>();

    public ThrottledReads(
            Providers providers,
            Payments payments,
            PaymentResolver resolver,
            ProviderControls controls,
            PaymentReader reader,
            PaymentReadQuota readQuota) {
        this.providers = providers;
        this.payments = payments;
        this.resolver = resolver;
        this.controls = controls;
        this.reader = reader;
        this.readQuota = readQuota;
    }

    /** Whether this provider can return a payment by its ID. Adyen, for example, has no API to fetch a payment. */
    boolean canLookUp(String provider) {
        ProviderGateway gateway = providers.find(provider);
        return gateway != null && gateway.contract().capabilities().readsPayment();
    }

    /** Whether the provider can list a payment's refunds. Our ledger can, even though it cannot return the payment itself. */
    boolean canReadRefunds(String provider) {
        ProviderGateway gateway = providers.find(provider);
        return gateway != null && gateway.contract().canReadRefundsOfPayment();
    }

    /**
     * Fetches the payment if the request has no amount, or uses an alias such as a charge ID. Returns null if that is unnecessary or
     * impossible.
     */
    @Nullable
    FoundPayment findIfNeeded(ValidPaymentRequest request) {
        ValidPaymentRequest.ProviderRef ref = request.providerRef();
        boolean isNeeded =
                resolver.requireGateway(ref).isOtherFormOfId(ref.providerPaymentId()) || request.captured() == null;
        return canLookUp(ref.provider()) && (isNeeded || payments.isAlias(ref.provider(), ref.providerPaymentId()))
                ? findWithinReadQuota(ref)
                : null;
    }

    /**
     * Rejects a payment that does not exist in its seller's account. If the provider is busy or unavailable, the payment is accepted, so
     * that an outage does not block registrations. The read before each send still stops a refund that has the wrong seller.
     */
    void requireSellerOwns(Payment payment) {
        String seller = payment.seller();
        if (seller == null) {
            return;
        }
        Payment.ProviderRef at = payment.providerRef();
        var ref = new ValidPaymentRequest.ProviderRef(at.provider(), at.account(), at.providerPaymentId(), seller);
        try {
            withinReadQuota(at.provider(), 1, () -> Optional.ofNullable(findEvenIfUnpaid(ref, SHARE_OF_RATE_LIMIT)));
        } catch (RejectedException rejected) {
            if (rejected.toResult().code() != RejectionCode.PROVIDER_UNAVAILABLE) {
                throw rejected;
            }
        }
    }

    /** Fetches the payment from its provider without storing the result. Throws a {@link RejectedException} if the provider does not return it. */
    PaymentReader.Fetched fetchOrReject(Payment payment) {
        return requireShown(withinReadQuota(
                payment.providerRef().provider(),
                REQUESTS_PER_PAYMENT_READ,
                () -> reader.fetch(payment.query(0, null, null), List.of())));
    }

    /** Like {@link #fetchOrReject}, to verify the earlier refunds that a caller declares. That usually takes one request at Stripe. */
    PaymentReader.Fetched fetchForImport(Payment payment, List<String> declaredRefundIds) {
        String provider = payment.providerRef().provider();
        Runnable countFullRead = () -> readQuota.countMadeRequests(
                provider, SHARE_OF_RATE_LIMIT * currentRateLimit(provider), REQUESTS_PER_PAYMENT_READ - 1);
        return requireShown(withinReadQuota(
                provider,
                1,
                () -> reader.fetchForImport(payment.query(0, null, null), declaredRefundIds, countFullRead)));
    }

    private static PaymentReader.Fetched requireShown(PaymentReader.Fetched fetched) {
        if (fetched.result().read() instanceof PaymentRead.NoResponse missing) {
            throw rejectionForFailedRead(
                    fetched.query().provider(), fetched.query().seller(), missing.notSent());
        }
        return fetched;
    }

    @Nullable
    FoundPayment findWithinReadQuota(ValidPaymentRequest.ProviderRef ref) {
        return withinReadQuota(ref.provider(), 1, () -> Optional.ofNullable(findAtProvider(ref, SHARE_OF_RATE_LIMIT)))
                .orElse(null);
    }

    /**
     * Fetches the payment. One request must already be reserved in that share of the rate limit. Returns null if the provider cannot find
     * payments by ID alone.
     */
    @Nullable
    FoundPayment findAtProvider(ValidPaymentRequest.ProviderRef ref, double share) {
        FoundPayment found = findEvenIfUnpaid(ref, share);
        return found == null ? null : requirePaid(found);
    }

    static FoundPayment requirePaid(FoundPayment found) {
        if (found.captured().minor() == 0) {
            throw rejectionOfUnpaidPayment();
        }
        return found;
    }

    boolean canListPayments(String provider) {
        return canLookUp(provider) && providers.get(provider).listsPayments();
    }

    /**
     * Lists this payment's neighbors by their IDs, within that share of the rate limit. Empty if that fails for any reason. The payments
     * are then fetched one by one, and each line gets its own error.
     */
    Map<String, FoundPayment> listNextTo(
            ValidPaymentRequest.ProviderRef ref, ProviderGateway.Neighbors which, double share) {
        try {
            ProviderGateway gateway = resolver.requireGateway(ref);
            return awaitReadQuota(ref.provider(), share, 1)
                    ? gateway.listPaymentsNextTo(ref.providerPaymentId(), ref.seller(), which)
                    : Map.of();
        } catch (PaymentReadException | IllegalArgumentException | RejectedException unlisted) {
            LOG.debug("cannot list payments at {}: {}", ref.provider(), unlisted.getMessage());
            return Map.of();
        }
    }

    /** Remembers each ID by which a payment was found, unless the payment is stored under that ID. */
    void storeAliases(Map<ValidPaymentRequest.ProviderRef, FoundPayment> found) {
        Map<String, Payment.ProviderRef> paymentByAlias = new HashMap<>();
        found.forEach((ref, payment) -> {
            if (!payment.providerPaymentId().equals(ref.providerPaymentId())) {
                String account = resolver.requireGateway(ref).account();
                paymentByAlias.put(
                        ref.providerPaymentId(),
                        new Payment.ProviderRef(ref.provider(), account, payment.providerPaymentId()));
            }
        });
        if (!paymentByAlias.isEmpty()) {
            payments.addAliases(paymentByAlias);
        }
    }

    private @Nullable FoundPayment findEvenIfUnpaid(ValidPaymentRequest.ProviderRef ref, double share) {
        FoundPayment found;
        try {
            found = resolver.requireGateway(ref).findPayment(ref.providerPaymentId(), ref.seller());
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        } catch (PaymentReadException missing) {
            throw rejectionForFailedRead(ref.provider(), ref.seller(), missing.notSent());
        }
        if (found != null) {
            storeAliases(Map.of(ref, found));
        }
        if (found != null && found.requests() > 1) {
            readQuota.countMadeRequests(ref.provider(), share * currentRateLimit(ref.provider()), found.requests() - 1);
        }
        return found;
    }

    /** Runs {@code call} within our share of the provider's rate limit. Throws a rejection if the wait would be too long. */
    private <T> T withinReadQuota(String providerName, int requests, Supplier<T> call) {
        Semaphore slots =
                callSlotsByProvider.computeIfAbsent(providerName, any -> new Semaphore(MAX_CONCURRENT_CALLS, true));
        try {
            if (!slots.tryAcquire(MAX_RATE_LIMIT_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw rejectionWhileBusy(providerName);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw rejectionWhileBusy(providerName);
        }
        try {
            if (!awaitReadQuota(providerName, SHARE_OF_RATE_LIMIT, requests)) {
                throw rejectionWhileBusy(providerName);
            }
            return call.get();
        } finally {
            slots.release();
        }
    }

    /** Waits until the requests fit into that share of the rate limit. False if the wait would be too long, or is interrupted. */
    boolean awaitReadQuota(String providerName, double share, int requests) {
        Optional<Duration> wait =
                readQuota.reserve(providerName, share * currentRateLimit(providerName), requests, MAX_RATE_LIMIT_WAIT);
        try {
            Thread.sleep(wait.orElse(Duration.ZERO));
            return wait.isPresent();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the limit in requests per second. */
    private double currentRateLimit(String providerName) {
        ProviderControls.ProviderControl control = controls.get(providerName);
        return control.slowdown().rate(Objects.requireNonNull(providers.requestsPerSecond(control)));
    }

    static RejectedException rejectionOfUnpaidPayment() {
        return new RejectedException(
                RejectionCode.PAYMENT_UNKNOWN,
                "provider_payment_id: the provider shows this payment as unpaid, voided or failed. If the customer has paid, use the ID of the successful payment");
    }

    private static RejectedException rejectionWhileBusy(String providerName) {
        return providerUnavailable(providerName, "rate limit reached", "");
    }

    private static RejectedException rejectionForFailedRead(String providerName, @Nullable String seller, NotSent why) {
        if (why.reason() == StopReason.SELLER_DISCONNECTED) {
            return RejectedException.ofDisconnectedSeller("seller: " + seller + " is not connected at " + providerName
                    + ", or the API key has no permission for sellers' accounts."
                    + " Check the seller and the API key, or retry after the seller has reconnected");
        }
        if (seller != null && why.reason() == StopReason.PAYMENT_NOT_FOUND) {
            return new RejectedException(
                    RejectionCode.PAYMENT_UNKNOWN,
                    "seller: " + seller + " has no payment with this provider_payment_id at " + providerName
                            + ". Specify the seller whose account holds the payment, or omit seller for a payment on your own account");
        }
        String settings = "refunds.providers." + providerName;
        if (why.reason() == StopReason.CREDENTIALS_REJECTED) {
            return new RejectedException(
                    RejectionCode.PROVIDER_UNAVAILABLE,
                    providerName + " rejected the configured credentials (" + why.why()
                            + "), so nothing was stored. An administrator must" + " correct them under " + settings
                            + ". Then retry the same request");
        }
        return SendRules.consequence(why.reason()).effect().isTemporary()
                ? providerUnavailable(
                        providerName,
                        why.why(),
                        ". If the provider has never responded, check " + settings + ".base-url")
                : new RejectedException(
                        RejectionCode.PAYMENT_UNKNOWN,
                        "provider_payment_id: " + providerName + " has no refundable payment with this ID (" + why.why()
                                + "). Check the ID, and check that the payment belongs to the configured account");
    }

    private static RejectedException providerUnavailable(String providerName, String why, String advice) {
        return new RejectedException(
                RejectionCode.PROVIDER_UNAVAILABLE,
                "could not fetch the payment from " + providerName + " (" + why
                        + "). Nothing was stored, so retry the same request in a moment" + advice);
    }
}
