package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidPaymentRequest.ProviderRef;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the payments of a batch's lines from their providers while the batch is being checked. For example, a line requests the remaining
 * balance of the Stripe charge ch_1. One call shows that the charge belongs to the payment pi_1, with 45.00 captured and 5.00 refunded, so
 * the preview shows 40.00.
 *
 * <p>This class never registers a payment. It updates a registered payment only with data from the provider, never with data from a file.
 * Call every method outside a transaction. Rejections are thrown as {@link RejectedException}.
 */
public final class PaymentPreviews {
    // Stripe's rate limit is per endpoint, while ours covers a read and a send together. So one endpoint gets half of
    // ours.
    private static final double SHARE_OF_RATE_LIMIT = 0.5;
    private static final int MAX_REQUESTS_IN_FLIGHT = 32;
    private static final int MAX_TRIES = 3;

    /**
     * The result of fetching a payment from its provider by ID.
     *
     * @param payment null after a rejection, or if the provider cannot find payments by ID alone
     * @param rejection null unless the ID is wrong or the provider did not respond
     */
    public record FetchResult(@Nullable FoundPayment payment, RegistrationResult.@Nullable Rejected rejection) {
        public static final FetchResult NOTHING = new FetchResult(null, null);

        private boolean isUnanswered() {
            return rejection != null && rejection.code() == RejectionCode.PROVIDER_UNAVAILABLE;
        }

        private @Nullable FoundPayment paymentOrReject() {
            if (rejection != null) {
                throw new RejectedException(rejection.code(), rejection.message());
            }
            return payment;
        }
    }

    /**
     * How much of an unregistered payment has already been refunded or charged back.
     *
     * @param minor the amount paid back to the customer, including pending refunds, in minor units
     * @param mayBeReversed whether part of that amount may still fail or be returned: a refund is pending, or the provider's total is lower
     *     than its listed refunds shortly after a refund
     * @param unrefundableMinor the part of the payment that the provider will not refund
     */
    public record RefundedAmount(long minor, boolean mayBeReversed, long unrefundableMinor) {}

    private final PaymentResolver resolver;
    private final ThrottledReads reads;
    private final PaymentRefreshes refreshes;
    private final Executor requests;
    private volatile NeighborPages.@Nullable Layout latestLayout;

    /** {@code requests} runs the calls to providers, so its number of threads limits how many calls are in flight. */
    public PaymentPreviews(
            PaymentResolver resolver, ThrottledReads reads, PaymentRefreshes refreshes, Executor requests) {
        this.resolver = resolver;
        this.reads = reads;
        this.refreshes = refreshes;
        this.requests = requests;
    }

    /** Whether every payment is fetched from this provider. Adyen, for example, has no API to fetch a payment. */
    public boolean readsEachPayment(String provider) {
        return reads.canLookUp(provider);
    }

    /**
     * Fetches these payments in order, concurrently, and as fast as the rate limit allows. Stops starting new payments after
     * {@code startWithin}, so some or all payments may be missing from the result. Neighbors are listed instead ({@link NeighborPages}).
     */
    public Map<ProviderRef, FetchResult> fetchAll(Collection<ProviderRef> payments, Duration startWithin) {
        var pages = new NeighborPages(reads, SHARE_OF_RATE_LIMIT, requests, payments, latestLayout);
        Map<ProviderRef, FetchResult> results = fetchOnce(payments, startWithin, pages::hasFoundNeighbors);
        latestLayout = pages.layout();
        if (pages.hasFoundNeighbors()) {
            pages.fetchRest(results.keySet(), startWithin)
                    .forEach((ref, found) ->
                            results.putIfAbsent(ref, toResult(() -> ThrottledReads.requirePaid(found))));
            List<ProviderRef> unlisted =
                    payments.stream().filter(ref -> !results.containsKey(ref)).toList();
            results.putAll(fetchOnce(unlisted, startWithin, () -> false));
        }
        // About one request in twenty gets a 429 when the rate limit is shared. Retry those, so that the batch check
        // can continue.
        for (int tries = 1; tries < MAX_TRIES; tries++) {
            List<ProviderRef> unavailable = results.keySet().stream()
                    .filter(ref -> Objects.requireNonNull(results.get(ref)).isUnanswered())
                    .toList();
            if (unavailable.size() < results.size()) {
                results.putAll(fetchOnce(unavailable, startWithin, () -> false));
            }
        }
        return results;
    }

    private Map<ProviderRef, FetchResult> fetchOnce(
            Collection<ProviderRef> payments, Duration startWithin, BooleanSupplier shouldStop) {
        long startNanos = System.nanoTime();
        var inFlight = new Semaphore(MAX_REQUESTS_IN_FLIGHT);
        Map<ProviderRef, CompletableFuture<FetchResult>> started = new LinkedHashMap<>();
        for (ProviderRef ref : payments) {
            if (!readsEachPayment(ref.provider())) {
                started.put(ref, CompletableFuture.completedFuture(FetchResult.NOTHING));
                continue;
            }
            inFlight.acquireUninterruptibly();
            if (shouldStop.getAsBoolean()
                    || System.nanoTime() - startNanos > startWithin.toNanos()
                    || !reads.awaitReadQuota(ref.provider(), SHARE_OF_RATE_LIMIT, 1)) {
                break;
            }
            started.put(
                    ref,
                    CompletableFuture.supplyAsync(
                                    () -> toResult(() -> reads.findAtProvider(ref, SHARE_OF_RATE_LIMIT)), requests)
                            .whenComplete((fetched, failure) -> inFlight.release()));
        }
        Map<ProviderRef, FetchResult> results = new LinkedHashMap<>();
        started.forEach((ref, future) -> results.put(ref, future.join()));
        return results;
    }

