package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.UnpaidItems;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.refund.RefundState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the key for retrying a line whose original key is used up. For example, if {@code ticket-7} fails, the retry uses
 * {@code ticket-7:again}. The successor depends only on the original key, so every file that contains the line derives the same successor,
 * and it is paid only once.
 */
final class SuccessorKeys {

    private SuccessorKeys() {}

    /**
     * The first of a key and its successors that is not used up.
     *
     * @param refund the refund under {@code key}; null if there is none
     * @param isWithdrawn whether {@code key} was cancelled on its own, before or after its request
     * @param usedUp the refunds under the keys before it, the oldest first
     */
    record Latest(String key, @Nullable Refund refund, boolean isWithdrawn, List<Refund> usedUp) {

        /** The refund under {@code key}, or else the last one before it; null if there is neither. */
        @Nullable
        Refund lastRefund() {
            return refund != null || usedUp.isEmpty() ? refund : usedUp.getLast();
        }

        private Latest after(Refund predecessor) {
            return new Latest(
                    key,
                    refund,
                    isWithdrawn,
                    Stream.concat(Stream.of(predecessor), usedUp.stream()).toList());
        }
    }

    static String after(String key) {
        return UnpaidItems.successorOf(key);
    }

    /** Whether the refund has failed, has come back, was rejected or was cancelled with its batch. A withdrawn one has no successor. */
    static boolean hasEndedUnpaid(Refund refund) {
        return switch (refund.state()) {
            case FAILED, RETURNED -> true;
            case CANCELLED -> !isWithdrawn(refund);
            case READY, RUNNING, MANUAL_REVIEW, SUCCEEDED, PAID_ANOTHER_WAY -> false;
        };
    }

    private static boolean isWithdrawn(Refund refund) {
        return refund.state() == RefundState.CANCELLED && refund.failureCode() == null;
    }

    /** Has an entry for each of {@code keys}. A key is used up if its refund has ended unpaid. */
    static Map<String, Latest> findLatest(Tx tx, String caller, Collection<String> keys) {
        return findLatest(tx, caller, keys, (key, refund) -> hasEndedUnpaid(refund));
    }

    /** {@code isUsedUp} gets one of {@code keys}, and the refund under that key or under one of its successors. */
    static Map<String, Latest> findLatest(
            Tx tx, String caller, Collection<String> keys, BiPredicate<String, Refund> isUsedUp) {
        if (keys.isEmpty()) {
            return new HashMap<>();
        }
        // Keys first: a request that is stored between the two queries must not look like a tombstone.
        Set<String> taken = tx.select(OPERATION_KEYS.OPERATION_KEY)
                .from(OPERATION_KEYS)
                .where(OPERATION_KEYS.CALLER.eq(caller), OPERATION_KEYS.OPERATION_KEY.in(keys))
                .fetchSet(OPERATION_KEYS.OPERATION_KEY);
        Map<String, Refund> refunds = Jobs.findAll(tx, caller, List.copyOf(keys));
        Map<String, Latest> latest = new HashMap<>();
        Map<String, String> keyBySuccessor = new HashMap<>();
        for (String key : keys) {
            Refund refund = refunds.get(key);
            if (refund != null && isUsedUp.test(key, refund)) {
                keyBySuccessor.put(after(key), key);
            } else {
                boolean isWithdrawn = refund == null ? taken.contains(key) : isWithdrawn(refund);
                latest.put(key, new Latest(key, refund, isWithdrawn, List.of()));
            }
        }
        findLatest(
                        tx,
                        caller,
                        keyBySuccessor.keySet(),
                        (successor, refund) -> isUsedUp.test(keyBySuccessor.get(successor), refund))
                .forEach((successor, found) -> {
                    String key = Objects.requireNonNull(keyBySuccessor.get(successor));
                    latest.put(key, found.after(Objects.requireNonNull(refunds.get(key))));
                });
        return latest;
    }
}
