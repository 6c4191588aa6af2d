package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The lines that a batch has left unpaid, which stay in the operators' inbox. A line that may be owed is unpaid unless:
 *
 * <ul>
 *   <li>a refund under its key pays it, or is still open;
 *   <li>it is withdrawn;
 *   <li>a newer file {@linkplain NewerFiles#replace replaces} it; or
 *   <li>an operator has marked this batch's lines as handled since. A mark on another batch does not count.
 * </ul>
 *
 * <p>For example, a batch of 300 lines is cancelled after 40, and the inbox says that 260 are unpaid. A corrected file lists 250 of their
 * keys, and the inbox then says 10. Reads a chunk of lines at a time, and takes no locks.
 *
 * @param batch a batch that submits no more lines
 */
record UnpaidLines(Transactions transactions, BatchesRecord batch) {

    static final int LINES_PER_CHUNK = 500;

    /**
     * What one or all chunks hold.
     *
     * @param positions the {@link LineResult#line} of each unpaid line
     * @param hasOpenRefund whether a line's refund is open, and so may still end unpaid
     * @param lastEndedAt when the last of the unpaid lines' refunds ended; the batch's upload if they have none
     */
    record Count(List<Integer> positions, boolean hasOpenRefund, Instant lastEndedAt) {

        int lines() {
            return positions.size();
        }
    }

    /** {@code endedAt}: when the line's refund ended unpaid; the batch's upload if it has no such refund. */
    record Unpaid(CheckedLine line, Instant endedAt) {}

    private record Chunk(List<Unpaid> unpaid, boolean hasOpenRefund) {}

    Count count() {
        List<Integer> positions = new ArrayList<>();
        boolean hasOpenRefund = false;
        Instant lastEndedAt = batch.getCreatedAt();
        for (int after = 0; after < batch.getLineCount(); after += LINES_PER_CHUNK) {
            Chunk chunk = readChunk(after);
            hasOpenRefund |= chunk.hasOpenRefund();
            for (Unpaid unpaid : chunk.unpaid()) {
                positions.add(unpaid.line().checked().getLine());
                lastEndedAt = unpaid.endedAt().isAfter(lastEndedAt) ? unpaid.endedAt() : lastEndedAt;
            }
        }
        return new Count(positions, hasOpenRefund, lastEndedAt);
    }

    /** Marks the counted lines of a locked batch. They leave the inbox, and {@link WithdrawnLines} warns other files of them. */
    static void markHandled(Tx tx, BatchesRecord locked, Count count) {
        count.positions().stream()
                .gather(Gatherers.windowFixed(LINES_PER_CHUNK))
                .forEach(chunk -> tx.update(BATCH_VERDICTS)
                        .set(BATCH_VERDICTS.HANDLED_AT, DatabaseClock.NOW)
                        .where(BATCH_VERDICTS.BATCH_ID.eq(locked.getId()), BATCH_VERDICTS.LINE.in(chunk))
                        .execute());
        locked.setUnhandledLines(0);
        locked.setHandledUntil(count.lastEndedAt());
        locked.update();
    }

    /** The unpaid ones among the next {@link #LINES_PER_CHUNK} lines. */
    List<Unpaid> readAfter(int line) {
        return readChunk(line).unpaid();
    }

    private Chunk readChunk(int after) {
        return transactions.read(tx -> {
            List<CheckedLine> page = CheckedLine.readPage(tx, batch.getId(), null, after, LINES_PER_CHUNK);
            Map<String, Instant> returnedAt = LinesOwedAgain.read(tx, batch, page);
            List<CheckedLine> lines = page.stream()
                    .filter(line -> line.verdict().mayBeOwed()
                            || (line.verdict() == LineVerdict.ALREADY_REFUNDED
                                    && returnedAt.containsKey(line.checked().getPaymentId())))
                    .toList();
            Map<String, SuccessorKeys.Latest> byKey =
                    SuccessorKeys.findLatest(tx, batch.getCaller(), CheckedLine.refundKeys(lines));
            List<Unpaid> unpaid = new ArrayList<>();
            boolean hasOpenRefund = false;
            // A preview that has expired or was replaced is in the inbox, like a started batch.
            boolean isPreview = batch.getStartedAt() == null && !batch.getNeedsCount() && batch.getReplacedBy() == null;
            NewerFiles newerFiles =
                    isPreview ? NewerFiles.readForPreview(tx, batch, lines) : NewerFiles.read(tx, batch, lines);
            for (CheckedLine line : lines) {
                SuccessorKeys.Latest latest = byKey.get(line.refundKey());
                Refund refund = latest == null ? null : latest.lastRefund();
                hasOpenRefund |= refund != null && refund.closedAt() == null;
                boolean isWithdrawn = latest != null && latest.isWithdrawn();
                Instant endedAt = line.verdict().mayBeOwed()
                        ? endedAt(refund)
                        : Objects.requireNonNull(returnedAt.get(line.checked().getPaymentId()));
                if (!isWithdrawn && !isPaidBy(refund, line) && !newerFiles.replace(line) && !isHandled(endedAt)) {
                    unpaid.add(new Unpaid(line, endedAt));
                }
            }
            return new Chunk(unpaid, hasOpenRefund);
        });
    }

    /**
     * A line of 45.00 is not paid by 4.50 under its key. A refund that has its own item in the inbox counts, such as one that has come
     * back, or the shop's failed refund under the line's key.
     */
    private static boolean isPaidBy(@Nullable Refund refund, CheckedLine line) {
        if (refund == null
                || (refund.state() == RefundState.FAILED && refund.waitsFor() == null)
                || refund.state() == RefundState.CANCELLED) {
            return false;
        }
        return line.verdict() == LineVerdict.KNOWN
                || (refund.paymentId().equals(line.checked().getPaymentId())
                        && Objects.equals(line.checked().getAmountMinor(), refund.amountMinor()));
    }

    private boolean isHandled(Instant endedAt) {
        return batch.getHandledUntil() != null && !endedAt.isAfter(batch.getHandledUntil());
    }

    private Instant endedAt(@Nullable Refund refund) {
        return refund != null && SuccessorKeys.hasEndedUnpaid(refund)
                ? Objects.requireNonNull(refund.closedAt())
                : batch.getCreatedAt();
    }
}
