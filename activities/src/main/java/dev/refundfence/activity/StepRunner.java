package dev.refundfence.activity;

import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import io.temporal.activity.Activity;
import io.temporal.failure.ApplicationFailure;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Runs an activity with the workflow ID in the log context, and converts database errors to retryable Temporal failures.
 *
 * <p>Retrying a database step is safe. Each step is either idempotent, or rejected once a newer claim has replaced its claim on the refund.
 */
final class StepRunner {

    /** The failure type used when the database was unreachable or rolled the transaction back. */
    private static final String DATABASE_UNAVAILABLE = "DatabaseUnavailable";

    /** The failure type used when the connection was lost during COMMIT. The retry detects whether the transaction committed. */
    private static final String COMMIT_UNKNOWN = "CommitUnknown";

    private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);

    private StepRunner() {}

    static void runVoid(String step, Runnable body) {
        run(step, () -> {
            body.run();
            return "nothing";
        });
    }

    @SuppressWarnings("try") // The resources only restore the log context.
    static <T> T run(String step, Supplier<T> body) {
        String workflowId = Activity.getExecutionContext().getInfo().getWorkflowId();
        try (MDC.MDCCloseable workflow = MDC.putCloseable("refund", workflowId);
                MDC.MDCCloseable name = MDC.putCloseable("step", step)) {
            T result = body.get();
            LOG.debug("{} returned {}", step, result);
            return result;
        } catch (CommitUnknownException e) {
            throw failure(COMMIT_UNKNOWN, step, e);
        } catch (DatabaseFailedException e) {
            throw failure(DATABASE_UNAVAILABLE, step, e);
        }
    }

    private static ApplicationFailure failure(String type, String step, RuntimeException cause) {
        LOG.warn("step {} failed with {}: {}", step, type, cause.getMessage());
        return ApplicationFailure.newFailureWithCause(step + ": " + cause.getMessage(), type, cause);
    }
}
