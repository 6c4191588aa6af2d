package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Balance;
import dev.refundfence.engine.intake.rules.AcceptanceRules.BalanceCheck;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Previews and accepts the lines of a batch. It decides and writes with the same classes as {@link RefundIntake}, but accepts inside the
 * batch's own transaction, so that a refund is committed together with its line's result.
 */
public record LineIntake(Transactions transactions, RefundDecisions decisions, RefundWriter writer) {

    /**
     * Accepts a previewed request ({@link #previewRejection}) in the given transaction. Its amount is fixed, even if it requested the
     * remaining balance. A rejection is not stored, so that a corrected request can use the same key. After a rejection for the daily
     * limit, the transaction must be rolled back.
     *
     * @param seenMinor the external money that the requester saw in the preview, in minor units
     * @throws DuplicateKeyException if a refund of another payment takes the key concurrently
     */
    public IntakeResult accept(Tx tx, ValidRefundRequest request, Requester requester, long seenMinor) {
        LockedPayment payment = PaymentLocks.lock(tx, request.key().caller().value(), request.paymentId());
        IntakeResult result = Objects.requireNonNullElseGet(
                Replays.replayIfStored(tx, request),
                () -> payment == null
                        ? RejectionMessages.unknownPayment(tx, request)
                        : store(payment, request, requester, seenMinor));
        tx.reportAfterCommit(new MetricEvent.RefundRequested(result));
        return result;
    }

    private IntakeResult store(LockedPayment payment, ValidRefundRequest request, Requester requester, long seenMinor) {
        boolean isAlreadySent = decisions.findAlreadySentMinor(payment.tx, payment.row(), request.key()) != null;
        BalanceCheck check = isAlreadySent
                ? BalanceCheck.alreadySent(request)
                : AcceptanceRules.checkAmount(request, RefundDecisions.balance(payment));
        return switch (decisions.decide(payment.row(), check)) {
            case Decision.Accept accept ->
                writer.storeAccepted(payment, accept, new LineSource(requester), () -> seenMinor)
                        .value();
            case Decision.DoesNotFit tooMuch -> RejectionMessages.lineDoesNotFit(tooMuch.code(), payment.row(), 0);
            case Decision.Reject reject -> reject.rejection();
        };
    }

    /**
     * Why {@link #accept} would now reject a new request; null if it would not. Locks and stores nothing.
     *
     * @param payment need not be registered yet
     * @param earlierMinor the sum of the requester's earlier requests for the same payment that are not stored yet
     */
    public @Nullable Rejected previewRejection(ValidRefundRequest request, PaymentsRecord payment, long earlierMinor) {
        Balance balance = RefundDecisions.balance(
                payment,
                () -> transactions.read(
                        tx -> RefundDecisions.provisionalDeductions(tx, payment, BooksReader.readBooks(tx, payment))));
        RejectionCode balanceError =
                AcceptanceRules.balanceRejection(earlierMinor + request.amount().minor(), balance);
        boolean fits = balanceError == null
                || transactions.read(tx -> decisions.findAlreadySentMinor(tx, payment, request.key()) != null);
        return switch (decisions.decide(payment, BalanceCheck.of(request, fits ? null : balanceError))) {
            case Decision.Accept accept -> null;
            case Decision.DoesNotFit tooMuch -> RejectionMessages.lineDoesNotFit(tooMuch.code(), payment, earlierMinor);
            case Decision.Reject reject -> reject.rejection();
        };
    }

    /**
     * Returns the payment's {@link RemainingBalance} in minor units. The payment does not have to be registered yet, unless it is disputed.
     */
    public long remainingBalanceMinor(PaymentsRecord payment) {
        return Disputes.isDisputed(payment)
                ? transactions.read(
                        tx -> RefundDecisions.remainingBalanceMinor(tx, payment, BooksReader.readBooks(tx, payment)))
                : StoredPayment.of(payment).refundableMinor();
    }

    /** Whether refunding this much more of the payment would need an operator's approval. The payment need not be registered yet. */
    public boolean needsApproval(PaymentsRecord payment, long amountMinor) {
        return writer.exceedsApprovalThreshold(
                payment,
                amountMinor,
                () -> transactions.read(tx -> PaymentTables.sumNeedingNoApprovalMinor(tx, payment)));
    }
}
