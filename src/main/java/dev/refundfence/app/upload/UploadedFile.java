package dev.refundfence.app.upload;

import dev.refundfence.core.Sha256;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import org.springframework.util.StreamUtils;

/**
 * A temporary copy of an uploaded file, which can be read more than once. Files hold customers' names, so only this process's OS user can
 * read the copy. On Unix it is unlinked immediately, and so cannot outlive the process. Not thread-safe.
 */
public final class UploadedFile implements Closeable {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final FileChannel copy;

    public UploadedFile() throws IOException {
        copy = FileChannel.open(
                Files.createTempFile("refunds-upload-", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Writes a file's bytes. */
    public interface Source {
        void writeTo(OutputStream bytes) throws IOException;
    }

    /**
     * Copies the stream to disk, and returns its SHA-256 in hex. Throws a {@link ProblemException} if the stream is interrupted or exceeds
     * {@code maxBytes}, which must be a multiple of 1 MiB.
     */
    public String receive(InputStream bytes, long maxBytes) throws IOException {
        return fill(
                into -> {
                    byte[] chunk = new byte[BUFFER_BYTES];
                    for (int length = read(bytes, chunk); length >= 0; length = read(bytes, chunk)) {
                        into.write(chunk, 0, length);
                    }
                },
                maxBytes);
    }

    /** Like {@link #receive}, for bytes that {@code source} writes. */
    public String fill(Source source, long maxBytes) throws IOException {
        var into = new DigestOutputStream(Channels.newOutputStream(copy), Sha256.newDigest()) {
            @Override
            public void write(byte[] chunk, int offset, int length) throws IOException {
                if (copy.position() + length > maxBytes) {
                    throw new ProblemException(
                            RequestProblem.BODY_TOO_LARGE,
                            "the file is larger than " + (maxBytes >> 20) + " MiB; split it into smaller files");
                }
                super.write(chunk, offset, length);
            }
        };
        source.writeTo(into);
        return HexFormat.of().formatHex(into.getMessageDigest().digest());
    }

    /** Opens the copy from its start. The stream need not be closed. Use only the stream that was opened last. */
    public InputStream open() throws IOException {
        return StreamUtils.nonClosing(Channels.newInputStream(copy.position(0)));
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }

    private static int read(InputStream bytes, byte[] chunk) {
        try {
            return bytes.read(chunk);
        } catch (IOException broken) {
            throw new ProblemException(
                    RequestProblem.REQUEST_INVALID,
                    "the upload was interrupted, and nothing was stored; upload the file again");
        }
    }
}
