package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ControlsBody;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.http.ProblemException;
import dev.refundfence.provider.ProviderGateway;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows and changes a provider's controls: pause and rate limit. */
@RestController
@RequestMapping(path = "/operator/v1/providers/{provider}", produces = MediaType.APPLICATION_JSON_VALUE)
class ProvidersController {

    private final Providers providers;
    private final ProviderService service;

    ProvidersController(Providers providers, ProviderService service) {
        this.providers = providers;
        this.service = service;
    }

    /**
     * A provider's controls. {@code account} comes from this instance's configuration; null if the provider is no longer configured.
     * {@code changedBy} and {@code changedAt} say who last paused or
     * resumed sends, or else who set the first rate limit, and when. {@code loweredRequestsPerSecond} is the rate that applies while the
     * provider's 429s keep it below the limit; else null. {@code breakerOpenedAt} is since when first sends wait because several in a row
     * got no answer; null if they do not.
     */
    record ControlsResponse(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double requestsPerSecond,
            @Nullable Double loweredRequestsPerSecond,
            @Nullable Instant breakerOpenedAt,
            @Nullable String account,

            @Nullable String changedBy,
            @Nullable Instant changedAt) {}

    /** Shows whether sends to a provider are paused, and its rate limit. */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    ControlsResponse getProviderControls(@PathVariable String provider) {
        return response(service.controlsOrThrow(provider));
    }

    /**
     * Pauses or resumes sends to a provider, or sets its rate limit (see docs/how-to/operate.md). A reviewer may only
     * pause.
     */
    @PutMapping
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    ControlsResponse changeProviderControls(
            @PathVariable String provider, @RequestBody ControlsBody body, Authentication operator) {
        requireApproverUnlessPausing(operator, body);
        return response(service.changeControls(provider, body, operator.getName()));
    }

    // A resume or a new rate limit could allow more calls to the provider, and so needs an approver.
    private static void requireApproverUnlessPausing(Authentication operator, ControlsBody body) {
        boolean approves =
                operator.getAuthorities().stream().anyMatch(role -> "ROLE_APPROVER".equals(role.getAuthority()));
        if (!approves && !body.isOnlyPause()) {
            throw new ProblemException(
                    OperatorProblem.ROLE_MISSING, "a reviewer may pause; an approver resumes and sets rate limits");
        }
    }

    private ControlsResponse response(ProviderControl now) {
        ProviderGateway gateway = providers.find(now.provider());

        return new ControlsResponse(
                now.provider(),
                now.sendsPaused(),
                now.pauseReason(),
                providers.requestsPerSecond(now),
                providers.loweredRequestsPerSecond(now),
                now.breakerOpenedAt(),
                gateway == null ? null : gateway.account(),
                now.changedBy(),
                now.changedAt());
    }
}
