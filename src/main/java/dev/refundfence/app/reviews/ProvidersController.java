package dev.refundfence.app.reviews;

import dev.refundfence.app.RateLimits;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.Providers;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows and changes a provider's controls: pause and rate limit. */
@RestController
@RequestMapping(path = "/operator/v1/providers/{provider}", produces = MediaType.APPLICATION_JSON_VALUE)
class ProvidersController {

    private final Providers providers;
    private final ProviderService service;
    private final RateLimits rateLimits;

    ProvidersController(Providers providers, ProviderService service, RateLimits rateLimits) {
        this.providers = providers;
        this.service = service;
        this.rateLimits = rateLimits;
    }

    /** {@code account} comes from this instance's configuration; null if the provider is no longer configured. */
    record ControlsResponse(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double callsPerSecond,
            @Nullable String account,
            @Nullable String changedBy,
            @Nullable Instant changedAt) {}

    @GetMapping
    String show(@PathVariable String provider) {
        return toJson(service.known(provider));
    }

    @PutMapping
    String change(@PathVariable String provider, HttpServletRequest request, Authentication operator) {
        ControlsBody body = RequestReader.readBody(request, ControlsBody.class);
        requireRole(operator, body);
        return toJson(service.change(provider, body, operator.getName()));
    }

    // A reviewer may pause. Anything that could allow more calls needs an approver.
    private static void requireRole(Authentication operator, ControlsBody body) {
        boolean approves = operator.getAuthorities().stream().anyMatch(role -> "approver".equals(role.getAuthority()));
        if (!approves && !body.isOnlyPause()) {
            throw new ProblemException(
                    OperatorProblem.ROLE_MISSING, "a reviewer may pause; an approver resumes and sets rate limits");
        }
    }

    private String toJson(ProviderControl now) {
        ProviderGateway gateway = providers.find(now.provider());
        return OperatorJson.write(new ControlsResponse(
                now.provider(),
                now.sendsPaused(),
                now.pauseReason(),
                rateLimits.of(now),
                gateway == null ? null : gateway.account(),
                now.changedBy(),
                now.changedAt()));
    }

    /**
     * The controls to change, and the reason. A resume repeats the {@code changedAt} of the pause that it lifts. With
     * {@code newDatabase}, it adopts the new database server.
     */
    record ControlsBody(
            @Nullable Boolean sendsPaused,
            @Nullable Double callsPerSecond,
            @Nullable Boolean newDatabase,
            @Nullable String changedAt,
            @Nullable String reason) {

        // The column has three decimal places. The maximum is far above any provider's limit.
        private static final double MIN_RATE = 0.001;
        private static final double MAX_RATE = 100_000;

        Change change() {
            if (sendsPaused == null && callsPerSecond == null) {
                throw StrictJson.invalid("give sends_paused, calls_per_second or both");
            }
            if (callsPerSecond != null && !(callsPerSecond >= MIN_RATE && callsPerSecond <= MAX_RATE)) {
                throw StrictJson.invalid("calls_per_second must be more than zero and at most 100000;"
                        + " to stop sends, give sends_paused: look-ups must go on");
            }
            if (adoptsServer() && !isResume()) {
                throw StrictJson.invalid("new_database goes with \"sends_paused\": false only");
            }
            return new Change(sendsPaused, callsPerSecond, seen());
        }

        @Nullable
        Instant seen() {
            try {
                return changedAt == null ? null : Instant.parse(changedAt);
            } catch (DateTimeParseException invalid) {
                throw StrictJson.invalid("changed_at must be a time, as the provider's controls show it");
            }
        }

        boolean isResume() {
            return Boolean.FALSE.equals(sendsPaused);
        }

        boolean isOnlyPause() {
            return Boolean.TRUE.equals(sendsPaused) && callsPerSecond == null;
        }

        boolean adoptsServer() {
            return Boolean.TRUE.equals(newDatabase);
        }

        String why() {
            return ResolutionBody.text("reason", reason);
        }
    }
}
