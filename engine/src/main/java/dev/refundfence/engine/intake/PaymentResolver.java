package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns a request to register a payment into a valid {@link Payment}, with the IDs under which it is stored. Calls no provider, and writes
 * nothing. Rejections are thrown as {@link RejectedException}.
 */
public record PaymentResolver(Providers providers, PaymentIntake intake) {

    /** Validates the payment. The provider's ID and amount, if {@code found}, replace the request's. */
    Payment resolvePayment(ValidPaymentRequest request, @Nullable FoundPayment found) {
        String providerName = request.providerRef().provider();
        ProviderGateway gateway = requireGateway(request.providerRef());
        String id = found == null ? request.providerRef().providerPaymentId() : found.providerPaymentId();
        Money captured = found == null ? request.captured() : found.captured();
        if (captured == null) {
            throw new RejectedException(
                    RejectionCode.BODY_INVALID,
                    "captured_minor and currency are required, because they cannot be fetched from " + providerName);
        }
        try {
            gateway.requirePaymentId(id);
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
        requireSupportedAmount(gateway, captured);
        return new Payment(
                request.caller(),
                request.paymentId(),
                new Payment.ProviderRef(providerName, gateway.account(), id),
                captured,
                request.providerRef().seller());
    }

    /**
     * Returns the payment with the IDs under which it is, or will be, stored.
     *
     * @param stored the stored payment; null if none has been found yet
     * @param found the payment as its provider returned it; null if the provider was not called
     */
    Payment withStoredId(
            KnownPayments known,
            ValidPaymentRequest request,
            @Nullable StoredPayment stored,
            boolean matchByProviderId,
            @Nullable FoundPayment found) {
        Payment resolved = resolvePayment(request, found);
        String providersId = resolved.providerRef().providerPaymentId();
        if (stored == null && !providersId.equals(request.providerRef().providerPaymentId())) {
            stored = findStored(known, request, providersId, matchByProviderId);
        }
        String newId = matchByProviderId && !hasCallerChosenId(request) ? providersId : request.paymentId();
        return new Payment(
                request.caller(),
                stored == null ? newId : stored.payment().paymentId(),
                resolved.providerRef(),
                resolved.captured(),
                resolved.seller());
    }

    @Nullable
    StoredPayment findStored(
            KnownPayments known, ValidPaymentRequest request, String providersId, boolean matchByProviderId) {
        StoredPayment stored = known.find(request.caller(), request.paymentId()).orElse(null);
        ProviderGateway gateway = providers.find(request.providerRef().provider());
        if (stored != null || !matchByProviderId || gateway == null) {
            return stored;
        }
        return known.find(new Payment.ProviderRef(request.providerRef().provider(), gateway.account(), providersId))
                .filter(owner -> owner.payment().caller().equals(request.caller()))
                .filter(owner ->
                        !hasCallerChosenId(request) || (owner.payment().hasProvidersId() && owner.secondId() == null))
                .orElse(null);
    }

    static boolean hasCallerChosenId(ValidPaymentRequest request) {
        return !request.paymentId().equals(request.providerRef().providerPaymentId());
    }

    // If the request specifies no merchant account, it matches the stored one, even if another account is configured
    // now.
    boolean addsNothingToStored(ValidPaymentRequest request, Payment stored) {
        ValidPaymentRequest.ProviderRef ref = request.providerRef();
        String account =
                Objects.requireNonNullElse(ref.account(), stored.providerRef().account());
        return new Payment.ProviderRef(ref.provider(), account, ref.providerPaymentId()).equals(stored.providerRef())
                && Objects.equals(ref.seller(), stored.seller())
                && (request.captured() == null || isAtLeast(stored.captured(), request.captured()))
                && intake.areEarlierRefundsStored(stored, request.earlierRefunds());
    }

    static boolean isAtLeast(Money captured, Money part) {
        return captured.currency().equals(part.currency()) && captured.minor() >= part.minor();
    }

    static void requireAmountCaptured(ValidPaymentRequest request, Payment shown) {
        Money given = request.captured();
        if (given != null && !isAtLeast(shown.captured(), given)) {
            boolean currencyDiffers = !given.currency().equals(shown.captured().currency());
            throw new RejectedException(
                    currencyDiffers ? RejectionCode.CURRENCY_MISMATCH : RejectionCode.AMOUNT_INVALID,
                    (currencyDiffers ? "currency" : "captured_minor") + ": the provider has captured "
                            + shown.captured() + ", not " + given);
        }
    }

    /** A copy with the {@code captured} amount if that is higher. A lower amount or another currency is left for the caller to correct. */
    static Payment withHigherCapture(Payment known, Money captured) {
        return isAtLeast(captured, known.captured())
                ? new Payment(known.caller(), known.paymentId(), known.providerRef(), captured, known.seller())
                : known;
    }

    ProviderGateway requireGateway(ValidPaymentRequest.ProviderRef ref) {
        ProviderGateway gateway = providers.find(ref.provider());
        if (gateway == null) {
            throw new RejectedException(
                    RejectionCode.PROVIDER_UNKNOWN,
                    "provider: " + ref.provider() + " is not configured. Use one of: "
                            + String.join(", ", new TreeSet<>(providers.names())));
        }
        if (ref.account() != null && !ref.account().equals(gateway.account())) {
            // Refunds of a payment of another account would wait forever, because no worker could send them.
            throw new RejectedException(
                    RejectionCode.PROVIDER_UNKNOWN,
                    "provider_account: the only account configured for " + ref.provider() + " is " + gateway.account()
                            + ". Use that account, or omit the field");
        }
        if (ref.seller() != null) {
            requireValidSeller(ref.provider(), gateway, ref.seller());
        }
        return gateway;
    }

    private static void requireValidSeller(String providerName, ProviderGateway gateway, String seller) {
        if (!gateway.supportsSellers()) {
            throw new RejectedException(
                    RejectionCode.BODY_INVALID,
                    "seller: " + providerName + " does not support sellers. Omit the field");
        }
        try {
            gateway.requireSeller(seller);
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
    }

    private static void requireSupportedAmount(ProviderGateway gateway, Money captured) {
        String currency = captured.currency();
        if (!Money.isPaymentCurrency(currency)) {
            throw new RejectedException(
                    RejectionCode.CURRENCY_INVALID,
                    "currency: " + currency
                            + " is not a payment currency, or was withdrawn before 2019. Use the currency that the provider shows for the payment");
        }
        String amountError = gateway.contract().capabilities().amountError(captured);
        if (amountError != null) {
            throw new RejectedException(RejectionCode.BODY_INVALID, "captured_minor: " + amountError);
        }
    }
}
