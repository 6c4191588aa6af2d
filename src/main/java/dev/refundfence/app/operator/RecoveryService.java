package dev.refundfence.app.operator;

import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and ends recovery mode for the operator API and the desk. The controller checks the operator's role. A command that is invalid or
 * does not apply throws a {@link ProblemException}, and changes nothing. Thread-safe.
 */
public final class RecoveryService {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryService.class);

    private final Recovery recovery;
    private final RecoveryMonitor monitor;

    public RecoveryService(Recovery recovery, RecoveryMonitor monitor) {
        this.recovery = recovery;
        this.monitor = monitor;
    }

    /** Reads the status from the database. This instance's banner, health and metrics then show it too. */
    public Recovery.Status status() {
        return monitor.refreshStatus();
    }

    public void start(@Nullable String reason, String operator) {
        try {
            recovery.start(auditInfo(reason, operator));
            LOG.warn("recovery_mode: an approver has started recovery mode");
        } catch (Recovery.RejectedException e) {
            throw toProblem(e);
        }
    }

    /**
     * Ends recovery mode. With {@code data_lost}, this can take minutes for a large backlog.
     *
     * @param outcome {@code nothing_lost} or {@code data_lost}
     * @return how many refunds were moved to review
     */
    public int end(@Nullable String outcome, @Nullable String reason, String operator) {
        try {
            int moved = switch (outcome) {
                case "nothing_lost" -> {
                    recovery.endWithNothingLost(auditInfo(reason, operator));
                    yield 0;
                }
                case "data_lost" -> recovery.endWithDataLoss(auditInfo(reason, operator));
                case null, default -> throw StrictJson.invalid("outcome must be nothing_lost or data_lost");
            };
            LOG.info("recovery mode has ended with {}; {} refunds were moved to review", outcome, moved);
            return moved;
        } catch (Recovery.RejectedException e) {
            throw toProblem(e);
        }
    }

    private static AuditInfo auditInfo(@Nullable String reason, String operator) {
        return new AuditInfo(operator, ResolutionBody.requireText("reason", reason));
    }

    private static ProblemException toProblem(Recovery.RejectedException rejected) {
        return new ProblemException(OperatorProblem.RECOVERY_COMMAND_REJECTED, String.valueOf(rejected.getMessage()));
    }
}
