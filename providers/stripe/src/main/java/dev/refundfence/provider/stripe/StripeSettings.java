package dev.refundfence.provider.stripe;

import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Stripe's address and our credentials.
 *
 * @param baseUrl {@code http} or {@code https} address, without the path {@code /v1}; a slash at the end is dropped
 * @param account the name of this account, as it is stored with payments; it ends with the key's mode, {@code /live} or
 *     {@code /test}
 * @param apiKey a secret or restricted key
 * @param connectTimeout until the connection is established; above zero
 * @param readTimeout from the request's first byte to the end of the reply; above zero
 */
public record StripeSettings(
        URI baseUrl, String account, String apiKey, Duration connectTimeout, Duration readTimeout) {

    /** The address of Stripe's API. */
    public static final URI USUAL_ADDRESS = URI.create("https://api.stripe.com");

    /** Length of {@code sk_}. */
    private static final int KEY_PREFIX_LENGTH = 3;

    private static final Set<String> SCHEMES = Set.of("http", "https");

    // A publishable key (pk_) cannot refund, and a line break would corrupt the header.
    private static final Pattern KEY = Pattern.compile("(sk|rk)_[A-Za-z0-9_]{3,250}");

    /** Throws an {@link IllegalArgumentException} that names the invalid setting and never contains the key. */
    public StripeSettings {
        if (!SCHEMES.contains(String.valueOf(baseUrl.getScheme())) || baseUrl.getHost() == null) {
            throw new IllegalArgumentException("base-url must be an http or https address, not " + baseUrl);
        }
        if (baseUrl.getRawQuery() != null || baseUrl.getRawFragment() != null || baseUrl.getRawUserInfo() != null) {
            throw new IllegalArgumentException("base-url must have no user, query or fragment");
        }
        if (!isKey(apiKey)) {
            throw new IllegalArgumentException("api-key must be a secret (sk_…) or restricted (rk_…) key of Stripe");
        }
        if (!isOfMode(account, apiKey)) {
            throw new IllegalArgumentException("account must end with the key's mode, /live or /test, not " + account);
        }
        baseUrl = URI.create(baseUrl.toString().replaceFirst("/+$", ""));
    }

    /** With the contract's default time-outs. */
    public StripeSettings(URI baseUrl, String account, String apiKey) {
        this(
                baseUrl,
                account,
                apiKey,
                StripeContract.USUAL.wire().connect(),
                StripeContract.USUAL.wire().read());
    }

    /** Whether {@code text} has the form of a key that may refund. */
    public static boolean isKey(String text) {
        return KEY.matcher(text).matches();
    }

    /** Whether {@code account} ends with the mode of {@code apiKey}. A key of the other mode finds none of the account's payments. */
    public static boolean isOfMode(String account, String apiKey) {
        return account.endsWith(apiKey.startsWith("test_", KEY_PREFIX_LENGTH) ? "/test" : "/live");
    }

    /** Omits the API key, so that logging this record cannot leak it. */
    @Override
    public String toString() {
        return "StripeSettings[baseUrl=" + baseUrl + ", account=" + account + "]";
    }
}
