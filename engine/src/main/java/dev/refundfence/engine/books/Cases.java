package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.CASES;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jooq.DSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a payment's <em>cases</em> (questions for operators), as {@link PaymentBooks#cases} derives them, in the current transaction. A
 * case is <em>accepted</em> once operators have agreed to leave the money as it is. Its <em>digest</em> is a hash of the facts behind it.
 */
public final class Cases {

    private static final Logger LOG = LoggerFactory.getLogger(Cases.class);

    private Cases() {}

    /** The payment's stored cases, accepted ones too, the oldest first. */
    public static List<CasesRecord> findAll(DSLContext sql, PaymentsRecord payment) {
        return sql.selectFrom(CASES)
                .where(CASES.CALLER.eq(payment.getCaller()), CASES.PAYMENT_ID.eq(payment.getPaymentId()))
                .orderBy(CASES.ID)
                .fetch();
    }

    public static String digest(PaymentBooks.Case open) {
        return Sha256.hex(open.reason() + " " + open.refundId() + " " + open.outflowId() + " " + open.fingerprint());
    }

    /** Reopens accepted cases after a won dispute: operators may have accepted them assuming that the chargeback had paid the customer. */
    static void reopenAccepted(DSLContext sql, PaymentsRecord payment) {
        sql.update(CASES)
                .set(CASES.ACCEPTED, false)
                .where(CASES.CALLER.eq(payment.getCaller()), CASES.PAYMENT_ID.eq(payment.getPaymentId()))
                .execute();
    }

    /**
     * Starts periodic lookups at the provider for the selected confirmed outflows (refunds and chargebacks). That changes the digests of
     * the cases, so the stored digests are replaced. No money has changed, so each case keeps its id, and stays accepted if it was.
     */
    public static void startPollingOutflows(LockedPayment payment, Predicate<Outflow> which) {
        DSLContext sql = payment.sql;
        payment.flush();
        PaymentBooks books = payment.allBooks();
        books.outflows().stream().filter(Outflow::isConfirmed).filter(which).forEach(confirmed -> {
            LockedOutflow outflow = LockedOutflow.lock(sql, confirmed.id());
            outflow.startPolling();
            outflow.save();
        });
        List<String> before = books.cases().stream().map(Cases::digest).toList();
        List<PaymentBooks.Case> after = payment.allBooks().cases();
        for (CasesRecord stored : findAll(sql, payment.row)) {
            int at = before.indexOf(stored.getDigest());
            if (at >= 0) {
                // Delete and insert, because the application's database user may not update the digest.
                stored.delete();
                stored.setDigest(digest(after.get(at)));
                stored.insert();
            }
        }
    }

    /** Makes the payment's stored questions for operators equal to {@code cases}. The payment must be locked. */
    static void replaceStoredCases(DSLContext sql, PaymentsRecord payment, List<PaymentBooks.Case> cases) {
        Map<String, PaymentBooks.Case> missing = new LinkedHashMap<>();
        cases.forEach(open -> missing.put(digest(open), open));
        for (CasesRecord stored : findAll(sql, payment)) {
            if (missing.remove(stored.getDigest()) == null) {
                stored.delete();
            }
        }
        missing.forEach((digest, open) -> {
            sql.insertInto(CASES)
                    .set(CASES.CALLER, payment.getCaller())
                    .set(CASES.PAYMENT_ID, payment.getPaymentId())
                    .set(CASES.JOB_ID, open.refundId())
                    .set(CASES.OUTFLOW_ID, open.outflowId())
                    .set(CASES.REASON, open.reason())
                    .set(CASES.AMOUNT_MINOR, open.amountMinor())
                    .set(CASES.DIGEST, digest)
                    .set(CASES.OPENED_AT, DatabaseClock.NOW)
                    .execute();
            Transactions.afterCommit(
                    sql,
                    () -> LOG.warn(
                            "{}: payment {}/{} has a new case for operators",
                            open.reason().word(),
                            payment.getCaller(),
                            payment.getPaymentId()));
        });
    }
}
