package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PAYMENT_DISPUTES;

import dev.refundfence.refund.Dispute;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import org.jooq.DSLContext;

/**
 * Keeps {@code payments.disputed} in line with providers' dispute webhooks, in whatever order they and the payment
 * arrive.
 */
public final class Disputes {
    private Disputes() {}

    /** Returns whether a payment changed. */
    public static boolean store(Transactions transactions, Payment.At payment, Dispute dispute) {
        try {
            return transactions.write(sql -> insert(sql, payment, dispute));
        } catch (DuplicateKeyException duplicate) {
            return false;
        }
    }

    private static boolean insert(DSLContext sql, Payment.At payment, Dispute dispute) {
        sql.insertInto(PAYMENT_DISPUTES)
                .set(PAYMENT_DISPUTES.PROVIDER, payment.provider())
                .set(PAYMENT_DISPUTES.PROVIDER_ACCOUNT, payment.account())
                .set(PAYMENT_DISPUTES.PROVIDER_PAYMENT_ID, payment.providerPaymentId())
                .set(PAYMENT_DISPUTES.DISPUTE_ID, dispute.id())
                .set(PAYMENT_DISPUTES.WON, dispute.won())
                .set(PAYMENT_DISPUTES.HEARD_AT, DatabaseClock.NOW)
                .execute();
        boolean open = isOpen(sql, payment);
        // A late webhook of a dispute that was already won must not clear a flag that the caller has set since.
        return (open || dispute.won()) && mark(sql, payment, open);
    }

    /** For a payment that this transaction has inserted. Returns whether it is disputed. */
    static boolean markIfOpen(DSLContext sql, Payment.At payment) {
        return isOpen(sql, payment) && mark(sql, payment, true);
    }

    private static boolean isOpen(DSLContext sql, Payment.At payment) {
        var disputes = sql.selectFrom(PAYMENT_DISPUTES)
                .where(PAYMENT_DISPUTES.PROVIDER.eq(payment.provider()))
                .and(PAYMENT_DISPUTES.PROVIDER_ACCOUNT.eq(payment.account()))
                .and(PAYMENT_DISPUTES.PROVIDER_PAYMENT_ID.eq(payment.providerPaymentId()));
        // The lock waits for a dispute that is being stored. MariaDB does not support jOOQ's FOR SHARE.
        return sql
                .resultQuery("{0} LOCK IN SHARE MODE", disputes)
                .coerce(PAYMENT_DISPUTES)
                .fetchGroups(PAYMENT_DISPUTES.DISPUTE_ID, PAYMENT_DISPUTES.WON)
                .values()
                .stream()
                .anyMatch(won -> !won.contains(true));
    }

    private static boolean mark(DSLContext sql, Payment.At payment, boolean disputed) {
        return sql.update(PAYMENTS)
                        .set(PAYMENTS.DISPUTED, disputed)
                        .where(PAYMENTS.PROVIDER.eq(payment.provider()))
                        .and(PAYMENTS.PROVIDER_ACCOUNT.eq(payment.account()))
                        .and(PAYMENTS.PROVIDER_PAYMENT_ID.eq(payment.providerPaymentId()))
                        .and(PAYMENTS.DISPUTED.ne(disputed))
                        .execute()
                == 1;
    }
}
