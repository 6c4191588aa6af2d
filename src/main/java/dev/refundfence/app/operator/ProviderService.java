package dev.refundfence.app.operator;

import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.failover.FailoverMonitor.RestoreQuestion;
import dev.refundfence.engine.failover.MoveRefusedException;
import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses and resumes sending refunds to a provider, and sets its rate limit. With a resume an operator can also accept a database that a
 * failover or restore may have left without its last commits. The controller checks the operator's role. Refusals are thrown as
 * {@link ProblemException}. Thread-safe.
 */
public final class ProviderService {

    private static final Logger LOG = LoggerFactory.getLogger(ProviderService.class);

    private final Providers providers;
    private final ProviderControls controls;
    private final FailoverMonitor failoverMonitor;

    public ProviderService(Providers providers, ProviderControls controls, FailoverMonitor failoverMonitor) {
        this.providers = providers;
        this.controls = controls;
        this.failoverMonitor = failoverMonitor;
    }

    public void pause(String provider, String reason, String operator) {
        changeControls(provider, new ControlsBody(true, null, null, null, null, null, reason), operator);
    }

    /** Resumes sending. Refused unless the pause last changed at {@code seenChangedAt}, or if the database may have lost commits. */
    public void resume(String provider, Instant seenChangedAt, String reason, String operator) {
        changeControls(
                provider, new ControlsBody(false, null, null, null, null, seenChangedAt.toString(), reason), operator);
    }

    /** Records that money was added to our balance at the provider. Refunds that waited for funds are then sent in the background. */
    public void reportTopUp(String provider, @Nullable String reason, String operator) {
        controlsOrThrow(provider);
        controls.reportTopUp(
                provider, new ProviderControl.AuditInfo(operator, ResolutionBody.requireText("reason", reason)));
        LOG.info("The balance at {} is topped up", provider);
    }

    public ProviderControl changeControls(String provider, ControlsBody body, String operator) {
        ProviderControl before = controlsOrThrow(provider);
        ProviderControl.Change change = body.toValidChange();
        ProviderControl.AuditInfo by = new ProviderControl.AuditInfo(operator, body.validReason());
        if (body.isResume()) {
            applyOrRequireDataLossDecision(before, body, by);
        }
        ProviderControl changed = controls.change(provider, change, by);
        if (changed == null) {
            throw pauseChangedProblem();
        }
        LOG.info(
                "Controls of {} changed: paused {}, {} requests a second",
                provider,
                changed.sendsPaused(),
                changed.requestsPerSecond());
        return changed;
    }

    /** The question to an operator whether the database was restored from a backup; null if none is open. Sends wait for the answer. */
    public @Nullable RestoreQuestion restoreQuestion() {
        return failoverMonitor.restoreQuestion();
    }

    /** Records that the database was not restored from a backup after {@code since}, and resumes the providers paused on that suspicion. */
    public void confirmNotRestored(Instant since, @Nullable String reason, String operator) {
        try {
            if (!failoverMonitor.confirmNotRestored(
                    since, new ProviderControl.AuditInfo(operator, ResolutionBody.requireText("reason", reason)))) {
                throw failoverMonitor.isDatabaseAwaitingOperator()
                        ? dataLossDecisionNeededProblem()
                        : new ProblemException(
                                OperatorProblem.PAUSE_CHANGED,
                                "not_restored_since: no question about a restore is open; it may be answered already");
            }
        } catch (NamespaceBinding.UnavailableException e) {
            throw new ProblemException(
                    OperatorProblem.TEMPORAL_UNAVAILABLE,
                    "the database is checked against Temporal first; try again: " + e.getMessage());
        }
        LOG.warn("an operator has said that the database was not restored since {}", since);
    }

