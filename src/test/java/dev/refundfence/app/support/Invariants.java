package dev.refundfence.app.support;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.refund.rules.RefundTransitions;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Checks the invariants against our tables and the ledger's, once no refund is in progress. Two things are not visible in tables: that a
 * resend had the same bytes (the ledger rejects different ones under the same key), and I10, which tests check by running this after
 * Temporal has lost its state.
 */
public final class Invariants {

    private static final List<String> APPEND_ONLY =
            List.of("refund_transitions", "provider_observations", "observation_matches");

    private final DataSource refunds;
    private final JdbcClient ours;
    private final LedgerRecord ledger;
    private final JdbcClient application;
    private final double requestsPerSecond;

    /**
     * Creates a checker for the two schemas.
     *
     * @param application connects as the application's database user
     * @param requestsPerSecond the ledger's rate limit; a burst of the same size is allowed on top
     */
    public Invariants(DataSource refunds, DataSource ledger, DataSource application, double requestsPerSecond) {
        this.refunds = refunds;
        this.ours = JdbcClient.create(refunds);
        this.ledger = LedgerRecord.of(ledger);
        this.application = JdbcClient.create(application);
        this.requestsPerSecond = requestsPerSecond;
    }

    public static Invariants of(Stack stack, double requestsPerSecond) {
        SchemaAccess schema = stack.applicationSchema();
        return new Invariants(
                asOwner(schema),
                asOwner(stack.ledgerSchema()),
                new DriverManagerDataSource(schema.url(), schema.user(), schema.password()),
                requestsPerSecond);
    }

    public static DataSource asOwner(SchemaAccess schema) {
        return new DriverManagerDataSource(schema.url(), schema.migrationUser(), schema.migrationPassword());
    }

    /** Prints one line per check and returns the violations. */
    public List<Finding> violations(PrintStream out) {
        List<Finding> all = new ArrayList<>(violationsWithoutVerify(out));
        all.addAll(report(out, "I4", "our records agree with themselves", differences()));
        return all;
    }

    /** Leaves out the product's own check, {@code verify}, which cannot run inside an open transaction. */
    public List<Finding> violationsWithoutVerify(PrintStream out) {
        List<Finding> all = new ArrayList<>();
        for (InvariantQuery query : InvariantQuery.ALL) {
            all.addAll(report(
                    out,
                    query.invariant(),
                    query.holds(),
                    ours.sql(query.sql()).query(String.class).list()));
        }
        all.addAll(report(
                out, "I1", "the ledger moved money once per refund, and never more than was captured", movedTwice()));
        all.addAll(report(out, "I3", "every change is one of the table's", unknownChanges()));
        all.addAll(report(out, "I4", "what succeeded here is what moved there", differencesFromLedger()));
        all.addAll(report(out, "I5", "every event that was acknowledged is stored", lostEvents()));
        all.addAll(report(out, "I7", "no more refund requests arrived than sends were begun", uncountedRequests()));
        all.addAll(report(out, "I8", "the ledger was not called faster than agreed", tooFast()));
        all.addAll(report(out, "I11", "the application cannot change its records", changeable()));
        return all;
    }

    private static List<Finding> report(PrintStream out, String invariant, String holds, List<String> wrong) {
        out.printf("  %-4s %-75s %s%n", invariant, holds, wrong.isEmpty() ? "yes" : "NO: " + wrong.size());
        wrong.stream().limit(5).forEach(line -> out.println("         " + line));
        return wrong.stream().map(line -> new Finding(invariant, line)).toList();
    }

    private List<String> movedTwice() {
        List<String> wrong = new ArrayList<>();
        ledger.moved().stream()
                .collect(Collectors.groupingBy(LedgerRecord.Moved::key, Collectors.counting()))
                .forEach((key, times) -> {
                    if (times > 1) {
                        wrong.add("the refund with the key " + key + " moved money " + times + " times");
                    }
                });
        Map<String, Long> sums = ledger.moved().stream()
                .collect(Collectors.groupingBy(
                        LedgerRecord.Moved::debit, Collectors.summingLong(LedgerRecord.Moved::standing)));
        ours.sql("SELECT SUBSTRING_INDEX(provider_payment_id, '/', -1), captured_minor FROM payments")
                .query((row, n) -> Map.entry(row.getString(1), row.getLong(2)))
                .list()
                .forEach(payment -> {
                    long moved = sums.getOrDefault(payment.getKey(), 0L);
                    if (moved > payment.getValue()) {
                        wrong.add(payment.getKey() + " captured " + payment.getValue() + " and gave back " + moved);
                    }
                });
        return wrong;
    }

