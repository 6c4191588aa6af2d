package dev.refundfence.store.review;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Duration;

/** The result of proposing or approving a resolution. */
public sealed interface ResolutionAnswer {

    /** Applied now. {@code id} is the resolution's id. */
    record Applied(long id, RefundStatus status) implements ResolutionAnswer {}

    /** Applied earlier, by the same request or by another operator. */
    record AlreadyApplied(long id, RefundStatus status) implements ResolutionAnswer {}

    /** Valid, and waiting for a second operator. */
    record AwaitingApproval(long id) implements ResolutionAnswer {}

    /** The refund has changed since the operator saw it, or it has unread evidence. */
    record ReviewChanged(RefundState state, Attempt attempt) implements ResolutionAnswer {}

    /** A send may still be carried out. */
    record TooEarly(Duration retryAfter) implements ResolutionAnswer {}

    /** The provider may have forgotten the key: a send now could be a second refund. */
    record KeyTooOld() implements ResolutionAnswer {}

    /** The provider's refund of that id belongs to another refund or payment. */
    record Ambiguous(String providerRefundId) implements ResolutionAnswer {}

    /** The provider said that other money moved than the proposal books: another currency, or an outside refund of another amount. */
    record OtherMoneyMoved(Money moved) implements ResolutionAnswer {}

    /** The database may have lost a send of this refund, and it has not been looked up since. */
    record LookUpFirst() implements ResolutionAnswer {}

    /** The refund's provider is not configured here, so its contract cannot be checked. */
    record ProviderUnknown(String provider) implements ResolutionAnswer {}

    /** Operators cannot approve their own proposals. */
    record OwnResolution() implements ResolutionAnswer {}

    /** There is no such resolution. */
    record NotFound() implements ResolutionAnswer {}
}
