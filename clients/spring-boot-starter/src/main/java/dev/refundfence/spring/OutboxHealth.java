package dev.refundfence.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.dao.DataAccessException;

/**
 * The outbox's entry in the health endpoint. It is never {@code DOWN}, because a problem with refunds must not take the application out of
 * service. Every problem is reported as {@code UNDELIVERED}, which Spring Boot ignores in the overall status.
 */
record OutboxHealth(String status, Map<String, Object> details) {

    /** A row that waits longer than this is reported even without an error, because no error is recorded when the relay is not running. */
    private static final Duration LONGEST_NORMAL_WAIT = Duration.ofMinutes(5);

    static OutboxHealth of(Outbox outbox) {
        try {
            return of(outbox.backlog());
        } catch (DataAccessException unreadable) {
            return new OutboxHealth("UNDELIVERED", Map.of("error", unreadable.toString()));
        }
    }

    private static OutboxHealth of(Outbox.Backlog backlog) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("waiting", backlog.rows());
        details.put("longestWaitSeconds", backlog.longestWait().toSeconds());
        details.put("problems", backlog.problems());
        boolean normal = backlog.problems().isEmpty() && backlog.longestWait().compareTo(LONGEST_NORMAL_WAIT) < 0;
        return new OutboxHealth(normal ? "UP" : "UNDELIVERED", details);
    }
}
