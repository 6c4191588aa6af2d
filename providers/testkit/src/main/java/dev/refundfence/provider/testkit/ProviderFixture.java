package dev.refundfence.provider.testkit;

import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.net.URI;
import java.time.Duration;

/**
 * One provider's replies for the cases that {@link ProviderSuite} tests. Every message about a refund must also carry
 * {@link #PRIVATE} in a field that the provider really has.
 */
public interface ProviderFixture {

    /** Stands for personal data, such as a customer's name, address or balance. */
    String PRIVATE = "Ms Private";

    /** What a message reports about our refund. */
    enum RefundCase {
        /** Done, as ordered. */
        DONE,
        /** Accepted, not done. */
        PENDING,
        /** Accepted, and ended without moving money. */
        ENDED,
        /** With a status that the adapter does not know. */
        IN_A_NEW_STATE,
        /** Done, with an amount that has a fraction of a minor unit. */
        HALF_A_CENT_MORE,
        /** Done, with another amount than ordered. */
        OTHER_AMOUNT,
        /** Done, in another currency. */
        OTHER_CURRENCY,
        /** Done, of another payment. */
        OTHER_PAYMENT
    }

    /** The adapter, for a provider at that address. */
    ProviderGateway gateway(URI address, Duration readTimeout);

    /** An order whose request is not rendered yet and whose refund has no id yet. */
    CallOrder order();

    /** The credential that must not appear in anything stored. */
    String secret();

    /** The way of a look-up after a lost reply. */
    Way way();

    /** The reply to a send. */
    Reaction reply(RefundCase reported);

    /** The reply to that look-up. */
    Reaction found(RefundCase reported);

    /** The reply to that look-up if the provider has no such refund. */
    Reaction nothing();

    /** The body of the provider's own 401, 403 or 429. */
    String rejectionBody();

    /** A final refusal of a send, because of the payment or the amount. */
    Reaction refusal();
}
