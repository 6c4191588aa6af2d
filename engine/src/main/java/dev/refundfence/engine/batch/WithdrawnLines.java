package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Tx;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Records;

/**
 * Prevents the amount of a cancelled (withdrawn) line from being paid under another key. For example, an order's line is cancelled, and a
 * corrected export lists each of its tickets separately. Or a payment of 100.00 has the lines 30.00 and "all". If the first is cancelled,
 * "all" must not grow from 70.00 to 100.00.
 */
final class WithdrawnLines {

    static final String MESSAGE =
            "payment_id: another line for this payment was cancelled, and this line may include the cancelled amount;"
                    + " if money is still owed, refund it separately";

    /** {@code key}: the line's key or a successor of it. */
    record Line(long batchId, String paymentId, String key) {

        boolean mayBeIncludedIn(BatchLine.Request other) {
            return other.amountMinor() == null
                    || OperationKeyGenerator.haveSameOccasionAndItem(other.key().value(), key);
        }
    }

    private WithdrawnLines() {}

    /** The withdrawn lines of these payments, in all of the caller's batches. */
    static List<Line> read(Tx tx, String caller, Collection<String> paymentIds) {
        List<Line> lines = tx.selectDistinct(
                        BATCH_VERDICTS.BATCH_ID, BATCH_VERDICTS.PAYMENT_ID, BATCH_VERDICTS.REFUND_KEY)
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_payment"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID))
                .where(BATCH_VERDICTS.PAYMENT_ID.in(paymentIds), BATCHES.CALLER.eq(caller))
                .fetch(Records.mapping(Line::new));
        Map<String, SuccessorKeys.Latest> byKey = SuccessorKeys.findLatest(
                tx, caller, lines.stream().map(Line::key).collect(Collectors.toSet()));
        return lines.stream()
                .<Line>mapMulti((line, withdrawn) -> {
                    SuccessorKeys.Latest latest = Objects.requireNonNull(byKey.get(line.key()));
                    if (latest.isWithdrawn()) {
                        withdrawn.accept(new Line(line.batchId(), line.paymentId(), latest.key()));
                    }
                })
                .toList();
    }
}
