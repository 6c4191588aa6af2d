package dev.refundfence.http;

import dev.refundfence.core.Sha256;
import dev.refundfence.signature.Signable;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A request body of {@code text/csv}, or an Excel workbook, that is too large for memory. The signature of its request is verified before
 * a byte is read, and
 * the body's digest when the last byte has been read. Not thread-safe.
 */
public final class CsvBody {

    /** The request attribute from which a controller reads the body. */
    public static final String ATTRIBUTE = "refundfence.file";

    private final HttpServletRequest request;
    private final @Nullable Signable signed;

    /** {@code signed}: what the verified signature covers; null if the caller sent a bearer key instead. */
    CsvBody(HttpServletRequest request, @Nullable Signable signed) {
        this.request = request;
        this.signed = signed;
    }

    /**
     * Opens the body. Read it to its end, for example into a temporary file, before using any of it: the last read throws a {@link
     * ProblemException} if the body is not the one that was signed.
     */
    public InputStream open() throws IOException {
        Signable expected = signed;
        if (expected == null) {
            return request.getInputStream();
        }
        var body = new DigestInputStream(request.getInputStream(), Sha256.newDigest());
        return new InputStream() {
            private boolean isVerified;

            @Override
            public int read() throws IOException {
                return verifyAtEnd(body.read());
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return verifyAtEnd(body.read(into, offset, length));
            }

            private int verifyAtEnd(int result) {
                if (result < 0 && !isVerified) {
                    if (!expected.matchesBodyDigest(body.getMessageDigest().digest())) {
                        throw new ProblemException(
                                RequestProblem.SIGNATURE_INVALID,
                                "Content-Digest must be sha-256=:<base64>: of the raw body. Nothing was stored; check that the"
                                        + " file did not change during the upload");
                    }
                    isVerified = true;
                }
                return result;
            }
        };
    }
}
