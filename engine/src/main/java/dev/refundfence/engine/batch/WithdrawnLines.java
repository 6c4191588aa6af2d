package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Prevents the amount of a cancelled (withdrawn) line from being paid under another key. For example, an order's line is cancelled, and a
 * corrected export lists each of its tickets separately. Or a payment of 100.00 has the lines 30.00 and "all". If the first is cancelled,
 * "all" must not grow from 70.00 to 100.00.
 *
 * <p>An unpaid line that was marked as handled is treated likewise, because its customer may have taken a voucher too. But its key is
 * still free, so it causes only a warning, also for a line with that same key.
 */
final class WithdrawnLines {

    static final String MESSAGE =
            "payment_id: another line for this payment was cancelled, and this line may include the cancelled amount;"
                    + " if money is still owed, refund it separately";

    /**
     * A withdrawn or handled line.
     *
     * @param paymentId the caller's or the provider's id of its payment
     * @param key the line's key or a successor of it
     * @param separateKeys likewise the keys of the payment's other lines in the same file, such as an order's other tickets. Empty if the
     *     file only repeats a line that an earlier file has withdrawn
     */
    record Line(long batchId, String paymentId, String key, Set<String> separateKeys, boolean isWithdrawn) {

        boolean mayBeIncludedIn(BatchLine.Request other) {
            return isWithdrawn
                    && (other.amountMinor() == null
                            || OperationKeyGenerator.haveSameOccasionAndItem(
                                    other.key().value(), key));
        }
    }

    private WithdrawnLines() {}

    /**
     * How many keys of a payment were withdrawn or handled in other batches, and may be the same refund as the line with this key. The line gets
     * {@link LineWarning#LINE_WITHDRAWN} if there are any.
     */
    static int countPossibleRepeats(List<Line> ofPayment, long batchId, String key) {
        Set<String> separate = ofPayment.stream()
                .filter(line -> !line.key().equals(key) && line.separateKeys().contains(key))
                .map(Line::key)
                .collect(Collectors.toSet());
        return Math.toIntExact(ofPayment.stream()
                .filter(line -> line.batchId() != batchId && !separate.contains(line.key()))
                .map(Line::key)
                .distinct()
                .count());
    }

    /**
     * @param wasPayable whether the check got as far as the line's payment, which it does not for a withdrawn key
     * @param handledAt null unless an operator has marked the line as handled
     */
    private record Listed(
            long batchId,
            String paymentId,
            String key,
            boolean wasPayable,
            @Nullable Instant handledAt) {

        /** A refund that has failed since the mark is owed again. */
        boolean isHandled(SuccessorKeys.Latest latest) {
            Refund last = latest.lastRefund();
            return handledAt != null
                    && latest.refund() == null
                    && (last == null || !Objects.requireNonNull(last.closedAt()).isAfter(handledAt));
        }
    }

    /** The withdrawn and handled lines of these payments, in all of the caller's batches. Each id may be the caller's or the provider's. */
    static List<Line> read(Tx tx, String caller, Collection<String> paymentIds) {
        Set<Listed> listed = new HashSet<>(
                readListed(tx, caller, "ix_batch_verdicts_payment", BATCH_VERDICTS.PAYMENT_ID, paymentIds));
        listed.addAll(readListed(
                tx, caller, "ix_batch_verdicts_provider_payment", BATCH_VERDICTS.PROVIDER_PAYMENT_ID, paymentIds));
        Map<String, SuccessorKeys.Latest> byKey = SuccessorKeys.findLatest(
                tx, caller, listed.stream().map(Listed::key).collect(Collectors.toSet()));
        Function<Listed, SuccessorKeys.Latest> latest = line -> Objects.requireNonNull(byKey.get(line.key()));
        Map<List<Object>, Set<String>> keysByFileAndPayment = listed.stream()
                .collect(Collectors.groupingBy(
                        line -> List.of(line.batchId(), line.paymentId()),
                        Collectors.mapping(line -> latest.apply(line).key(), Collectors.toSet())));
        Map<String, Long> firstBatchByKey = listed.stream()
                .collect(Collectors.toMap(line -> latest.apply(line).key(), Listed::batchId, Math::min));
        return listed.stream()
                .filter(line -> latest.apply(line).isWithdrawn() || line.isHandled(latest.apply(line)))
                .map(line -> {
                    String key = latest.apply(line).key();
                    boolean isOriginal = line.wasPayable() || Objects.equals(firstBatchByKey.get(key), line.batchId());
                    Set<String> keysInFile =
                            Objects.requireNonNull(keysByFileAndPayment.get(List.of(line.batchId(), line.paymentId())));
                    return new Line(
                            line.batchId(),
                            line.paymentId(),
                            key,
                            isOriginal ? keysInFile : Set.of(),
                            latest.apply(line).isWithdrawn());
                })
                .toList();
    }

    private static List<Listed> readListed(
            Tx tx, String caller, String index, Field<String> idColumn, Collection<String> ids) {
        return tx.selectDistinct(
                        BATCH_VERDICTS.BATCH_ID,
                        idColumn,
                        BATCH_VERDICTS.REFUND_KEY,
                        DSL.field(BATCH_VERDICTS.PROVIDER.isNotNull()),
                        BATCH_VERDICTS.HANDLED_AT)
                .from(BATCH_VERDICTS.forceIndex(index))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID))
                .where(idColumn.in(ids), BATCHES.CALLER.eq(caller))
                .fetch(Records.mapping(Listed::new));
    }
}
