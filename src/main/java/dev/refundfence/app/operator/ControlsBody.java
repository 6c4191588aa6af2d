package dev.refundfence.app.operator;

import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.http.StrictJson;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * A request to pause or resume sending refunds to a provider, or to change its rate limit.
 *
 * @param sendsPaused Set to true to pause sending, or false to resume. Provide this field, the rate limit, or both.
 * @param requestsPerSecond The new rate limit, from 0.001 to 100,000.
 * @param changedAt Required to resume: the {@code changed_at} value that GET returned. It keeps you from lifting a newer pause that you
 *     have not seen.
 * @param reason The reason for the change, up to 500 characters.
 */
public record ControlsBody(
        @Nullable Boolean sendsPaused,
        @Nullable Double requestsPerSecond,

        @Nullable String changedAt,
        @Nullable String reason) {

    // In requests per second. The database column holds three decimals, and the maximum is far above any provider's
    // limit.
    private static final double MIN_RATE = 0.001;
    private static final double MAX_RATE = 100_000;

    Change toValidChange() {
        if (sendsPaused == null && requestsPerSecond == null) {
            throw StrictJson.invalid("provide sends_paused, requests_per_second or both");
        }
        if (requestsPerSecond != null && !(requestsPerSecond >= MIN_RATE && requestsPerSecond <= MAX_RATE)) {
            throw StrictJson.invalid("requests_per_second must be between 0.001 and 100000;"
                    + " to stop sending, set sends_paused instead, so that status lookups continue");
        }
        return new Change(sendsPaused, requestsPerSecond, parseChangedAt());
    }

    private @Nullable Instant parseChangedAt() {
        try {
            return changedAt == null ? null : Instant.parse(changedAt);
        } catch (DateTimeParseException invalid) {
            throw StrictJson.invalid("changed_at must be the timestamp that GET returns for this provider");
        }
    }

    public boolean isOnlyPause() {
        return Boolean.TRUE.equals(sendsPaused) && requestsPerSecond == null;
    }

    String validReason() {
        return ResolutionBody.requireText("reason", reason);
    }
}
