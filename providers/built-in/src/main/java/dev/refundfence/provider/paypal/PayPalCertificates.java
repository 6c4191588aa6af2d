package dev.refundfence.provider.paypal;

import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and keeps the certificates that sign PayPal's webhooks. A webhook names its certificate by a URL, which a forger could choose.
 * So only the certificate's name is taken from that URL, and the certificate is fetched from the configured PayPal API.
 *
 * <p>The certificate is trusted because that API has served it, like every response about a refund. Its chain is not checked: PayPal serves
 * it without the intermediate certificate, which changes over the years. Thread-safe.
 */
final class PayPalCertificates {

    private static final String CERTS_PATH = "/v1/notifications/certs/";
    private static final Pattern CERT_URL_PATTERN =
            Pattern.compile("(https?://[^/]+)" + CERTS_PATH + "(CERT-[A-Za-z0-9-]{1,100})");

    private static final Pattern WEBHOOK_SIGNER_SUBJECT =
            Pattern.compile("(^|,)CN=messageverificationcerts(\\.sandbox)?\\.paypal\\.com(,|$)");

    /** The size of the cache. It is ample, because PayPal changes its certificate only every year or two. */
    private static final int MAX_CACHED = 16;

    /** Limits concurrent fetches, because any forged webhook can name a new certificate and so cause one. */
    private static final int MAX_CONCURRENT_FETCHES = 4;

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;
    private final String domain;
    private final Map<String, X509Certificate> cache = new ConcurrentHashMap<>();
    private final Semaphore fetchPermits = new Semaphore(MAX_CONCURRENT_FETCHES);

    PayPalCertificates(ProviderSettings settings) {
        this.settings = settings;
        this.http = settings.newHttpClient(SingleAttemptHttpClient.MAX_BODY_BYTES);
        this.domain = PayPalProvider.isLive(settings) ? "paypal.com" : "sandbox.paypal.com";
    }

    /** The certificate's name in that URL; null unless the URL is at PayPal's API for our mode (live or sandbox), or at base-url. */
    @Nullable
    String nameFromUrl(String address) {
        Matcher parts = CERT_URL_PATTERN.matcher(address);
        return parts.matches()
                        && List.of(
                                        "https://api." + domain,
                                        "https://api-m." + domain,
                                        settings.baseUrl().toString())
                                .contains(parts.group(1))
                ? parts.group(2)
                : null;
    }

    /** The cached or newly fetched certificate; null if PayPal's API serves none of that name, or too many fetches are running. */
    @Nullable
    X509Certificate get(String name) {
        if (!cache.containsKey(name) && fetchPermits.tryAcquire()) {
            try {
                X509Certificate fetched = fetch(name);
                if (fetched != null) {
                    if (cache.size() >= MAX_CACHED) {
                        cache.clear();
                    }
                    cache.put(name, fetched);
                }
            } finally {
                fetchPermits.release();
            }
        }
        return cache.get(name);
    }

    private @Nullable X509Certificate fetch(String name) {
        if (!(http.exchange(settings.request(CERTS_PATH + name), "GET", new byte[0]) instanceof Replied response)
                || response.status() != 200) {
            return null;
        }
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(response.body().getBytes(StandardCharsets.UTF_8)));
        } catch (CertificateException unreadable) {
            return null;
        }
    }

    static boolean isIssuedToWebhookSigner(X509Certificate certificate) {
        return WEBHOOK_SIGNER_SUBJECT
                .matcher(certificate.getSubjectX500Principal().getName())
                .find();
    }
}
