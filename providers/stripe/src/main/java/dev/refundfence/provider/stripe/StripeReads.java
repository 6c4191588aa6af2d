package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoReply;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Takes the replies to the requests of one read, which ends at the first that is unusable. */
final class StripeReads {

    private StripeReads() {}

    /** {@code resources}: what a restricted key must be allowed to read for this request. */
    static StripeBody body(HttpResult http, String resources) throws NoAnswerException {
        return switch (http) {
            case NeverSent none -> throw new NoAnswerException(unread(none.why()));
            case NoReply missing -> throw new NoAnswerException(unread(missing.why()));
            case Replied reply when reply.status() == 200 -> StripeBody.of(reply.body());
            case Replied reply -> throw new NoAnswerException(refusal(reply, resources));
        };
    }

    private static NotSent refusal(Replied reply, String resources) {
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
        return new NotSent(unread("http_" + reply.status()).why(), reply.retryAfter());
    }

    private static NotSent unread(String why) {
        return new NotSent("the payment could not be read: " + why);
    }

    static void require(boolean readable) throws NoAnswerException {
        if (!readable) {
            throw new NoAnswerException(unread("unreadable_answer"));
        }
    }

    static <T> T required(@Nullable T field) throws NoAnswerException {
        require(field != null);
        return Objects.requireNonNull(field);
    }

    /** Ends the read at the first request that has no usable reply. */
    static final class NoAnswerException extends Exception {

        private static final long serialVersionUID = 1L;

        final transient NotSent notSent;

        NoAnswerException(NotSent notSent) {
            super(notSent.why());
            this.notSent = notSent;
        }
    }
}
