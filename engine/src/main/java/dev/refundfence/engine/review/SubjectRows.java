package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.Objects;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the refund or payment that a decision is about, and the transaction that read them.
 *
 * @param job the refund; null for a decision about the payment
 */
record SubjectRows(Tx tx, PaymentsRecord payment, @Nullable RefundHistory job) {

    /** Throws if the decision is about the payment. */
    Refund refundRow() {
        return Objects.requireNonNull(job).row();
    }

    /** Do not call this on rows that were read for display, which must take no lock. */
    LockedPayment lockPayment() {
        return PaymentLocks.lockExisting(tx, payment.getCaller(), payment.getPaymentId());
    }

    Condition resolutionsAboutSubject() {
        return REVIEW_RESOLUTIONS
                .CALLER
                .eq(payment.getCaller())
                .and(REVIEW_RESOLUTIONS.PAYMENT_ID.eq(payment.getPaymentId()))
                .and(
                        job == null
                                ? REVIEW_RESOLUTIONS.JOB_ID.isNull()
                                : REVIEW_RESOLUTIONS.JOB_ID.eq(job.row().id()));
    }
}
