package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.CASES;

import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.CancelRule;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.RefundEvents;
import dev.refundfence.engine.refund.SeenAmounts;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.types.CaseReason;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jooq.Record;

/**
 * The part of a conversion that needs today's rules: it cancels refunds, works out what each refund has seen, and recomputes the cases.
 * Each payment has one transaction, which also removes it from the table {@code conversion_payments}.
 */
record ConvertedPayments(Transactions transactions, Consumer<String> progress) {

    private static final int PAYMENTS_PER_PROGRESS_LINE = 2_000;

    /** Idempotent. */
    void convertAll() {
        if (transactions.read(
                tx -> tx.fetch("SHOW TABLES LIKE 'conversion_payments'").isEmpty())) {
            return;
        }
        for (int left = countLeft(); left > 0; left = countLeft()) {
            progress.accept("converting: " + left + " payments are left");
            transactions
                    .read(tx -> tx.fetch(
                            "SELECT caller, payment_id FROM conversion_payments LIMIT " + PAYMENTS_PER_PROGRESS_LINE))
                    .forEach(payment -> transactions.write(
                            tx -> convert(tx, payment.get(0, String.class), payment.get(1, String.class))));
        }
        for (String table : List.of("suspect_answers", "conversion_refunds", "conversion_payments")) {
            transactions.write(tx -> tx.execute("DROP TABLE IF EXISTS " + table));
        }
    }

    private int countLeft() {
        return transactions.read(
                tx -> tx.fetchSingle("SELECT COUNT(*) FROM conversion_payments").get(0, int.class));
    }

    private static int convert(Tx tx, String caller, String paymentId) {
        LockedPayment payment = PaymentLocks.lockExisting(tx, caller, paymentId);
        List<CasesRecord> oldCases = Cases.findAll(tx, payment.row());
        tx.fetch("""
                SELECT c.job_id, c.review_reason, c.cancelled_by FROM refund_jobs j JOIN conversion_refunds c ON c.job_id = j.id
                WHERE j.caller = ? AND j.payment_id = ?""", caller, paymentId).forEach(stopped -> cancelOrAnnounceReview(tx, stopped));

        CompleteBooks books = payment.allBooks();
        var seen = SeenBeforeConversion.read(tx, payment.row(), books, oldCases);
        for (Refund refund : books.refunds()) {
            long seenMinor = seen.by(refund);
            if (seenMinor != refund.seenMinor()) {
                SeenAmounts.set(tx, refund.id(), seenMinor);
            }
        }

        payment.markForRecount();
        payment.recount();
        Cases.findAll(tx, payment.row()).forEach(recomputed -> inherit(tx, recomputed, oldCases));
        return tx.execute("DELETE FROM conversion_payments WHERE caller = ? AND payment_id = ?", caller, paymentId);
    }

    /** A refund that may have been paid cannot be cancelled, and stays in the review that {@code 2-convert.sql} has put it in. */
    private static void cancelOrAnnounceReview(Tx tx, Record stopped) {
        LockedRefund refund = LockedRefund.lock(tx, stopped.get("job_id", long.class));
        String cancelledBy = stopped.get("cancelled_by", String.class);
        if (cancelledBy != null && CancelRule.canCancel(refund)) {
            boolean isWithBatch = cancelledBy.equals("batch " + refund.row().batchId());
            CancelRule.cancel(refund, cancelledBy, isWithBatch ? "batch_cancelled" : null);
        } else if (stopped.get("review_reason") != null) {
            RefundEvents.publish(tx, "refund.manual_review", refund.row(), null, null);
        }
    }

    /** A case keeps the age of the cases that it replaces, and stays accepted if all of them were. */
    private static void inherit(Tx tx, CasesRecord recomputed, List<CasesRecord> oldCases) {
        List<CasesRecord> replaced = oldCases.stream()
                .filter(old -> old.getReason() == recomputed.getReason())
                // A payment now has only one such case.
                .filter(old -> old.getReason() == CaseReason.PAID_TWICE
                        || (Objects.equals(old.getJobId(), recomputed.getJobId())
                                && Objects.equals(old.getOutflowId(), recomputed.getOutflowId())))
                .toList();
        if (!replaced.isEmpty()) {
            tx.update(CASES)
                    .set(CASES.ACCEPTED, replaced.stream().allMatch(CasesRecord::getAccepted))
                    .set(CASES.OPENED_AT, replaced.getFirst().getOpenedAt())
                    .where(CASES.ID.eq(recomputed.getId()))
                    .execute();
        }
    }
}
