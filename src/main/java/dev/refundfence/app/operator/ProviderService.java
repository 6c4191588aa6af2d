package dev.refundfence.app.operator;

import dev.refundfence.activity.Providers;
import dev.refundfence.app.limits.RateLimits;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ServerIdentity;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes a provider's controls. The caller checks the role. Refusals are thrown as {@link ProblemException}. Thread-safe. */
public final class ProviderService {

    private static final Logger LOG = LoggerFactory.getLogger(ProviderService.class);

    private final Providers providers;
    private final ProviderControls controls;
    private final ServerIdentity server;
    private final RateLimits rateLimits;

    public ProviderService(
            Providers providers, ProviderControls controls, ServerIdentity server, RateLimits rateLimits) {
        this.providers = providers;
        this.controls = controls;
        this.server = server;
        this.rateLimits = rateLimits;
    }

    public void pause(String provider, String reason, String operator) {
        change(provider, new ControlsBody(true, null, null, null, reason), operator);
    }

    /** Lifts the pause whose {@code changedAt} is {@code seen}. Does not resume on a new database server. */
    public void resume(String provider, Instant seen, String reason, String operator) {
        change(provider, new ControlsBody(false, null, null, seen.toString(), reason), operator);
    }

    public ProviderControl change(String provider, ControlsBody body, String operator) {
        ProviderControl before = known(provider);
        ProviderControl.Change change = body.change();
        ProviderControl.By by = new ProviderControl.By(operator, body.why());
        if (body.isResume()) {
            settleServer(before, body, by);
        }
        ProviderControl changed = controls.change(provider, change, by);
        if (changed == null) {
            throw pauseChanged();
        }
        rateLimits.apply(changed);
        LOG.info("Controls of {} changed by {}: {}", provider, by.who(), changed);
        return changed;
    }

    // On a new server, begin-call refuses sends anyway. Adopting it confirms that an operator has checked what the
    // failover lost.
    private void settleServer(ProviderControl before, ControlsBody body, ProviderControl.By by) {
        if (body.adoptsServer()) {
            // A restore on the same server cannot be detected, so the operator must have paused sends first.
            if (!server.isNew() && !before.sendsPaused()) {
                throw StrictJson.invalid("new_database: sends go on, and the database is on the server that we know;"
                        + " if an older state was restored, pause sends first");
            }
            // An adoption lifts pauses too, and cannot be undone.
            if (before.hasUnseenPause(body.seen())) {
                throw pauseChanged();
            }
            LOG.warn("the database is adopted; {} refunds are looked up before they are sent", server.adopt(by));
        } else if (server.isNew()) {
            throw new ProblemException(
                    OperatorProblem.DATABASE_CHANGED,
                    "the database is on another server, which may lack what was committed last: resume with"
                            + " new_database (--new-database) once that is settled");
        }
    }

    private static ProblemException pauseChanged() {
        return new ProblemException(
                OperatorProblem.PAUSE_CHANGED,
                "changed_at is missing or not that of the present pause: read the provider's controls, see why sends"
                        + " are paused, and repeat their changed_at");
    }

    // A provider that is no longer configured may still be paused, and must remain resumable.
    public ProviderControl known(String provider) {
        ProviderControl now = controls.of(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "there is no such provider; configured are " + providers.names());
        }
        return now;
    }
}
