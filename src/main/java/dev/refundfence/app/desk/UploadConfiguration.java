package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.batch.BatchFileController;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.settlement.ReconciliationController;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/** Gives the forms that upload a file a servlet of their own, so that no other path makes the server parse a multipart body. */
@Configuration(proxyBeanMethods = false)
class UploadConfiguration {

    private static final long MAX_FILE_BYTES = 200_000_000;

    private static final Set<String> PATHS =
            Set.of(BatchFileController.UPLOAD_PATH, ReconciliationController.UPLOAD_PATH);

    private static final int MULTIPART_OVERHEAD_BYTES = 2_000;
    private static final int MAX_BYTES_IN_MEMORY = 65_536;

    @Bean
    ServletRegistrationBean<DispatcherServlet> uploadServlet(WebApplicationContext context) {
        var servlet = new ServletRegistrationBean<>(new DispatcherServlet(context), PATHS.toArray(String[]::new));
        long largest = MAX_FILE_BYTES + MULTIPART_OVERHEAD_BYTES;
        servlet.setName("uploads");
        servlet.setMultipartConfig(new MultipartConfigElement("", largest, largest, MAX_BYTES_IN_MEMORY));
        return servlet;
    }

    /** Compares the decoded path, as the servlet container does, so that a percent-encoded URL is recognized as an upload too. */
    static boolean isUpload(HttpServletRequest request) {
        return !request.getMethod().equals("GET") && PATHS.contains(request.getServletPath());
    }

    /** The error page for a body that is too large or lacks the Content-Length that browsers send; otherwise null. */
    static ErrorPages.@Nullable Failure sizeRejection(HttpServletRequest request) {
        long length = request.getContentLengthLong();
        return length >= 0 && length <= MAX_FILE_BYTES + MULTIPART_OVERHEAD_BYTES
                ? null
                : new ErrorPages.Failure(
                        413, "too_large", Message.of(message("remedy.too_large", MAX_FILE_BYTES / 1_000_000 + " MB")));
    }
}
