package dev.refundfence.engine.report;

import dev.refundfence.core.Caller;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects refunds. A null component selects all, and so does an empty set.
 *
 * @param text an operation key, a payment's id (ours or the provider's), a provider key, a provider's refund id, a bank
 *     reference, a value of a searchable field of metadata, a requested or paid amount in major units, or the number that a key or a payment's id ends in, such as 20377
 *     for {@code order-20377}. Its case is ignored
 * @param currency the requested currency
 * @param from the period's start, inclusive. The period applies to the time of the request, or to the time of a {@linkplain Movements movement}
 * @param until the period's end, exclusive
 * @param ids what must match exactly
 */
public record RefundFilter(
        @Nullable String text,
        Set<RefundState> states,
        @Nullable String provider,
        @Nullable String caller,
        @Nullable String currency,

        @Nullable Instant from,
        @Nullable Instant until,
        Ids ids) {

    /**
     * A refund's ids; a null one does not filter. {@code paymentId} is unique only within a caller, so the filter must name the caller too.
     */
    public record Ids(
            @Nullable String paymentId,
            @Nullable String providerRefundId,
            @Nullable String bankReference,
            @Nullable Long batchId) {
        public static final Ids ANY = new Ids(null, null, null, null);
    }

    public static RefundFilter ofPeriod(@Nullable Instant from, @Nullable Instant until) {
        return new RefundFilter(null, Set.of(), null, null, null, from, until, Ids.ANY);
    }

    /** Selects all refunds of one payment. */
    public static RefundFilter ofPayment(Caller caller, String paymentId) {
        return new RefundFilter(
                null, Set.of(), null, caller.value(), null, null, null, new Ids(paymentId, null, null, null));
    }
}
