package dev.refundfence.fake;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Objects;

/**
 * The RSA key that signs the webhooks of PayPal's fake. It is no secret: only an application whose {@code base-url} is the fake
 * ever fetches its certificate.
 *
 * <p>As at PayPal, the certificate was issued by an intermediate authority below a root, and is served without either. All three were
 * made with OpenSSL, and are valid from 2020 to 2120. Thread-safe.
 */
public final class SigningKey {

    private final String certificate = resource("paypal-certificate.pem");
    private final byte[] key =
            Base64.getMimeDecoder().decode(resource("paypal-key.pem").replaceAll("-----.*-----", ""));

    SigningKey() {}

    /** The key's certificate, in PEM format. */
    public String certificate() {
        return certificate;
    }

    /** The text's SHA256withRSA signature, in Base64. */
    public String sign(String text) {
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(key)));
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static String resource(String name) {
        try (InputStream file = Objects.requireNonNull(SigningKey.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
