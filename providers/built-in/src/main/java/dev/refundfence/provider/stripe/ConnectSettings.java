package dev.refundfence.provider.stripe;

import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.ProviderSettings;
import java.util.Optional;

/**
 * The settings that say who bears the refund of a Connect charge. A destination charge needs both, which have no default, because either
 * choice costs somebody money (https://docs.stripe.com/connect/destination-charges#issue-refunds). The seller bears the refund of a direct
 * charge, and gets our fee back only if {@code refund-application-fee} is true (https://docs.stripe.com/connect/direct-charges#issue-refunds).
 */
final class ConnectSettings {

    static final String REVERSE_TRANSFER = "reverse-transfer";
    static final String REFUND_APPLICATION_FEE = "refund-application-fee";

    static final String NOT_CONFIGURED_MESSAGE =
            "the payment is a Connect destination charge: set the provider's " + REVERSE_TRANSFER
                    + " and " + REFUND_APPLICATION_FEE
                    + " to true or false, to choose whether a refund reverses the transfer and the application fee";

    private ConnectSettings() {}

    static Optional<String> validate(ProviderSettings settings) {
        String transfer = settings.get(REVERSE_TRANSFER);
        String fee = settings.get(REFUND_APPLICATION_FEE);
        boolean isValid =
                transfer.matches("true|false|") && fee.matches(transfer.isEmpty() ? "true|false|" : "true|false");
        return isValid
                ? Optional.empty()
                : Optional.of(REVERSE_TRANSFER + " and " + REFUND_APPLICATION_FEE
                        + " must each be true or false; if you set the first, set the second too");
    }

    /** Whether the settings say who bears a refund of such a payment. */
    static boolean isConfiguredFor(ProviderSettings settings, Split payment) {
        return payment == Split.NONE
                || payment == Split.FEE
                || !settings.get(REVERSE_TRANSFER).isEmpty();
    }

    /** Which of the payment's seller transfer and platform fee a refund reverses. Stripe refuses to reverse one that does not
     * exist, and a destination charge's fee without its transfer. */
    static Split partsToReverse(ProviderSettings settings, Split payment) {
        if (payment == Split.FEE) {
            return settings.get(REFUND_APPLICATION_FEE).equals("true") ? Split.FEE : Split.NONE;
        }
        if (payment == Split.NONE || !settings.get(REVERSE_TRANSFER).equals("true")) {
            return Split.NONE;
        }
        return settings.get(REFUND_APPLICATION_FEE).equals("true") ? payment : Split.TRANSFER;
    }
}
