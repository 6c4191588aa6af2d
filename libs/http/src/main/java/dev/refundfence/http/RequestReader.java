package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/** Reads the body of a request. Every method throws a {@link ProblemException} for a refused one. Thread-safe. */
public final class RequestReader {

    /** The media type of an Excel workbook (.xlsx). */
    public static final String EXCEL = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /** The size limit of a JSON body, far above any legitimate one. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private RequestReader() {}

    /** Reads the JSON body of an unsigned request, which must be application/json and within {@link #MAX_BODY_BYTES}. */
    public static <T> T readBody(HttpServletRequest request, Class<T> type) {
        return StrictJson.read(readJsonBytes(request), type);
    }

    static byte[] readJsonBytes(HttpServletRequest request) {
        byte[] body = readBytes(request, MAX_BODY_BYTES);
        if (!isJson(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED, "send " + HttpHeaders.CONTENT_TYPE + ": application/json");
        }
        return body;
    }

    /** The raw body of at most {@code maxBytes}; empty if there is none. */
    public static byte[] readBytes(HttpServletRequest request, int maxBytes) {
        // An excessive Content-Length is refused without reading; a chunked body is read up to the limit.
        if (request.getContentLengthLong() > maxBytes) {
            throw tooLarge(maxBytes);
        }
        try {
            byte[] body = request.getInputStream().readNBytes(maxBytes + 1);
            if (body.length > maxBytes) {
                throw tooLarge(maxBytes);
            }
            return body;
        } catch (IOException broken) {
            throw new ProblemException(
                    RequestProblem.REQUEST_INVALID, "the body broke off before its end; send the request again");
        }
    }

    private static ProblemException tooLarge(int maxBytes) {
        return new ProblemException(
                RequestProblem.BODY_TOO_LARGE, "a body has at most " + maxBytes + " bytes; this one has more");
    }

    public static void requireCsv(HttpServletRequest request) {
        if (!isCsv(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED, "send the file itself, with Content-Type: text/csv");
        }
    }

    public static void requireCsvOrExcel(HttpServletRequest request) {
        if (!isCsv(request.getContentType()) && !isExcel(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED,
                    "send the file itself, with Content-Type: text/csv or " + EXCEL);
        }
    }

    /** Whether a Content-Type header is {@link #EXCEL}; false for null. */
    public static boolean isExcel(@Nullable String contentType) {
        return EXCEL.equalsIgnoreCase(contentType);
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
