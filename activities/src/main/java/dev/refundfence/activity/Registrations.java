package dev.refundfence.activity;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.payment.Payments.RegisterAnswer;
import dev.refundfence.store.payment.Payments.RegisterAnswer.Refused;
import dev.refundfence.store.payment.Payments.StoredPayment;
import org.jspecify.annotations.Nullable;

/**
 * Validates and registers callers' payments, for HTTP and Temporal alike. Repeating a registration succeeds even if the
 * configured account has changed. Thread-safe.
 */
public final class Registrations {

    private final Payments payments;
    private final Providers providers;

    public Registrations(Payments payments, Providers providers) {
        this.payments = payments;
        this.providers = providers;
    }

    /**
     * Registers the payment, or returns what is already stored. Idempotent, also after a
     * {@link CommitUnknownException}.
     */
    public RegisterAnswer register(PaymentRequest request) {
        Refused invalid = fault(request);
        RegisterAnswer answer = invalid != null
                ? invalid
                : payments.register(
                        payment(request, providers.get(request.at().provider()).account()));
        if (!(answer instanceof Refused)) {
            return answer;
        }
        return payments.find(request.scope(), request.paymentId())
                .filter(stored -> isTheSame(request, stored))
                .<RegisterAnswer>map(RegisterAnswer.Same::new)
                .orElse(answer);
    }

    /** Why no new payment can be registered like this; null if one can. */
    private @Nullable Refused fault(PaymentRequest request) {
        String currency = request.captured().currency();
        if (!Money.isInUse(currency)) {
            return new Refused(
                    PaymentRefusal.CURRENCY_INVALID,
                    "currency must be one that is in use today, such as EUR; " + currency + " is not");
        }
        String name = request.at().provider();
        ProviderGateway provider = providers.find(name);
        if (provider == null) {
            return new Refused(PaymentRefusal.PROVIDER_UNKNOWN, "provider: " + name + " is not configured");
        }
        try {
            provider.requirePaymentId(request.at().providerPaymentId());
        } catch (IllegalArgumentException malformed) {
            return new Refused(PaymentRefusal.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
        if (!provider.takes(currency)) {
            return new Refused(
                    PaymentRefusal.BODY_INVALID,
                    "currency: " + name + " is not supported in " + currency + "; see its page in docs/providers");
        }
        String inexpressible = provider.contract().terms().fault(request.captured());
        if (inexpressible != null) {
            return new Refused(PaymentRefusal.BODY_INVALID, "captured_minor: " + inexpressible);
        }
        String account = request.at().account();
        if (account != null && !account.equals(provider.account())) {
            // Its refunds would wait for ever, because no worker could send them.
            return new Refused(
                    PaymentRefusal.PROVIDER_UNKNOWN,
                    "provider_account: the only account at " + name + " that is configured here is "
                            + provider.account() + "; name that one, or leave the field out");
        }
        return null;
    }

    // A request without an account matches the stored account, whatever is configured now.
    private static boolean isTheSame(PaymentRequest request, StoredPayment stored) {
        String account = request.at().account() == null
                ? stored.payment().at().account()
                : request.at().account();
        return payment(request, account).equals(stored.payment());
    }

    private static Payment payment(PaymentRequest request, String account) {
        return new Payment(
                request.scope(),
                request.paymentId(),
                new Payment.At(request.at().provider(), account, request.at().providerPaymentId()),
                request.captured());
    }
}
