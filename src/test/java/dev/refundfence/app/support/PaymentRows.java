package dev.refundfence.app.support;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Schedule;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Record;

/**
 * All rows of one payment in the shared stack's database, for what no API can do: letting time pass. Tables and
 * columns are read from the server, so that a new one is included without a change here.
 */
public record PaymentRows(String caller, String paymentId, String providerPaymentId) {

    /** The columns that say when the application will next work on a row. */
    private static final Pattern SCHEDULE = Pattern.compile("(.*_)?due_at|next_run_at|next_lookup_at");
    /** A transition's time is compared by the check for lost commits, and an event is delivered whatever its age. */
    private static final Set<String> AGELESS_TABLES = Set.of("refund_transitions", "outbox_events");
    /** An older lease or admission would cause a takeover. */
    private static final Set<String> AGELESS_COLUMNS = Set.of("lease_until", "wake_at");

    private static final Transactions OWNER = connect(SharedStack.STACK.applicationSchema());
    private static final Map<String, List<Column>> TABLES = readTables();

    private record Column(String name, boolean isTime, boolean isGenerated) {}

    private static Transactions connect(SchemaAccess schema) {
        var login = new DatabaseLogin(schema.url(), schema.migrationUser(), schema.migrationPassword());
        return Engine.transactions(Databases.pool(login, "payment-rows", 2), Policy.DEFAULT);
    }

    /** {@code refund_jobs} comes last, because the rows of other tables are found through it. A batch's rows belong to no payment. */
    private static Map<String, List<Column>> readTables() {
        Map<String, List<Column>> tables = new LinkedHashMap<>();
        for (Record row : OWNER.read(sql -> sql.fetch("""
                SELECT table_name, column_name, data_type, extra FROM information_schema.columns
                WHERE table_schema = DATABASE() AND table_name NOT LIKE 'batch%'
                ORDER BY table_name = 'refund_jobs', table_name, ordinal_position"""))) {
            tables.computeIfAbsent(row.get(0, String.class), any -> new ArrayList<>())
                    .add(new Column(
                            row.get(1, String.class),
                            row.get(2, String.class).equals("datetime"),
                            row.get(3, String.class).matches("(VIRTUAL|STORED) GENERATED")));
        }
        return tables;
    }

    /** Lets time pass for the payment, between two claims of its refunds. */
    public void age(Duration time) {
        betweenClaims(sql -> shift(sql, time.negated(), column -> true));
    }

    /** Puts off whatever is scheduled for the payment. */
    public void postpone(Duration time) {
        betweenClaims(sql -> shift(sql, time, SCHEDULE.asMatchPredicate()));
    }

    /** Lets time pass for a table that is about no payment. */
    public static void ageTable(String table, Duration time) {
        OWNER.write(sql -> shift(sql, table, "TRUE", time.negated(), column -> true));
    }

    /** Whether the application is working on the payment, or will within a minute. */
    public boolean hasScheduledWork() {
        List<String> due = new ArrayList<>();
        conditions()
                .forEach((table, where) -> TABLES.get(table).stream()
                        .filter(column -> column.isTime()
                                && SCHEDULE.matcher(column.name()).matches())
                        .forEach(column -> due.add(
                                "EXISTS (SELECT 1 FROM %s WHERE (%s) AND %s < UTC_TIMESTAMP() + INTERVAL 1 MINUTE)"
                                        .formatted(table, where, column.name()))));
        return OWNER.read(
                sql -> sql.fetchSingle("SELECT " + String.join(" OR ", due)).get(0, Boolean.class));
    }

    public void awaitNothingScheduled() {
        await(() -> "the end of the work on " + paymentId, () -> !hasScheduledWork());
    }

    /** Waits for up to a minute. */
    public static void await(Supplier<String> what, BooleanSupplier condition) {
        Waits.awaitUntil(what, condition);
    }

    private void betweenClaims(Function<DSLContext, Boolean> change) {
        await(
                () -> "the end of the claims of " + paymentId,
                () -> OWNER.write(sql -> {
                    sql.fetch("SELECT 1 FROM payments WHERE " + ofPayment() + " FOR UPDATE");
                    List<String> states = sql.fetch(
                                    "SELECT state FROM refund_jobs WHERE " + ofPayment() + " FOR UPDATE")
                            .getValues(0, String.class);
                    return !states.contains("running") && change.apply(sql);
                }));
    }

    private boolean shift(DSLContext sql, Duration by, Predicate<String> columns) {
        // A workflow's timer cannot be moved, so the dispatcher must wake the workflow at the new due time.
        sql.execute("UPDATE refund_jobs SET wake_at = NULL WHERE %s AND wake_at = next_run_at + INTERVAL %d SECOND"
                .formatted(ofPayment(), Schedule.WORKFLOW_HEAD_START.toSeconds()));
        conditions().forEach((table, where) -> shift(sql, table, where, by, columns));
        return true;
    }

    private static int shift(DSLContext sql, String table, String where, Duration by, Predicate<String> columns) {
        String times = TABLES.get(table).stream()
                .filter(column -> column.isTime() && !column.isGenerated())
                .map(Column::name)
                .filter(columns.and(name -> !AGELESS_COLUMNS.contains(name)))
                .map(name -> "%1$s = %1$s + INTERVAL %2$d SECOND".formatted(name, by.toSeconds()))
                .collect(Collectors.joining(", "));
        return times.isEmpty() || AGELESS_TABLES.contains(table)
                ? 0
                : sql.execute("UPDATE " + table + " SET " + times + " WHERE " + where);
    }

    /** The condition for the payment's rows, by table. */
    private Map<String, String> conditions() {
        Map<String, String> conditions = new LinkedHashMap<>();
        TABLES.forEach((table, columns) -> {
            List<String> ways = new ArrayList<>();
            for (Column column : columns) {
                switch (column.name()) {
                    case "payment_id" -> ways.add(ofPayment());
                    case "job_id" -> ways.add("job_id IN (SELECT id FROM refund_jobs WHERE " + ofPayment() + ")");
                    case "provider_payment_id" -> ways.add("provider_payment_id = '" + providerPaymentId + "'");
                    case "payload" -> ways.add("INSTR(payload, '\"" + providerPaymentId + "\"') > 0");
                    default -> {}
                }
            }
            if (!ways.isEmpty()) {
                conditions.put(table, String.join(" OR ", ways));
            }
        });
        return conditions;
    }

    private String ofPayment() {
        return "(caller = '" + caller + "' AND payment_id = '" + paymentId + "')";
    }
}
