package dev.refundfence.provider.stripe;

import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderContract.Alphabet;
import dev.refundfence.refund.ProviderContract.KeyPromise;
import dev.refundfence.refund.ProviderContract.LookupPromise;
import dev.refundfence.refund.ProviderContract.Resend;
import dev.refundfence.refund.ProviderContract.Terms;
import dev.refundfence.refund.ProviderContract.TimeLimits;
import dev.refundfence.refund.ProviderContract.Way;
import dev.refundfence.refund.ProviderContract.Wire;
import dev.refundfence.refund.ProviderKey;
import java.time.Duration;
import java.util.List;

/** What Stripe's documentation promises; {@code docs/providers/stripe.md} names the page behind each number. */
public final class StripeContract {

    // A key may be forgotten once it is a day old. Answers are stored from the moment that a request is executed; one
    // that is refused before that leaves nothing under the key, so a refusal does not speak for an earlier copy.
    private static final KeyPromise KEY = new KeyPromise(
            Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, Duration.ofHours(24), Resend.REPLAYS_ACCEPTED);

    // Only its search is documented as lagging. That lists never lag is not promised either, so one look is not enough.
    // Two pages are 200 refunds of one payment.
    private static final LookupPromise LOOKUP = new LookupPromise(
            List.of(Way.PROVIDER_ID, Way.LIST_BY_PAYMENT), Duration.ofMinutes(1), 2, Duration.ofMinutes(5), 2);

    // Nobody says how long a request may still execute after its connection broke: an hour, as for every silence.
    private static final Duration MAX_IN_FLIGHT = Duration.ofHours(1);

    // A pending refund waits for a bank or for the balance, and an event tells when that is over.
    private static final List<Duration> POLLING =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6));

    // A customer who is asked for bank details has 45 days, and then the bank takes its time.
    private static final Duration PENDING_FOR = Duration.ofDays(60);

    private static final Duration UNKNOWN_FOR = Duration.ofDays(1);

    // Half of what one endpoint takes in a second: other systems of the merchant use the same account.
    private static final Wire WIRE = new Wire(Duration.ofSeconds(3), Duration.ofSeconds(8), 12);

    // Events come late, twice and in any order, so they are hints. A success may bounce, and no last day is promised.
    private static final Terms TERMS = new Terms(false, Terms.FOR_EVER, true, StripeAmounts.COARSER_THAN_ISO);

    private StripeContract() {}

    /** The contract, with its own timeouts. */
    public static final ProviderContract USUAL = ProviderContract.SILENT
            .with(KEY)
            .with(LOOKUP)
            .with(new TimeLimits(MAX_IN_FLIGHT, POLLING, PENDING_FOR, UNKNOWN_FOR))
            .with(WIRE)
            .with(TERMS);

    /** The contract, with the timeouts of {@code settings}. */
    static ProviderContract with(StripeSettings settings) {
        return USUAL.with(new Wire(settings.connectTimeout(), settings.readTimeout(), WIRE.callsPerSecond()));
    }
}
