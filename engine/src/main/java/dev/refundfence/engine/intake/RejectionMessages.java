package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the error messages for rejected refund requests. They never include a refund's reason or metadata, so they are safe to log. */
public final class RejectionMessages {

    private static final int MAX_REFUNDS_LISTED = 5;
    private static final String ADVICE_AFTER_BALANCE_CHANGED =
            "Check the payment's refunds, and retry with a new key only if this refund is not among them";

    private RejectionMessages() {}

    static Rejected unknownPayment(Tx tx, ValidRefundRequest request) {
        String ownId = Payments.findOwnId(tx, request.key().caller(), request.paymentId());
        return new Rejected(
                RejectionCode.PAYMENT_UNKNOWN,
                "payment_id: caller " + request.key().caller() + " has no payment " + request.paymentId()
                        + (ownId == null
                                ? "; register it first, with any earlier refunds, or include it in the request's payment field"
                                : ". That is the provider's ID for your payment " + ownId + ". Send " + ownId
                                        + " instead"));
    }

    /** {@code refundableMinor} is the balance at the first rejection, so that a repeated request gets the same response. */
    static Rejected exceedsRefundable(Refund rejected, @Nullable Long refundableMinor) {
        if (refundableMinor == null) {
            return new Rejected(
                    RejectionCode.EXCEEDS_REFUNDABLE,
                    "amount_minor: this request was rejected because it exceeded the payment's refundable balance at the time."
                            + " To refund a smaller amount, use a new key");
        }
        String message = rejected.asksForAll()
                ? "all: the payment's refundable balance was zero"
                : "amount_minor: you requested " + rejected.amount() + ", but "
                        + (refundableMinor == 0
                                ? "the payment's refundable balance was zero"
                                : "the payment's refundable balance was only "
                                        + new Money(refundableMinor, rejected.currency())
                                        + ". To refund a smaller amount, use a new key");
        return new Rejected(RejectionCode.EXCEEDS_REFUNDABLE, message, refundableMinor);
    }

    static Rejected balanceUndecided(ValidRefundRequest request, long refundableMinor) {
        String problem = request.all()
                ? "all: the refundable balance is not known yet, because another refund is open, may have been returned, or is"
                : "amount_minor: you requested " + request.amount() + ", but only "
                        + new Money(refundableMinor, request.amount().currency())
                        + " is refundable right now, because another refund is awaiting approval or review, or is";
        return new Rejected(
                RejectionCode.BALANCE_RESERVED,
                problem + " not yet confirmed by the provider. Nothing was stored. Retry later with the same key");
    }

    /** Builds the rejection for a line of a file. Earlier lines for the same payment count as refunded. */
    static Rejected lineDoesNotFit(RejectionCode code, PaymentsRecord payment, long earlierMinor) {
        var left = new Money(
                Math.max(0, StoredPayment.of(payment).refundableMinor() - earlierMinor), payment.getCurrency());
        String message = switch (code) {
            case BALANCE_RESERVED ->
                "amount: only " + left
                        + " was refundable, because another refund was awaiting approval, review or confirmation"
                        + " by the provider. If that refund has finished and money is still owed, check the batch again";
            default -> "amount: only " + left + " of the payment was refundable. Lower the amount, or delete the line";
        };
        return new Rejected(code, message);
    }

    /**
     * The first response to a request whose {@code seen_refundable_minor} is out of date. It gives the current balance and what has lowered
     * it.
     */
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
                        + " is refundable now. Latest refunds: "
                        + (refunds.isEmpty()
                                ? "none"
                                : String.join(", ", refunds.subList(0, Math.min(refunds.size(), MAX_REFUNDS_LISTED))))
                        + ". External refunds, chargebacks and manual payouts: "
                        + new Money(stored.externalMinor(), currency)
                        + ". " + ADVICE_AFTER_BALANCE_CHANGED);
    }

    static Rejected balanceChangedEarlier() {
        return new Rejected(
                RejectionCode.BALANCE_CHANGED,
                "seen_refundable_minor: the payment had a different refundable balance when this refund was requested. "
                        + ADVICE_AFTER_BALANCE_CHANGED);
    }

    static Rejected itemHasLeftInbox() {
        return new Rejected(
                RejectionCode.BALANCE_CHANGED,
                "the inbox item that this refund is for was dealt with in the meantime. Nothing was stored");
    }

    /** For a request that has the key of {@code stored}, and is not {@linkplain Replays#isRepeatOf a repeat of it}. */
    public static Conflict conflict(Refund stored, ValidRefundRequest request) {
        if (!stored.paymentId().equals(request.paymentId())) {
            return conflict(stored, "is for a different payment");
        }
        if (request.all()
                ? !request.hash().equals(stored.requestHash())
                : !request.amount().equals(stored.amount())) {
            return conflict(
                    stored,
                    request.all()
                            ? "is for the remaining balance in "
                                    + request.amount().currency()
                            : "is for " + request.amount());
        }
        return conflict(stored, "has different provider_fields, or different metadata for the provider");
    }

    // Advise a new key only if the stored refund has paid nothing. Otherwise it may be the refund that the caller
    // means, with a mistyped amount, and a new key would pay it twice.
    static Conflict conflict(Refund stored, String difference) {
        String advice = switch (stored.state()) {
            case FAILED, CANCELLED -> "That refund paid nothing. If the customer is still owed money, use a new key";
            default -> "A new key would request a second refund, so use one only if the customer is owed that as well";
        };
        return new Conflict("operation_key: this key was already used for a refund of " + stored.amount()
                + " for payment "
                + stored.paymentId() + " (state: " + stored.state().word() + "). This request " + difference
                + ", so nothing was changed. " + advice);
    }
}
