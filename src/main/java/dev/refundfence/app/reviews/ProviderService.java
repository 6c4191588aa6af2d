package dev.refundfence.app.reviews;

import dev.refundfence.app.RateLimits;
import dev.refundfence.app.reviews.ProvidersController.ControlsBody;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.provider.Providers;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ServerIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes a provider's controls. The caller checks the role. Refusals are thrown as {@link ProblemException}. Thread-safe. */
public final class ProviderService {

    private static final Logger LOG = LoggerFactory.getLogger(ProviderService.class);

    private final Providers providers;
    private final ProviderControls controls;
    private final ServerIdentity server;
    private final RateLimits rateLimits;

    ProviderService(Providers providers, ProviderControls controls, ServerIdentity server, RateLimits rateLimits) {
        this.providers = providers;
        this.controls = controls;
        this.server = server;
        this.rateLimits = rateLimits;
    }

    /** Pauses or resumes sends. Does not resume on a new database server. */
    public void setPaused(String provider, boolean paused, String reason, String operator) {
        change(provider, new ControlsBody(paused, null, null, reason), operator);
    }

    ProviderControl change(String provider, ControlsBody body, String operator) {
        known(provider);
        ProviderControl.Change change = body.change();
        ProviderControl.By by = new ProviderControl.By(operator, body.why());
        if (body.isResume()) {
            settleServer(provider, body, by);
        }
        ProviderControl changed = controls.change(provider, change, by);
        rateLimits.apply(changed);
        LOG.info("Controls of {} changed by {}: {}", provider, by.who(), changed);
        return changed;
    }

    // On a new server, begin-call refuses sends anyway. Adopting it confirms that an operator has checked what the
    // failover lost.
    private void settleServer(String provider, ControlsBody body, ProviderControl.By by) {
        if (body.adoptsServer()) {
            // A restore on the same server cannot be detected, so the operator must have paused sends first.
            if (!server.isNew() && !controls.of(provider).sendsPaused()) {
                throw StrictJson.invalid("new_database: sends go on, and the database is on the server that we know;"
                        + " if an older state was restored, pause sends first");
            }
            LOG.warn("the database is adopted; {} refunds are looked up before they are sent", server.adopt(by));
        } else if (server.isNew()) {
            throw new ProblemException(
                    OperatorProblem.DATABASE_CHANGED,
                    "the database is on another server, which may lack what was committed last: resume with"
                            + " new_database (--new-database) once that is settled");
        }
    }

    // A provider that is no longer configured may still be paused, and must remain resumable.
    ProviderControl known(String provider) {
        ProviderControl now = controls.of(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "there is no such provider; configured are " + providers.names());
        }
        return now;
    }
}