    private List<String> unknownChanges() {
        return ours
                .sql("SELECT DISTINCT from_state, cause, to_state FROM refund_transitions")
                .query((row, n) -> new Change(row.getString(1), row.getString(2), row.getString(3)))
                .list()
                .stream()
                .filter(change -> !change.isInTheTable())
                .map(Change::toString)
                .toList();
    }

    private record Change(String from, String cause, String to) {
        boolean isInTheTable() {
            return RefundTransitions.rows().stream()
                    .anyMatch(row -> row.from() == (from == null ? null : RefundState.of(from))
                            && row.cause() == LowerCaseEnum.parse(TransitionCause.class, cause)
                            && row.to() == RefundState.of(to));
        }
    }

    private record Refund(String name, String key, String state, Long booked, String currency, String debit) {}

    private List<String> differencesFromLedger() {
        Map<String, Refund> refunds = ours
                .sql(
                        "SELECT CONCAT(j.caller, '/', j.operation_key), j.provider_key, j.state, r.amount_minor, r.currency,"
                                + " SUBSTRING_INDEX(p.provider_payment_id, '/', -1) FROM refund_jobs j"
                                + " JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id"
                                + " LEFT JOIN outflows r ON r.caller = j.caller AND r.payment_id = j.payment_id"
                                + " AND r.job_id = j.id AND r.booked_at IS NOT NULL AND r.state = 'confirmed'")
                .query((row, n) -> new Refund(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        (Long) row.getObject(4),
                        row.getString(5),
                        row.getString(6)))
                .list()
                .stream()
                .collect(Collectors.toMap(Refund::key, Function.identity()));
        Map<String, LedgerRecord.Moved> moved = ledger.moved().stream()
                .collect(Collectors.toMap(LedgerRecord.Moved::key, Function.identity(), (one, other) -> one));
        List<String> wrong = new ArrayList<>();
        refunds.values().stream()
                .filter(refund -> !agree(refund, moved.get(refund.key())))
                .forEach(refund -> wrong.add(refund + " there: " + moved.get(refund.key())));
        moved.keySet().stream()
                .filter(key -> !refunds.containsKey(key))
                .forEach(key -> wrong.add("our tables have no refund for " + moved.get(key)));
        return wrong;
    }

    private static boolean agree(Refund here, LedgerRecord.Moved there) {
        return switch (RefundState.of(here.state())) {
            case SUCCEEDED ->
                there != null
                        && here.booked() != null
                        && there.standing() == here.booked()
                        && there.currency().equals(here.currency())
                        && there.debit().equals(here.debit());
            case RETURNED -> there != null && there.standing() == 0;
            case READY, RUNNING, FAILED, CANCELLED, PAID_ANOTHER_WAY -> there == null || there.standing() == 0;
            // An operator decides, so either is possible.
            case MANUAL_REVIEW -> true;
        };
    }

    private List<String> lostEvents() {
        List<String> stored = ours.sql(
                        "SELECT SUBSTRING_INDEX(dedup_key, '/', -1) FROM provider_observations WHERE kind = 'event'")
                .query(String.class)
                .list();
        List<String> lost = new ArrayList<>(ledger.acknowledged());
        lost.removeAll(java.util.Set.copyOf(stored));
        return lost.stream()
                .map(id -> "event " + id + " was acknowledged and is not stored")
                .toList();
    }

    private List<String> uncountedRequests() {
        long begun = ours.sql("SELECT COUNT(*) FROM refund_attempts WHERE kind = 'send' AND called_at IS NOT NULL")
                .query(Long.class)
                .single();
        long arrived = ledger.refundRequests();
        return arrived <= begun
                ? List.of()
                : List.of(arrived + " refund requests arrived, and " + begun + " sends were begun");
    }

    private List<String> tooFast() {
        long most = ledger.mostInOneSecond();
        return most <= 2 * requestsPerSecond
                ? List.of()
                : List.of(most + " calls arrived within a second, of " + requestsPerSecond + " agreed");
    }

    private List<String> changeable() {
        return APPEND_ONLY.stream()
                .filter(this::canChange)
                .map(table -> "the application may change " + table)
                .toList();
    }

    private boolean canChange(String table) {
        try {
            application.sql("DELETE FROM " + table + " WHERE FALSE").update();
            return true;
        } catch (DataAccessException e) {
            if (!String.valueOf(e.getMostSpecificCause().getMessage()).contains("DELETE command denied")) {
                throw e;
            }
            return false;
        }
    }

    private List<String> differences() {
        return new ConsistencyCheck(Engine.transactions(refunds, Policy.DEFAULT))
                .findInconsistencies().stream().map(Object::toString).toList();
    }

    /**
     * A violated invariant.
     *
     * @param invariant its id, such as {@code I2}
     * @param what the violation, with the refund's name
     */
    public record Finding(String invariant, String what) {}
}
