package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads and changes a row of {@code batches}, within a transaction that is already open. */
final class BatchRows {
    // Stored rows and digests were written with Jackson 2's order of fields, and must keep it.
    private static final JsonMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();
    private static final int MAX_TEXT_LENGTH = 500;

    private BatchRows() {}

    /** Locks the batch's row; null if there is none. Lock it before any payment, to avoid deadlocks. */
    static @Nullable BatchesRecord lock(Tx tx, long id) {
        return tx.selectFrom(BATCHES).where(BATCHES.ID.eq(id)).forUpdate().fetchOne();
    }

    /** Whether the batch may submit lines. While the daily limit pauses it, it keeps trying its next line. */
    static boolean maySubmit(BatchesRecord row) {
        return row.getState() == BatchState.RUNNING || row.getPause() == BatchPauseReason.DAILY_LIMIT;
    }

    static boolean hasLinesToSubmit(BatchesRecord row) {
        return row.getState() != BatchState.CANCELLED && row.getAcceptedLines() < row.getLineCount();
    }

    /** Whether all lines are checked, and none can become a refund any more unless somebody starts the batch. */
    static boolean mayBeCheckedAgain(BatchesRecord row) {
        return row.getDigest() != null && (row.getState() == BatchState.CHECKED || !hasLinesToSubmit(row));
    }

    static int countPayableLines(BatchesRecord row) {
        return totals(row).stream().mapToInt(BatchReports.Total::lines).sum();
    }

    /** Changes the state of a locked row, and writes all its changed columns. */
    static void changeState(Tx tx, BatchesRecord row, BatchState state, String actor, @Nullable String note) {
        row.setState(state);
        if (state != BatchState.PAUSED) {
            row.setPause(null);
        }
        row.setNote(truncate(note));
        row.setChangedBy(actor);
        row.setChangedAt(DatabaseClock.read(tx));
        row.update();
    }

    static void changeToPaused(Tx tx, BatchesRecord row, BatchPauseReason pause, String actor, @Nullable String note) {
        row.setPause(pause);
        changeState(tx, row, BatchState.PAUSED, actor, note);
    }

    static void changeToCancelled(Tx tx, BatchesRecord row, String actor, @Nullable String note) {
        // The correction may hold only the fixed lines, so the others must not vanish with their preview.
        if (row.getState() == BatchState.CHECKED && Corrections.isPending(tx, row)) {
            row.setNeedsCount(true);
        }
        row.setSha256(null);
        row.setOnTrial(false);

        changeState(tx, row, BatchState.CANCELLED, actor, note);
    }

    /** Cuts a text to what the columns for notes and error messages hold. */
    static @Nullable String truncate(@Nullable String text) {
        return Truncate.textOrNull(text, MAX_TEXT_LENGTH);
    }

    static List<BatchReports.Total> totals(BatchesRecord row) {
        return List.of(parseJson(row.getTotals(), BatchReports.Total[].class));
    }

    static String toJson(Object value) {
        return JSON.valueToTree(value).toString();
    }

    static <T> T parseJson(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JacksonException e) {
            // The parser's exception is left out, because it quotes the line, which may hold personal data.
            throw new IllegalStateException("cannot parse the " + type.getSimpleName() + " stored for a batch");
        }
    }
}