    // Runs before a resume. As the body asks, accepts a database that may have lost commits, or confirms that it was
    // not restored. If the database awaits one of these decisions and the body has neither, refuses the resume, because
    // no refund could be sent anyway.
    private void applyOrRequireDataLossDecision(
            ProviderControl before, ControlsBody body, ProviderControl.AuditInfo by) {
        Instant notRestoredSince = body.parseNotRestoredSince();
        // Check first that the operator saw the current pause, because both decisions below lift pauses irreversibly.
        if ((body.acceptsNewDatabase() || notRestoredSince != null) && before.hasUnseenPause(body.parseChangedAt())) {
            throw pauseChangedProblem();
        }
        if (body.acceptsNewDatabase()) {
            acceptPossibleDataLoss(by, body.hasCheckedTransfers());
        } else if (notRestoredSince != null) {
            confirmNotRestored(notRestoredSince, by.reason(), by.operator());
        } else if (failoverMonitor.isDatabaseAwaitingOperator()) {
            throw dataLossDecisionNeededProblem();
        }
    }

    private ProblemException dataLossDecisionNeededProblem() {
        if (failoverMonitor.isOnAnotherServer()) {
            return new ProblemException(
                    OperatorProblem.DATABASE_CHANGED,
                    "the database is on another server, and no commit is missing so far. See that the old server is stopped,"
                            + " then resume with new_database (--new-database): that puts no refund in doubt");
        }
        RestoreQuestion question = failoverMonitor.restoreQuestion();
        return new ProblemException(
                OperatorProblem.DATABASE_CHANGED,
                question == null
                        ? "the database may lack what was committed last: resume with new_database (--new-database)"
                                + " if it is the one to go on with"
                        : "the database has no heartbeat from " + question.since() + " until " + question.until()
                                + ", or its clock has stepped. Ask whoever runs it whether it was restored from a backup or"
                                + " a snapshot, and check that the service took no refunds between these times. If all is well,"
                                + " resume with not_restored_since (--not-restored-since "
                                + question.since() + "). Otherwise, or if nobody knows, resume with new_database"
                                + " (--new-database)");
    }

    private void acceptPossibleDataLoss(ProviderControl.AuditInfo by, boolean transfersChecked) {
        try {
            switch (failoverMonitor.adopt(by, transfersChecked)) {
                case UNADOPTED, RESTORE_SUSPECTED -> LOG.warn("the database is adopted");
                case ON_ANOTHER_SERVER -> LOG.warn("the database is adopted, and has lost no commit");
                case SEALED, SEAL_USED ->
                    throw new ProblemException(
                            OperatorProblem.DATABASE_CHANGED, "the database is sealed: unseal it first");
                case INTACT ->
                    throw StrictJson.invalid(
                            "new_database: the database is adopted already, or no loss was noticed; resume"
                                    + " without it, or see docs/explanation/failover.md, What cannot be noticed");
                case OTHER_TABLES, REPLACED, ORIGINAL_IN_USE, SEAL_MISSING ->
                    throw new ProblemException(
                            OperatorProblem.DATABASE_CHANGED, "another database is in use: stop its instances first");
            }
        } catch (FailoverMonitor.TransfersLostException | MoveRefusedException e) {
            throw new ProblemException(OperatorProblem.DATABASE_CHANGED, String.valueOf(e.getMessage()));
        } catch (NamespaceBinding.UnavailableException e) {
            throw new ProblemException(
                    OperatorProblem.TEMPORAL_UNAVAILABLE,
                    "an adoption is recorded in Temporal first; try again: " + e.getMessage());
        }
    }

    private static ProblemException pauseChangedProblem() {
        return new ProblemException(
                OperatorProblem.PAUSE_CHANGED,
                "changed_at is missing or not that of the present pause: read the provider's controls, see why sends"
                        + " are paused, and repeat their changed_at");
    }

    // The provider's pause state and rate limit, or a 404. A provider that is no longer configured is still found if
    // these are stored, so that its pause can be lifted.
    public ProviderControl controlsOrThrow(String provider) {
        ProviderControl now = controls.get(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "there is no such provider; configured are " + providers.names());
        }
        return now;
    }
}
