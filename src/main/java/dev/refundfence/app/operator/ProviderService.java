package dev.refundfence.app.operator;

import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses and resumes sending refunds to a provider, and sets its rate limit. The controller checks the operator's role. Rejections are thrown as
 * {@link ProblemException}. Thread-safe.
 */
public final class ProviderService {

    private static final Logger LOG = LoggerFactory.getLogger(ProviderService.class);

    private final Providers providers;
    private final ProviderControls controls;

    public ProviderService(Providers providers, ProviderControls controls) {
        this.providers = providers;
        this.controls = controls;
    }

    public void pause(String provider, String reason, String operator) {
        changeControls(provider, new ControlsBody(true, null, null, reason), operator);
    }

    /** Resumes sending. Rejected in recovery mode, or if the pause has changed since {@code seenChangedAt}. */
    public void resume(String provider, Instant seenChangedAt, String reason, String operator) {
        changeControls(provider, new ControlsBody(false, null, seenChangedAt.toString(), reason), operator);
    }

    /** Records that money was added to our balance at the provider. Refunds that waited for funds are then sent in the background. */
    public void reportTopUp(String provider, @Nullable String reason, String operator) {
        controlsOrThrow(provider);
        controls.reportTopUp(
                provider, new ProviderControl.AuditInfo(operator, ResolutionBody.requireText("reason", reason)));
        LOG.info("A balance top-up was reported for {}", provider);
    }

    public ProviderControl changeControls(String provider, ControlsBody body, String operator) {
        controlsOrThrow(provider);
        ProviderControl.Change change = body.toValidChange();
        ProviderControl.AuditInfo by = new ProviderControl.AuditInfo(operator, body.validReason());

        ProviderControl changed = controls.change(provider, change, by);
        if (changed == null) {
            throw pauseChangedProblem();
        }
        LOG.info(
                "Controls for {} changed: paused={}, rate limit={} requests per second",
                provider,
                changed.sendsPaused(),
                changed.requestsPerSecond());
        return changed;
    }

    private static ProblemException pauseChangedProblem() {
        return new ProblemException(
                OperatorProblem.PAUSE_CHANGED,
                "changed_at is missing or out of date: retrieve the provider, check why sending is paused, and send its current changed_at");
    }

    // The provider's pause state and rate limit, or a 404. A provider that is no longer configured is still found if
    // these are stored, so that its pause can be lifted.
    public ProviderControl controlsOrThrow(String provider) {
        ProviderControl now = controls.get(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "no such provider; the configured providers are " + providers.names());
        }
        return now;
    }
}
