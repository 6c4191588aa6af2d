package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.types.LineVerdict;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** A row of {@code batch_lines} together with its row of {@code batch_verdicts}. */
record CheckedLine(BatchLinesRecord uploaded, BatchVerdictsRecord checked) {

    /** The first lines that wait for this provider, at most {@code limit}, in the file's order. */
    static List<CheckedLine> readWaiting(Tx tx, long batchId, String provider, int limit) {
        return read(tx, "ix_batch_verdicts_waiting", batchId, BATCH_VERDICTS.WAITING_AT.eq(provider), limit);
    }

    /** At most {@code limit} lines after {@code afterLine}, in the file's order. A null verdict selects all. */
    static List<CheckedLine> readPage(Tx tx, long batchId, @Nullable LineVerdict verdict, int afterLine, int limit) {
        return read(
                tx,
                verdict == null ? "PRIMARY" : "ix_batch_verdicts_verdict",
                batchId,
                BATCH_VERDICTS
                        .LINE
                        .gt(afterLine)
                        .and(verdict == null ? DSL.noCondition() : BATCH_VERDICTS.VERDICT.eq(verdict)),
                limit);
    }

    /** As {@link #readPage}, for the payable lines that have this warning. */
    static List<CheckedLine> readWarned(Tx tx, long batchId, LineWarning warning, int afterLine, int limit) {
        Condition which = DSL.and(
                BATCH_VERDICTS.VERDICT.eq(LineVerdict.NEEDS_CONFIRMATION),
                BATCH_VERDICTS.LINE.gt(afterLine),
                DSL.condition("FIND_IN_SET({0}, {1}) > 0", DSL.val(warning.word()), BATCH_VERDICTS.WARNINGS));
        return read(tx, "ix_batch_verdicts_verdict", batchId, which, limit);
    }

    /** As {@link #readPage}, for the withdrawn lines. A line that was already a refund when it was withdrawn keeps its verdict. */
    static List<CheckedLine> readWithdrawn(Tx tx, long batchId, int afterLine, int limit) {
        Condition hasWithdrawnRefund = BATCH_VERDICTS.REFUND_KEY.in(DSL.select(REFUND_JOBS.OPERATION_KEY)
                .from(BatchRefunds.BY_STATUS)
                .where(REFUND_JOBS.BATCH_ID.eq(batchId), REFUND_JOBS.BATCH_STATUS.eq(BatchRefunds.WITHDRAWN)));
        Condition isWithdrawn = BATCH_VERDICTS.VERDICT.eq(LineVerdict.WITHDRAWN).or(hasWithdrawnRefund);
        return read(tx, "PRIMARY", batchId, BATCH_VERDICTS.LINE.gt(afterLine).and(isWithdrawn), limit);
    }

    /** For each of these keys, the batch's first line that has it in the file. */
    static List<CheckedLine> readFirstByKey(Tx tx, long batchId, List<String> keys) {
        List<Integer> firstLines = tx.select(DSL.min(BATCH_LINES.LINE))
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .where(BATCH_LINES.BATCH_ID.eq(batchId), BATCH_LINES.OPERATION_KEY.in(keys))
                .groupBy(BATCH_LINES.OPERATION_KEY)
                .fetch(Record1::value1);
        return read(tx, "PRIMARY", batchId, BATCH_VERDICTS.LINE.in(firstLines), firstLines.size());
    }

    private static List<CheckedLine> read(Tx tx, String index, long batchId, Condition which, int limit) {
        return tx.select(BATCH_LINES, BATCH_VERDICTS)
                .from(BATCH_VERDICTS.forceIndex(index))
                .straightJoin(BATCH_LINES)
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(BATCH_VERDICTS.BATCH_ID.eq(batchId), which)
                .orderBy(BATCH_VERDICTS.LINE)
                .limit(limit)
                .fetch(Records.mapping(CheckedLine::new));
    }

    /** Takes the line out of its queue. Returns false if another runner has done so. */
    boolean stopWaiting(Tx tx) {
        return tx.update(BATCH_VERDICTS)
                        .setNull(BATCH_VERDICTS.WAITING_AT)
                        .where(is(checked), BATCH_VERDICTS.WAITING_AT.isNotNull())
                        .execute()
                == 1;
    }

    /** The payment may have been registered under another id since the check, such as pi_1 as order-7. */
    void storePaymentId(Tx tx, String storedId) {
        checked.setPaymentId(storedId);
        tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.PAYMENT_ID, storedId)
                .where(is(checked))
                .execute();
    }

    void storeKnown(Tx tx) {
        tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.VERDICT, LineVerdict.KNOWN)
                .where(is(checked))
                .execute();
    }

    void storeRejected(Tx tx, String code, String message) {
        var change = new BatchVerdictsRecord();
        markRejected(change, code, message);
        tx.update(BATCH_VERDICTS).set(change).where(is(checked)).execute();
    }

    /** Rejects the line for a warning that has come up since its check. */
    void storeUnconfirmed(Tx tx, LineWarning warning, String message) {
        Set<LineWarning> warnings = LineWarning.split(checked.getWarnings());
        warnings.add(warning);
        tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.WARNINGS, LineWarning.join(warnings))
                .where(is(checked))
                .execute();
        storeRejected(tx, LineResult.NOT_CONFIRMED, message);
    }

    static Condition is(BatchVerdictsRecord line) {
        return BATCH_VERDICTS.BATCH_ID.eq(line.getBatchId()).and(BATCH_VERDICTS.LINE.eq(line.getLine()));
    }

    /** What the file asks for. Only for a line that is valid and not erased. */
    BatchLine.Request request() {
        return BatchRows.parseJson(uploaded.getRequest(), BatchLine.Request.class);
    }

    LineVerdict verdict() {
        return checked.getVerdict();
    }

    /** Whether the line was rejected because another line has its key. */
    boolean repeatsKey() {
        return LineResult.KEY_REPEATED.equals(checked.getCode());
    }

    /** Null if the line has no valid operation key. */
    @Nullable
    String key() {
        return uploaded.getOperationKey();
    }

    /** The key of the line's refund: its own, or a successor of that. Null if the line has no valid operation key. */
    @Nullable
    String refundKey() {
        return checked.getRefundKey() == null ? key() : checked.getRefundKey();
    }

    static List<String> refundKeys(List<CheckedLine> lines) {
        return lines.stream()
                .flatMap(line -> Stream.ofNullable(line.refundKey()))
                .toList();
    }

    /** The payment that a checked line registers. Call it only if {@code checked} has a captured amount. */
    static Payment paymentToRegister(String caller, BatchVerdictsRecord checked) {
        var captured = new Money(checked.getCapturedMinor(), checked.getCurrency());
        return new Payment(
                new Caller(caller), checked.getPaymentId(), providerPaymentRef(checked), captured, checked.getSeller());
    }

    static Payment.ProviderRef providerPaymentRef(BatchVerdictsRecord checked) {
        return new Payment.ProviderRef(
                checked.getProvider(), checked.getProviderAccount(), checked.getProviderPaymentId());
    }

    /** Marks the verdict as rejected, in memory only. */
    static void markRejected(BatchVerdictsRecord checked, String code, String message) {
        checked.setVerdict(LineVerdict.REJECTED);
        checked.setCode(code);
        checked.setMessage(BatchRows.truncate(message));
    }

    /** The amount to refund. Must not be called for a line that was rejected before its amount was known. */
    Money amount() {
        return new Money(checked.getAmountMinor(), checked.getCurrency());
    }
}
