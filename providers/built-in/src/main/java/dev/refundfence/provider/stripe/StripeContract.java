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

/** What Stripe's documentation guarantees. {@code docs/providers/stripe.md} names the source of each value. */
public final class StripeContract {

    // A key may expire after a day. Replies are stored once a request starts executing. A request refused before that
    // stores nothing, so a refusal says nothing about an earlier copy.
    private static final KeyPromise KEY = new KeyPromise(
            Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, Duration.ofHours(24), Resend.REPLAYS_ACCEPTED);

    // Only search is documented as lagging, but lists are not guaranteed to be current, so one not-found is not enough.
    // Two pages hold 200 refunds of one payment.
    private static final LookupPromise LOOKUP = new LookupPromise(
            List.of(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT),
            Duration.ofMinutes(1),
            2,
            Duration.ofMinutes(5),
            2);

    // Stripe does not document how long a request may execute after its connection broke, so the default of an hour
    // applies.
    private static final Duration MAX_IN_FLIGHT = Duration.ofHours(1);

    // A pending refund waits for a bank or for the balance. Either takes days, so polling can be slow.
    private static final List<Duration> POLLING =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6));

    // A customer has 45 days to give bank details, and the bank needs time after that.
    private static final Duration PENDING_FOR = Duration.ofDays(60);

    private static final Duration UNKNOWN_FOR = Duration.ofDays(1);

    // Half of one endpoint's rate limit, because the merchant's other systems use the same account.
    private static final HttpLimits WIRE = new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(8), 12);

    // Webhooks arrive late, twice and in any order, so they are hints.
    // A refund may be returned, with no documented deadline.
    // A refund request has no currency, so the payment is read first.
    private static final Capabilities TERMS = new Capabilities(false, true, StripeAmounts.COARSER_THAN_ISO, true);

    private StripeContract() {}

    public static final ProviderContract DEFAULT = ProviderContract.NO_GUARANTEES
            .with(KEY)
            .with(LOOKUP)
            .with(new TimeLimits(MAX_IN_FLIGHT, POLLING, TimeLimits.HOUR_THEN_DAILY, PENDING_FOR, UNKNOWN_FOR))
            .with(WIRE)
            .with(TERMS);
}
