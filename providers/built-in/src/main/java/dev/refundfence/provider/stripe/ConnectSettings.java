package dev.refundfence.provider.stripe;

import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.ProviderSettings;
import java.util.List;
import java.util.Optional;

/**
 * The settings that say who bears the refund of a Connect destination charge
 * (https://docs.stripe.com/connect/destination-charges#issue-refunds). They have no default, because either choice costs somebody money.
 */
final class ConnectSettings {

    static final String REVERSE_TRANSFER = "reverse-transfer";
    static final String REFUND_APPLICATION_FEE = "refund-application-fee";

    static final String NOT_CONFIGURED_MESSAGE =
            "it is a Connect destination charge: set the provider's " + REVERSE_TRANSFER
                    + " and " + REFUND_APPLICATION_FEE
                    + " to true or false, to say whether the seller's transfer and our fee are taken back";

    private ConnectSettings() {}

    static Optional<String> validate(ProviderSettings settings) {
        List<String> both = List.of(settings.get(REVERSE_TRANSFER), settings.get(REFUND_APPLICATION_FEE));
        if (both.equals(List.of("false", "true"))) {
            return Optional.of(REFUND_APPLICATION_FEE + " must be false while " + REVERSE_TRANSFER
                    + " is, because Stripe requires that");
        }
        return both.equals(List.of("", "")) || both.stream().allMatch(value -> value.matches("true|false"))
                ? Optional.empty()
                : Optional.of(REVERSE_TRANSFER + " and " + REFUND_APPLICATION_FEE
                        + " must be set together, each to true or false");
    }

    static boolean isConfigured(ProviderSettings settings) {
        return !settings.get(REVERSE_TRANSFER).isEmpty();
    }

    /** Which of the payment's seller transfer and platform fee a refund reverses. Stripe refuses to reverse one that does not exist. */
    static Split partsToReverse(ProviderSettings settings, Split payment) {
        if (payment == Split.NONE || !settings.get(REVERSE_TRANSFER).equals("true")) {
            return Split.NONE;
        }
        return settings.get(REFUND_APPLICATION_FEE).equals("true") ? payment : Split.TRANSFER;
    }
}