    private static FetchResult toResult(Supplier<@Nullable FoundPayment> find) {
        try {
            return new FetchResult(find.get(), null);
        } catch (RejectedException rejected) {
            return new FetchResult(null, rejected.toResult());
        }
    }

    /**
     * Returns the payment that a line's provider columns identify. This is one of the {@code known} payments, unchanged, or else the
     * payment that the line would register. The request must have no {@code earlierRefunds}.
     */
    public Payment resolve(ValidPaymentRequest request, FetchResult fetched, KnownPayments known) {
        FoundPayment found = fetched.paymentOrReject();
        StoredPayment stored =
                resolver.findStored(known, request, request.providerRef().providerPaymentId(), true);
        if (stored != null && resolver.addsNothingToStored(request, stored.payment())) {
            return stored.payment();
        }
        Payment payment = resolver.withStoredId(known, request, stored, true, found);
        PaymentIntake.requireNoConflict(known, payment);
        PaymentResolver.requireAmountCaptured(request, payment);
        Payment registered = known.find(payment.caller(), payment.paymentId())
                .map(StoredPayment::payment)
                .orElse(payment);
        if (registered.captured().minor() < payment.captured().minor() && found == null) {
            throw new RejectedException(
                    RejectionCode.PAYMENT_CONFLICT,
                    "captured: the payment is registered with " + registered.captured()
                            + ", and a file cannot change that amount. Correct the line or the payment's registration");
        }
        return registered;
    }

    /**
     * Returns how much of an unregistered payment has already been refunded or charged back. Zero if its provider cannot be queried. Stores
     * nothing.
     *
     * @param mustBeExact whether to reject a payment whose refunds do not add up. True if a line requests the remaining balance
     */
    public RefundedAmount refunded(Payment payment, FetchResult fetched, boolean mustBeExact) {
        FoundPayment found = fetched.paymentOrReject();
        if (found != null && found.refundedMinor() != null) {
            return new RefundedAmount(found.refundedMinor(), false, 0);
        }
        // A provider that can only list refunds, such as our ledger, is queried only if the amount depends on that
        // list.
        String provider = payment.providerRef().provider();
        if (!(mustBeExact ? reads.canReadRefunds(provider) : readsEachPayment(provider))) {
            return new RefundedAmount(0, false, 0);
        }
        ProviderGateway.PaymentResult result = reads.fetchOrReject(payment).result();
        var read = (PaymentRead.Described) result.read();
        if (read.capture() == Capture.ENDED) {
            throw ThrottledReads.rejectionOfUnpaidPayment();
        }
        Money captured = payment.captured();
        if (!PaymentResolver.isAtLeast(read.captured(), captured)) {
            throw captureDiffers(read.captured(), captured);
        }
        if (mustBeExact && read.coverage() != PaymentRead.RefundCoverage.EXPLAINED) {
            throw new RejectedException(
                    RejectionCode.AMOUNT_INVALID,
                    "amount: " + provider + " does not report this payment's refundable balance. Enter an amount");
        }
        List<ReportedRefund> listed = result.refunds().stream()
                .flatMap(event -> Stream.ofNullable(event.refund()))
                .toList();
        long refundsMinor = listed.stream()
                .filter(refund -> refund.status() != ReportedRefund.Status.FAILED)
                .mapToLong(refund ->
                        Objects.requireNonNullElse(refund.amount(), captured).minor())
                .sum();
        Stream<Money> chargebacks = result.disputes().stream()
                .filter(dispute -> dispute.status() == Dispute.Status.LOST)
                .map(dispute -> Objects.requireNonNullElse(dispute.amount(), captured));
        boolean isTotalBelowList = result.refundedMinor() != null && result.refundedMinor() < refundsMinor;
        Money limit = Objects.requireNonNullElse(result.refundLimit(), captured);
        return new RefundedAmount(
                refundsMinor + chargebacks.mapToLong(Money::minor).sum(),
                (isTotalBelowList && refreshes.includesRecentRefund(provider, listed))
                        || listed.stream().anyMatch(refund -> !refund.status().hasEnded()),
                Math.max(0, captured.minor() - limit.minor()));
    }

    /** Updates a registered payment with any further captures, refunds and disputes that its provider shows. */
    public RefreshResult refresh(StoredPayment stored, FetchResult fetched) {
        FoundPayment found = fetched.paymentOrReject();
        // A total lower than ours matters too. If a refund failed without our knowledge, it must not make a line look
        // already refunded.
        boolean totalIsOurs =
                found != null && Objects.equals(found.refundedMinor(), stored.refundedMinor() + stored.externalMinor());
        return refreshes.refresh(stored.payment(), found, !totalIsOurs);
    }

    /**
     * Whether one of our recorded refunds is missing from the provider's total, and so may have been returned. Call this after
     * {@link #refresh}.
     */
    public boolean mayHaveUnlistedReturn(StoredPayment stored, RefreshResult refreshed) {
        return refreshes.mayHaveUnlistedReturn(stored, refreshed);
    }

    private static RejectedException captureDiffers(Money fetched, Money stated) {
        return new RejectedException(
                fetched.currency().equals(stated.currency())
                        ? RejectionCode.AMOUNT_INVALID
                        : RejectionCode.CURRENCY_MISMATCH,
                "captured: the provider has captured " + fetched + ", not " + stated);
    }
}
