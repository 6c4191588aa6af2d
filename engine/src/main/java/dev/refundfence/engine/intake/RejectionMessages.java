package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.jooq.DSLContext;

/** Explains rejected refund requests with the values that the caller needs. The messages hold no reason or metadata, so they may be logged. */
public final class RejectionMessages {

    private static final int MAX_REFUNDS_NAMED = 5;
    private static final String ADVICE_AFTER_BALANCE_CHANGED =
            "read the payment, and ask with a new key only if none of its refunds is this one";

    private RejectionMessages() {}

    static Rejected unknownPayment(DSLContext sql, ValidRefundRequest request) {
        String ownId = Payments.findOwnId(sql, request.key().caller(), request.paymentId());
        return new Rejected(
                RejectionCode.PAYMENT_UNKNOWN,
                "payment_id: caller " + request.key().caller() + " has no payment " + request.paymentId()
                        + (ownId == null
                                ? "; register it first, with any earlier refunds, or send it along as payment"
                                : ". That is the provider's id of your payment " + ownId + "; send " + ownId
                                        + " instead"));
    }

    /** {@code leftMinor} is the balance at the first rejection, so that a repeated request gets the same response. */
    static Rejected exceedsRefundable(RefundJobsRecord rejected, long leftMinor) {
        String message = PaymentTables.asksForAll(rejected)
                ? "all: nothing was left of the payment"
                : "amount_minor: you requested " + Jobs.amount(rejected) + ", but "
                        + (leftMinor == 0
                                ? "nothing was left of the payment"
                                : "only " + new Money(leftMinor, rejected.getCurrency())
                                        + " was left of the payment. A smaller refund needs a new key");
        return new Rejected(RejectionCode.EXCEEDS_REFUNDABLE, message, leftMinor);
    }

    static Rejected balanceUndecided(ValidRefundRequest request, long leftMinor) {
        String problem = request.all()
                ? "all: what is left of the payment is not known yet, because another refund is open, may have come back, or is"
                : "amount_minor: you requested " + request.amount() + ", but only "
                        + new Money(leftMinor, request.amount().currency())
                        + " is left of the payment for now, because another refund awaits an approval or a review, or is";
        return new Rejected(
                RejectionCode.BALANCE_RESERVED,
                problem + " reported and not confirmed; nothing was stored: ask again later with the same key");
    }

    /** The first response to a request that has seen another balance. It names the true balance, and what has lowered it. */
    static Rejected balanceChanged(LockedPayment payment) {
        StoredPayment stored = StoredPayment.of(payment.row());
        String currency = stored.payment().captured().currency();
        List<String> refunds = payment.allBooks().refunds().stream()
                .filter(refund -> !refund.rejected())
                .map(refund -> refund.operationKey() + " (" + new Money(refund.amountMinor(), currency) + ", "
                        + refund.state().word() + ")")
                .toList()
                .reversed();
        return new Rejected(
                RejectionCode.BALANCE_CHANGED,
                "seen_refundable_minor: " + new Money(stored.refundableMinor(), currency)
                        + " is refundable now; the newest refunds: "
                        + (refunds.isEmpty()
                                ? "none"
                                : String.join(", ", refunds.subList(0, Math.min(refunds.size(), MAX_REFUNDS_NAMED))))
                        + "; given back in other ways: " + new Money(stored.externalMinor(), currency)
                        + "; " + ADVICE_AFTER_BALANCE_CHANGED);
    }

    static Rejected balanceChangedEarlier() {
        return new Rejected(
                RejectionCode.BALANCE_CHANGED,
                "seen_refundable_minor: the payment had another balance when this refund was asked for; "
                        + ADVICE_AFTER_BALANCE_CHANGED);
    }

    /** For a request that has the key of {@code stored}, and is not {@linkplain RefundIntake#isRepeatOf a repeat of it}. */
    public static Conflict conflict(RefundJobsRecord stored, ValidRefundRequest request) {
        if (!stored.getPaymentId().equals(request.paymentId())) {
            return conflict(stored, "is for another payment");
        }
        if (request.all()
                ? !request.hash().equals(stored.getRequestHash())
                : !request.amount().equals(Jobs.amount(stored))) {
            return conflict(
                    stored,
                    request.all()
                            ? "is for all that is left in " + request.amount().currency()
                            : "is for " + request.amount());
        }
        return conflict(stored, "has other provider_fields, or other metadata for the provider");
    }

    // Advise a new key only if the stored refund has paid nothing. Otherwise it may be the refund that the caller
    // means, with a mistyped amount, and a new key would pay it twice.
    static Conflict conflict(RefundJobsRecord stored, String difference) {
        String advice = switch (stored.getState()) {
            case FAILED, CANCELLED -> "That refund paid nothing. If the customer is still owed money, use a new key";
            default -> "A new key would request a second refund, so use one only if the customer is owed that as well";
        };
        return new Conflict("operation_key: it already names a refund of " + Jobs.amount(stored) + " for payment "
                + stored.getPaymentId() + ", in the state " + stored.getState().word() + ". This request " + difference
                + ", and changed nothing. " + advice);
    }
}
