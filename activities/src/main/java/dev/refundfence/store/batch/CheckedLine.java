package dev.refundfence.store.batch;

import static dev.refundfence.schema.Tables.BATCH_LINES;
import static dev.refundfence.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Money;
import dev.refundfence.schema.tables.records.BatchLinesRecord;
import dev.refundfence.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.store.database.PlainSql;
import java.util.List;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** A line with its verdict. */
record CheckedLine(BatchLinesRecord uploaded, BatchVerdictsRecord checked) {
    private static final String PAGE = "SELECT STRAIGHT_JOIN " + PlainSql.columns(BATCH_LINES) + ", "
            + PlainSql.columns(BATCH_VERDICTS) + " FROM batch_verdicts FORCE INDEX (%s) JOIN batch_lines"
            + " ON batch_lines.batch_id = batch_verdicts.batch_id AND batch_lines.line = batch_verdicts.line"
            + " WHERE batch_verdicts.batch_id = ? AND batch_verdicts.line > ?%s ORDER BY batch_verdicts.line LIMIT ?";

    /** At most {@code limit} lines after that one, in the file's order. {@code verdict}: null for all. */
    static List<CheckedLine> page(DSLContext sql, long batchId, @Nullable Verdict verdict, int afterLine, int limit) {
        String text = verdict == null
                ? PAGE.formatted("PRIMARY", "")
                : PAGE.formatted("ix_batch_verdicts_verdict", " AND verdict = '" + verdict.word() + "'");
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

    Verdict verdict() {
        return Verdict.of(checked);
    }

    /** Null for a faulty line without a valid key. */
    @Nullable
    String key() {
        return uploaded.getOperationKey();
    }

    /** Only for a line whose amount the check has resolved. */
    Money amount() {
        return new Money(checked.getAmountMinor(), checked.getCurrency());
    }
}
