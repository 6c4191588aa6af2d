package dev.refundfence.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import java.io.IOException;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.h2.tools.Csv;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * Converts the tables in {@code old-outboxes}. Each folder has a release's own scripts, and the rows that its starter wrote for the
 * requests below. The refunds paid, failed and open were delivered, the refund rejected was rejected, and the others were never sent.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class OutboxUpgradeSuite {

    /** These labels look like the fields that the upgrade renames. */
    private static final Map<String, String> LABELS = Map.of(
            "operation_key", "with-fields",
            "payment_id", "x",
            "provider_of_seller", "a \"b\" \\ },\"minor\":1,",
            "provider_payment_id", "Müller 😀");

    private static final List<NewRefund> UNSENT_IN_BOTH = List.of(
            new NewRefund("plain", "new", euros(14))
                    .withReason("too small", LABELS)
                    .asBulk(),
            new NewRefund("with-payment", new NewPayment("included", "stripe", "pi_included", euros(100)), euros(15)));

    private static final List<NewRefund> UNSENT_IN_0_2 = List.of(
            new NewRefund("with-fields", "sold", euros(16))
                    .withReason(null, LABELS)
                    .withProviderFields(Map.of("minor", 1, "operation_key", "x", "reverse_transfer", true)),
            new NewRefund("seen", "sold-2", euros(17)).ifRefundableIs(euros(100)),
            NewRefund.remainingBalance("all", soldPayment("sold-3", "acct_main", "acct_3"), "EUR")
                    .withReason(null, LABELS),
            new NewRefund("of-seller", soldPayment("sold-4", null, "acct_4"), euros(18)));

    abstract DataSource database();

    abstract Dialect dialect();

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void old_table_gets_the_schema_of_a_new_one_and_keeps_its_rows(String version) throws Exception {
        jdbc().execute("DROP TABLE IF EXISTS refund_outbox");
        start(true);
        Set<String> newSchema = schema();
        load(version);
        List<String> progress = progress("refused");

        start(true);

        assertThat(schema()).isEqualTo(newSchema);
        assertThat(progress("rejected")).isEqualTo(progress);
        assertBodiesAreCurrent(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void unsent_refunds_are_paid_once_and_old_outcomes_are_not_reported_again(String version) throws Exception {
        load(version);
        var service = new FakeRefundClient();
        service.fail("failed", "declined");
        service.sendToReview("open");
        var old = new NewPayment("old", "stripe", "pi_old", euros(100));
        Map.of("paid", 10, "failed", 11, "open", 12)
                .forEach((key, amount) -> assertThat(service.request(new NewRefund(key, old, euros(amount))))
                        .isNotNull());
        service.succeed("open");
        List<String> reported = new ArrayList<>();

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(RefundFenceAutoConfiguration.class))
                .withPropertyValues("refund-fence.outbox.threads=0")
                .withBean(DataSource.class, this::database, bean -> bean.setDestroyMethodName(""))
                .withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(database()))
                .withBean(RefundClient.class, () -> service)
                .withBean(RefundListener.class, () -> (Refund refund) -> reported.add(refund.key()))
                .run(shop -> {
                    shop.getBean(OutboxRelay.class).drain();
                    shop.getBean(OutboxRelay.class).drain();
                });

        List<String> expected = new ArrayList<>(List.of("open"));
        unsent(version).forEach(request -> expected.add(request.key()));
        assertThat(reported).containsExactlyInAnyOrderElementsOf(expected);
        expected.add("paid");
        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(service.paidRefunds()).contains(UNSENT_IN_BOTH.get(0));
        assertThat(jdbc().queryForList("SELECT name FROM refund_outbox WHERE NOT delivered", String.class))
                .containsExactly("rejected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void without_create_table_the_error_names_a_script_that_can_be_repeated(String version) throws Exception {
        load(version);
        Set<String> oldSchema = schema();

        assertThatThrownBy(() -> start(false))
                .hasMessageContainingAll("0.1 or 0.2", "dev/refundfence/spring/" + dialect().upgradeTableScript);
        assertThat(schema()).isEqualTo(oldSchema);

        run(upgradeStatements());
        run(upgradeStatements());
        start(false);

        assertBodiesAreCurrent(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    @Tag("long")
    @Tag("shop")
    void upgrade_that_stopped_after_any_statement_is_finished_at_the_next_start(String version) throws Exception {
        load(version);
        start(true);
        Set<String> converted = schema();
        List<String> statements = upgradeStatements();
        for (int done = 1; done <= statements.size(); done++) {
            load(version);
            run(statements.subList(0, done));

            start(true);

            assertThat(schema()).as("after %d statements", done).isEqualTo(converted);
            assertBodiesAreCurrent(version);
        }
    }

    @Test
    void foreign_table_is_rejected_untouched() {
        jdbc().execute("DROP TABLE IF EXISTS refund_outbox");
        jdbc().execute("CREATE TABLE refund_outbox (name VARCHAR(10))");
        Set<String> before = schema();

        assertThatThrownBy(() -> start(true)).hasMessageContaining("was not created by this starter");

        assertThat(schema()).isEqualTo(before);
    }

    /** Loads the release's table, starts four instances at the same moment, and checks the result. */
    final void assertInstancesCanStartTogether(String version) throws Exception {
        load(version);
        int instances = 4;
        var together = new CyclicBarrier(instances);
        Callable<Integer> instance = () -> {
            int arrival = together.await();
            start(true);
            return arrival;
        };
        var threads = Executors.newFixedThreadPool(instances);
        try {
            for (Future<Integer> started : threads.invokeAll(Collections.nCopies(instances, instance))) {
                started.get();
            }
        } finally {
            threads.shutdown();
        }
        assertBodiesAreCurrent(version);
    }

    /** The starter recognizes a repeated request by its text, so a converted body must be exactly what the starter writes today. */
    private void assertBodiesAreCurrent(String version) {
        assertThat(bodies("refund"))
                .containsAll(unsent(version).stream().map(OutboxJson::toJson).toList())
                .allSatisfy(body -> assertThat(OutboxJson.toJson(OutboxJson.parseRefund(body)))
                        .isEqualTo(body));
        assertThat(bodies("payment"))
                .allSatisfy(body -> assertThat(OutboxJson.toJson(OutboxJson.parsePayment(body)))
                        .isEqualTo(body));
        if (version.equals("0.2.0")) {
            assertThat(bodies("payment"))
                    .contains(
                            OutboxJson.toJson(soldPayment("sold", null, "acct_1")),
                            OutboxJson.toJson(soldPayment("sold-2", "acct_main", "acct_2")));
            assertThat(bodies("feed")).containsExactly("26f23f92-274b-4776-ab23-1117d7443af5.2");
        }
    }

    private void start(boolean createTable) {
        new Outbox(database(), new OpenTransactions(database())).ensureAndLocateTable(createTable);
    }

    private void load(String version) throws IOException, SQLException {
        String folder = "old-outboxes/" + version + "/";
        jdbc().execute("DROP TABLE IF EXISTS refund_outbox");
        new ResourceDatabasePopulator(new ClassPathResource(folder + dialect().createTableScript)).execute(database());
        var file = new InputStreamReader(new ClassPathResource(folder + "rows.csv").getInputStream(), UTF_8);
        try (file;
                ResultSet rows = new Csv().read(file, null)) {
            List<String> columns = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                columns.add(rows.getMetaData().getColumnName(i));
            }
            String insert = "INSERT INTO refund_outbox (" + String.join(", ", columns) + ") VALUES ("
                    + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")";
            while (rows.next()) {
                List<@Nullable Object> values = new ArrayList<>();
                for (String column : columns) {
                    values.add(typed(rows.getString(column)));
                }
                jdbc().update(insert, values.toArray());
            }
        }
    }

    private static @Nullable Object typed(@Nullable String cell) {
        if (cell != null && cell.matches("TRUE|FALSE")) {
            return Boolean.valueOf(cell);
        }
        return cell != null && cell.matches("\\d+") ? Long.valueOf(cell) : cell;
    }

    private List<String> upgradeStatements() throws IOException {
        String script = new ClassPathResource(dialect().upgradeTableScript, Outbox.class).getContentAsString(UTF_8);
        return dialect() == Dialect.POSTGRESQL ? List.of(script) : List.of(script.split(";\n"));
    }

    /** Runs the statements on one connection, as a migration tool does. */
    private void run(List<String> statements) throws SQLException {
        try (Connection connection = database().getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private Set<String> schema() {
        Set<String> parts = new TreeSet<>();
        return jdbc().execute((ConnectionCallback<Set<String>>) connection -> {
            var metadata = connection.getMetaData();
            String table = metadata.storesUpperCaseIdentifiers() ? "REFUND_OUTBOX" : "refund_outbox";
            try (ResultSet columns = metadata.getColumns(connection.getCatalog(), null, table, null);
                    ResultSet indexes = metadata.getIndexInfo(connection.getCatalog(), null, table, false, false)) {
                while (columns.next()) {
                    parts.add(
                            describe(columns, "COLUMN_NAME", "TYPE_NAME", "COLUMN_SIZE", "IS_NULLABLE", "COLUMN_DEF"));
                }
                while (indexes.next()) {
                    // H2 generates the name of the primary key.
                    parts.add(describe(indexes, "INDEX_NAME", "ORDINAL_POSITION", "COLUMN_NAME")
                            .replaceFirst("^primary_key\\S*", "primary"));
                }
            }
            return parts;
        });
    }

    private static String describe(ResultSet row, String... columns) throws SQLException {
        List<String> values = new ArrayList<>();
        for (String column : columns) {
            values.add(row.getString(column));
        }
        return String.join(" ", values).toLowerCase(Locale.ROOT);
    }

    /** Every column of version 0.1 except the body. */
    private List<String> progress(String rejectedColumn) {
        String[] columns = {
            "kind",
            "name",
            "payment_id",
            "traceparent",
            "delivered",
            rejectedColumn,
            "last_notified_outcome",
            "attempt",
            "problem",
            "waiting_since",
            "created_at",
            "due_at",
            "finished_at"
        };
        return jdbc().query("SELECT * FROM refund_outbox ORDER BY kind, name", (row, _) -> describe(row, columns));
    }

    private List<String> bodies(String kind) {
        return jdbc().queryForList("SELECT body FROM refund_outbox WHERE kind = ?", String.class, kind);
    }

    private JdbcTemplate jdbc() {
        return new JdbcTemplate(database());
    }

    private static List<NewRefund> unsent(String version) {
        List<NewRefund> requests = new ArrayList<>(UNSENT_IN_BOTH);
        if (version.equals("0.2.0")) {
            requests.addAll(UNSENT_IN_0_2);
        }
        return requests;
    }

    private static NewPayment soldPayment(String id, @Nullable String account, String seller) {
        return new NewPayment(id, "stripe", account, "pi_" + id.replace('-', '_'), euros(100), List.of(), seller);
    }

    private static Money euros(long amount) {
        return new Money(amount * 100, "EUR");
    }
}
