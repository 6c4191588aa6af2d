package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.refund.CancellationResult;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keeps every batch from paying a cancelled operation key. For example, a customer takes a voucher while the batch is paused,
 * and the shop cancels that ticket's key. The line is then <em>withdrawn</em>: no file can pay it any more.
 *
 * <p>{@link Cancellations} cancels the key itself, even if it has no refund yet. If a batch would pay the key under a
 * {@linkplain SuccessorKeys successor}, that is cancelled too, and the result is about the successor. Each method is idempotent, and throws
 * {@link RecoveryModeException} in recovery mode. Thread-safe.
 */
public final class Withdrawals {

    private final Transactions transactions;
    private final Cancellations cancellations;

    public Withdrawals(Transactions transactions, Cancellations cancellations) {
        this.transactions = transactions;
        this.cancellations = cancellations;
    }

    /**
     * Withdraws one checked line. {@link CancellationResult.NotFound} if there is no such line, or if it has no
     * {@linkplain LineResult#hasOwnKey key of its own}, because cancelling that key would stop somebody else's refund.
     *
     * @param line the line's {@link LineResult#line}
     * @param operator whose role is already checked
     * @param reason for the audit log; at most 1,000 characters
     */
    public CancellationResult withdrawLine(Scope scope, long batchId, int line, String operator, String reason) {
        String caller = transactions
                .read(tx -> tx.fetchOptional(BATCHES, BATCHES.ID.eq(batchId)))
                .map(BatchesRecord::getCaller)
                .filter(scope::includes)
                .orElse(null);
        CheckedLine found = transactions.read(tx -> CheckedLine.readPage(tx, batchId, null, line - 1, 1)).stream()
                .filter(next -> next.checked().getLine() == line)
                .filter(next ->
                        !LineResult.sharesKey(next.verdict(), next.checked().getCode()))
                .findAny()
                .orElse(null);
        String refundKey = found == null ? null : found.refundKey();
        if (caller == null || found == null || refundKey == null) {
            return new CancellationResult.NotFound();
        }
        var key = new RefundKey(new Caller(caller), new OperationKey(refundKey));
        var withdrawer = new Canceller.LineWithdrawer(operator, found.checked().getPaymentId(), reason);
        return afterCancel(key, withdrawer, cancellations.cancel(key, withdrawer));
    }

    /**
     * Withdraws the lines that list this key, if there are any. Follows the key to the one that a file would pay next, and cancels that.
     * For example, ticket-7 has failed, so cancelling it changes nothing, and ticket-7:again gets a tombstone.
     *
     * @param first the result of cancelling {@code key} itself
     */
    public CancellationResult afterCancel(RefundKey key, Canceller canceller, CancellationResult first) {
        if (!transactions.read(tx -> isKeyOfLine(tx, key))) {
            return first;
        }
        // A line lists the key, so it is not mistyped, and gets a tombstone whoever cancels it.
        Canceller withdrawer = switch (canceller) {
            case Canceller.Shop _, Canceller.LineWithdrawer _ -> canceller;
            case Canceller.Operator by -> new Canceller.LineWithdrawer(by.name(), null, by.reason());
            case Canceller.Workflow _ -> new Canceller.LineWithdrawer(Canceller.TEMPORAL_USER, null, null);
        };
        RefundKey current = key;
        CancellationResult result =
                first instanceof CancellationResult.NotFound ? cancellations.cancel(key, withdrawer) : first;
        while (hasSuccessor(current, result) && cancellations.waiveIfUnpaid(current)) {
            current = successorOf(current);
            result = cancellations.cancel(current, withdrawer);
        }
        if (result instanceof CancellationResult.Cancelled
                || result instanceof CancellationResult.CancelledBeforeRequest) {
            markWaitingLines(current);
            findPredecessors(key).forEach(cancellations::waiveIfUnpaid);
        }
        // A cancelled refund tells the caller more than its successor's tombstone.
        return first instanceof CancellationResult.Cancelled
                        && result instanceof CancellationResult.CancelledBeforeRequest
                ? first
                : result;
    }

    /** If the key is a line's successor key, the keys that the line has used up before it. */
    private List<RefundKey> findPredecessors(RefundKey key) {
        String keyInFile = transactions.read(tx -> findLinesPaidUnder(tx, key).stream()
                .limit(1)
                .map(line -> tx.fetchSingle(
                        BATCH_LINES, BATCH_LINES.BATCH_ID.eq(line.getBatchId()), BATCH_LINES.LINE.eq(line.getLine())))
                .map(BatchLinesRecord::getOperationKey)
                .findAny()
                .orElse(key.operationKey().value()));
        return Stream.iterate(
                        new RefundKey(key.caller(), new OperationKey(keyInFile)),
                        next -> !next.equals(key),
                        Withdrawals::successorOf)
                .toList();
    }

    private boolean hasSuccessor(RefundKey key, CancellationResult result) {
        if (!(result instanceof CancellationResult.Cancelled || result instanceof CancellationResult.Closed)) {
            return false;
        }
        return transactions.read(tx -> {
            Refund refund = Objects.requireNonNull(Jobs.find(tx, key));
            // A key that has paid only a part has a successor if a line asks for the rest.
            return SuccessorKeys.hasEndedUnpaid(refund)
                    || !findLinesPaidUnder(tx, successorOf(key)).isEmpty();
        });
    }

    /** Whether a line lists this key, checked or not, or is paid under it. */
    private static boolean isKeyOfLine(Tx tx, RefundKey key) {
        String value = key.operationKey().value();
        return tx.fetchExists(
                        BATCH_LINES
                                .forceIndex("ix_batch_lines_key")
                                .straightJoin(BATCHES)
                                .on(BATCHES.ID.eq(BATCH_LINES.BATCH_ID)),
                        BATCH_LINES.OPERATION_KEY.eq(value),
                        BATCHES.CALLER.eq(key.caller().value()))
                || !findLinesPaidUnder(tx, key).isEmpty();
    }

    private static List<BatchVerdictsRecord> findLinesPaidUnder(Tx tx, RefundKey key) {
        return tx.select(BATCH_VERDICTS.fields())
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_refund_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID))
                .where(
                        BATCH_VERDICTS.REFUND_KEY.eq(key.operationKey().value()),
                        BATCHES.CALLER.eq(key.caller().value()))
                .fetchInto(BATCH_VERDICTS);
    }

    private static RefundKey successorOf(RefundKey key) {
        return new RefundKey(
                key.caller(),
                new OperationKey(SuccessorKeys.after(key.operationKey().value())));
    }

    /** Only for previews and progress. A batch that is still being checked is updated afterward. */
    private void markWaitingLines(RefundKey key) {
        for (BatchVerdictsRecord line : transactions.read(tx -> findLinesPaidUnder(tx, key))) {
            transactions.write(tx -> {
                BatchesRecord batch = Objects.requireNonNull(BatchRows.lock(tx, line.getBatchId()));
                return batch.getDigest() != null && PreviewUpdates.markWithdrawn(tx, batch, line);
            });
        }
        PreviewUpdates.request(transactions, key.caller().value());
    }
}
