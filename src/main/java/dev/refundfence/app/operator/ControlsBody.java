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
 * @param newDatabase Only with a resume: true accepts (adopts) the present database although a failover may have lost its last commits (see
 *     docs/explanation/failover.md).
 * @param transfersChecked Only with {@code new_database}: true says that every refund by bank transfer on your bank's statement is recorded
 *     in this database. If that check is needed and missing, the refusal names the time from which to check.
 * @param notRestoredSince Only with a resume: the {@code heartbeat_gap_from} that GET shows, to confirm that the database was not restored
 *     from a backup since then. That resumes all providers that were paused until somebody confirms this (see
 *     docs/explanation/failover.md).
 * @param changedAt Only with a resume: the {@code changed_at} that GET shows, so that a newer pause is not lifted unseen.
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
                    + " to stop sends, give sends_paused: look-ups must go on");
        }
        if (acceptsNewDatabase() && !isResume()) {
            throw StrictJson.invalid("new_database goes with \"sends_paused\": false only");
        }
        if (hasCheckedTransfers() && !acceptsNewDatabase()) {
            throw StrictJson.invalid("transfers_checked goes with \"new_database\": true only");
        }
        if (notRestoredSince != null && (!isResume() || acceptsNewDatabase())) {
            throw StrictJson.invalid(
                    "not_restored_since goes with \"sends_paused\": false only, and without new_database");
        }
        return new Change(sendsPaused, requestsPerSecond, parseChangedAt());
    }

    @Nullable
    Instant parseChangedAt() {
        return parseTime("changed_at", changedAt);
    }

    @Nullable
    Instant parseNotRestoredSince() {
        return parseTime("not_restored_since", notRestoredSince);
    }

    private static @Nullable Instant parseTime(String field, @Nullable String text) {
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

    boolean acceptsNewDatabase() {
        return Boolean.TRUE.equals(newDatabase);
    }

    boolean hasCheckedTransfers() {
        return Boolean.TRUE.equals(transfersChecked);
    }

    String validReason() {
        return ResolutionBody.requireText("reason", reason);
    }
}
