package dev.refundfence.app.reviews;

import dev.refundfence.http.StrictJson;
import dev.refundfence.store.operations.ProviderControl.Change;
import org.jspecify.annotations.Nullable;

/** What is to be switched for a provider, and why. {@code newDatabase}: the resume takes the database's new server for good. */
record SwitchBody(
        @Nullable Boolean sendsPaused,
        @Nullable Double callsPerSecond,
        @Nullable Boolean newDatabase,
        @Nullable String reason) {

    // The column has three places after the point; nobody pays a provider that takes more calls than that.
    private static final double LEAST = 0.001;
    private static final double MOST = 100_000;

    Change change() {
        if (sendsPaused == null && callsPerSecond == null) {
            throw StrictJson.invalid("give sends_paused, calls_per_second or both");
        }
        if (callsPerSecond != null && !(callsPerSecond >= LEAST && callsPerSecond <= MOST)) {
            throw StrictJson.invalid("calls_per_second must be more than zero and at most 100000;"
                    + " to stop sends, give sends_paused: look-ups must go on");
        }
        if (adoptsServer() && !isResume()) {
            throw StrictJson.invalid("new_database goes with \"sends_paused\": false only");
        }
        return new Change(sendsPaused, callsPerSecond);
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
