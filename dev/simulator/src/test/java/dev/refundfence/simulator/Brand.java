package dev.refundfence.simulator;

import java.util.Locale;

/** The providers whose real adapters the simulator drives. Each stands for one kind of contract. */
enum Brand {
    /** Keys, lookups, and a payment that can be read. */
    STRIPE(new StripeApi(false)),
    /** Keys, but results come only by webhook, and nothing can be read. */
    ADYEN(new AdyenApi()),
    /** Keys of six hours, and a list that is an hour behind. */
    PAYPAL(new PayPalApi()),
    /** Keys that are too short-lived for a resend. */
    MOLLIE(new MollieApi());

    @SuppressWarnings("ImmutableEnumChecker") // An Api has no state.
    final Api api;

    Brand(Api api) {
        this.api = api;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
