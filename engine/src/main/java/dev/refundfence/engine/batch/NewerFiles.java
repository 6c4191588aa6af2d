package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;

/**
 * If several files contain the same key, the most recently started file takes precedence. For example, an incorrect file says 45.00 and is
 * paused. The corrected file says 4.50 and is started. The incorrect file then no longer pays that line.
 *
 * @param paymentsByKey for each key of some lines that a newer file lists, the provider's ids of its payments there; "" for an unknown one
 * @param isCheckedAgain whether a newer file was made by checking the batch again, and so has its lines without a valid key
 */
record NewerFiles(Map<String, List<String>> paymentsByKey, boolean isCheckedAgain) {

    static final NewerFiles NONE = new NewerFiles(Map.of(), false);

    static NewerFiles read(Tx tx, BatchesRecord batch, List<CheckedLine> lines) {
        Condition isNewer = BATCHES.CALLER
                .eq(batch.getCaller())
                .and(BATCHES.STARTED_AT.gt(Objects.requireNonNullElse(batch.getStartedAt(), batch.getCreatedAt())));
        Field<String> payment = DSL.coalesce(BATCH_VERDICTS.PROVIDER_PAYMENT_ID, DSL.inline(""));
        Map<String, List<String>> paymentsByKey = tx.selectDistinct(BATCH_LINES.OPERATION_KEY, payment)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_LINES.BATCH_ID))
                .straightJoin(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .on(BATCH_VERDICTS.BATCH_ID.eq(BATCH_LINES.BATCH_ID), BATCH_VERDICTS.LINE.eq(BATCH_LINES.LINE))
                .where(isNewer)
                .and(BATCH_LINES.OPERATION_KEY.in(lines.stream()
                        .flatMap(line -> Stream.ofNullable(line.key()))
                        .toList()))
                .fetchGroups(BATCH_LINES.OPERATION_KEY, payment);
        boolean isCheckedAgain = lines.stream().anyMatch(line -> line.key() == null)
                && tx.fetchExists(BATCHES, isNewer, Rechecks.isRecheckOf(batch));
        return new NewerFiles(paymentsByKey, isCheckedAgain);
    }

    boolean listKeyOf(CheckedLine line) {
        return paymentsByKey.containsKey(line.key());
    }

    /**
     * Whether the line can leave the inbox. It stays if the newer file uses its key for another payment. It also stays if its batch was about
     * to pay it, because whoever cancels the newer file may still expect that.
     */
    boolean replace(CheckedLine line) {
        if (line.key() == null) {
            return isCheckedAgain;
        }
        String own = line.checked().getProviderPaymentId();
        return !LineResult.IN_NEWER_FILE.equals(line.checked().getCode())
                && paymentsByKey.getOrDefault(line.key(), List.of()).stream()
                        .anyMatch(payment -> own == null || payment.isEmpty() || payment.equals(own));
    }
}
