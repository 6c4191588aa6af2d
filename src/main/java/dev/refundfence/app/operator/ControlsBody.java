package dev.refundfence.app.operator;

import dev.refundfence.http.StrictJson;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The controls to change, and the reason. A resume repeats the {@code changedAt} of the pause that it lifts. With
 * {@code newDatabase}, it adopts the new database server.
 */
public record ControlsBody(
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

    public boolean isOnlyPause() {
        return Boolean.TRUE.equals(sendsPaused) && callsPerSecond == null;
    }

    boolean adoptsServer() {
        return Boolean.TRUE.equals(newDatabase);
    }

    String why() {
        return ResolutionBody.text("reason", reason);
    }
}
