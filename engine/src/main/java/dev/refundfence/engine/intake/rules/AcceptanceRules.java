package dev.refundfence.engine.intake.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new refund request is accepted. Amounts are minor units. Facts that cost a query are passed as functions, so that a
 * request that plainly fits needs none of them.
 */
public final class AcceptanceRules {

    private AcceptanceRules() {}

    /** In each decision, the request has its final amount. */
    public sealed interface Decision {

        /** {@code isAlreadySent} means that the provider has a refund under this key, which is looked up instead of sent. */
        record Accept(ValidRefundRequest request, boolean isAlreadySent) implements Decision {}

        /** The request is valid, but the payment's balance does not allow it. */
        record DoesNotFit(ValidRefundRequest request, RejectionCode code) implements Decision {}

        /** The request is invalid, or larger than the daily limit. It is never stored. */
        record Reject(ValidRefundRequest request, Rejected rejection) implements Decision {}
    }

    /** A payment's balance. {@code takenMinor} is the sum of all deductions, including the provisional ones. */
    public record Balance(
            long capturedMinor,
            long takenMinor,
            long refundableMinor,
            boolean isDisputed,
            Supplier<ProvisionalDeductions> provisional) {}

    /**
     * The deductions from the balance that may still be released.
     *
     * @param awaitingDecisionMinor the amount reserved by refunds that await an approval or a review
     * @param outflowsMinor the amount of unconfirmed reports, and of chargebacks whose disputes are open
     */
    public record ProvisionalDeductions(long awaitingDecisionMinor, long outflowsMinor) {}

    /**
     * The result of checking a request against the balance. The request has its final amount, and {@code rejection} is null if that amount
     * fits.
     */
    public record BalanceCheck(
            ValidRefundRequest request, @Nullable RejectionCode rejection, boolean isAlreadySent) {

        public static BalanceCheck of(ValidRefundRequest request, @Nullable RejectionCode rejection) {
            return new BalanceCheck(request, rejection, false);
        }

        /** A request that the provider has already refunded fits whatever the balance. */
        public static BalanceCheck alreadySent(ValidRefundRequest request) {
            return new BalanceCheck(request, null, true);
        }
    }

    /** The order of the checks, for single requests and batch lines alike: validity, the balance, and then the daily limit. */
    public static Decision decide(
            BalanceCheck check, @Nullable Rejected invalid, Supplier<@Nullable Rejected> overDailyLimit) {
        ValidRefundRequest request = check.request();
        if (invalid != null) {
            return new Decision.Reject(request, invalid);
        }
        RejectionCode balanceError = check.rejection();
        if (balanceError != null) {
            return new Decision.DoesNotFit(request, balanceError);
        }
        Rejected overLimit = overDailyLimit.get();
        return overLimit == null
                ? new Decision.Accept(request, check.isAlreadySent())
                : new Decision.Reject(request, overLimit);
    }

    /** Checks the request's own amount, and the balance that it has seen. */
    public static BalanceCheck checkAmount(ValidRefundRequest request, Balance balance) {
        return BalanceCheck.of(
                request,
                request.seenBalanceDiffersFrom(balance.refundableMinor())
                        ? RejectionCode.BALANCE_CHANGED
                        : balanceRejection(request.amount().minor(), balance));
    }

    /**
     * Returns why the amount does not fit the payment's balance, or null if it fits. A rejection is final only if the amount would not fit
     * even without the provisional deductions.
     */
    public static @Nullable RejectionCode balanceRejection(long amountMinor, Balance balance) {
        if (amountMinor <= balance.refundableMinor()) {
            return null;
        }
        ProvisionalDeductions provisional = balance.provisional().get();
        long missing = balance.takenMinor() - provisional.outflowsMinor() + amountMinor - balance.capturedMinor();
        // Example: the bank has taken all 100.00 for an open dispute. A refund of 30.00 is accepted and held, because
        // winning the dispute returns the 100.00. The check before its send still stops a refund that does not fit.
        if (missing <= 0 && balance.isDisputed()) {
            return null;
        }
        return missing <= provisional.awaitingDecisionMinor()
                ? RejectionCode.BALANCE_RESERVED
                : RejectionCode.EXCEEDS_REFUNDABLE;
    }

    /** Computes the amount of a request for the remaining balance. A rejected request is stored with the seen or the captured amount. */
    public static BalanceCheck resolveAll(
            ValidRefundRequest request,
            Balance balance,
            Supplier<PaymentBooks> paymentBooks,
            ToLongFunction<PaymentBooks> remainingMinor) {
        long captured = balance.capturedMinor();
        if (request.seenBalanceDiffersFrom(balance.refundableMinor())) {
            long seen = Objects.requireNonNull(request.seenRefundableMinor());
            return BalanceCheck.of(
                    request.asAll(seen > 0 && seen < captured ? seen : captured), RejectionCode.BALANCE_CHANGED);
        }

        PaymentBooks books = paymentBooks.get();
        if (RemainingBalance.mayIncrease(books, balance.isDisputed())) {
            return BalanceCheck.of(request.asAll(captured), RejectionCode.BALANCE_RESERVED);
        }
        long left = remainingMinor.applyAsLong(books);
        return left == 0
                ? BalanceCheck.of(request.asAll(captured), RejectionCode.EXCEEDS_REFUNDABLE)
                : BalanceCheck.of(request.asAll(left), null);
    }
}
