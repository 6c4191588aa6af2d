package dev.refundfence.provider.stripe;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.List;

/** What Stripe's documentation guarantees. {@code docs/providers/stripe.md} gives the sources of the most important values. */
public final class StripeContract {

    // An idempotency key may expire after a day. Stripe stores a response under the key only once the request starts
    // executing, and not if it is rejected before that. So a rejected resend does not show whether the first send
    // created the refund.
    private static final KeyPromise KEY_PROMISE = new KeyPromise(
            Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, Duration.ofHours(24), Resend.REPLAYS_ACCEPTED);

    // Stripe does not guarantee that lists are current, so a refund is absent only if two lookups, five minutes apart,
    // miss it. A lookup reads at most two pages, which hold 200 refunds of one payment.
    private static final LookupPromise LOOKUP_PROMISE = new LookupPromise(
            List.of(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT),
            Duration.ofMinutes(1),
            2,
            Duration.ofMinutes(5),
            2);

    // Stripe does not document how long a request may execute after its connection broke, so we assume an hour.
    private static final Duration MAX_IN_FLIGHT = Duration.ofHours(1);

    // A pending refund waits for a bank, or for funds in our Stripe balance. Either takes days, so polling can be slow.
    private static final List<Duration> POLLING_DELAYS =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6));

    // Some payment methods refund to a bank account, whose details Stripe gives the customer 45 days to enter. The bank
    // then needs time.
    private static final Duration MAX_PENDING_TIME = Duration.ofDays(60);

    private static final Duration MAX_UNKNOWN_TIME = Duration.ofDays(1);

    // A live account has 25 requests a second for each endpoint, and our read and our send use different ones. We take
    // half of those 50, because the merchant's other systems use the same account. A sandbox has 25 in all.
    private static final HttpLimits HTTP_LIMITS = new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(15), 25);

    // The three booleans, in order: a webhook is no proof, because they arrive late, twice and in any order. Partial
    // refunds are possible. The payment is read before each send, to check its currency, which a refund request does
    // not state.
    private static final Capabilities CAPABILITIES =
            new Capabilities(false, true, StripeAmounts.REDUCED_DECIMALS, true);

    private StripeContract() {}

    public static final ProviderContract DEFAULT = ProviderContract.NO_GUARANTEES
            .with(KEY_PROMISE)
            .with(LOOKUP_PROMISE)
            .with(new TimeLimits(
                    MAX_IN_FLIGHT, POLLING_DELAYS, TimeLimits.HOUR_THEN_DAILY, MAX_PENDING_TIME, MAX_UNKNOWN_TIME))
            .with(HTTP_LIMITS)
            .with(CAPABILITIES)
            .with(StripeFields.DECLARED);
}
