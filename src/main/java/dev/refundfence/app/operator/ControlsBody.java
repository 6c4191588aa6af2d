package dev.refundfence.app.operator;

import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.http.StrictJson;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * A request to pause or resume sending refunds to a provider, or to change its rate limit.
 *
 * @param sendsPaused True pauses sends, and false resumes them. Give this, the rate limit, or both.
 * @param requestsPerSecond The new rate limit, from 0.001 to 100,000.
 * @param changedAt Only with a resume: the {@code changed_at} that GET shows, so that a newer pause is not lifted unseen.
 * @param reason Why, in at most 500 characters.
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
            throw StrictJson.invalid("give sends_paused, requests_per_second or both");
        }
        if (requestsPerSecond != null && !(requestsPerSecond >= MIN_RATE && requestsPerSecond <= MAX_RATE)) {
            throw StrictJson.invalid("requests_per_second must be between 0.001 and 100000;"
                    + " to stop sends, give sends_paused: lookups must go on");
        }
        return new Change(sendsPaused, requestsPerSecond, parseChangedAt());
    }

    private @Nullable Instant parseChangedAt() {
        try {
            return changedAt == null ? null : Instant.parse(changedAt);
        } catch (DateTimeParseException invalid) {
            throw StrictJson.invalid("changed_at must be a time, as the provider's controls show it");
        }
    }

    public boolean isOnlyPause() {
        return Boolean.TRUE.equals(sendsPaused) && requestsPerSecond == null;
    }

    String validReason() {
        return ResolutionBody.requireText("reason", reason);
    }
}
