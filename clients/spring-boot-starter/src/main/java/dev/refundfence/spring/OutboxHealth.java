package dev.refundfence.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The outbox's entry in the health endpoint. It is {@code DOWN} only if Refund Fence refuses our credentials. Any other problem is
 * {@code UNDELIVERED}, which Spring Boot leaves out of the overall status, because the application must stay in service while Refund Fence
 * is unreachable.
 */
record OutboxHealth(String status, Map<String, Object> details) {

    /** An outbox row that waits longer is reported even without an error, because no error is recorded if no thread sends the rows. */
    private static final Duration LONGEST_NORMAL_WAIT = Duration.ofMinutes(5);

    static OutboxHealth of(Outbox outbox, Delivery delivery) {
        Outbox.Backlog backlog = outbox.backlog();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("waiting", backlog.rows());
        details.put("longestWaitSeconds", backlog.longestWait().toSeconds());
        details.put("problems", backlog.problems());
        String refused = delivery.credentialsError();
        if (refused != null) {
            details.put("error", refused);
            return new OutboxHealth("DOWN", details);
        }
        boolean normal = backlog.problems().isEmpty() && backlog.longestWait().compareTo(LONGEST_NORMAL_WAIT) < 0;
        return new OutboxHealth(normal ? "UP" : "UNDELIVERED", details);
    }
}
