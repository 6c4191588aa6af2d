package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/** Reads the body of a request. Every method throws a {@link ProblemException} for a rejected one. Thread-safe. */
public final class RequestReader {

    /** The media type of an Excel workbook (.xlsx). */
    public static final String EXCEL = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /** The size limit of a JSON body, far above any legitimate one. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private RequestReader() {}

    /**
     * The raw body of at most {@code maxBytes}; empty if there is none. {@code ifLarge} runs once more than {@link #MAX_BODY_BYTES} have
     * arrived, before the rest is read, and may throw to reject the request.
     */
    public static byte[] readBytes(HttpServletRequest request, int maxBytes, Runnable ifLarge) {
        try {
            return readBytes(request.getInputStream(), request.getContentLengthLong(), maxBytes, ifLarge);
        } catch (IOException broken) {
            throw incompleteBody();
        }
    }

    static byte[] readBytes(InputStream bytes, long contentLength, int maxBytes, Runnable ifLarge) throws IOException {
        // An excessive Content-Length is rejected without reading; a chunked body is read up to the limit.
        if (contentLength > maxBytes) {
            throw tooLarge(maxBytes);
        }
        byte[] body = bytes.readNBytes(Math.min(maxBytes, MAX_BODY_BYTES) + 1);
        if (body.length > MAX_BODY_BYTES && body.length <= maxBytes) {
            ifLarge.run();
            body = new SequenceInputStream(new ByteArrayInputStream(body), bytes).readNBytes(maxBytes + 1);
        }
        if (body.length > maxBytes) {
            throw tooLarge(maxBytes);
        }
        return body;
    }

    static ProblemException incompleteBody() {
        return new ProblemException(
                RequestProblem.REQUEST_INVALID, "the request body is incomplete; retry the request");
    }

    static void requireJson(@Nullable String contentType) {
        if (!isJson(contentType)) {
            throw notJson();
        }
    }

    static ProblemException notJson() {
        return new ProblemException(RequestProblem.MEDIA_TYPE_UNSUPPORTED, "send Content-Type: application/json");
    }

    private static ProblemException tooLarge(int maxBytes) {
        return new ProblemException(
                RequestProblem.BODY_TOO_LARGE, "the request body must have at most " + maxBytes + " bytes");
    }

    public static void requireCsv(HttpServletRequest request) {
        if (!isCsv(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED,
                    "send the file as the request body, with Content-Type: text/csv");
        }
    }

    static void requireCsvOrExcel(HttpServletRequest request) {
        if (!isCsv(request.getContentType()) && !EXCEL.equalsIgnoreCase(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED,
                    "send the file as the request body, with Content-Type: text/csv or " + EXCEL);
        }
    }

    /** Whether a Content-Type header is text/csv; false for null. */
    public static boolean isCsv(@Nullable String contentType) {
        return contentType != null && contentType.matches("(?i)text/csv *(;.*)?");
    }

    /** Whether a Content-Type header is application/json; false for null. */
    public static boolean isJson(@Nullable String contentType) {
        if (contentType == null) {
            return false;
        }
        try {
            return MediaType.APPLICATION_JSON.equalsTypeAndSubtype(MediaType.parseMediaType(contentType));
        } catch (InvalidMediaTypeException unreadable) {
            return false;
        }
    }
}
