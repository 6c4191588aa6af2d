package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Lines.CsvLines;
import dev.refundfence.app.cli.submit.Lines.JsonLines;
import dev.refundfence.app.files.CsvFile;
import dev.refundfence.app.files.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.springframework.util.FileCopyUtils;

/** What is to be sent, to be read as often as needed. */
public final class InputFile {

    private static final String STANDARD_INPUT = "-";

    private final Path path;
    private final boolean copied;
    private final Version version;
    private final Fingerprint fingerprint;

    /** Tells of a change without reading the file again; zeros for one that is not there. */
    private record Version(long bytes, long writtenMillis) {

        static Version of(Path path) {
            return new Version(path.toFile().length(), path.toFile().lastModified());
        }
    }

    private InputFile(Path path, boolean copied) throws IOException {
        this.path = path;
        this.copied = copied;
        // Before the first reading, so that no later change goes unseen.
        this.version = Version.of(path);
        this.fingerprint = Fingerprint.of(path);
    }

    /**
     * The file of that name. {@code -} is standard input, which is copied into a temporary file that only its owner can read.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    public static InputFile of(String name, InputStream standardInput) throws IOException {
        if (!name.equals(STANDARD_INPUT)) {
            return new InputFile(Path.of(name), false);
        }
        // The JDK makes temporary files readable for their owner alone. This one is written into and not replaced, so
        // that it stays like that.
        Path copy = Files.createTempFile("refunds-submit-", ".tmp");
        copy.toFile().deleteOnExit();
        try (OutputStream into = Files.newOutputStream(copy)) {
            standardInput.transferTo(into);
        }
        return new InputFile(copy, true);
    }

    /** Where the answers are kept unless somebody says otherwise: beside the file, and for standard input in the current folder. */
    public Path usualResults() {
        return copied
                ? Path.of("refunds-" + fingerprint.sha256().substring(0, 12) + ".results.ndjson")
                : path.resolveSibling(path.getFileName() + ".results.ndjson");
    }

    /** Where it is read from. */
    Path path() {
        return path;
    }

    /** Of the content as it was when the file was opened. */
    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /** Whether what was read until now is what the {@link #fingerprint} is of. */
    public boolean isUnchanged() {
        return Version.of(path).equals(version);
    }

    /** From the first line on. What it is shows in its first character: JSON begins with a brace. */
    Lines lines() throws IOException {
        BufferedReader text = TextFiles.open(path);
        return TextFiles.preview(text).stripLeading().startsWith("{")
                ? new JsonLines(text)
                : new CsvLines(new CsvFile(text));
    }

    /** From the first row on. */
    public CsvFile csv() throws IOException {
        return new CsvFile(TextFiles.open(path));
    }

    /** All of it; an {@link IllegalArgumentException} if it cannot be decoded. */
    public String text() throws IOException {
        String text = FileCopyUtils.copyToString(TextFiles.open(path));
        if (TextFiles.isUndecodable(text)) {
            throw new IllegalArgumentException(
                    (copied ? "standard input" : path.toString()) + ": " + TextFiles.WRONG_ENCODING);
        }
        return text;
    }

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
}
