package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.types.LineVerdict;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** A row of {@code batch_lines} together with its row of {@code batch_verdicts}. */
record CheckedLine(BatchLinesRecord uploaded, BatchVerdictsRecord checked) {

    /** At most {@code limit} lines after {@code afterLine}, in the file's order. A null verdict selects all. */
    static List<CheckedLine> readPage(
            DSLContext sql, long batchId, @Nullable LineVerdict verdict, int afterLine, int limit) {
        return sql.select(BATCH_LINES, BATCH_VERDICTS)
                .from(BATCH_VERDICTS.forceIndex(verdict == null ? "PRIMARY" : "ix_batch_verdicts_verdict"))
                .straightJoin(BATCH_LINES)
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(BATCH_VERDICTS.BATCH_ID.eq(batchId), BATCH_VERDICTS.LINE.gt(afterLine))
                .and(verdict == null ? DSL.noCondition() : BATCH_VERDICTS.VERDICT.eq(verdict))
                .orderBy(BATCH_VERDICTS.LINE)
                .limit(limit)
                .fetch(Records.mapping(CheckedLine::new));
    }

    LineVerdict verdict() {
        return checked.getVerdict();
    }

    /** Null if the line has no valid operation key. */
    @Nullable
    String key() {
        return uploaded.getOperationKey();
    }

    /** The payment that a checked line registers. Call it only if {@code checked} has a captured amount. */
    static Payment paymentToRegister(String caller, BatchVerdictsRecord checked) {
        var captured = new Money(checked.getCapturedMinor(), checked.getCurrency());
        return new Payment(new Caller(caller), checked.getPaymentId(), providerPaymentRef(checked), captured);
    }

    static Payment.ProviderRef providerPaymentRef(BatchVerdictsRecord checked) {
        return new Payment.ProviderRef(
                checked.getProvider(), checked.getProviderAccount(), checked.getProviderPaymentId());
    }

    /** Marks the verdict as refused, in memory only. */
    static void markRefused(BatchVerdictsRecord checked, String code, String message) {
        checked.setVerdict(LineVerdict.REFUSED);
        checked.setCode(code);
        checked.setMessage(BatchRows.truncate(message));
    }

    /** The amount to refund. Must not be called for a line that was refused before its amount was known. */
    Money amount() {
        return new Money(checked.getAmountMinor(), checked.getCurrency());
    }
}
