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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks providers about the payments of a batch's lines, for the batch's check. For example, a line asks for all of Stripe's charge ch_1.
 * One request shows that this is the payment pi_1, with 45.00 captured and 5.00 refunded, so the preview says 40.00.
 *
 * <p>No payment is registered here, and a registered one changes only by its provider's word, never by a file's. Call every method outside
 * any transaction. A method that rejects throws a {@link RejectedException}. Thread-safe.
 */
public final class PaymentPreviews {
    // Stripe limits each endpoint, and our limit is for a read and a send together. So one endpoint takes half of it.
    private static final double SHARE_OF_RATE_LIMIT = 0.5;
    private static final int MAX_REQUESTS_IN_FLIGHT = 32;
    private static final int MAX_TRIES = 3;

    /**
     * What a provider has answered when asked for a payment by its id.
     *
     * @param payment null after a rejection, and if the provider finds no payment by its id alone
     * @param rejection null unless the id is wrong or the provider has not answered
     */
    public record Shown(@Nullable FoundPayment payment, RegistrationResult.@Nullable Rejected rejection) {
        public static final Shown NOTHING = new Shown(null, null);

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
     * What has left an unregistered payment.
     *
     * @param minor what has gone back to the customer or is on its way, in minor units
     * @param mayComeBack whether some of that is pending, or is listed although the provider's total lacks it shortly after a refund
     * @param unrefundableMinor the part of the payment that the provider will not refund
     */
    public record Refunded(long minor, boolean mayComeBack, long unrefundableMinor) {}

    private final Registrations registrations;
    private final Executor requests;

    /** {@code requests} runs each request to a provider, so its threads decide how many can wait for their responses at once. */
    public PaymentPreviews(Registrations registrations, Executor requests) {
        this.registrations = registrations;
        this.requests = requests;
    }

    /** Whether this provider is asked about every payment. Adyen, for example, has no request that shows one. */
    public boolean readsEachPayment(String provider) {
        return registrations.canLookUp(provider);
    }

    /**
     * Asks for these payments in their order, many at once, as fast as the rate limit allows. Starts no first request after
     * {@code startWithin}, so the result may lack the last payments, or all.
     */
    public Map<ProviderRef, Shown> ask(Collection<ProviderRef> payments, Duration startWithin) {
        Map<ProviderRef, Shown> answers = askOnce(payments, startWithin);
        // One request in twenty gets a 429 while others share the limit. That must not end the caller's step.
        for (int tries = 1; tries < MAX_TRIES; tries++) {
            List<ProviderRef> unanswered = answers.keySet().stream()
                    .filter(ref -> Objects.requireNonNull(answers.get(ref)).isUnanswered())
                    .toList();
            if (unanswered.size() < answers.size()) {
                answers.putAll(askOnce(unanswered, startWithin));
            }
        }
        return answers;
    }

    private Map<ProviderRef, Shown> askOnce(Collection<ProviderRef> payments, Duration startWithin) {
        long began = System.nanoTime();
        var inFlight = new Semaphore(MAX_REQUESTS_IN_FLIGHT);
        Map<ProviderRef, CompletableFuture<Shown>> started = new LinkedHashMap<>();
        for (ProviderRef ref : payments) {
            if (!readsEachPayment(ref.provider())) {
                started.put(ref, CompletableFuture.completedFuture(Shown.NOTHING));
                continue;
            }
            inFlight.acquireUninterruptibly();
            if (System.nanoTime() - began > startWithin.toNanos()
                    || !registrations.awaitReadQuota(ref.provider(), SHARE_OF_RATE_LIMIT, 1)) {
                break;
            }
            started.put(
                    ref,
                    CompletableFuture.supplyAsync(() -> find(ref), requests)
                            .whenComplete((shown, failure) -> inFlight.release()));
        }
        Map<ProviderRef, Shown> answers = new LinkedHashMap<>();
        started.forEach((ref, answer) -> answers.put(ref, answer.join()));
        return answers;
    }

    private Shown find(ProviderRef ref) {
        try {
            return new Shown(registrations.findAtProvider(ref, SHARE_OF_RATE_LIMIT), null);
        } catch (RejectedException rejected) {
            return new Shown(null, rejected.toAnswer());
        }
    }

