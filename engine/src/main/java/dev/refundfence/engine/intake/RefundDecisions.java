package dev.refundfence.engine.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OrphanMatcher;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Balance;
import dev.refundfence.engine.intake.rules.AcceptanceRules.BalanceCheck;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.intake.rules.AcceptanceRules.ProvisionalDeductions;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the facts about a request's payment, and lets {@link AcceptanceRules} decide. Single requests and the lines of a batch share it.
 * Writes nothing.
 */
public record RefundDecisions(ProviderDirectory providers, DailyLimits limits) {

    BalanceCheck checkBalance(LockedPayment payment, ValidRefundRequest request) {
        Long alreadySentMinor = findAlreadySentMinor(payment.tx, payment.row(), request.key());
        if (alreadySentMinor != null) {
            return BalanceCheck.alreadySent(request.all() ? request.asAll(alreadySentMinor) : request);
        }
        return request.all()
                ? AcceptanceRules.resolveAll(
                        request,
                        balance(payment),
                        payment::books,
                        books -> remainingBalanceMinor(payment.tx, payment.row(), books))
                : AcceptanceRules.checkAmount(request, balance(payment));
    }

    Decision decide(PaymentsRecord payment, BalanceCheck check) {
        return AcceptanceRules.decide(
                check,
                RequestValidation.firstError(check.request(), payment, providers.contract(payment.getProvider())),
                () -> limits.rejectIfAmountExceedsLimit(check.request()));
    }

    static Balance balance(LockedPayment payment) {
        return balance(payment.row(), () -> provisionalDeductions(payment.tx, payment.row(), payment.books()));
    }

    static Balance balance(PaymentsRecord row, Supplier<ProvisionalDeductions> provisional) {
        long taken =
                row.getReservedMinor() + row.getRefundedMinor() + row.getExternalMinor() + row.getUnrefundableMinor();
        return new Balance(
                row.getCapturedMinor(),
                taken,
                StoredPayment.of(row).refundableMinor(),
                Disputes.isDisputed(row),
                provisional);
    }

    static ProvisionalDeductions provisionalDeductions(Tx tx, PaymentsRecord payment, PaymentBooks books) {
        // Example: a refund of 80.00 is in review, because the provider can refund only 55.00. A request for
        // those 55.00 keeps its key free, and fits once the first refund is cancelled.
        return new ProvisionalDeductions(
                books.exceedsProviderLimit()
                        ? books.requireComplete().reservedUnsentMinor()
                        : PaymentTables.sumAwaitingApprovalMinor(tx, payment),
                books.balance().reported() + Disputes.openChargebacksMinor(tx, payment, books));
    }

    static long remainingBalanceMinor(Tx tx, PaymentsRecord payment, PaymentBooks books) {
        return RemainingBalance.amountMinor(
                books, Disputes.isDisputed(payment), Disputes.openChargebacksMinor(tx, payment, books));
    }

    /**
     * Returns the amount that the provider has already refunded under this request's idempotency key, or null if we know of no such refund.
     * Such a request is accepted regardless of the balance, and is looked up instead of sent.
     *
     * <p>For example, a payment of 100.00 is refunded in full, and the database is then restored from a backup. The webhook arrives, and
     * the caller retries the request. The balance is zero, but responding "failed" would tell the caller that the customer is unpaid.
     */
    @Nullable
    Long findAlreadySentMinor(Tx tx, PaymentsRecord payment, RefundKey key) {
        ProviderContract contract = providers.contract(payment.getProvider());
        return contract == null
                ? null
                : OrphanMatcher.findUnmatchedRefundMinor(
                        tx, payment, contract.key().keyOf(key));
    }
}
