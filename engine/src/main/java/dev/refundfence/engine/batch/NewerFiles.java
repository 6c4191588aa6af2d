package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;

/**
 * If several files contain the same key, the most recently started file takes precedence. For example, an incorrect file says 45.00 and is
 * paused. The corrected file says 4.50 and is started. The incorrect file then no longer pays that line.
 *
 * @param paymentsByKey for each key of some lines that a newer file lists, the provider's ids of its payments there; "" for an unknown one. For a corrected batch, also the shop's ids
 * @param isCheckedAgain whether a newer file was made by checking the batch again, and so has its lines without a usable key
 * @param isCorrected whether a corrected file has replaced the batch, or awaits its approval
 */
record NewerFiles(Map<String, List<String>> paymentsByKey, boolean isCheckedAgain, boolean isCorrected) {

    private static final int LINES_PER_QUERY = 50_000;

    /** The batches that started later. A later version of the file counts too if it was replaced together with this one, unstarted. So does a replaced retry of this batch, which now lists those lines itself. */
    static NewerFiles read(Tx tx, BatchesRecord batch, List<CheckedLine> lines) {
        Condition startedLater = BATCHES.STARTED_AT
                .gt(Objects.requireNonNullElse(batch.getStartedAt(), batch.getCreatedAt()))
                .or(Rechecks.isRecheckOf(batch).and(BATCHES.REPLACED_BY.isNotNull()));
        return batch.getReplacedBy() == null
                ? read(tx, batch, lines, startedLater, false)
                : read(
                        tx,
                        batch,
                        lines,
                        startedLater.or(
                                BATCHES.REPLACED_BY.eq(batch.getReplacedBy()).and(BATCHES.ID.gt(batch.getId()))),
                        true);
    }

    /** For a batch that is about to be replaced: the later versions of its file. */
    static NewerFiles readVersions(Tx tx, BatchesRecord batch, List<CheckedLine> lines, List<Long> versions) {
        return read(tx, batch, lines, BATCHES.ID.in(versions), true);
    }

    /** For a preview: the batches that have outdated it. One that was cancelled has left the preview's lines to be paid. */
    static NewerFiles readForPreview(Tx tx, BatchesRecord preview, List<CheckedLine> lines) {
        return read(
                tx,
                preview,
                lines,
                DSL.and(
                        BATCHES.ID.gt(preview.getId()),
                        BATCHES.STARTED_AT.isNotNull(),
                        BATCHES.STATE.ne(BatchState.CANCELLED)),
                false);
    }

    /**
     * Keeps the previews that share a key with this batch from starting after it, and so taking precedence over a newer file. Call it
     * before the start time is read, because it waits for such a start that is under way.
     */
    static void outdateOlderPreviews(Tx tx, BatchesRecord starting) {
        Condition isPreview = BATCHES.STATE.in(BatchState.CHECKING, BatchState.CHECKED);
        List<BatchesRecord> previews = tx.selectFrom(BATCHES.forceIndex("ix_batches_open"))
                .where(BATCHES.ENDED_AT.isNull(), isPreview, BATCHES.OUTDATED_BY.isNull())
                .and(BATCHES.CALLER.eq(starting.getCaller()))
                .and(BATCHES.ID.lt(starting.getId()))
                .orderBy(BATCHES.ID.desc())
                .fetch();
        for (BatchesRecord preview : previews) {
            if (shareKey(tx, preview, starting)) {
                tx.update(BATCHES)
                        .set(BATCHES.OUTDATED_BY, starting.getId())
                        .where(BATCHES.ID.eq(preview.getId()), isPreview)
                        .execute();
            }
        }
    }

    /** Looks up the keys of the shorter file, in parts, so that no query outlasts the connection's timeout. */
    private static boolean shareKey(Tx tx, BatchesRecord one, BatchesRecord other) {
        if (one.getLineCount() > other.getLineCount()) {
            return shareKey(tx, other, one);
        }
        var longer = BATCH_LINES.as("longer");
        return IntStream.iterate(0, after -> after < one.getLineCount(), after -> after + LINES_PER_QUERY)
                .anyMatch(after -> tx.fetchExists(DSL.selectOne()
                        .from(BATCH_LINES.forceIndex("PRIMARY"))
                        .straightJoin(longer.forceIndex("ix_batch_lines_key"))
                        .on(longer.OPERATION_KEY.eq(BATCH_LINES.OPERATION_KEY), longer.BATCH_ID.eq(other.getId()))
                        .where(
                                BATCH_LINES.BATCH_ID.eq(one.getId()),
                                BATCH_LINES.LINE.between(after + 1, after + LINES_PER_QUERY))));
    }

    /** Counts the batches that {@code which} selects as newer. */
    private static NewerFiles read(
            Tx tx, BatchesRecord batch, List<CheckedLine> lines, Condition which, boolean isCorrected) {
        Condition isNewer = BATCHES.CALLER.eq(batch.getCaller()).and(which);
        Field<String> payment = DSL.coalesce(BATCH_VERDICTS.PROVIDER_PAYMENT_ID, DSL.inline(""));
        var listed = tx.selectDistinct(BATCH_LINES.OPERATION_KEY, payment, BATCH_VERDICTS.PAYMENT_ID)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_LINES.BATCH_ID))
                .straightJoin(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .on(BATCH_VERDICTS.BATCH_ID.eq(BATCH_LINES.BATCH_ID), BATCH_VERDICTS.LINE.eq(BATCH_LINES.LINE))
                .where(isNewer)
                .and(BATCH_LINES.OPERATION_KEY.in(lines.stream()
                        .flatMap(line -> Stream.ofNullable(line.key()))
                        .toList()))
                .fetch();
        Map<String, List<String>> paymentsByKey = new HashMap<>();
        for (var line : listed) {
            List<String> ids = paymentsByKey.computeIfAbsent(line.value1(), first -> new ArrayList<>());
            ids.add(line.value2());
            // A correction may give the shop's payment another ID at the provider.
            if (isCorrected && line.value3() != null) {
                ids.add(line.value3());
            }
        }

        boolean isCheckedAgain = lines.stream().anyMatch(line -> line.key() == null || line.repeatsKey())
                && tx.fetchExists(BATCHES, isNewer, Rechecks.isRecheckOf(batch));
        // The approver must see every line that would be in the inbox after the approval.
        boolean awaitsCorrection = lines.stream().anyMatch(CheckedLine::repeatsKey) && Corrections.isPending(tx, batch);
        return new NewerFiles(paymentsByKey, isCheckedAgain, isCorrected || awaitsCorrection);
    }

    boolean listKeyOf(CheckedLine line) {
        return paymentsByKey.containsKey(line.key());
    }

    /**
     * Whether the line can leave the inbox. It stays if the newer file uses its key for another payment. It also stays if its batch was about
     * to pay it, because whoever cancels the newer file may still expect that.
     */
    boolean replace(CheckedLine line) {
        if (line.checked().getFixedInLine() != null) {
            return true;
        }
        // Two customers may share a key by mistake, and a correction that lists the key keeps only one of them.
        if (line.key() == null || (isCorrected && line.repeatsKey())) {
            return isCheckedAgain;
        }
        String own = line.checked().getProviderPaymentId();
        return !LineResult.IN_NEWER_FILE.equals(line.checked().getCode())
                && paymentsByKey.getOrDefault(line.key(), List.of()).stream()
                        .anyMatch(payment -> own == null
                                || payment.isEmpty()
                                || payment.equals(own)
                                || (isCorrected && payment.equals(line.checked().getPaymentId())));
    }
}
