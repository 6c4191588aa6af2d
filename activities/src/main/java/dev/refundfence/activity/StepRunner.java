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
 * Runs an activity with the refund's id in the log context, and maps database failures to Temporal failure types. Temporal then retries a
 * database step, which is safe because each step is idempotent, or is rejected once its claim on the refund has been replaced.
 */
final class StepRunner {

    /** The failure type if the database was unreachable or rolled the step back. */
    private static final String DATABASE_UNAVAILABLE = "DatabaseUnavailable";

    /** The failure type if the connection was lost during COMMIT. The retry finds out whether the step committed. */
    private static final String COMMIT_UNKNOWN = "CommitUnknown";

    private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);

    private StepRunner() {}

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
