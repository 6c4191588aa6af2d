package dev.refundfence.provider.paypal;

import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and keeps the certificates that sign PayPal's webhooks. The sender of a webhook chooses the address, so only a name is taken from
 * it, and that name is asked for at the configured API. Thread-safe.
 */
final class PayPalCertificates {

    private static final String FOLDER = "/v1/notifications/certs/";
    private static final Pattern ADDRESS = Pattern.compile("(https?://[^/]+)" + FOLDER + "(CERT-[A-Za-z0-9-]{1,100})");

    /** PayPal changes its certificate every year or two. */
    private static final int MOST_KEPT = 16;

    /** Anybody can name a certificate, and must not be able to make many requests wait. */
    private static final int MOST_FETCHES = 4;

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;
    private final String domain;
    private final Set<TrustAnchor> trusted;
    private final Map<String, X509Certificate> kept = new ConcurrentHashMap<>();
    private final Semaphore fetches = new Semaphore(MOST_FETCHES);

    /** Throws {@link IllegalArgumentException} if {@code trusted-certificate} is set and unreadable. */
    PayPalCertificates(ProviderSettings settings) {
        this.settings = settings;
        this.http = settings.http(SingleAttemptHttpClient.MAX_BODY_BYTES);
        this.domain = PayPalProvider.isLive(settings) ? "paypal.com" : "sandbox.paypal.com";
        try {
            String own = settings.get("trusted-certificate");
            this.trusted = (own.isEmpty() ? trustedByTheJdk() : parse(own))
                    .stream().map(root -> new TrustAnchor(root, null)).collect(Collectors.toUnmodifiableSet());
        } catch (GeneralSecurityException unreadable) {
            throw new IllegalArgumentException("need a trusted-certificate in PEM, or none", unreadable);
        }
    }

    /** The name of the certificate at that address; null unless that is PayPal's API of our mode, or the configured one. */
    @Nullable
    String name(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches()
                        && List.of(
                                        "https://api." + domain,
                                        "https://api-m." + domain,
                                        settings.baseUrl().toString())
                                .contains(parts.group(1))
                ? parts.group(2)
                : null;
    }

    /** The certificate, if it is PayPal's and was valid when it was fetched; null if it cannot be had now. */
    @Nullable
    X509Certificate get(String name) {
        if (!kept.containsKey(name) && fetches.tryAcquire()) {
            try {
                X509Certificate fetched = fetch(name);
                if (fetched != null) {
                    if (kept.size() >= MOST_KEPT) {
                        kept.clear();
                    }
                    kept.put(name, fetched);
                }
            } finally {
                fetches.release();
            }
        }
        return kept.get(name);
    }

    private @Nullable X509Certificate fetch(String name) {
        if (!(http.exchange(settings.request(FOLDER + name), "GET", new byte[0]) instanceof Replied reply)
                || reply.status() != 200) {
            return null;
        }
        try {
            List<X509Certificate> chain = parse(reply.body());
            var rules = new PKIXParameters(trusted);
            // It would fetch addresses that the certificate names.
            rules.setRevocationEnabled(false);
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain), rules);
            return !chain.isEmpty() && isPayPals(chain.getFirst()) ? chain.getFirst() : null;
        } catch (GeneralSecurityException | InvalidNameException notTrusted) {
            return null;
        }
    }

    private boolean isPayPals(X509Certificate certificate) throws InvalidNameException {
        return new LdapName(certificate.getSubjectX500Principal().getName())
                .getRdns().stream()
                        .anyMatch(part -> part.getType().equals("CN")
                                && part.getValue().equals("messageverificationcerts." + domain));
    }

    private static List<X509Certificate> parse(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static List<X509Certificate> trustedByTheJdk() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }
}
