package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;

import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;

/**
 * Of all files that list a key, the one that was started last is responsible for it. For example, a wrong file says 45.00 and is paused, and
 * the corrected file says 4.50 and is started. The wrong file then neither pays that line nor shows it in the inbox.
 *
 * @param keys those of some lines of a batch that a newer file lists
 * @param isCheckedAgain whether a newer file was made by checking the batch again, and so has its lines without a valid key
 */
record NewerFiles(Set<String> keys, boolean isCheckedAgain) {

    static final NewerFiles NONE = new NewerFiles(Set.of(), false);

    static NewerFiles read(DSLContext sql, BatchesRecord batch, List<CheckedLine> lines) {
        Condition isNewer = BATCHES.CALLER
                .eq(batch.getCaller())
                .and(BATCHES.STARTED_AT.gt(Objects.requireNonNullElse(batch.getStartedAt(), batch.getCreatedAt())));
        Set<String> keys = sql.selectDistinct(BATCH_LINES.OPERATION_KEY)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_LINES.BATCH_ID))
                .where(isNewer)
                .and(BATCH_LINES.OPERATION_KEY.in(lines.stream()
                        .flatMap(line -> Stream.ofNullable(line.key()))
                        .toList()))
                .fetchSet(BATCH_LINES.OPERATION_KEY);
        boolean isCheckedAgain = lines.stream().anyMatch(line -> line.key() == null)
                && sql.fetchExists(BATCHES, isNewer, Rechecks.isRecheckOf(batch));
        return new NewerFiles(keys, isCheckedAgain);
    }

    boolean list(CheckedLine line) {
        return line.key() == null ? isCheckedAgain : keys.contains(line.key());
    }
}
