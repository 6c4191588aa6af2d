package dev.refundfence.app.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.storage.StatementLog.Statement;
import dev.refundfence.app.storage.StatementLog.Transaction;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/**
 * What one refund costs the database, from the caller's request to the booking. Every transaction that names the refund, its payment or
 * its outflow counts, with its COMMIT. The dispatcher's rounds, the delivery of events and other periodic work do not.
 * Each test prints its figures in a line that begins with {@code cost:}, followed by the statements.
 */
@EndToEndTest
@Tag("slow")
class RefundCostIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final JdbcClient OWNER = TestSql.owner(STACK);
    private static final String CALLER = "costs";
    private static final IntakeClient CLIENT = IntakeClient.of(STACK, CALLER);
    private static final long CAPTURED = 1_000_000;
    private static final long AMOUNT = 100;
    // The test polls the history, and the log records that whenever the pool for reads has opened a new connection.
    private static final Pattern READ_OF_HISTORY = Pattern.compile("^select \\S*refund_transitions`?[.]`?id`?,");

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private static StatementLog log;

    private record Cost(int statements, long rowsExamined) {}

    @BeforeAll
    static void recordStatements(@Autowired HikariDataSource workers, @Autowired RequestPools requests)
            throws SQLException {
        assumeFalse(STACK.database().isMariaDb(), "the figures are those of MySQL");
        log = new StatementLog(STACK);
        reconnect(workers, requests);
        // The first refund of a process also reads what later ones find in memory.
        capture("stripe", "cost_warm_up");
        refund("cost_warm_up", "cost_warm_up");
    }

    @AfterAll
    static void stopRecording() {
        if (log != null) {
            log.close();
        }
    }

    /** The log records only new connections. */
    private static void reconnect(HikariDataSource workers, RequestPools requests) throws SQLException {
        workers.getHikariPoolMXBean().softEvictConnections();
        requests.writes().unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
    }

    /** Other tests compare all of our records with the providers', and no provider has made the copies. */
    @AfterEach
    void deleteCopies() {
        SHOP.ledger().clearFaults();
        String copies = " WHERE j.caller = '" + CALLER + "' AND j.operation_key LIKE 'copy-%'";
        String sum = "(SELECT COALESCE(SUM(j.amount_minor), 0) FROM refund_jobs j" + copies
                + " AND j.payment_id = p.payment_id AND j.state = '%s')";
        OWNER.sql("UPDATE payments p SET refunded_minor = refunded_minor - " + sum.replace("%s", "succeeded")
                        + ", reserved_minor = reserved_minor - " + sum.replace("%s", "ready") + " WHERE p.caller = ?")
                .param(CALLER)
                .update();
        OWNER.sql("DELETE o FROM outflows o JOIN refund_jobs j ON j.id = o.job_id" + copies)
                .update();
        OWNER.sql("DELETE j FROM refund_jobs j" + copies).update();
    }

    /** Stripe's read lists the newest 200 refunds, and each is compared with our records. That part is the same for any larger payment. */
    @ParameterizedTest
    @CsvSource({"ledger, 48", "stripe, 54"})
    void database_work_per_refund_does_not_grow_with_the_number_of_finished_refunds(
            String provider, int maxStatements) {
        Cost afterTwo = costAfter(2, provider);
        Cost afterThousands = costAfter(2_000, provider);

        assertThat(afterTwo.statements()).isLessThanOrEqualTo(maxStatements);
        assertThat(afterThousands.statements()).isBetween(1, afterTwo.statements());
        assertThat(afterThousands.rowsExamined())
                .as("rows examined after 2,000 refunds, against %d after two", afterTwo.rowsExamined())
                .isLessThan(600);
    }

    /** Each of 500 open refunds pays this cost, and other payments' refunds wait for the same database. */
    @Test
    void sql_query_count_does_not_grow_with_unfinished_refunds() {
        Cost besideTwo = costBeside(2);
        Cost besideHundreds = costBeside(500);

        assertThat(besideTwo.statements()).isLessThanOrEqualTo(55);
        assertThat(besideHundreds.statements()).isBetween(1, besideTwo.statements());
    }

    private Cost costBeside(int openRefunds) {
        String name = "cost_beside_" + openRefunds + "_refunds";
        String first = name + "_first";
        var rows = new PaymentRows(CALLER, name, "pi_" + name);
        capture("stripe", name);
        STRIPE.setInitialStatus("pi_" + name, "pending");
        ask(first, name);
        SHOP.awaitAttempt(first, "send pending");
        rows.postpone(Duration.ofHours(1));
        // Its old timer still fires, and that claim must not be counted.
        String isAsleep =
                "SELECT COUNT(*) FROM refund_jobs WHERE caller = ? AND operation_key = ? AND wake_at > next_run_at";
        SHOP.await(
                "a new timer",
                first,
                () -> OWNER.sql(isAsleep)
                                .params(CALLER, first)
                                .query(Long.class)
                                .single()
                        == 1);
        copyFirstRefund("stripe", name, openRefunds - 1, "reserved_minor");
        STRIPE.setStatusOfAllRefunds("pi_" + name, "pending");
        STRIPE.setInitialStatus("pi_" + name, "succeeded");

        Cost cost = measure("a refund at Stripe beside " + openRefunds + " pending refunds", name, () -> {
            ask(name, name);
            SHOP.await(
                    "the end of the first claim",
                    name,
                    () -> CLIENT.get("/v1/refunds/" + name + "/history")
                            .body()
                            .at("/attempts/0")
                            .has("ended_at"));
        });
        assertThat(SHOP.state(name))
                .withFailMessage(() -> "beside %d pending refunds, %d statements examine %d rows, and the refund is %s"
                        .formatted(
                                openRefunds,
                                cost.statements(),
                                cost.rowsExamined(),
                                CLIENT.get("/v1/refunds/" + name).text("pending_reason")))
                .isEqualTo("succeeded");

        // Later tests wait until the stack has no open refund.
        deleteCopies();
        STRIPE.setStatusOfAllRefunds("pi_" + name, "succeeded");
        rows.age(Duration.ofHours(3));
        SHOP.awaitState(first, "succeeded");
        return cost;
    }

    private static Cost costAfter(int closedRefunds, String provider) {
        String name = "cost_" + provider + "_after_" + closedRefunds + "_refunds";
        capture(provider, name);
        refund(name + "_first", name);
        copyFirstRefund(provider, name, closedRefunds - 1, "refunded_minor");
        return measure(
                "a refund at %s after %d closed refunds".formatted(provider, closedRefunds),
                name,
                () -> refund(name, name));
    }

    private static void capture(String provider, String name) {
        if (provider.equals("ledger")) {
            SHOP.capture(name, CAPTURED, "EUR");
        } else {
            STRIPE.capture("pi_" + name, CAPTURED, "eur");
            assertThat(CLIENT.register(name, "stripe", "pi_" + name, CAPTURED, "EUR")
                            .status())
                    .isEqualTo(201);
        }
    }

    private static void refund(String key, String payment) {
        SHOP.ledger().inject(key, "webhook_never");
        ask(key, payment);
        SHOP.awaitState(key, "succeeded");
    }

    private static void ask(String key, String payment) {
        assertThat(CLIENT.refund(key, payment, AMOUNT, "EUR").status()).isEqualTo(201);
    }

    /**
     * Gives the payment more refunds, as copies of its first one and of that refund's outflow, because sending them would take minutes.
     *
     * @param sum the payment's column in which such refunds count
     */
    private static void copyFirstRefund(String provider, String payment, int copies, String sum) {
        List<String> ids = IntStream.range(0, copies).mapToObj(i -> payment + i).toList();
        if (provider.equals("stripe")) {
            ids.forEach(any -> STRIPE.refundInDashboard("pi_" + payment, AMOUNT));
            ids = STRIPE.refundIds("pi_" + payment).subList(1, copies + 1);
        }
        String each = "JSON_TABLE(?, '$[*]' COLUMNS (id VARCHAR(128) PATH '$')) AS copy";
        OWNER.sql(insertCopies(
                                "refund_jobs",
                                Map.of(
                                        "operation_key", "CONCAT('copy-', copy.id)",
                                        "provider_key", "LEFT(SHA2(copy.id, 256), 52)",
                                        "provider_refund_id", "copy.id"))
                        + ", " + each + " WHERE original.caller = ? AND original.payment_id = ?")
                .params(JsonMapper.shared().writeValueAsString(ids), CALLER, payment)
                .update();
        OWNER.sql(
                        insertCopies("outflows", Map.of("job_id", "copy.id", "reference", "copy.provider_refund_id"))
                                + " JOIN refund_jobs copy USING (caller, payment_id)"
                                + " WHERE caller = ? AND payment_id = ? AND original.job_id IS NOT NULL AND copy.id <> original.job_id")
                .params(CALLER, payment)
                .update();
        OWNER.sql("UPDATE payments SET %1$s = %1$s + ? WHERE caller = ? AND payment_id = ?".formatted(sum))
                .params(copies * AMOUNT, CALLER, payment)
                .update();
    }

    /** An INSERT up to its {@code FROM table AS original}, which copies every column but the changed ones. */
    private static String insertCopies(String table, Map<String, String> changed) {
        Map<String, String> values = new LinkedHashMap<>();
        OWNER.sql(
                        "SELECT column_name FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = ?"
                                + " AND extra NOT REGEXP 'auto_increment|(VIRTUAL|STORED) GENERATED'")
                .param(table)
                .query(String.class)
                .list()
                .forEach(column -> values.put(column, changed.getOrDefault(column, "original." + column)));
        return "INSERT INTO %1$s (%2$s) SELECT %3$s FROM %1$s AS original"
                .formatted(table, String.join(", ", values.keySet()), String.join(", ", values.values()));
    }

    /** {@code name} is both the payment's id and the key of the refund that {@code work} makes. */
    private static Cost measure(String title, String name, Runnable work) {
        log.clear();
        work.run();

        Pattern refund = namesOf(name);
        List<Transaction> counted = log.transactions().stream()
                .filter(it -> it.mentions(refund) && !it.mentions(READ_OF_HISTORY))
                .toList();
        List<Statement> statements =
                counted.stream().flatMap(it -> it.statements().stream()).toList();
        var cost = new Cost(
                statements.size(),
                statements.stream().mapToLong(Statement::rowsExamined).sum());
        System.out.printf(
                "cost: %s takes %d statements in %d transactions, and examines %d rows%n",
                title, cost.statements(), counted.size(), cost.rowsExamined());
        counted.forEach(RefundCostIT::print);
        return cost;
    }

    private static Pattern namesOf(String name) {
        String ofRefund =
                " FROM refund_jobs j %s WHERE j.caller = '" + CALLER + "' AND j.operation_key = '" + name + "'";
        List<String> names = new ArrayList<>(List.of(name));
        for (String query : List.of(
                "SELECT CONCAT('refund_jobs`?[.]`?id`? = ', j.id)" + ofRefund.formatted(""),
                // A comparison with the provider's list names the earlier refunds.
                "SELECT other.provider_refund_id"
                        + ofRefund.formatted("JOIN refund_jobs other USING (caller, payment_id)")
                        + " ORDER BY other.id DESC LIMIT 2",
                "SELECT CONCAT('claim_id`? [<=>]+ .', a.claim_id)"
                        + ofRefund.formatted("JOIN refund_attempts a ON a.job_id = j.id"),
                "SELECT CONCAT('outflows`?[.]`?id`? = ', o.id)"
                        + ofRefund.formatted("JOIN outflows o USING (caller, payment_id)")
                        + " AND (o.job_id = j.id OR o.job_id IS NULL)")) {
            names.addAll(OWNER.sql(query).query(String.class).list());
        }
        return Pattern.compile(names.stream().collect(Collectors.joining("|", "(", ")\\b")));
    }

    private static void print(Transaction transaction) {
        System.out.println("  transaction");
        for (Statement statement : transaction.statements()) {
            String sql = statement.sql().replace("`", "").replaceAll("\\s+", " ");
            System.out.printf("    %5d rows  %s%n", statement.rowsExamined(), sql);
        }
    }
}
