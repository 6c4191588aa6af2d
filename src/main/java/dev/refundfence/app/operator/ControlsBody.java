package dev.refundfence.app.operator;

import dev.refundfence.http.StrictJson;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The controls to change, and the reason.
 *
 * @param sendsPaused True pauses sends, and false resumes them. Give this, the rate limit, or both.
 * @param requestsPerSecond The new rate limit, from 0.001 to 100,000.
 * @param newDatabase Only with a resume: true adopts a database that may have lost commits (see
 *     docs/explanation/failover.md).
 * @param transfersChecked Only with {@code new_database}: true says that every bank transfer on the bank's statement is
 *     recorded. Without it the adoption is refused, and names the time from which to check.
 * @param notRestoredSince Only with a resume: repeat {@code heartbeat_gap_from} of the controls to say that the database was not
 *     restored since then. That resumes all providers that wait for this answer (see docs/explanation/failover.md).
 * @param changedAt Only with a resume: the time of the pause that it lifts, as the controls show it.
 * @param reason Why, in at most 500 characters.
 */
public record ControlsBody(
        @Nullable Boolean sendsPaused,
        @Nullable Double requestsPerSecond,
        @Nullable Boolean newDatabase,
        @Nullable Boolean transfersChecked,
        @Nullable String notRestoredSince,
        @Nullable String changedAt,
        @Nullable String reason) {

    // The column has three decimal places. The maximum is far above any provider's limit.
    private static final double MIN_RATE = 0.001;
    private static final double MAX_RATE = 100_000;

    Change change() {
        if (sendsPaused == null && requestsPerSecond == null) {
            throw StrictJson.invalid("give sends_paused, requests_per_second or both");
        }
        if (requestsPerSecond != null && !(requestsPerSecond >= MIN_RATE && requestsPerSecond <= MAX_RATE)) {
            throw StrictJson.invalid("requests_per_second must be more than zero and at most 100000;"
                    + " to stop sends, give sends_paused: look-ups must go on");
        }
        if (adoptsDatabase() && !isResume()) {
            throw StrictJson.invalid("new_database goes with \"sends_paused\": false only");
        }
        if (hasCheckedTransfers() && !adoptsDatabase()) {
            throw StrictJson.invalid("transfers_checked goes with \"new_database\": true only");
        }
        if (notRestoredSince != null && (!isResume() || adoptsDatabase())) {
            throw StrictJson.invalid(
                    "not_restored_since goes with \"sends_paused\": false only, and without new_database");
        }
        return new Change(sendsPaused, requestsPerSecond, changedAtTime());
    }

    @Nullable
    Instant changedAtTime() {
        return time("changed_at", changedAt);
    }

    @Nullable
    Instant notRestoredSinceTime() {
        return time("not_restored_since", notRestoredSince);
    }

    private static @Nullable Instant time(String field, @Nullable String text) {
        try {
            return text == null ? null : Instant.parse(text);
        } catch (DateTimeParseException invalid) {
            throw StrictJson.invalid(field + " must be a time, as the provider's controls show it");
        }
    }

    boolean isResume() {
        return Boolean.FALSE.equals(sendsPaused);
    }

    public boolean isOnlyPause() {
        return Boolean.TRUE.equals(sendsPaused) && requestsPerSecond == null;
    }

    boolean adoptsDatabase() {
        return Boolean.TRUE.equals(newDatabase);
    }

    boolean hasCheckedTransfers() {
        return Boolean.TRUE.equals(transfersChecked);
    }

    String validReason() {
        return ResolutionBody.requireText("reason", reason);
    }
}
