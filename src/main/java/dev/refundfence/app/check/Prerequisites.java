package dev.refundfence.app.check;

import static dev.refundfence.app.check.Finding.Verdict.BROKEN;
import static dev.refundfence.app.check.Finding.Verdict.KEPT;
import static dev.refundfence.app.check.Finding.Verdict.NOT_CHECKABLE;

import dev.refundfence.app.check.Finding.Promise;
import dev.refundfence.app.check.Finding.Verdict;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import java.util.List;

/**
 * Checks that a provider's account and its payments are set up so that they can be refunded. It inspects one test payment, so the result
 * holds only for real payments that are taken in the same way. Each page in docs/providers lists these prerequisites.
 */
final class Prerequisites {

    private Prerequisites() {}

    /** {@code read} is the result of fetching the test payment. Checking the account may take further calls to the provider. */
    static Finding check(ProviderGateway gateway, PaymentRead read) {
        return switch (read) {
            case PaymentRead.NoResponse missing -> {
                SendRules.Effect effect =
                        SendRules.consequence(missing.notSent().reason()).effect();
                yield effect == SendRules.Effect.REVIEW || effect == SendRules.Effect.FAIL
                        ? unrefundableFinding(missing.notSent().why())
                        : finding(NOT_CHECKABLE, "The payment could not be read.");
            }
            case PaymentRead.Described shown -> check(gateway, shown);
        };
    }

    private static Finding check(ProviderGateway gateway, PaymentRead.Described shown) {
        String unsupported = shown.unsupportedReason();
        if (unsupported != null) {
            return unrefundableFinding(unsupported);
        }

        if (shown.captured().minor() == 0 || shown.capture() != Capture.DONE) {
            return finding(NOT_CHECKABLE, "The payment is not captured. Capture it at the provider, then try again.");
        }
        List<String> unmet = gateway.unmetPrerequisites();
        return unmet.isEmpty()
                ? finding(KEPT, "Payments made the same way as this one can be refunded.")
                : finding(BROKEN, String.join(" ", unmet));
    }

    private static Finding unrefundableFinding(String why) {
        return finding(BROKEN, "Refunds of payments like this one would fail or need review: " + why + ".");
    }

    private static Finding finding(Verdict verdict, String text) {
        return new Finding(Promise.PREREQUISITES, verdict, text);
    }
}
