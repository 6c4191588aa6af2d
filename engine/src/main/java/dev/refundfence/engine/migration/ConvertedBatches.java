package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.batch.BatchReports.Total;
import dev.refundfence.engine.batch.BatchReports.WarnedLines;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.LineVerdict;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Rewrites the JSON totals of the batches of schemas 1 and 2. */
record ConvertedBatches(Transactions transactions) {

    private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Schema 1 lacks the last two fields. The counts of repeated lines are left out, because the verdicts have them by warning. */
    record OldTotal(
            String provider,
            int lines,
            Money amount,
            @Nullable Long balanceMinor,
            double seconds,
            @Nullable Integer payments,
            boolean paymentsWereRead) {}

    /** Idempotent. */
    void convertTotals() {
        transactions
                .read(tx -> tx.select(BATCHES.ID, BATCHES.TOTALS)
                        .from(BATCHES)
                        .where(BATCHES.TOTALS.contains("\"seconds\":"))
                        .fetchMap(BATCHES.ID, BATCHES.TOTALS))
                .forEach((id, json) -> transactions.write(tx -> {
                    List<Total> totals = Stream.of(JSON.readValue(json, OldTotal[].class))
                            .map(old -> convert(tx, id, old))
                            .toList();
                    return tx.update(BATCHES)
                            .set(BATCHES.TOTALS, JSON.writeValueAsString(totals))
                            .where(BATCHES.ID.eq(id))
                            .execute();
                }));
    }

    private static Total convert(Tx tx, long batchId, OldTotal old) {
        Condition isPayable = DSL.and(
                BATCH_VERDICTS.BATCH_ID.eq(batchId),
                BATCH_VERDICTS.PROVIDER.eq(old.provider()),
                BATCH_VERDICTS.CURRENCY.eq(old.amount().currency()),
                BATCH_VERDICTS.VERDICT.in(LineVerdict.READY, LineVerdict.NEEDS_CONFIRMATION));
        int payments = old.payments() != null
                ? old.payments()
                : tx.select(DSL.countDistinct(BATCH_VERDICTS.PAYMENT_ID))
                        .from(BATCH_VERDICTS)
                        .where(isPayable)
                        .fetchSingle()
                        .value1();
        List<WarnedLines> warned = tx.select(BATCH_VERDICTS.WARNINGS, DSL.count(), DSL.sum(BATCH_VERDICTS.AMOUNT_MINOR))
                .from(BATCH_VERDICTS)
                .where(isPayable, BATCH_VERDICTS.WARNINGS.ne(""))
                .groupBy(BATCH_VERDICTS.WARNINGS)
                .fetch(lines -> new WarnedLines(
                        Set.of(LowerCaseEnum.parse(LineWarning.class, lines.value1())),
                        lines.value2(),
                        lines.value3().longValueExact()));
        return new Total(
                old.provider(),
                old.lines(),
                old.amount(),
                old.balanceMinor(),
                old.seconds() / Math.max(1, old.lines()),
                payments,
                warned,
                old.paymentsWereRead());
    }
}
