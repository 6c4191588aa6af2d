package dev.refundfence.store.payment;

import dev.refundfence.core.Money;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.store.payment.Payments.RegisterAnswer;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Validates and registers callers' payments, for HTTP and Temporal alike. Repeating a registration succeeds even if the
 * configured account has changed. Thread-safe.
 */
public final class Registrations {

    private final Payments payments;
    private final Function<String, @Nullable String> accounts;
    private final BiConsumer<String, String> requirePaymentId;
    private final BiFunction<String, Money, @Nullable String> amountFault;

    /**
     * The functions take a provider's name first.
     *
     * @param accounts returns the configured account; null if the provider is not configured
     * @param requirePaymentId throws {@link IllegalArgumentException} if the id is not a valid payment id of that
     *     provider
     * @param amountFault returns why that provider cannot have captured this amount, beginning with the field; null if it can
     */
    public Registrations(
            Payments payments,
            Function<String, @Nullable String> accounts,
            BiConsumer<String, String> requirePaymentId,
            BiFunction<String, Money, @Nullable String> amountFault) {
        this.amountFault = amountFault;
        this.payments = payments;
        this.accounts = accounts;
        this.requirePaymentId = requirePaymentId;
    }

    /**
     * Registers the payment, or returns what is already stored. Idempotent, also after a
     * {@link CommitUnknownException}.
     */
    public RegisterAnswer register(PaymentRequest request) {
        String currency = request.captured().currency();
        if (!Money.isInUse(currency)) {
            String fault = "currency must be one that is in use today, such as EUR; " + currency + " is not";
            return knownOr(request, new RegisterAnswer.Malformed(PaymentRefusal.CURRENCY_INVALID, fault));
        }
        String provider = request.at().provider();
        String configured = accounts.apply(provider);
        if (configured == null) {
            return knownOr(request, new RegisterAnswer.ProviderUnknown(provider));
        }
        try {
            requirePaymentId.accept(provider, request.at().providerPaymentId());
        } catch (IllegalArgumentException malformed) {
            return knownOr(
                    request,
                    new RegisterAnswer.Malformed(PaymentRefusal.BODY_INVALID, String.valueOf(malformed.getMessage())));
        }
        String impossible = amountFault.apply(provider, request.captured());
        if (impossible != null) {
            return knownOr(request, new RegisterAnswer.Malformed(PaymentRefusal.BODY_INVALID, impossible));
        }
        String account =
                request.at().account() == null ? configured : request.at().account();
        if (!account.equals(configured)) {
            // Its refunds would wait for ever, because no worker could send them.
            return knownOr(
                    request,
                    new RegisterAnswer.Malformed(
                            PaymentRefusal.PROVIDER_UNKNOWN,
                            "provider_account: the only account at " + provider + " that is configured here is "
                                    + configured + "; name that one, or leave the field out"));
        }
        RegisterAnswer answer = payments.register(payment(request, account));
        return answer instanceof RegisterAnswer.Conflict conflict && isTheSame(request, conflict.stored())
                ? new RegisterAnswer.Same(conflict.stored())
                : answer;
    }

    private RegisterAnswer knownOr(PaymentRequest request, RegisterAnswer refusal) {
        return payments.find(request.scope(), request.paymentId())
                .filter(stored -> isTheSame(request, stored))
                .<RegisterAnswer>map(RegisterAnswer.Same::new)
                .orElse(refusal);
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
