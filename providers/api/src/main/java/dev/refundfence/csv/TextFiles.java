package dev.refundfence.csv;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes files: UTF-8, unless a byte order mark says UTF-16, as Excel and PowerShell write it. No other encoding is guessed. */
public final class TextFiles {

    /** The error message for a text that {@link #isUndecodable}. */
    public static final String WRONG_ENCODING =
            "the text is not valid UTF-8; save the file as UTF-8 (in Excel: CSV UTF-8)";

    private static final int PREVIEW_LENGTH = 4096;

    private TextFiles() {}

    /** Opens the text, skipping a byte order mark. Undecodable bytes are replaced, so that their line can be reported. */
    public static BufferedReader open(Path file) throws IOException {
        return open(Files.newInputStream(file));
    }

    /** Like {@link #open(Path)}. Closing the reader closes the stream. */
    public static BufferedReader open(InputStream stream) throws IOException {
        BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(stream)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        return new BufferedReader(new InputStreamReader(
                bytes, bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : StandardCharsets.UTF_8));
    }

    /** The start of the text, without consuming it. */
    public static String preview(BufferedReader text) throws IOException {
        char[] start = new char[PREVIEW_LENGTH];
        text.mark(PREVIEW_LENGTH + 1);
        int length = text.read(start);
        text.reset();
        return new String(start, 0, Math.max(0, length));
    }

    /** Whether the text has the decoder's replacement character or a NUL, as binary files and unmarked UTF-16 do. */
    public static boolean isUndecodable(String text) {
        return text.indexOf('\uFFFD') >= 0 || text.indexOf('\0') >= 0;
    }

    /** Replaces the full-width letters and digits that a Chinese or Japanese keyboard types. Returns a text such as 5² as it is, and not as 52. */
    public static String halfWidth(String text) {
        return text.codePoints().anyMatch(letter -> Character.getType(letter) == Character.OTHER_NUMBER)
                ? text
                : Normalizer.normalize(text, Normalizer.Form.NFKC);
    }
}
