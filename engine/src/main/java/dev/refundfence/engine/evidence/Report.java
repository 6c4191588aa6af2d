package dev.refundfence.engine.evidence;

import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import org.jspecify.annotations.Nullable;

/** Something that a provider has said about one refund. {@link Evidence#record} takes every kind. */
sealed interface Report {

    /**
     * The response to a worker's send or lookup.
     *
     * @param isLate whether the worker's claim had ended before the response was stored
     * @param contract null if the provider is not configured here
     */
    record CallResponse(
            Origin origin,
            LockedRefund refund,
            CallResult call,
            boolean isLate,
            @Nullable ProviderContract contract) implements Report {}

    /** The response for a refund that is missing from the database. If the caller repeats its request, it is matched to the new row. */
    record ResponseOfLostRefund(Origin origin, SendRequest send, CallResult call) implements Report {}

    /** A webhook, a settlement line, or an entry in a list of refunds. A second report with this {@code dedupKey} is a duplicate. */
    record Event(Origin origin, String dedupKey, ProviderEvent event) implements Report {}

    /** An {@link Event} that is in the log already. It may have been refuted the first time, and may have become true since. */
    record Repeat(Origin origin, ProviderEvent.RefundRef about, ReportedRefund reported) implements Report {}

    /** The refund that the lookup of an outflow has found. {@code shown} must have a {@link ProviderEvent#refund}. */
    record LookupResult(OutflowLookups.Claim claim, ProviderEvent shown) implements Report {

        Origin origin() {
            return claim.origin();
        }
    }

    /** A succeeded refund that we did not send, in a complete list of a payment's refunds. Lock that payment first. */
    record ListedExternalRefund(Origin origin, ProviderEvent event) implements Report {}
}
