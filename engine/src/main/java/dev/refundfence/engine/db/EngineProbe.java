package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;

import dev.refundfence.sql.TransactionRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jooq.exception.DataAccessException;

/** Tests that row locks and CHECK constraints work, because some engines that speak MySQL's protocol accept their syntax and ignore it. */
record EngineProbe(Transactions transactions) {

    // MySQL's error code for a violated CHECK constraint, and MariaDB's.
    private static final Set<Integer> CHECK_VIOLATION_CODES = Set.of(3819, 4025);

    /** The features that do not work, each with its fix; empty if all work. Needs two connections. */
    List<String> findErrors() {
        String probe = transactions.write(EngineProbe::insertProbeRow);
        List<String> errors = new ArrayList<>();
        for (String lock : List.of("FOR UPDATE", "FOR UPDATE SKIP LOCKED", "LOCK IN SHARE MODE")) {
            if (!locksRow(probe, lock)) {
                errors.add("SELECT ... " + lock
                        + " does not lock rows, so two workers could process the same refund or event:"
                        + " use MySQL or MariaDB, with InnoDB");
            }
        }
        if (!transactions.read(EngineProbe::enforcesChecks)) {
            errors.add("CHECK constraints are not enforced: use MySQL or MariaDB, with check_constraint_checks on");
        }
        return errors;
    }

    /** Whether an UPDATE that changes nothing still counts its matched row. Inserts a row to try that on, so the caller must roll back. */
    static boolean countsMatchedRows(Tx tx) {
        return tx.execute("UPDATE heartbeats SET beat = 0 WHERE instance = ?", insertProbeRow(tx)) == 1;
    }

    private static String insertProbeRow(Tx tx) {
        String probe = UUID.randomUUID().toString();
        tx.insertInto(HEARTBEATS)
                .set(HEARTBEATS.INSTANCE, probe)
                .set(HEARTBEATS.BEAT, 0L)
                .execute();
        return probe;
    }

    private boolean locksRow(String probe, String lock) {
        return transactions.read(holder -> findsProbeRow(holder, probe, lock)
                && !transactions.read(other -> findsProbeRow(other, probe, "FOR UPDATE SKIP LOCKED")));
    }

    private static boolean findsProbeRow(Tx tx, String probe, String lock) {
        return tx.fetchOne("SELECT beat FROM heartbeats WHERE instance = ? " + lock, probe) != null;
    }

    private static boolean enforcesChecks(Tx tx) {
        try {
            tx.insertInto(RECOVERY_STATE).set(RECOVERY_STATE.ID, 2).execute();
            return false;
        } catch (DataAccessException e) {
            if (CHECK_VIOLATION_CODES.contains(TransactionRunner.errorCode(e))) {
                return true;
            }
            throw e;
        }
    }
}
