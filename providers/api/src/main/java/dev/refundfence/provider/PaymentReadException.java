package dev.refundfence.provider;

import dev.refundfence.provider.ProviderOutcome.NotSent;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Thrown when a payment cannot be fetched from its provider, at the first request that gets no usable response. */
public final class PaymentReadException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient NotSent notSent;

    /** {@code notSent} explains why the refund that needed this payment is not sent now. */
    public PaymentReadException(NotSent notSent) {
        super(notSent.why());
        this.notSent = notSent;
    }

    public NotSent notSent() {
        return notSent;
    }

    /**
     * Returns the body of a response with status 200, and throws for anything else. {@code rejection} maps an error response to the reason for not
     * sending the refund, or to null to treat the provider as unreachable.
     */
    public static String requireOkBody(HttpResult http, Function<HttpResult.Replied, @Nullable NotSent> rejection)
            throws PaymentReadException {
        return switch (http) {
            case HttpResult.NeverSent none -> throw notReadBecause(none.why(), null);
            case HttpResult.NoResponse missing -> throw notReadBecause(missing.why(), null);
            case HttpResult.Replied response when response.status() == 200 -> response.body();
            case HttpResult.Replied response -> {
                NotSent knownRejection = rejection.apply(response);
                throw knownRejection == null
                        ? notReadBecause("http_" + response.status(), response.retryAfter())
                        : new PaymentReadException(knownRejection);
            }
        };
    }

    /** Throws {@link #unreadable} unless the response's {@code field} is {@code readable}. */
    public static void requireReadable(boolean readable, String field) throws PaymentReadException {
        if (!readable) {
            throw unreadable(field);
        }
    }

    /** Returns the value of a field that the response must have, and throws {@link #unreadable} if it is null. */
    public static <T> T requireField(@Nullable T value, String field) throws PaymentReadException {
        if (value == null) {
            throw unreadable(field);
        }
        return value;
    }

    /** For a response whose field of this name is missing or invalid: see {@link ProviderOutcome.Unknown#unreadable}. */
    public static PaymentReadException unreadable(String field) {
        return notReadBecause(ProviderOutcome.Unknown.unreadable(field).why(), null);
    }

    private static PaymentReadException notReadBecause(String why, @Nullable Duration retryAfter) {
        return new PaymentReadException(new NotSent("the payment could not be read: " + why, retryAfter));
    }
}
