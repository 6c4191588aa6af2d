package dev.refundfence.app.cli.submit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * What one look at all bytes of a file tells.
 *
 * @param sha256 in lower-case hex; tells the content from any other
 * @param lineEnds how many lines end in it: roughly how much there is to read
 */
public record Fingerprint(String sha256, long lineEnds) {

    private static final int CHUNK = 64 * 1024;

    /** Reads the file once. Refuses what is no file with an {@link IllegalArgumentException}. */
    public static Fingerprint of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is no file; what comes through a pipe is read with -");
        }
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(file + " cannot be read; check its permissions");
        }
        MessageDigest digest = digest();
        long lineEnds = 0;
        byte[] chunk = new byte[CHUNK];
        try (InputStream bytes = Files.newInputStream(file)) {
            for (int length = bytes.read(chunk); length >= 0; length = bytes.read(chunk)) {
                digest.update(chunk, 0, length);
                for (int i = 0; i < length; i++) {
                    lineEnds += chunk[i] == '\n' ? 1 : 0;
                }
            }
        }
        return new Fingerprint(HexFormat.of().formatHex(digest.digest()), lineEnds);
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }
}
