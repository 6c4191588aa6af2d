package dev.refundfence.engine.batch;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops a waiting line if another line that may be the same refund was withdrawn or marked as handled after the check. The approver has
 * seen no warning about that. The submission applies this rule, and {@link PreviewUpdates} shows its result in advance.
 */
record LateWithdrawals(
        long batchId,
        Map<String, List<WithdrawnLines.Line>> withdrawnByPayment,
        Map<Integer, Integer> lookalikesByLine) {

    private static final String MESSAGE =
            "payment_id: a line that may be this refund was cancelled or marked as handled after this batch was checked;"
                    + " if this refund is still owed, check the batch again and confirm the warning";

    static LateWithdrawals read(Tx tx, BatchesRecord batch, List<CheckedLine> waiting) {
        List<String> paymentIds =
                waiting.stream().flatMap(LateWithdrawals::paymentIdsOf).toList();
        return new LateWithdrawals(
                batch.getId(),
                WithdrawnLines.read(tx, batch.getCaller(), paymentIds).stream()
                        .collect(Collectors.groupingBy(WithdrawnLines.Line::paymentId)),
                UnidentifiedWithdrawals.countLookalikes(
                        tx, batch, waiting.stream().map(CheckedLine::uploaded).toList()));
    }

    /** The write that rejects this line; null if it may still be paid. */
    @Nullable
    Consumer<Tx> findRejection(CheckedLine line) {
        List<WithdrawnLines.Line> withdrawn = paymentIdsOf(line)
                .flatMap(id -> withdrawnByPayment.getOrDefault(id, List.of()).stream())
                .toList();
        if (mayIncludeLineOfOtherFile(line, withdrawn)) {
            return tx -> line.storeRejected(tx, LineResult.OTHER_LINE_WITHDRAWN, WithdrawnLines.MESSAGE);
        }
        int possibleRepeats = WithdrawnLines.countPossibleRepeats(
                        withdrawn, batchId, line.checked().getRefundKey())
                + lookalikesByLine.getOrDefault(line.checked().getLine(), 0);
        return possibleRepeats > Objects.requireNonNullElse(line.checked().getSeenWithdrawn(), 0)
                ? tx -> line.storeUnconfirmed(tx, LineWarning.LINE_WITHDRAWN, MESSAGE)
                : null;
    }

    /** Leaves out the keys that this batch lists too, because the amounts of its other lines already allow for those. */
    private boolean mayIncludeLineOfOtherFile(CheckedLine line, List<WithdrawnLines.Line> withdrawn) {
        Set<String> ownKeys = withdrawn.stream()
                .filter(other -> other.batchId() == batchId)
                .map(WithdrawnLines.Line::key)
                .collect(Collectors.toSet());
        return withdrawn.stream()
                .anyMatch(other -> !ownKeys.contains(other.key()) && other.mayBeIncludedIn(line.request()));
    }

    private static Stream<String> paymentIdsOf(CheckedLine line) {
        return Stream.of(line.checked().getPaymentId(), line.checked().getProviderPaymentId());
    }
}
