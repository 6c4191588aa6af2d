package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ControlsBody;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.worker.Providers;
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
     * A provider's pause state and rate limit.
     *
     * @param loweredRequestsPerSecond The reduced rate that applies while the provider responds with HTTP 429. Otherwise null.
     * @param breakerOpenedAt When the circuit breaker opened because several sends in a row got no response. New refunds wait while it is
     *     open. Null if it is closed.
     * @param account The configured account. Null if the provider is no longer configured.
     * @param changedBy Who last paused or resumed sending. If nobody has, who set the first rate limit.
     * @param changedAt When {@code changed_by} made that change.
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

    /** Retrieves a provider's pause state and rate limit. */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    ControlsResponse getProviderControls(@PathVariable String provider) {
        return response(service.controlsOrThrow(provider));
    }

    /**
     * Pauses or resumes sending refunds to a provider, or sets its rate limit (see docs/how-to/operate.md). Reviewers can only pause; other
     * changes require an approver.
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
                    OperatorProblem.ROLE_MISSING,
                    "reviewers can only pause; resuming or changing the rate limit requires the approver role");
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
