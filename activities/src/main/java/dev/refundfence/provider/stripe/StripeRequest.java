package dev.refundfence.provider.stripe;

import com.stripe.Stripe;
import com.stripe.net.FormEncoder;
import com.stripe.param.RefundCreateParams;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The request for a refund: the API's version and the form. Both are stored before the first send, and a resend has both as they were, also
 * after an update of the library: under one key Stripe refuses other parameters.
 *
 * @param version the API version, which decides what the form means
 * @param form the body
 */
record StripeRequest(String version, String form) {

    /** The names under which our keys stand in a refund's metadata. */
    static final String PROVIDER_KEY = "provider_key";

    static final String OPERATION_KEY = "operation_key";

    private static final String VERSION = "Stripe-Version: ";
    private static final String END_OF_HEAD = "\n\n";
    private static final Pattern STORED =
            Pattern.compile(VERSION + "\\d{4}-\\d\\d-\\d\\d(?:\\.[a-z]+)?" + END_OF_HEAD + "(.*)");

    /** The amount is always written: without one Stripe refunds whatever is left. */
    static StripeRequest of(CallOrder order) {
        StripePayment payment = new StripePayment(order.providerPaymentId());
        RefundCreateParams.Builder refund = RefundCreateParams.builder()
                .setAmount(StripeAmounts.toWire(order.amount()))
                .putMetadata(PROVIDER_KEY, order.providerKey().value())
                .putMetadata(OPERATION_KEY, order.key().operationKey().value());
        if (payment.isIntent()) {
            refund.setPaymentIntent(payment.id());
        } else {
            refund.setCharge(payment.id());
        }
        return new StripeRequest(
                Stripe.API_VERSION, FormEncoder.createQueryString(refund.build().toMap()));
    }

    /** Reads what {@link #toString} wrote. */
    static StripeRequest parse(String stored) {
        int end = stored.indexOf(END_OF_HEAD);
        if (!stored.startsWith(VERSION) || end < 0) {
            throw new IllegalArgumentException("sent_request is no request to Stripe");
        }
        return new StripeRequest(stored.substring(VERSION.length(), end), stored.substring(end + END_OF_HEAD.length()));
    }

    /** Whether that text has exactly these parameters. Their order and the version may be those of another release of the library. */
    boolean meansTheSameAs(String stored) {
        Matcher other = STORED.matcher(stored);
        return other.matches() && parameters(other.group(1)).equals(parameters(form));
    }

    private static List<String> parameters(String form) {
        return Stream.of(form.split("&", -1)).sorted().toList();
    }

    @Override
    public String toString() {
        return VERSION + version + END_OF_HEAD + form;
    }
}
