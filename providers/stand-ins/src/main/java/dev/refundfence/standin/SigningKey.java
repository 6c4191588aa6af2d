package dev.refundfence.standin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A new RSA key with a self-signed certificate. The JDK can make a certificate only with its {@code keytool}. */
public final class SigningKey {

    private static final String PASSWORD = "stand-in";

    private final PrivateKey key;
    private final String certificate;

    /** Takes about a second. {@code name}: the certificate's common name. */
    public SigningKey(String name) {
        try {
            Path folder = Files.createTempDirectory("stand-in");
            Path file = folder.resolve("key.p12");
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    file.toString()));
            command.addAll(List.of(("-genkeypair -keyalg RSA -keysize 2048 -alias key -startdate -1d -validity 30"
                            + " -J-XX:TieredStopAtLevel=1 -storepass " + PASSWORD + " -dname CN=" + name)
                    .split(" ")));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("keytool failed: " + said);
            }
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            Files.delete(file);
            Files.delete(folder);
            key = (PrivateKey) store.getKey("key", PASSWORD.toCharArray());
            certificate = "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder()
                            .encodeToString(store.getCertificate("key").getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("no certificate could be made", e);
        }
    }

    /** In PEM. */
    public String certificate() {
        return certificate;
    }

    /** SHA256withRSA, in Base64. */
    public String sign(String text) {
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }
}
