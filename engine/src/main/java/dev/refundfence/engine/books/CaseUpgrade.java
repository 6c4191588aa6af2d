package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import java.util.List;
import java.util.Objects;

/** The part of a migration that SQL cannot do, because only the rules can derive a payment's cases. */
public final class CaseUpgrade {
    private CaseUpgrade() {}

    /**
     * Restates the stored cases by this version's rules, which may group or digest the same facts differently. A case keeps its age,
     * and stays accepted if all that it replaces were. Idempotent; one transaction for each payment that is not
     * plain. That includes those in which only the new rules find a case.
     */
    public static void restateAll(Transactions transactions) {
        transactions
                .read(sql -> sql.select(PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID)
                        .from(PAYMENTS)
                        .where(PAYMENTS.PLAIN.isFalse())
                        .fetch())
                .forEach(payment -> transactions.writeHousekeeping(
                        sql -> restate(LockedPayment.lockExisting(sql, payment.value1(), payment.value2()))));
    }

    private static List<CasesRecord> restate(LockedPayment payment) {
        List<CasesRecord> before = Cases.findAll(payment.sql, payment.row);
        Cases.replaceStoredCases(payment.sql, payment.row, payment.allBooks().cases());
        List<CasesRecord> after = Cases.findAll(payment.sql, payment.row);
        List<CasesRecord> gone =
                before.stream().filter(old -> !after.contains(old)).toList();
        for (CasesRecord restated : after) {
            List<CasesRecord> replaced = gone.stream()
                    .filter(old -> old.getReason() == restated.getReason()
                            && Objects.equals(old.getJobId(), restated.getJobId()))
                    .toList();
            if (!before.contains(restated) && !replaced.isEmpty()) {
                restated.delete();
                restated.setAccepted(replaced.stream().allMatch(CasesRecord::getAccepted));
                restated.setOpenedAt(replaced.getFirst().getOpenedAt());
                restated.insert();
            }
        }
        return after;
    }
}
