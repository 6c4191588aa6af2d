package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a refund's {@link Situation} follows from.
 *
 * @param recorded the amount that is recorded as paid, or else the requested amount
 * @param calls our sends and lookups, oldest first
 * @param reports the provider's responses, webhooks and settlement lines, oldest first
 * @param refundable the payment's refundable balance
 * @param paidSinceMinor see {@link DecisionFacts#unexplainedMinorSince}; zero while the refund is open
 * @param replacement null if no refund was made in this one's place
 * @param waitingProposal the ID of the decision that awaits approval, even if it is outdated; null if there is none
 */
public record SituationFacts(
        RefundState state,
        Money requested,
        Money recorded,
        NextAction nextAction,
        @Nullable WaitsFor waitsFor,
        List<RefundFacts.Call> calls,
        List<Observation> reports,
        Set<Mark> marks,
        Money refundable,
        long paidSinceMinor,
        @Nullable Replacement replacement,
        @Nullable Long waitingProposal,
        ReviewState review) {

    /** A further fact that is either true or false of a refund. */
    public enum Mark {
        RECOVERY_MODE,
        SENDS_PAUSED,
        BATCH_CANCELLED,
        /** Its batch lists it as an unpaid line, so it has no inbox item of its own. */
        LISTED_BY_BATCH,
        /** It was cancelled with its batch, or rejected by an operator, and nobody has said that its line is no longer owed. */
        LEFT_UNPAID_BY_BATCH,
        /** Another system made it, and the caller only told us of it. */
        DECLARED,
        HAS_PROVIDER_FIELDS,
        REPLACES_ITEM,
        REJECTED_FOR_CHANGED_BALANCE,
        CLOSED_AS_ALREADY_PAID,
        CLOSED_BY_CHARGEBACK,
        /** The other money covers it only together with a refund that is still open. */
        COVERED_BY_OPEN_REFUND,
        /** The caller may have repeated its request after a restore, which has lost the record of its send. */
        MAY_REPEAT_LOST_REQUEST,
        /** It was open at a restore, and operators have let it continue, perhaps in bulk without asking the provider. */
        RELEASED_AFTER_DATA_LOSS,
        /** See {@link DecisionFacts#mayBePaidByUnseenMoney}. */
        MAY_BE_PAID_BY_UNSEEN_MONEY
    }

    /**
     * The refunds that were made in this one's place. Each has taken over its amount for good: if it fails, it enters the inbox itself.
     *
     * @param operationKey the key of the newest
     * @param paid null unless they, or their own replacements, have all succeeded, and nothing contradicts their payouts
     * @param requestedMinor the sum of their amounts
     * @param paidOrReservedMinor what they and their own replacements have paid, or are about to
     */
    public record Replacement(
            String operationKey, @Nullable Money paid, long requestedMinor, long paidOrReservedMinor) {}

    boolean has(Mark mark) {
        return marks.contains(mark);
    }

    boolean isInReview() {
        return state == RefundState.MANUAL_REVIEW;
    }

    @Nullable
    ReviewReason reviewReason() {
        return waitsFor instanceof WaitsFor.Review(ReviewReason reason) ? reason : null;
    }

    @Nullable
    StopReason stopReason() {
        return waitsFor instanceof WaitsFor.Stopped(StopReason reason) ? reason : null;
    }

    @Nullable
    HoldReason hold() {
        return waitsFor instanceof WaitsFor.Held(HoldReason reason) ? reason : null;
    }

    boolean hasEndedUnpaid() {
        return state == RefundState.FAILED || state == RefundState.RETURNED;
    }

    boolean needsFollowUp() {
        return waitsFor != null && WaitsFor.followUps().contains(waitsFor);
    }

    /** The {@link #replacement}, unless this refund is still in the inbox, for example because the new one is smaller. */
    @Nullable
    Replacement effectiveReplacement() {
        return needsFollowUp() ? null : replacement;
    }

    /** The {@link #replacement}, if it has left a part of this refund in the inbox. */
    @Nullable
    Replacement partialReplacement() {
        return needsFollowUp() && replacement != null && replacement.requestedMinor() < requested.minor()
                ? replacement
                : null;
    }

    /** Whether the manual payout or the other money that closed the refund has failed or was dismissed, and no report says otherwise. */
    boolean hasLostItsCover() {
        return state == RefundState.PAID_ANOTHER_WAY
                && openCases().equals(List.of(CaseReason.NOT_PAID_AFTER_ALL))
                && review.outflows().stream()
                        .map(PaymentBooks.OutflowEntry::outflow)
                        .noneMatch(own -> own.lowersBalance() || own.isReversedButContradicted())
                && otherMoney()
                        .allMatch(
                                other -> other.isConfirmed() && !other.status().hasContradictingHint());
    }

    boolean waitsForFunds() {
        return WaitsFor.isQueuedForFunds(waitsFor)
                || reviewReason() == ReviewReason.INSUFFICIENT_BALANCE
                || reviewReason() == ReviewReason.SELLER_BALANCE_LOW;
    }

    List<CaseReason> openCases() {
        return review.cases().stream()
                .filter(stored -> !stored.accepted())
                .map(ReviewState.StoredCase::reason)
                .distinct()
                .sorted()
                .toList();
    }

    /** The refund's own outflows of this kind, even unverified ones, that have not failed or been dismissed. */
    Stream<Outflow> own(OutflowKind kind) {
        return review.outflows().stream()
                .map(PaymentBooks.OutflowEntry::outflow)
                .filter(own -> own.kind() == kind && own.lowersBalance());
    }

    boolean hasOwn(OutflowKind kind) {
        return own(kind).findAny().isPresent();
    }

    boolean hasUnconfirmedTransfer() {
        return own(OutflowKind.TRANSFER).anyMatch(transfer -> !transfer.isConfirmed());
    }

    /** The provider's refunds that it or two operators have confirmed as paid or pending, and that no later report contradicts. */
    Stream<Outflow> confirmedPayouts() {
        return own(OutflowKind.REFUND)
                .filter(own -> own.isConfirmed() && !own.status().hasContradictingHint());
    }

    boolean hasCompletedPayout() {
        return confirmedPayouts().anyMatch(own -> !isPending(own));
    }

    /** Operators may have confirmed a payout of an open refund that only a webhook has reported, and as pending. */
    boolean isPending(Outflow payout) {
        if (payout.status().proven() != null || state.isClosed()) {
            return payout.isPending();
        }
        return reports.reversed().stream()
                .map(Observation::outcome)
                .filter(outcome ->
                        outcome instanceof ProviderOutcome.Pending || outcome instanceof ProviderOutcome.Succeeded)
                .findFirst()
                .filter(ProviderOutcome.Pending.class::isInstance)
                .isPresent();
    }

    Money paidOrRequested() {
        return Stream.concat(confirmedPayouts(), own(OutflowKind.TRANSFER))
                .flatMap(own -> Stream.ofNullable(own.amount()))
                .findFirst()
                .orElse(recorded);
    }

    /** The payment's other refunds, chargebacks and manual payouts that were reported, and are not confirmed yet. */
    Stream<Outflow> unconfirmedOtherMoney() {
        return otherMoney().filter(other -> !other.isConfirmed());
    }

    Stream<Outflow> otherMoney() {
        return review.external().outflows().stream().map(PaymentBooks.OutflowEntry::outflow);
    }

    /** The provider's newest answer, if it says "pending". Unverified webhooks may arrive late, and failed calls say nothing new. */
    Optional<ProviderOutcome.Pending> pendingAnswer() {
        return reports.reversed().stream()
                .filter(Observation::isProof)
                .map(Observation::outcome)
                .filter(outcome ->
                        !(outcome instanceof ProviderOutcome.Unknown || outcome instanceof ProviderOutcome.NotSent))
                .findFirst()
                .filter(ProviderOutcome.Pending.class::isInstance)
                .map(ProviderOutcome.Pending.class::cast);
    }
}
