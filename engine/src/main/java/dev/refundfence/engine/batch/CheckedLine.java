package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.PlainSql;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import java.util.List;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** A row of {@code batch_lines} together with its row of {@code batch_verdicts}. */
record CheckedLine(BatchLinesRecord uploaded, BatchVerdictsRecord checked) {
    private static final String PAGE_SQL = "SELECT STRAIGHT_JOIN " + PlainSql.columns(BATCH_LINES) + ", "
            + PlainSql.columns(BATCH_VERDICTS) + " FROM batch_verdicts FORCE INDEX (%s) JOIN batch_lines"
            + " ON batch_lines.batch_id = batch_verdicts.batch_id AND batch_lines.line = batch_verdicts.line"
            + " WHERE batch_verdicts.batch_id = ? AND batch_verdicts.line > ?%s ORDER BY batch_verdicts.line LIMIT ?";

    /** At most {@code limit} lines after {@code afterLine}, in the file's order. A null verdict selects all. */
    static List<CheckedLine> readPage(
            DSLContext sql, long batchId, @Nullable LineVerdict verdict, int afterLine, int limit) {
        String text = verdict == null
                ? PAGE_SQL.formatted("PRIMARY", "")
                : PAGE_SQL.formatted("ix_batch_verdicts_verdict", " AND verdict = '" + verdict.word() + "'");
        return PlainSql.list(
                sql,
                text,
                row -> new CheckedLine(
                        PlainSql.fill(new BatchLinesRecord(), row, 0),
                        PlainSql.fill(new BatchVerdictsRecord(), row, BATCH_LINES.fields().length)),
                batchId,
                afterLine,
                limit);
    }

    LineVerdict verdict() {
        return LineVerdict.of(checked);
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
        checked.setVerdict(LineVerdict.REFUSED.word());
        checked.setCode(code);
        checked.setMessage(BatchRows.truncate(message));
    }

    /** The amount to refund. Must not be called for a line that was refused before its amount was known. */
    Money amount() {
        return new Money(checked.getAmountMinor(), checked.getCurrency());
    }
}
