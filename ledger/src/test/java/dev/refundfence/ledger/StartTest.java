package dev.refundfence.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.protocol.StandardSocketFactory;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** How the ledger starts, refuses to start, and verifies. */
@Tag("service")
@Tag("slow")
class StartTest {

    @Test
    void health_endpoints_report_that_the_ledger_is_up() {
        TestLedger ledger = TestLedger.shared();
        assertThat(health(ledger, "/actuator/health").text("status")).isEqualTo("UP");
        LedgerClient.Response readiness = health(ledger, "/actuator/health/readiness");
        assertThat(readiness.text("status")).isEqualTo("UP");
        assertThat(readiness.body().path("components").has("db")).isTrue();
        assertThat(LedgerClient.fresh(ledger).get("/actuator/health").status()).isEqualTo(404);
    }

    @Test
    void database_unreachable_error_does_not_reveal_password() {
        String url = "jdbc:mysql://root:hidden@127.0.0.1:9/books?password=hidden";

        assertThatThrownBy(new DatabaseCheck(new DriverManagerDataSource(url), url)::checkServer)
                .isInstanceOf(LedgerStartException.class)
                .hasMessage(
                        "The ledger's database at jdbc:mysql://127.0.0.1:9/books is unreachable: Connection refused");
    }

    /** Lets the first connection time out, as on a busy machine. */
    public static final class LateAtFirst extends StandardSocketFactory {
        static final AtomicInteger CONNECTIONS = new AtomicInteger();

        @Override
        public void beforeHandshake() throws IOException {
            if (CONNECTIONS.incrementAndGet() == 1) {
                throw new SocketTimeoutException("Read timed out");
            }
            super.beforeHandshake();
        }
    }

    @Test
    void startup_waits_for_database_that_is_slow_to_connect() {
        try (TestLedger ledger = TestLedger.start(
                DatabaseServer.shared().freshSchema(),
                "--spring.datasource.hikari.data-source-properties.socketFactory=" + LateAtFirst.class.getName())) {
            assertThat(LedgerClient.withWallet(ledger, 1000).debit("pay-1", 300).status())
                    .isBetween(200, 201);
            assertThat(LateAtFirst.CONNECTIONS).hasValueGreaterThan(1);
        }
    }

    @Test
    void reports_all_invalid_caller_settings_together() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        assertThatThrownBy(() -> check("--ledger.callers.shop.secrets="))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("ledger.callers.shop.secrets must contain one");
        assertThatThrownBy(() -> TestLedger.start(
                        schema,
                        "--ledger.callers.shop.secrets=tooshort",
                        "--ledger.callers.Shop.secrets=" + "s".repeat(32),
                        "--ledger.signature-window=0s"))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("at least 32 bytes, but has 8")
                .hasMessageContaining("ledger.signature-window")
                .hasMessageContaining("a-z 0-9 -")
                .hasMessageNotContaining("tooshort");
    }

    @Test
    void invalid_webhook_settings_are_reported_without_secret() {
        assertThatThrownBy(() -> check(
                        "--ledger.callers.a.secrets=tooshort",
                        "--ledger.callers.a.webhook.url=http://shop/hook",
                        "--ledger.callers.b.secrets=" + "s".repeat(32),
                        "--ledger.callers.b.webhook.secret=whsec_c2VjcmV0",
                        "--ledger.callers.c.secrets=" + "s".repeat(32),
                        "--ledger.callers.c.webhook.url="))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("ledger.callers.a.secrets: a signing")
                .hasMessageContaining("ledger.callers.a.webhook.secret must be whsec_")
                .hasMessageContaining("ledger.callers.b.webhook.url must be an http")
                .hasMessageContaining("ledger.callers.b.webhook.secret must be whsec_")
                .hasMessageNotContaining("callers.c")
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void startup_fails_unless_transaction_isolation_is_read_committed() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        assertThatThrownBy(() -> TestLedger.start(
                        schema, "--spring.datasource.hikari.transaction-isolation=TRANSACTION_REPEATABLE_READ"))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("READ COMMITTED");
    }

    @Test
    void startup_fails_on_a_database_that_does_not_flush_its_commits() {
        assertThatThrownBy(() -> TestLedger.start(DatabaseServer.shared().freshSchema(), "--ledger.accepted-risks="))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContainingAll("Set innodb_flush_log_at_trx_commit=1", "LEDGER_ACCEPTED_RISKS=lost-commits");
    }

    @Test
    void startup_fails_if_mysql_driver_has_use_affected_rows_enabled() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        assertThatThrownBy(() -> TestLedger.start(
                        schema, "--spring.datasource.hikari.data-source-properties.useAffectedRows=true"))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("reports changed rows");
    }

    @Test
    @Tag("long")
    @Tag("ledger")
    void startup_fails_if_port_is_already_in_use() {
        TestLedger first = TestLedger.shared();
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        assertThatThrownBy(() -> TestLedger.start(
                        schema, "--server.port=" + first.at("/").getPort()))
                .rootCause()
                .isInstanceOfAny(PortInUseException.class, java.net.BindException.class);
    }

    @Test
    @Tag("long")
    @Tag("ledger")
    void verify_command_exits_with_1_if_a_balance_is_wrong() throws SQLException {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        try (TestLedger ledger = TestLedger.start(schema)) {
            LedgerClient caller = LedgerClient.withWallet(ledger, 1000);
            caller.debit("pay-1", 300);
            assertThat(verify(schema)).isEqualTo("differences: 0\nexit 0\n");
            try (Connection session = ledger.session();
                    Statement statement = session.createStatement()) {
                statement.execute("UPDATE wallets SET balance_minor = 701");
                session.commit();
            }
            assertThat(verify(schema))
                    .isEqualTo("balance_minor of a wallet: " + caller.caller()
                            + "/w is stored as 701, but the entries give 700\ndifferences: 1\nexit 1\n");
        }
    }

    @Test
    @Tag("long")
    @Tag("ledger")
    void verify_command_exits_with_3_if_the_database_has_no_tables() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        assertThat(verify(schema)).contains("has no ledger tables").endsWith("exit 3\n");
        assertThat(verify(schema)).endsWith("exit 3\n");
    }

    @Test
    void misspelled_setting_or_unitless_duration_stops_startup() {
        assertThatThrownBy(() -> LedgerApplication.start(
                        "--ledger.callers.shop.webhooks.url=https://hidden", "--ledger.signature-window=300"))
                .isInstanceOf(LedgerStartException.class)
                .hasMessageContaining("ledger.callers.shop.webhooks.url is not a setting")
                .hasMessageContaining("must be a duration with its unit")
                .hasMessageNotContaining("hidden");
    }

    /** The step of a start that checks the settings. */
    private static void check(String... settings) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(settings));
        LedgerProperties.rejectUnknownOrMalformed(environment);
        LedgerProperties bound = Binder.get(environment).bindOrCreate("ledger", LedgerProperties.class);
        bound.validate();
    }

    private static String verify(SchemaAccess schema) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exit = VerifyCommand.run(TestLedger.settings(schema).toArray(String[]::new), out);
        return printed.toString(StandardCharsets.UTF_8) + "exit " + exit + "\n";
    }

    private static LedgerClient.Response health(TestLedger ledger, String path) {
        return LedgerClient.send(HttpRequest.newBuilder(ledger.managementAt(path)));
    }
}
