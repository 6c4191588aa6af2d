package dev.refundfence.provider.paper;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.Way;
import java.time.Duration;

/** The toy provider keeps keys for a month and has a look-up by our key. */
final class PaperContract {

    static final ProviderContract USUAL = ProviderContract.SILENT
            .with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 20, Duration.ofDays(30), Resend.REPLAYS_ACCEPTED))
            .with(LookupPromise.by(Way.MERCHANT_REFERENCE));

    private PaperContract() {}
}
