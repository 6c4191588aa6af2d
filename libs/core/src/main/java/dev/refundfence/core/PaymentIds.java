package dev.refundfence.core;

import java.util.regex.Pattern;

/**
 * The format of a caller's payment ID. It allows the characters of an {@link OperationKey}, plus {@code #} for order numbers such as
 * {@code #1001}.
 */
public final class PaymentIds {

    /** The format of a payment ID, for error messages. */
    public static final String FORMAT_DESCRIPTION =
            "1 to 128 characters of A-Z a-z 0-9 . _ : @ # - (and not . or .. alone)";

    public static final String FORMAT_REGEX = "[A-Za-z0-9._:@#-]{1,128}";

    // URLs treat "." and ".." as relative paths, so such a payment could not be read over HTTP.
    private static final Pattern VALID_FORMAT = Pattern.compile("(?!\\.{1,2}$)" + FORMAT_REGEX);

    private PaymentIds() {}

    public static boolean isValid(String paymentId) {
        return VALID_FORMAT.matcher(paymentId).matches();
    }

    /** Encodes a valid payment ID as a URL path segment. Only {@code #} needs encoding. */
    public static String toPathSegment(String paymentId) {
        return paymentId.replace("#", "%23");
    }

    /** Removes a leading {@code #}, if there is one: {@code #1001} becomes {@code 1001}. */
    public static String withoutNumberSign(String paymentId) {
        return paymentId.startsWith("#") ? paymentId.substring(1) : paymentId;
    }
}
