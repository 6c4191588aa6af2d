package dev.refundfence.app.desk.page;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Recognizes the desk's special requests: polling, static files and uploads. */
public final class DeskRequests {

    // The HTTP status that tells htmx to stop polling.
    public static final int STOP_POLLING = 286;

    private DeskRequests() {}

    /** Whether the request is an open page's automatic polling (htmx), and not an action of the operator. */
    public static boolean isPolling(HttpServletRequest request) {
        return request.getHeader("HX-Request") != null;
    }

    public static boolean isStaticFile(HttpServletRequest request) {
        return request.getServletPath().startsWith("/desk/static/");
    }

    /** A form's field without the blanks around it; empty if the form has not sent it. */
    public static String typed(@Nullable String field) {
        return field == null ? "" : field.strip();
    }

    /** The uploaded file; null if the form has none. */
    public static @Nullable Part uploadedFile(HttpServletRequest request) throws IOException, ServletException {
        return StringUtils.startsWithIgnoreCase(request.getContentType(), "multipart/form-data")
                ? request.getPart("file")
                : null;
    }
}
