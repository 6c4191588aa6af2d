package dev.refundfence.app.cli;

import dev.refundfence.core.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;

/** A command's input, in a file that can be read more than once. {@code name} identifies the input in messages. */
record InputFile(String name, Path path) {

    /**
     * Finds the named file. {@code -} is standard input, which is copied to a temporary file that only its owner can read.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    static InputFile of(String argument) throws IOException {
        if (argument.equals("-")) {
            // Files.copy would replace the file, and so lose the owner-only permissions that createTempFile gave it.
            Path copy = Files.createTempFile("refunds-input-", ".tmp");
            copy.toFile().deleteOnExit();
            try (OutputStream into = Files.newOutputStream(copy)) {
                System.in.transferTo(into);
            }
            return new InputFile("standard input", copy);
        }
        Path file = Path.of(argument);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is not a file; use - to read from standard input");
        }
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(file + " cannot be read; check its permissions");
        }
        return new InputFile("" + file.getFileName(), file);
    }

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
