package dev.refundfence.app.cli;

import dev.refundfence.core.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;

/**
 * A file that a command reads, and can read again.
 *
 * @param name for messages
 * @param path where the bytes are
 */
record InputFile(String name, Path path) {

    /**
     * Finds the named file. {@code -} is standard input, which is copied to a temporary file that only its owner can read.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    static InputFile of(String argument) throws IOException {
        if (argument.equals("-")) {
            // Writing into the file, instead of replacing it, keeps the permissions that the JDK gave it.
            Path copy = Files.createTempFile("refunds-input-", ".tmp");
            copy.toFile().deleteOnExit();
            try (OutputStream into = Files.newOutputStream(copy)) {
                System.in.transferTo(into);
            }
            return new InputFile("standard input", copy);
        }
        Path file = Path.of(argument);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is no file; use - to read from a pipe");
        }
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(file + " cannot be read; check its permissions");
        }
        return new InputFile("" + file.getFileName(), file);
    }

    /** In bytes. */
    long size() {
        return path.toFile().length();
    }

    byte[] sha256() throws IOException {
        try (var bytes = new DigestInputStream(Files.newInputStream(path), Sha256.newDigest())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            return bytes.getMessageDigest().digest();
        }
    }
}
