package dev.refundfence.app.operator;

import dev.refundfence.activity.Providers;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.store.operations.FailoverMonitor;
import dev.refundfence.store.operations.FailoverMonitor.RestoreQuestion;
import dev.refundfence.store.operations.NamespaceBinding;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses and resumes a provider, sets its rate limit, and adopts the database after a failover. The controller checks
 * the operator's role. Refusals are thrown as {@link ProblemException}. Thread-safe.
 */
public final class ProviderService {

    private static final Logger LOG = LoggerFactory.getLogger(ProviderService.class);

    private final Providers providers;
    private final ProviderControls controls;
    private final FailoverMonitor database;

    public ProviderService(Providers providers, ProviderControls controls, FailoverMonitor database) {
        this.providers = providers;
        this.controls = controls;
        this.database = database;
    }

    public void pause(String provider, String reason, String operator) {
        change(provider, new ControlsBody(true, null, null, null, null, null, reason), operator);
    }

    /** Lifts the pause whose {@code changedAt} is {@code seen}. Does not adopt a database. */
    public void resume(String provider, Instant seen, String reason, String operator) {
        change(provider, new ControlsBody(false, null, null, null, null, seen.toString(), reason), operator);
    }

    /** Records a top-up of the balance at the provider. The refunds that waited for it are sent later, in the background. */
    public void reportTopUp(String provider, @Nullable String reason, String operator) {
        requireKnown(provider);
        controls.reportTopUp(
                provider, new ProviderControl.AuditInfo(operator, ResolutionBody.requireText("reason", reason)));
        LOG.info("The balance at {} is topped up", provider);
    }

    public ProviderControl change(String provider, ControlsBody body, String operator) {
        ProviderControl before = requireKnown(provider);
        ProviderControl.Change change = body.change();
        ProviderControl.AuditInfo by = new ProviderControl.AuditInfo(operator, body.validReason());
        if (body.isResume()) {
            decideAboutDatabase(before, body, by);
        }
        ProviderControl changed = controls.change(provider, change, by);
        if (changed == null) {
            throw pauseChanged();
        }
        LOG.info(
                "Controls of {} changed: paused {}, {} requests a second",
                provider,
                changed.sendsPaused(),
                changed.requestsPerSecond());
        return changed;
    }

    /** The open question whether the database was restored from a backup, which stops all sends; null if none. */
    public @Nullable RestoreQuestion restoreQuestion() {
        return database.restoreQuestion();
    }

    /** Records that the database was not restored since {@code since}, which resumes the providers paused for that. */
    public void confirmNotRestored(Instant since, @Nullable String reason, String operator) {
        try {
            if (!database.confirmNotRestored(
                    since, new ProviderControl.AuditInfo(operator, ResolutionBody.requireText("reason", reason)))) {
                throw database.isUnadopted()
                        ? databaseAwaitsDecision()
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

    // Before a resume: adopts the database, or confirms that it was not restored, as the body asks. Without either,
    // refuses the resume while the database awaits that decision, because no send could begin anyway.
    private void decideAboutDatabase(ProviderControl before, ControlsBody body, ProviderControl.AuditInfo by) {
        Instant notRestoredSince = body.notRestoredSinceTime();
        // Check the pause first: an adoption or a confirmation also lifts pauses, and cannot be undone.
        if ((body.adoptsDatabase() || notRestoredSince != null) && before.hasUnseenPause(body.changedAtTime())) {
            throw pauseChanged();
        }
        if (body.adoptsDatabase()) {
            adopt(by, body.hasCheckedTransfers());
        } else if (notRestoredSince != null) {
            confirmNotRestored(notRestoredSince, by.reason(), by.operator());
        } else if (database.isUnadopted()) {
            throw databaseAwaitsDecision();
        }
    }

    private ProblemException databaseAwaitsDecision() {
        RestoreQuestion question = database.restoreQuestion();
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

    private void adopt(ProviderControl.AuditInfo by, boolean transfersChecked) {
        try {
            switch (database.adopt(by, transfersChecked)) {
                case UNADOPTED, RESTORE_SUSPECTED -> LOG.warn("the database is adopted");
                case INTACT ->
                    throw StrictJson.invalid(
                            "new_database: the database is adopted already, or no loss was noticed; resume"
                                    + " without it, or see docs/explanation/failover.md, What cannot be noticed");
                case OTHER_TABLES, REPLACED, ORIGINAL_IN_USE ->
                    throw new ProblemException(
                            OperatorProblem.DATABASE_CHANGED, "another database is in use: stop its instances first");
            }
        } catch (FailoverMonitor.TransfersLostException e) {
            throw new ProblemException(OperatorProblem.DATABASE_CHANGED, String.valueOf(e.getMessage()));
        } catch (NamespaceBinding.UnavailableException e) {
            throw new ProblemException(
                    OperatorProblem.TEMPORAL_UNAVAILABLE,
                    "an adoption is recorded in Temporal first; try again: " + e.getMessage());
        }
    }

    private static ProblemException pauseChanged() {
        return new ProblemException(
                OperatorProblem.PAUSE_CHANGED,
                "changed_at is missing or not that of the present pause: read the provider's controls, see why sends"
                        + " are paused, and repeat their changed_at");
    }

    // The provider's controls, or a 404. A provider that is no longer configured is found if it has stored controls, so
    // that its pause can still be lifted.
    public ProviderControl requireKnown(String provider) {
        ProviderControl now = controls.get(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "there is no such provider; configured are " + providers.names());
        }
        return now;
    }
}
