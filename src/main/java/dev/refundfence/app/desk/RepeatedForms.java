package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.login.DeskSessions;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskCookie;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.login.SubmittedForms;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.support.RequestContextUtils;
import org.springframework.web.servlet.support.SessionFlashMapManager;
import org.springframework.web.util.ContentCachingResponseWrapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes every form safe to submit twice. The first submission runs. A repeat waits for it, on any instance, and gets its outcome. A repeat
 * has the same {@linkplain FormIdDialect form ID}, operator, address, fields and file. If the first submission was rejected, has failed or
 * has crashed, the repeat runs as a new one.
 *
 * <p>This is about what the operator is told. Money is guarded in the engine, by operation keys and versions. Thread-safe.
 */
@Component
final class RepeatedForms {

    private static final Logger LOG = LoggerFactory.getLogger(RepeatedForms.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    // After this time a repeat is no double click. Its notice may be out of date, so it says when the form was
    // processed.
    private static final Duration DOUBLE_CLICK = Duration.ofSeconds(10);

    private static final String FLASH_ATTRIBUTES = SessionFlashMapManager.class.getName() + ".FLASH_MAPS";

    private final SubmittedForms forms;
    private final DeskSessions sessions;

    /**
     * The answer to a first submission. It may hold personal data, so it is stored encrypted.
     *
     * @param isFinal false if it was rejected, so that a repeat runs again
     * @param location where it redirects to; null if it is the HTML in {@code page}
     */
    private record Outcome(
            String operator,
            Instant at,
            boolean isFinal,
            @Nullable String location,
            @Nullable Notice notice,
            String page)
            implements Serializable {}

    RepeatedForms(Transactions transactions, DeskSessions sessions) {
        this.forms = new SubmittedForms(transactions);
        this.sessions = sessions;
    }

    /** Runs after the checks of the login, the CSRF token and the role. */
    void filter(ServletRequest received, ServletResponse sent, FilterChain chain) throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        HttpServletResponse response = (HttpServletResponse) sent;
        CurrentUser user = (CurrentUser) request.getAttribute(CurrentUser.ATTRIBUTE);
        if (!user.isLoggedIn()) {
            chain.doFilter(request, response);
        } else if (request.getMethod().equals("POST") && request.getParameter(FormIdDialect.FIELD) != null) {
            submit(submissionId(request, user), user, request, response, chain);
        } else {
            addNoticeOfRepeat(user, request, response);
            chain.doFilter(request, response);
        }
    }

