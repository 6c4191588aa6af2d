package dev.refundfence.engine.batch;

import dev.refundfence.core.Money;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How a corrected file differs from the batches that it replaces. Each list holds only the first 100 lines. Immutable.
 *
 * @param addedLines how many lines only the corrected file has
 * @param changed the lines that were fixed, or have another payment or amount, and that were not submitted yet
 * @param tooLate the changed lines that were already submitted. Their refunds are not changed
 */
public record FileChanges(int addedLines, Changes changed, Changes tooLate, Dropped dropped) {

    static final int MAX_LISTED = 100;

    /** Whether a list leaves lines out. */
    public boolean isAbridged() {
        return changed.lines() > MAX_LISTED || tooLate.lines() > MAX_LISTED || dropped.lines() > MAX_LISTED;
    }

    /** A line of a batch that is replaced. */
    public record OlderLine(long batchId, LineResult line) {}

    public record Change(OlderLine before, LineResult after) {}

    public record Changes(int lines, List<Change> first) {}

    /**
     * The unpaid lines that the corrected file does not have.
     *
     * @param amounts their sum in each currency, without the lines whose amount is unknown
     */
    public record Dropped(int lines, List<Money> amounts, List<OlderLine> first) {

        /** The count and the total, which an approver repeats to confirm them. */
        public String digest() {
            return lines + amounts.stream().map(amount -> ", " + amount).collect(Collectors.joining());
        }
    }
}
