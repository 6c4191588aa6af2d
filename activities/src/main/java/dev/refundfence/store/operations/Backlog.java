package dev.refundfence.store.operations;

import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What is open, as the database saw it at one moment.
 *
 * @param jobs open refunds; for each provider that ever had one, every open state is there, with zero if need be
 * @param reviews how many refunds wait for a person, by the reason that the desk shows; reasons that no refund has are missing
 * @param paused for each provider that was ever switched, whether its sends are paused
 * @param orphans how much evidence is of no refund that is known; {@link BacklogCounts#MOST_ORPHANS} stands for that many or more
 * @param deadEvents how many outgoing events were given up
 */
public record Backlog(
        List<Jobs> jobs, Map<String, Long> reviews, Map<String, Boolean> paused, long orphans, long deadEvents) {

    /** Takes copies. */
    public Backlog {
        jobs = List.copyOf(jobs);
        reviews = Map.copyOf(reviews);
        paused = Map.copyOf(paused);
    }

    /**
     * The open refunds of one provider in one state.
     *
     * @param count how many; {@link BacklogCounts#MOST_JOBS} stands for that many or more
     * @param oldest how long ago the first of them was accepted; zero if there is none
     */
    public record Jobs(String provider, RefundState state, long count, Duration oldest) {}
}
