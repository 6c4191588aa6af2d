package dev.refundfence.provider.stripe;

import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.SendRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A refund request: the API version, the seller if there is one, and the form body. All are stored before the first send and reused for a resend, even after an upgrade
 * of ours, because Stripe rejects different parameters under the same idempotency key.
 */
record StripeRequest(String version, @Nullable String seller, String form) {

    /** The version of Stripe's API whose responses we read. A test checks that Stripe's own library has the same. */
    static final String API_VERSION = "2026-10-28.endive";

    /** The metadata field that holds the refund's idempotency key, by which we recognise our own refunds at Stripe. */
    static final String PROVIDER_KEY_FIELD = "provider_key";

    static final String OPERATION_KEY_FIELD = "operation_key";

    static final int MAX_METADATA_LENGTH = 500;

    /**
     * The refund reasons that we pass on in Stripe's parameter {@code reason}. Stripe's third one, {@code fraudulent}, would also block the
     * customer's card and e-mail address, which a caller's free text should not cause.
     */
    private static final Set<String> FORWARDED_REASONS = Set.of("duplicate", "requested_by_customer");

    private static final Pattern PAYMENT_ID = Pattern.compile("(pi|ch|py)_[A-Za-z0-9_]{1,250}");
    static final Pattern SELLER_ID = Pattern.compile("acct_[A-Za-z0-9_]{1,123}");
    private static final String VERSION_HEADER = "Stripe-Version: ";
    private static final String SELLER_HEADER = "\nStripe-Account: ";
    private static final String HEADER_BODY_SEPARATOR = "\n\n";
    private static final Pattern STORED_REQUEST_PATTERN = Pattern.compile(VERSION_HEADER
            + "\\d{4}-\\d\\d-\\d\\d(?:\\.[a-z]+)?(?:" + SELLER_HEADER + "(\\w+))?" + HEADER_BODY_SEPARATOR + "(.*)");

    /** Always sets the amount: without one, Stripe refunds whatever is left. */
    static StripeRequest of(SendRequest send, RefundLabels labels, Split takenBack) {
        requirePaymentId(send.providerPaymentId());
        String form = Stream.of(
                        parameter("amount", Long.toString(StripeAmounts.toWire(send.amount()))),
                        parameter(
                                "metadata[" + OPERATION_KEY_FIELD + "]",
                                send.key().operationKey().value()),
                        parameter(
                                "metadata[" + PROVIDER_KEY_FIELD + "]",
                                send.providerKey().value()),
                        parameter(paymentParameterName(send.providerPaymentId()), send.providerPaymentId()),
                        parameter(
                                StripeFields.INSTRUCTIONS_EMAIL,
                                Objects.toString(
                                        send.callerFields().providerFields().get(StripeFields.INSTRUCTIONS_EMAIL), "")),
                        parameter("metadata[order_number]", labels.orderNumber(MAX_METADATA_LENGTH)),
                        parameter("metadata[reason]", labels.reason(MAX_METADATA_LENGTH)),
                        parameter("reason", FORWARDED_REASONS.contains(labels.reason()) ? labels.reason() : ""),
                        parameter("reverse_transfer", takenBack == Split.NONE || takenBack == Split.FEE ? "" : "true"),
                        parameter(
                                "refund_application_fee",
                                takenBack == Split.TRANSFER_AND_FEE || takenBack == Split.FEE ? "true" : ""))
                .filter(parameter -> !parameter.endsWith("="))
                .collect(Collectors.joining("&"));
        return new StripeRequest(API_VERSION, send.seller(), form + callersMetadata(labels, form));
    }

    /** Leaves out an empty value, which Stripe would not store, and a key that our own parameters have, such as {@code order_number}. */
    private static String callersMetadata(RefundLabels labels, String ownForm) {
        return labels.metadata().entrySet().stream()
                .filter(label -> !label.getValue().isEmpty() && !ownForm.contains("&metadata[" + label.getKey() + "]="))
                .map(label -> "&"
                        + parameter(
                                "metadata[" + URLEncoder.encode(label.getKey(), StandardCharsets.UTF_8) + "]",
                                label.getValue()))
                .collect(Collectors.joining());
    }

    private static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Reads what {@link #toString} wrote. */
    static StripeRequest parse(String stored) {
        int end = stored.indexOf(HEADER_BODY_SEPARATOR);
        if (!stored.startsWith(VERSION_HEADER) || end < 0) {
            throw new IllegalArgumentException("sent_request is not a valid Stripe request");
        }
        String[] headers = stored.substring(VERSION_HEADER.length(), end).split(SELLER_HEADER, 2);
        return new StripeRequest(
                headers[0],
                headers.length == 2 ? headers[1] : null,
                stored.substring(end + HEADER_BODY_SEPARATOR.length()));
    }

    /** Whether {@code stored} has this seller and exactly these parameters. Order and API version are ignored: our releases may differ in both. */
    boolean hasSameParameters(String stored) {
        Matcher other = STORED_REQUEST_PATTERN.matcher(stored);
        return other.matches()
                && Objects.equals(other.group(1), seller)
                && parameters(other.group(2)).equals(parameters(form));
    }

    private static List<String> parameters(String form) {
        return Stream.of(form.split("&", -1)).sorted().toList();
    }

    @Override
    public String toString() {
        return VERSION_HEADER + version + (seller == null ? "" : SELLER_HEADER + seller) + HEADER_BODY_SEPARATOR + form;
    }

    /**
     * Throws {@link IllegalArgumentException} unless the id is a payment intent's or a charge's. Only a charge without a payment intent
     * is stored under its own id, which {@link StripePayments} ensures.
     */
    static void requirePaymentId(String id) {
        // No message quotes the id, because it may be a secret.
        if (id.matches("pi_[A-Za-z0-9]+_secret_.+")) {
            throw new IllegalArgumentException(
                    "provider_payment_id is a payment intent's client secret; send only the part before _secret_");
        }
        if (id.startsWith("cs_")) {
            throw new IllegalArgumentException(
                    "provider_payment_id is the ID of a Checkout Session; send the Checkout Session's payment_intent (pi_…)");
        }
        if (!isPaymentId(id)) {
            throw new IllegalArgumentException(
                    "provider_payment_id of a Stripe payment must be its payment intent (pi_…) or its"
                            + " charge (ch_… or py_…), not the ID of a refund, an invoice or anything else");
        }
    }

    static boolean isPaymentId(String id) {
        return PAYMENT_ID.matcher(id).matches();
    }

    static boolean isChargeId(String id) {
        return isPaymentId(id) && !id.startsWith("pi_");
    }

    static String paymentParameterName(String paymentId) {
        return isChargeId(paymentId) ? "charge" : "payment_intent";
    }
}
