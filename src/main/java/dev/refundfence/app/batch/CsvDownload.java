package dev.refundfence.app.batch;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;

/**
 * Streams a CSV file as a response, so that a truncated file never looks complete. The APIs and the operators' web UI use it. Thread-safe.
 */
public final class CsvDownload {
    private static final Logger LOG = LoggerFactory.getLogger(CsvDownload.class);

    private CsvDownload() {}

    public interface BodyWriter {
        void write(OutputStream bytes) throws IOException;
    }

    /**
     * If {@code body} fails before its first bytes are sent, its exception is rethrown, and becomes the usual error response.
     *
     * @throws IOException if the download fails later. The exception handlers pass it on, and the server then cuts the connection
     */
    public static void send(HttpServletResponse response, String fileName, BodyWriter body) throws IOException {
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + fileName + "\"");
        try {
            body.write(response.getOutputStream());
        } catch (UncheckedIOException clientGone) {
            throw clientGone.getCause();
        } catch (RuntimeException failure) {
            if (!response.isCommitted()) {
                response.reset();
                throw failure;
            }
            LOG.error("The download of {} was interrupted", fileName, failure);
            // Do not attach the cause. A lost database connection causes an EOFException, which Spring mistakes for a
            // disconnected client. It would end the response normally, and the truncated file would look complete.
            throw new IOException("the download of " + fileName + " was interrupted");
        }
    }
}
