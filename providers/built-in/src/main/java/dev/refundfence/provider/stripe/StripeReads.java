package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.UnreadPaymentException;
import org.jspecify.annotations.Nullable;

/** Takes the replies to the requests of one read, which ends at the first that is unusable. */
final class StripeReads {

    private StripeReads() {}

    /** {@code resources}: what a restricted key must be allowed to read for this request. */
    static StripeBody body(HttpResult http, String resources) throws UnreadPaymentException {
        return StripeBody.of(UnreadPaymentException.body(http, reply -> refusal(reply, resources)));
    }

    private static @Nullable NotSent refusal(Replied reply, String resources) {
        StripeBody body = StripeBody.of(reply.body());
        int status = StripeReplies.isFromStripe(body) ? reply.status() : 0;
        if (status == 401) {
            return new NotSent(StopReason.CREDENTIALS_REFUSED);
        }
        if (status == 403) {
            return new NotSent(
                    StopReason.CREDENTIALS_REFUSED,
                    "permission_missing: the API key needs read access to " + resources,
                    null);
        }
        if (status == 404 && body.string("error", "code").equals("resource_missing")) {
            return new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    "Stripe does not know the payment; its id is wrong, or the API key is of another account",
                    null);
        }
        return null;
    }
}
