package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.LineVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;

/**
 * Finds skipped lines that are owed again. For example, a line is skipped because its payment was refunded in the dashboard, and that refund
 * fails a week later. We hear of that only if the payment is registered.
 */
final class LinesOwedAgain {

    // Far longer than the time between two counts of the unpaid lines.
    private static final Duration RECENT = Duration.ofHours(6);

    private LinesOwedAgain() {}

    /** The ids of the started batches that have skipped a payment whose external money has recently come back. */
    static List<Long> findBatches(Tx tx) {
        return tx.selectDistinct(BATCHES.ID)
                .from(OUTFLOWS.forceIndex("ix_outflows_reversed"))
                .straightJoin(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_payment"))
                .on(BATCH_VERDICTS.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID), BATCHES.CALLER.eq(OUTFLOWS.CALLER))
                .where(OUTFLOWS.REVERSED_AT.gt(DatabaseClock.nowPlus(RECENT.negated())), OUTFLOWS.JOB_ID.isNull())
                .and(BATCH_VERDICTS.VERDICT.eq(LineVerdict.ALREADY_REFUNDED))
                .and(BATCHES.STARTED_AT.isNotNull())
                .fetch(BATCHES.ID);
    }

    /** By payment id, when external money last came back since the upload. Only for skipped lines whose payment has a balance again. */
    static Map<String, Instant> read(Tx tx, BatchesRecord batch, List<CheckedLine> lines) {
        return read(
                tx,
                batch,
                lines,
                OUTFLOWS.JOB_ID
                        .isNull()
                        .and(PAYMENTS.REFUNDED_MINOR
                                .plus(PAYMENTS.EXTERNAL_MINOR)
                                .lt(PAYMENTS.CAPTURED_MINOR)));
    }

    /** How many of the batch's skipped lines are among {@link #readPaymentsWithReturns}. */
    static int countLinesWithReturns(Tx tx, BatchesRecord batch) {
        return tx.fetchCount(
                BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"),
                BATCH_VERDICTS.BATCH_ID.eq(batch.getId()),
                BATCH_VERDICTS.VERDICT.eq(LineVerdict.ALREADY_REFUNDED),
                DSL.exists(DSL.selectOne()
                        .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                        .where(OUTFLOWS.CALLER.eq(batch.getCaller()), OUTFLOWS.PAYMENT_ID.eq(BATCH_VERDICTS.PAYMENT_ID))
                        .and(OUTFLOWS.REVERSED_AT.gt(batch.getCreatedAt()))));
    }

    /**
     * The payments of skipped lines for which any money has come back since the upload. Unlike {@link #read}, this includes our own refunds,
     * which have their own inbox items, and payments that were refunded anew.
     */
    static Set<String> readPaymentsWithReturns(Tx tx, BatchesRecord batch, List<CheckedLine> lines) {
        return read(tx, batch, lines, DSL.noCondition()).keySet();
    }

    private static Map<String, Instant> read(
            Tx tx, BatchesRecord batch, List<CheckedLine> lines, Condition whichMoney) {
        List<String> paymentIds = lines.stream()
                .filter(line -> line.verdict() == LineVerdict.ALREADY_REFUNDED)
                .map(line -> line.checked().getPaymentId())
                .toList();
        if (paymentIds.isEmpty()) {
            return Map.of();
        }
        Field<Instant> last = DSL.max(OUTFLOWS.REVERSED_AT);
        return tx.select(OUTFLOWS.PAYMENT_ID, last)
                .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .straightJoin(PAYMENTS)
                .on(PAYMENTS.CALLER.eq(OUTFLOWS.CALLER), PAYMENTS.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID))
                .where(OUTFLOWS.CALLER.eq(batch.getCaller()), OUTFLOWS.PAYMENT_ID.in(paymentIds))
                .and(whichMoney)
                .and(OUTFLOWS.REVERSED_AT.gt(batch.getCreatedAt()))
                .groupBy(OUTFLOWS.PAYMENT_ID)
                .fetchMap(OUTFLOWS.PAYMENT_ID, last);
    }
}