    /**
     * The payment that a line's provider columns name: one of the {@code known} payments, unchanged, or else the payment that the line would
     * register. The request must have no {@code earlierRefunds}.
     */
    public Payment resolve(ValidPaymentRequest request, Shown shown, KnownPayments known) {
        FoundPayment found = shown.paymentOrReject();
        StoredPayment stored =
                registrations.findStored(known, request, request.providerRef().providerPaymentId(), true);
        if (stored != null && registrations.addsNothingToStored(request, stored.payment())) {
            return stored.payment();
        }
        Payment payment = registrations.withStoredId(known, request, stored, true, found);
        PaymentIntake.requireNoConflict(known, payment);
        Registrations.requireAmountCaptured(request, payment);
        Payment registered = known.find(payment.caller(), payment.paymentId())
                .map(StoredPayment::payment)
                .orElse(payment);
        if (registered.captured().minor() < payment.captured().minor() && found == null) {
            throw new RejectedException(
                    RejectionCode.PAYMENT_CONFLICT,
                    "captured: the payment has " + registered.captured()
                            + ", and a file cannot change that; correct the line, or the payment's registration");
        }
        return registered;
    }

    /**
     * What has left an unregistered payment. Zero if its provider cannot say. Stores nothing.
     *
     * @param mustBeExact whether to reject a payment whose refunds do not add up, because a line asks for all that is left
     */
    public Refunded refunded(Payment payment, Shown shown, boolean mustBeExact) {
        FoundPayment found = shown.paymentOrReject();
        if (found != null && found.refundedMinor() != null) {
            return new Refunded(found.refundedMinor(), false, 0);
        }
        // A provider that can only list refunds, such as our ledger, is asked only if the amount depends on that list.
        String provider = payment.providerRef().provider();
        if (!(mustBeExact ? registrations.canReadRefunds(provider) : readsEachPayment(provider))) {
            return new Refunded(0, false, 0);
        }
        ProviderGateway.PaymentResult result =
                registrations.fetchOrReject(payment, List.of()).result();
        var read = (PaymentRead.Described) result.read();
        if (read.capture() == Capture.ENDED) {
            throw Registrations.rejectionOfUnpaidPayment();
        }
        Money captured = payment.captured();
        if (!Registrations.isAtLeast(read.captured(), captured)) {
            throw captureDiffers(read.captured(), captured);
        }
        if (mustBeExact && read.coverage() != PaymentRead.RefundCoverage.EXPLAINED) {
            throw new RejectedException(
                    RejectionCode.AMOUNT_INVALID,
                    "amount: " + provider + " does not show how much is left; give the amount");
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
        return new Refunded(
                refundsMinor + chargebacks.mapToLong(Money::minor).sum(),
                (isTotalBelowList && registrations.includesRecentRefund(provider, listed))
                        || listed.stream().anyMatch(refund -> !refund.status().hasEnded()),
                Math.max(0, captured.minor() - limit.minor()));
    }

    /**
     * Stores what the provider shows of a registered payment and our records lack: a further capture, refunds and disputes.
     */
    public CaughtUp catchUp(StoredPayment stored, Shown shown) {
        FoundPayment found = shown.paymentOrReject();
        // A lower total than ours matters too: a refund that has failed unreported must not settle a line.
        boolean totalIsOurs =
                found != null && Objects.equals(found.refundedMinor(), stored.refundedMinor() + stored.externalMinor());
        return registrations.catchUp(stored.payment(), found, !totalIsOurs);
    }

    /** After {@link #catchUp}: whether the provider's total lacks a refund of our records, which may therefore have come back. */
    public boolean mayHaveUnlistedReturn(StoredPayment stored, CaughtUp caughtUp) {
        return registrations.mayHaveUnlistedReturn(stored, caughtUp);
    }

    private static RejectedException captureDiffers(Money shown, Money stated) {
        return new RejectedException(
                shown.currency().equals(stated.currency())
                        ? RejectionCode.AMOUNT_INVALID
                        : RejectionCode.CURRENCY_MISMATCH,
                "captured: the provider has captured " + shown + ", not " + stated);
    }
}
