package dev.refundfence.store.batch;

import static dev.refundfence.schema.Tables.BATCH_LINES;
import static dev.refundfence.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Money;
import dev.refundfence.core.Scope;
import dev.refundfence.schema.tables.records.BatchLinesRecord;
import dev.refundfence.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.payment.Payment;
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

    /** The payment that a verdict with a captured amount registers, or lets grow. */
    static Payment payment(String scope, BatchVerdictsRecord checked) {
        var captured = new Money(checked.getCapturedMinor(), checked.getCurrency());
        return new Payment(new Scope(scope), checked.getPaymentId(), at(checked), captured);
    }

    static Payment.At at(BatchVerdictsRecord checked) {
        return new Payment.At(checked.getProvider(), checked.getProviderAccount(), checked.getProviderPaymentId());
    }

    /** Sets the verdict, without writing it. */
    static void refuse(BatchVerdictsRecord checked, String code, String message) {
        checked.setVerdict(Verdict.REFUSED.word());
        checked.setCode(code);
        checked.setMessage(BatchRows.bounded(message));
    }

    /** Only for a line whose amount the check has resolved. */
    Money amount() {
        return new Money(checked.getAmountMinor(), checked.getCurrency());
    }
}
