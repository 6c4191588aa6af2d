package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Lines.CsvLines;
import dev.refundfence.app.cli.submit.Lines.JsonLines;
import dev.refundfence.core.Sha256;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.springframework.util.FileCopyUtils;

/** An input file that can be read several times. */
public final class InputFile {

    private static final String STANDARD_INPUT = "-";

    private final Path path;
    private final boolean copied;
    private final Version version;
    private final Fingerprint fingerprint;

    /** Detects a change without reading the file again. Both values are zero for a missing file. */
    private record Version(long bytes, long writtenMillis) {

        static Version of(Path path) {
            return new Version(path.toFile().length(), path.toFile().lastModified());
        }
    }

    private InputFile(Path path, boolean copied) throws IOException {
        this.path = path;
        this.copied = copied;
        // Taken before the first read, so that every later change is detected.
        this.version = Version.of(path);
        this.fingerprint = Fingerprint.of(path);
    }

    /**
     * Opens the named file. {@code -} is standard input, which is copied to a temporary file that only its owner can
     * read.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    public static InputFile of(String name, InputStream standardInput) throws IOException {
        if (!name.equals(STANDARD_INPUT)) {
            return new InputFile(Path.of(name), false);
        }
        // The JDK creates temporary files readable only by their owner. Writing into the file, instead of replacing it,
        // keeps those permissions.
        Path copy = Files.createTempFile("refunds-submit-", ".tmp");
        copy.toFile().deleteOnExit();
        try (OutputStream into = Files.newOutputStream(copy)) {
            standardInput.transferTo(into);
        }
        return new InputFile(copy, true);
    }

    /** The default result file: next to the input, or in the current folder for standard input. */
    public Path defaultResults() {
        return copied
                ? Path.of("refunds-" + fingerprint.sha256().substring(0, 12) + ".results.ndjson")
                : path.resolveSibling(path.getFileName() + ".results.ndjson");
    }

    /** Where the bytes are. */
    public Path path() {
        return path;
    }

    /** The fingerprint of the content when the file was opened. */
    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /** Whether the file's size and modification time are the same as when it was opened. */
    public boolean isUnchanged() {
        return Version.of(path).equals(version);
    }

    /** Reads from the first line: as JSON if the text starts with a brace, else as CSV. */
    Lines lines() throws IOException {
        BufferedReader text = TextFiles.open(path);
        return TextFiles.preview(text).stripLeading().startsWith("{")
                ? new JsonLines(text)
                : new CsvLines(new CsvFile(text));
    }

    /** Returns the whole text. Throws {@link IllegalArgumentException} if it cannot be decoded. */
    public String text() throws IOException {
        String text = FileCopyUtils.copyToString(TextFiles.open(path));
        if (TextFiles.isUndecodable(text)) {
            throw new IllegalArgumentException(
                    (copied ? "standard input" : path.toString()) + ": " + TextFiles.WRONG_ENCODING);
        }
        return text;
    }

    /**
     * A summary of a file's bytes.
     *
     * @param sha256 the hash in lower-case hex
     * @param lineEnds the number of newlines, for the progress bar
     */
    public record Fingerprint(String sha256, long lineEnds) {

        private static final int CHUNK = 64 * 1024;

        /** Reads the file once. Throws {@link IllegalArgumentException} unless it is a readable regular file. */
        public static Fingerprint of(Path file) throws IOException {
            if (!Files.isRegularFile(file)) {
                throw new IllegalArgumentException(file + " is no file; use - to read from a pipe");
            }
            if (!Files.isReadable(file)) {
                throw new IllegalArgumentException(file + " cannot be read; check its permissions");
            }
            MessageDigest digest = Sha256.newDigest();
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
    }
}
