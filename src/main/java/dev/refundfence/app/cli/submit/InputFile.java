package dev.refundfence.app.cli.submit;

import dev.refundfence.app.files.CsvFile;
import dev.refundfence.app.files.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
