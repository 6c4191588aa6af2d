package dev.refundfence.simulator;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The product's batches, as callers and operators reach them; see {@link Product}. */
final class BatchDesk {

    private final Product product;
    private final Batches batches;
    private final BatchReports reports;
    private final Refunds refunds;
    private final Withdrawals withdrawals;
    private int uploads;

    BatchDesk(Product product) {
        this.product = product;
        batches = product.engine.batches;
        reports = product.engine.batchReports;
        refunds = product.engine.refunds;
        withdrawals = product.engine.withdrawals;
    }

    /** {@code cents} is null for all that is left. */
    BatchLine line(String key, int payment, Long cents, boolean carriesPayment) {
        String id = Product.paymentId(payment);
        var carried = new ValidPaymentRequest(
                Product.SHOP,
                id,
                new ValidPaymentRequest.ProviderRef(
                        Product.PROVIDER,
                        null,
                        product.api.paymentIds(payment).getFirst(),
                        product.scenario.seller(payment)),
                new Money(product.truth.stated[payment], Product.CURRENCY));
        return new BatchLine.Parsed(
                2,
                List.of(key),
                new BatchLine.Request(
                        new OperationKey(key),
                        id,
                        cents,
                        Product.CURRENCY,
                        carriesPayment ? carried : null,
                        null,
                        Map.of()));
    }

    /** Returns the batch's id. */
    long upload(boolean byOperator, List<BatchLine> lines) {
        product.tick();
        var file = new BatchUploads.FileInfo(
                Product.SHOP, byOperator ? Desk.FIRST : null, "refunds.csv", List.of("operation_key"), ",");
        return product.engine
                .batchUploads
                .upload(file, lines.iterator(), Sha256.hex("file " + ++uploads))
                .batch()
                .id();
    }

    /** Checks all that can be checked now. */
    void check() {
        product.tick();
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = product.registering(product.engine.batchRunner::checkUploadedBatches);
        }
    }

    /** One step of the runner. Returns whether it has done anything. */
    boolean step() {
        product.tick();
        return product.registering(product.engine.batchRunner::advanceStartedBatches);
    }

    void countUnpaidLines() {
        product.tick();
        product.engine.batchRunner.countUnpaidLines();
    }

    Batch find(long id) {
        Batch batch = batches.find(Scope.ALL, id).orElseThrow();
        if (product.scenario.hasSellers() && batch.pause() == BatchPauseReason.LOW_BALANCE) {
            throw new IllegalStateException("one seller's balance has paused a batch");
        }
        return batch;
    }

    List<LineResult> lines(long id) {
        return reports.lines(id, null, 0, 100);
    }

    /** An operator approves the batch if it needs that, and otherwise the shop starts it. */
    boolean start(Batch batch, Set<LineWarning> confirmed) {
        product.tick();
        Actor actor = batch.needsApproval() ? Actor.operator(Scope.ALL, Desk.SECOND) : Actor.caller(Product.SHOP);
        return batches.start(batch.id(), actor, batch.digest(), confirmed) instanceof Batches.CommandResult.Done;
    }

    boolean pause(long id, boolean byOperator) {
        product.tick();
        return batches.pause(id, actor(byOperator)) instanceof Batches.CommandResult.Done;
    }

    /** An operator ends any pause that does not end by itself at midnight. */
    void resume(long id) {
        Batch batch = find(id);
        if (batch.state() == BatchState.PAUSED && batch.pause() != BatchPauseReason.DAILY_LIMIT) {
            product.tick();
            batches.resume(id, Actor.operator(Scope.ALL, Desk.SECOND));
        }
    }

    boolean cancel(long id) {
        product.tick();
        return batches.cancel(id, Actor.operator(Scope.ALL, Desk.FIRST), "wrong file")
                instanceof Batches.CommandResult.Done;
    }

    /** Returns the id of the new batch; null if that is rejected. */
    Long checkAgain(long id, boolean byOperator) {
        product.tick();
        return batches.checkAgain(id, actor(byOperator)) instanceof Batches.CommandResult.Done done
                ? done.batch().id()
                : null;
    }

    /** The shop cancels the key that its file lists. Returns whether the line is withdrawn, as do the next two methods. */
    boolean cancelKey(String key) {
        product.tick();
        return isCancelled(refunds.cancel(new RefundKey(Product.SHOP, new OperationKey(key)), Canceller.SHOP));
    }

    boolean cancelKeyAsOperator(String key) {
        product.tick();
        return isCancelled(
                refunds.cancel(new RefundKey(Product.SHOP, new OperationKey(key)), new Canceller.Operator(Desk.FIRST)));
    }

    /** An operator withdraws a checked line on its page. */
    boolean withdrawLine(long id, int line) {
        product.tick();
        return isCancelled(withdrawals.withdrawLine(Scope.ALL, id, line, Desk.FIRST, "took a voucher"));
    }

    private static boolean isCancelled(CancellationResult answer) {
        return answer instanceof CancellationResult.Cancelled
                || answer instanceof CancellationResult.CancelledBeforeRequest;
    }

    /** By the id of their batch, how many unpaid lines the inbox shows. */
    Map<Long, Integer> unpaidLinesInInbox() {
        return batches.listWithUnhandledLines(Scope.ALL, 100).stream()
                .collect(Collectors.toMap(Batch::id, Batch::unhandledLines));
    }

    boolean markHandled(long id, int seenLines) {
        product.tick();
        return batches.markHandled(Scope.ALL, id, Desk.FIRST, seenLines, "wrong file")
                instanceof Batches.CommandResult.Done;
    }

    private static Actor actor(boolean isOperator) {
        return isOperator ? Actor.operator(Scope.ALL, Desk.FIRST) : Actor.caller(Product.SHOP);
    }
}
