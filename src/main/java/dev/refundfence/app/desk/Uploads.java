package dev.refundfence.app.desk;

import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/** The forms that carry a file. They have a servlet of their own, so that no other path makes the server parse or store one. */
@Configuration(proxyBeanMethods = false)
class Uploads {

    /** The largest file by path, in bytes. */
    static final Map<String, Long> LIMITS =
            Map.of(AskFileController.UPLOAD, 60_000L, ClosingController.UPLOAD, 200_000_000L);

    // In bytes: the parts' headers and the form's other fields.
    private static final int AROUND_THE_FILE = 2_000;
    private static final int IN_MEMORY = 65_536;

    @Bean
    ServletRegistrationBean<DispatcherServlet> uploadServlet(WebApplicationContext context) {
        var servlet = new ServletRegistrationBean<>(
                new DispatcherServlet(context), LIMITS.keySet().toArray(String[]::new));
        long largest = Collections.max(LIMITS.values()) + AROUND_THE_FILE;
        servlet.setName("uploads");
        servlet.setMultipartConfig(new MultipartConfigElement("", largest, largest, IN_MEMORY));
        return servlet;
    }

    /** Null if the form has none. */
    static @Nullable Part file(HttpServletRequest request) throws IOException, ServletException {
        return StringUtils.startsWithIgnoreCase(request.getContentType(), "multipart/form-data")
                ? request.getPart("file")
                : null;
    }

    /** By the decoded path, as the servlet is chosen. */
    static boolean isUpload(HttpServletRequest request) {
        return !request.getMethod().equals("GET") && LIMITS.containsKey(request.getServletPath());
    }

    /** Null if the body is small enough. Browsers always name the length of a form. */
    static ErrorPages.@Nullable Failure tooLarge(HttpServletRequest request) {
        long limit = LIMITS.getOrDefault(request.getServletPath(), 0L);
        long length = request.getContentLengthLong();
        String size = limit < 1_000_000 ? limit / 1_000 + " KB" : limit / 1_000_000 + " MB";
        return length >= 0 && length <= limit + AROUND_THE_FILE
                ? null
                : new ErrorPages.Failure(413, "too_large", Told.of(Words.of("remedy", "too_large", size)));
    }
}
