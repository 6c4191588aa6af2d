package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.refund.Cause;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.NotFound;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.Observation;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies evidence to a refund in the transaction that stores it. Evidence never moves money: it makes the refund due
 * for a claim, and stays unread until that claim's write has evaluated it.
 */
public final class EvidenceRule {
    /** The outcomes by which a provider says that it has paid or is paying, as ordered or not. */
    public static final Set<String> PAYOUTS = Set.of(
            new Succeeded("").word(),
            new ProviderOutcome.Pending("", "").word(),
            new ProviderOutcome.Mismatch("").word());

    private static final Logger LOG = LoggerFactory.getLogger(EvidenceRule.class);

    private EvidenceRule() {}

    /**
     * Applies an observation that this transaction has stored or matched.
     *
     * @return whether the refund is due earlier now, so that its workflow must be woken
     */
    public static boolean arrived(LockedRefund refund, Observation observation) {
        if (isPaidAnotherWay(refund) && PAYOUTS.contains(observation.outcome().word())) {
            // Even a hint raises the alert: the sooner a person knows, the likelier the transfer can be recalled.
            Transactions.afterCommit(
                    refund.sql,
                    () -> LOG.error(
                            "paid_both_ways: job {} was paid another way, and its provider now reports a payout",
                            refund.row.getId()));
        }
        if (!matters(refund, observation)) {
            return false;
        }
        markUnread(refund, observation);
        if (refund.holder() != null) {
            // The holder's write will evaluate it.
            return false;
        }
        Instant before = refund.row.getNextRunAt();
        makeDue(refund);
        if (refund.state() == RefundState.MANUAL_REVIEW) {
            String why = "evidence came that bears on the outcome";
            refund.row.setPendingReason(why);
            Transitions.apply(refund, Cause.REOPENED, Transitions.SYSTEM_ACTOR, "reconcile: " + why);
        } else {
            refund.update();
        }
        return !refund.row.getNextRunAt().equals(before);
    }

    /**
     * Marks all evidence as read, except those of {@code left} that still matter. Call it after the row has its new
     * state.
     */
    static void leaveUnread(LockedRefund refund, Collection<Observation> left) {
        Set<Observation> unread = refund.history().unread().keySet();
        List<Observation> kept = left.stream()
                .filter(observation -> matters(refund, observation))
                .toList();
        List<Long> read = unread.stream()
                .filter(observation -> !kept.contains(observation))
                .map(Observation::id)
                .toList();
        if (!read.isEmpty()) {
            refund.sql
                    .deleteFrom(UNREAD_EVIDENCE)
                    .where(UNREAD_EVIDENCE.JOB_ID.eq(refund.row.getId()))
                    .and(UNREAD_EVIDENCE.OBSERVATION_ID.in(read))
                    .execute();
            unread.retainAll(kept);
        }
        kept.forEach(observation -> markUnread(refund, observation));
        if (!kept.isEmpty() && refund.holder() == null) {
            makeDue(refund);
        }
    }

    /** Whether unread evidence proves how an open refund ended, so that its claim needs no call. */
    public static boolean hasUnreadProof(LockedRefund refund) {
        return !refund.state().isClosed()
                && refund.history().unread().keySet().stream()
                        .filter(Observation::verified)
                        .map(Observation::outcome)
                        .anyMatch(outcome -> outcome instanceof Succeeded || outcome instanceof Failed);
    }

    private static void makeDue(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        Instant due = hasUnreadProof(refund)
                ? refund.now()
                : refund.now().plus(DatabaseClock.between(refund.now(), row.getNotBefore()));
        if (row.getNextRunAt() == null || due.isBefore(row.getNextRunAt())) {
            row.setNextRunAt(due);
        }
        row.setNextAction(NextAction.RECONCILE.word());
        // A hold stops only sends. The claim after the look-up sets it again.
        row.setHold(null);
    }

    /** Whether the observation can affect the outcome of an open refund, or contradicts a closed one. */
    private static boolean matters(LockedRefund refund, Observation observation) {
        ProviderOutcome outcome = observation.outcome();
        boolean changed = outcome.equals(ProviderEvent.CHANGED);
        boolean booked = Objects.equals(outcome.namedRefundId(), refund.row.getProviderRefundId());
        return switch (refund.state()) {
            case READY, RUNNING, MANUAL_REVIEW ->
                changed
                        || !observation.verified()
                        || !(outcome instanceof Unknown || outcome instanceof NotFound || outcome instanceof NotSent);
            // The booked refund was returned, or a second one was paid.
            case SUCCEEDED -> changed || (booked ? outcome instanceof Failed : outcome instanceof Succeeded);
            case FAILED -> outcome instanceof Succeeded || (changed && isPaidAnotherWay(refund));
            case RETURNED, CANCELLED -> false;
        };
    }

    private static boolean isPaidAnotherWay(LockedRefund refund) {
        return Cause.PAID_ANOTHER_WAY.word().equals(refund.row.getFailureCode());
    }

    private static void markUnread(LockedRefund refund, Observation observation) {
        if (refund.history().unread().putIfAbsent(observation, refund.now()) == null) {
            refund.sql
                    .insertInto(UNREAD_EVIDENCE)
                    .set(UNREAD_EVIDENCE.JOB_ID, refund.row.getId())
                    .set(UNREAD_EVIDENCE.OBSERVATION_ID, observation.id())
                    .set(UNREAD_EVIDENCE.SINCE, refund.now())
                    .execute();
        }
    }
}
