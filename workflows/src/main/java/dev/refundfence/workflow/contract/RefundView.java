package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The result of the query {@code status}: the row as the workflow last read it.
 *
 * @param state the state; {@code unaccepted} until acceptance has finished, {@code refused} if nothing was stored
 * @param nextAction what comes next; null when nothing does
 * @param attempt the number of the newest claim that this run knows of
 * @param reason why it waits, is in review or failed; null if none
 * @param providerRefundId the provider's id; null while none is known
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RefundView(
        String state,
        @Nullable String nextAction,
        long attempt,
        @Nullable String reason,
        @Nullable String providerRefundId) {

    /** The state before acceptance has finished. */
    public static final String UNACCEPTED = "unaccepted";

    /** The state of a run that was started for a stored refund and has not yet waited or ended. */
    public static final String STORED = "stored";
}
