package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.CASES;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a payment's <em>cases</em>, the problems that operators must resolve. {@link PaymentBooks#cases} computes them.
 *
 * <p>Operators can <em>accept</em> a case, which closes it without changing any money. A case is identified by its <em>digest</em>, a hash
 * of the facts behind it, so an accepted case opens again when those facts change.
 */
public final class Cases {

    private static final Logger LOG = LoggerFactory.getLogger(Cases.class);

    private Cases() {}

    /** Returns the payment's cases, including accepted ones, oldest first. */
    public static List<CasesRecord> findAll(Tx tx, PaymentsRecord payment) {
        return tx.selectFrom(CASES)
                .where(CASES.CALLER.eq(payment.getCaller()), CASES.PAYMENT_ID.eq(payment.getPaymentId()))
                .orderBy(CASES.ID)
                .fetch();
    }

    public static String digest(PaymentBooks.Case open) {
        return Sha256.hex(open.reason() + " " + open.refundId() + " " + open.outflowId() + " " + open.fingerprint());
    }

    /**
     * Reopens accepted cases after a dispute is won. Operators may have accepted a case only because the chargeback had paid the customer.
     */
    static void reopenAccepted(Tx tx, PaymentsRecord payment) {
        tx.update(CASES)
                .set(CASES.ACCEPTED, false)
                .where(CASES.CALLER.eq(payment.getCaller()), CASES.PAYMENT_ID.eq(payment.getPaymentId()))
                .execute();
    }

    /**
     * Starts polling the provider for the confirmed outflows that match {@code which}. Polling changes the digests of the payment's cases,
     * so this method updates the stored digests. No money has moved, so each case keeps its ID and an accepted case stays accepted.
     */
    public static void startPollingOutflows(LockedPayment payment, Predicate<Outflow> which) {
        Tx tx = payment.tx;
        payment.recount();
        PaymentBooks books = payment.allBooks();
        books.outflows().stream().filter(Outflow::isConfirmed).filter(which).forEach(confirmed -> {
            LockedOutflow outflow = LockedOutflow.lock(tx, confirmed.id());
            outflow.startPolling();
            outflow.save();
        });
        List<String> before = books.cases().stream().map(Cases::digest).toList();
        List<PaymentBooks.Case> after = payment.allBooks().cases();
        for (CasesRecord stored : findAll(tx, payment.row)) {
            int at = before.indexOf(stored.getDigest());
            if (at >= 0) {
                // Delete and insert, because the application's database user may not update the digest.
                stored.delete();
                stored.setDigest(digest(after.get(at)));
                stored.insert();
            }
        }
    }

    /** Inserts the new cases, and deletes the stored cases that no longer apply. The payment must be locked. */
    static void replaceStoredCases(Tx tx, PaymentsRecord payment, List<PaymentBooks.Case> cases) {
        Map<String, PaymentBooks.Case> missing = new LinkedHashMap<>();
        cases.forEach(open -> missing.put(digest(open), open));
        for (CasesRecord stored : findAll(tx, payment)) {
            if (missing.remove(stored.getDigest()) == null) {
                stored.delete();
            }
        }
        missing.forEach((digest, open) -> {
            tx.insertInto(CASES)
                    .set(CASES.CALLER, payment.getCaller())
                    .set(CASES.PAYMENT_ID, payment.getPaymentId())
                    .set(CASES.JOB_ID, open.refundId())
                    .set(CASES.OUTFLOW_ID, open.outflowId())
                    .set(CASES.REASON, open.reason())
                    .set(CASES.AMOUNT_MINOR, open.amountMinor())
                    .set(CASES.DIGEST, digest)
                    .set(CASES.OPENED_AT, DatabaseClock.NOW)
                    .execute();
            tx.afterCommit(() -> LOG.warn(
                    "{}: payment {}/{} has a new case for operators",
                    open.reason().word(),
                    payment.getCaller(),
                    payment.getPaymentId()));
        });
    }
}
