package dev.refundfence.provider;

import dev.refundfence.provider.ProviderOutcome.NotSent;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Ends the read of a payment at the first request without a usable reply. The static methods throw it. */
public final class PaymentReadException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient NotSent notSent;

    /** {@code notSent} says why the send that needed the read cannot begin. */
    public PaymentReadException(NotSent notSent) {
        super(notSent.why());
        this.notSent = notSent;
    }

    public NotSent notSent() {
        return notSent;
    }

    /**
     * Returns the body of a reply with status 200, and throws for anything else. {@code refusal} gives the reason for
     * an error reply, or null to treat the provider as unreachable.
     */
    public static String requireOkBody(HttpResult http, Function<HttpResult.Replied, @Nullable NotSent> refusal)
            throws PaymentReadException {
        return switch (http) {
            case HttpResult.NeverSent none -> throw unread(none.why(), null);
            case HttpResult.NoReply missing -> throw unread(missing.why(), null);
            case HttpResult.Replied reply when reply.status() == 200 -> reply.body();
            case HttpResult.Replied reply -> {
                NotSent certain = refusal.apply(reply);
                throw certain == null
                        ? unread("http_" + reply.status(), reply.retryAfter())
                        : new PaymentReadException(certain);
            }
        };
    }

    /** Throws unless the reply is {@code readable}. */
    public static void require(boolean readable) throws PaymentReadException {
        if (!readable) {
            throw unread("unreadable_answer", null);
        }
    }

    /** Returns a field that the reply must have, and throws if it is null. */
    public static <T> T required(@Nullable T field) throws PaymentReadException {
        require(field != null);
        return Objects.requireNonNull(field);
    }

    /** For a payment whose remaining amount does not fit its refunds. {@code shown} quotes the provider's figures. */
    public static PaymentReadException totalsDisagree(String shown) {
        return new PaymentReadException(new NotSent(StopReason.TOTAL_DIFFERS, shown, null));
    }

    private static PaymentReadException unread(String why, @Nullable Duration retryAfter) {
        return new PaymentReadException(new NotSent("the payment could not be read: " + why, retryAfter));
    }
}
