package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;

/** A self-signed certificate for 127.0.0.1 with a lifetime of one day, and its key. */
public record TestCertificate(KeyStore keyStore, String certificatePem, String keyPem) {
    static final String PASSWORD = "password";

    /** Creates one that expires after {@code left}, which is negative for an expired certificate. */
    public static TestCertificate create(String name, Duration left)
            throws IOException, InterruptedException, GeneralSecurityException {
        Path file = Folders.createTemporary("refunds-certificate").resolve("store.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-alias",
                        name,
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-startdate",
                        "%+dS".formatted(left.minusDays(1).toSeconds()),
                        "-validity",
                        "1",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        assertThat(keytool.waitFor())
                .as("%s", keytool.inputReader().lines().toList())
                .isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new TestCertificate(
                store,
                pem("CERTIFICATE", store.getCertificate(name).getEncoded()),
                pem("PRIVATE KEY", store.getKey(name, PASSWORD.toCharArray()).getEncoded()));
    }

    public void writeTo(Path certificate, Path key) throws IOException {
        Files.writeString(certificate, certificatePem);
        Files.writeString(key, keyPem);
    }

    private static String pem(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
                + "-----\n";
    }
}