    private static String submissionId(HttpServletRequest request, CurrentUser user)
            throws IOException, ServletException {
        MessageDigest digest = Sha256.newDigest();
        digest.update(JsonMapper.shared()
                .writeValueAsBytes(
                        List.of(user.name(), request.getServletPath(), new TreeMap<>(request.getParameterMap()))));
        Part file = UploadConfiguration.isUpload(request) ? DeskRequests.uploadedFile(request) : null;
        if (file != null) {
            try (InputStream bytes = new DigestInputStream(file.getInputStream(), digest)) {
                bytes.transferTo(OutputStream.nullOutputStream());
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private void submit(
            String id, CurrentUser user, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        byte[] earlier = forms.findOutcome(id).orElse(null);
        while (!forms.tryToClaim(id)) {
            if (earlier != null) {
                Outcome first = decrypt(earlier, user);
                if (first == null) {
                    chain.doFilter(request, response);
                    return;
                }
                if (first.isFinal()) {
                    repeat(id, first, request, response);
                    return;
                }
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new ServletException(stopping);
            }
            earlier = forms.findOutcome(id).orElse(null);
        }
        if (earlier != null) {
            // The browser may never have fetched the earlier rejection's notice, which would then appear on a later
            // page.
            request.getSession().removeAttribute(FLASH_ATTRIBUTES);
            DeskCookie.REPEATED_FORM.write(request, response, id);
        }
        run(id, user, request, response, chain);
    }

    private void run(
            String id, CurrentUser user, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        // Buffered, because a double click closes the first connection, and writing to it would fail the request.
        var buffered = new ContentCachingResponseWrapper(response);
        Outcome outcome = null;
        try (ScheduledExecutorService renewals =
                Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
            long interval = SubmittedForms.LEASE.toMillis() / 4;
            var unused = renewals.scheduleWithFixedDelay(
                    () -> tryTo(() -> forms.renewClaim(id)), interval, interval, TimeUnit.MILLISECONDS);
            chain.doFilter(request, buffered);
            outcome = outcomeOf(user, request, buffered);
        } finally {
            byte[] stored = outcome == null ? null : sessions.encrypt(outcome);
            boolean isFinal = outcome != null && outcome.isFinal();
            tryTo(() -> forms.endClaim(id, stored, isFinal));
        }
        buffered.copyBodyToResponse();
    }

    /** Null if the submission has failed, or is answered by a page that reports no change. */
    private static @Nullable Outcome outcomeOf(
            CurrentUser user, HttpServletRequest request, ContentCachingResponseWrapper response) {
        String location = response.getHeader(HttpHeaders.LOCATION);
        FlashMap flash = RequestContextUtils.getOutputFlashMap(request);
        // Thymeleaf leaves a page's variables in the request.
        Notice notice = (Notice)
                (location == null || flash == null
                        ? request.getAttribute(Notice.ATTRIBUTE)
                        : flash.get(Notice.ATTRIBUTE));
        boolean isDone = notice == null ? location != null : notice.kind() != Notice.Kind.REJECTION;
        return (isDone || location != null) && response.getStatus() < HttpServletResponse.SC_BAD_REQUEST
                ? new Outcome(
                        user.name(),
                        Instant.now(),
                        isDone,
                        location,
                        notice,
                        new String(response.getContentAsByteArray(), StandardCharsets.UTF_8))
                : null;
    }

    private static void repeat(String id, Outcome first, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (first.location() == null) {
            response.setContentType(MediaType.TEXT_HTML_VALUE + ";charset=UTF-8");
            response.getWriter().write(first.page());
            return;
        }
        // Not a flash attribute. The browser may have abandoned the page after the first click, which is still being
        // rendered, and which empties the session's flash attributes when it ends.
        DeskCookie.REPEATED_FORM.write(request, response, id);
        response.sendRedirect(first.location());
    }

    /** Gives the notice to the page to which a repeat has redirected. */
    private void addNoticeOfRepeat(CurrentUser user, HttpServletRequest request, HttpServletResponse response) {
        String id = DeskCookie.REPEATED_FORM.read(request);
        if (id.isEmpty() || DeskRequests.isPolling(request)) {
            return;
        }
        DeskCookie.REPEATED_FORM.write(request, response, "");
        Outcome first =
                forms.findOutcome(id).map(stored -> decrypt(stored, user)).orElse(null);
        if (first == null || first.location() == null) {
            return;
        }
        Notice notice = first.notice();
        if (first.at().plus(DOUBLE_CLICK).isBefore(user.now())) {
            Stream<Message> when = Stream.of(Message.of(message("form.repeated", user.timeOfDay(first.at()))));
            notice = notice == null
                    ? new Notice(Notice.Kind.SUCCESS, when.toList())
                    : new Notice(
                            notice.kind(),
                            Stream.concat(when, notice.parts().stream()).toList());
        }
        request.setAttribute(Notice.ATTRIBUTE, notice);
    }

    /** Null if it is another operator's, or was written by another version. */
    private @Nullable Outcome decrypt(byte[] stored, CurrentUser user) {
        return sessions.decrypt(stored) instanceof Outcome found
                        && found.operator().equals(user.name())
                ? found
                : null;
    }

    @Scheduled(fixedDelay = 1, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void deleteExpired() {
        tryTo(forms::deleteExpired);
    }

    /** A failed write must not hide the result of a form that has run. At worst, its claim expires and a repeat runs again. */
    private static void tryTo(Runnable write) {
        try {
            write.run();
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the record of submitted forms could not be updated: {}", e.getMessage());
        }
    }
}
