package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.SentFields;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.AlreadyAccepted;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the result for a request whose operation key already belongs to a stored refund. */
public final class Replays {

    private Replays() {}

    /** The stored result or a key conflict; null if no refund has this key. */
    static @Nullable IntakeResult replayIfStored(Tx tx, ValidRefundRequest request) {
        Refund stored = Jobs.find(tx, request.key());
        if (stored == null) {
            return null;
        }
        boolean hasStoredId = stored.paymentId().equals(request.paymentId());
        return resultForStoredKey(tx, stored, hasStoredId ? request : withStoredPaymentId(tx, request));
    }

    /**
     * Whether the request is a retry of the refund stored under its key. If "all" resolved to 70.00, then both "all" and 70.00 are retries.
     * But "all" is not a retry of a request for 4.50, because the caller would wrongly conclude that the whole payment was refunded.
     */
    public static boolean isRepeatOf(Refund stored, ValidRefundRequest request) {
        String hash = request.hash();
        boolean isSameMoney = hash.equals(stored.requestHash())
                || hash.equals(stored.request().hash());
        return isSameMoney && SentFields.areSame(stored, request.extras());
    }

    private static IntakeResult resultForStoredKey(Tx tx, Refund stored, ValidRefundRequest request) {
        if (!isRepeatOf(stored, request)) {
            return RejectionMessages.conflict(stored, request);
        }
        if (!stored.isRejected()) {
            return new AlreadyAccepted(stored.status(DatabaseClock.read(tx)));
        }
        if (RejectionCode.of(Objects.requireNonNull(stored.failureCode())) == RejectionCode.BALANCE_CHANGED) {
            return RejectionMessages.balanceChangedEarlier();
        }
        Long leftMinor = tx.select(Transitions.refundableMinorAtRejection())
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.ID.eq(stored.id()))
                .fetchSingle()
                .value1();
        return RejectionMessages.exceedsRefundable(stored, leftMinor);
    }

    /** Replaces a payment's second ID by the ID under which it is stored. */
    static ValidRefundRequest withStoredPaymentId(Tx tx, ValidRefundRequest request) {
        return request.withPaymentId(
                PaymentTables.storedId(tx, request.key().caller().value(), request.paymentId()));
    }
}
