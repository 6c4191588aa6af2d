package dev.refundfence.app.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.MutualTlsProxy;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestCertificate;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.provider.StopReason;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.web.client.RestClient;

/** Rotates secrets and interrupts servers (docs/how-to/operate.md) while one instance keeps running without a restart. */
@Tag("long")
@Tag("instances")
@Tag("service")
class RoutineOperationsIT {
    private static final Duration FRESH = Duration.ofHours(23);

    @TempDir
    private static Path folder;

    private static Path secrets;
    private static Stack stack;
    private static SchemaAccess schema;
    private static MutualTlsProxy proxy;
    private static Instance instance;
    private static Connection administrator;
    private static JdbcClient root;

    @BeforeAll
    static void startBeforeTemporal() throws Exception {
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out), StackPlan.temporary(folder), DatabaseStartup::migrate);
        schema = stack.applicationSchema();
        administrator = stack.database().connectAsAdministrator();
        root = JdbcClient.create(new SingleConnectionDataSource(administrator, true));
        TestCertificate server = TestCertificate.create("server", FRESH);
        proxy = new MutualTlsProxy(stack.temporal().address(), server);
        installCertificate("first", FRESH);
        secrets = Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(secrets.resolve("db-password"), schema.password());
        Files.writeString(secrets.resolve("ledger-secret"), stack.ledgerSecret());
        instance = stack.addApplication(Map.of(
                "SPRING_CONFIG_IMPORT", "configtree:" + secrets + "/",
                "REFUNDS_DB_PASSWORD", "${db-password}",
                "REFUNDS_PROVIDERS_LEDGER_SECRET", "${ledger-secret}",
                "TEMPORAL_ADDRESS", proxy.address(),
                "TEMPORAL_TLS_CLIENT_CERT_PATH", "" + folder.resolve("tls.crt"),
                "TEMPORAL_TLS_CLIENT_KEY_PATH", "" + folder.resolve("tls.key"),
                "TEMPORAL_TLS_SERVER_CA_CERT_PATH",
                        "" + Files.writeString(folder.resolve("ca.crt"), server.certificatePem())));

        stack.temporal().kill();
        instance.launch();
        awaitLog("waiting for Temporal");
        stack.temporal().restart();
        instance.awaitReady();
        stack.ledger().awaitReady();
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        administrator.close();
        stack.close();
        proxy.close();
    }

    @Test
    void expired_temporal_certificate_can_be_replaced_without_restart() throws Exception {
        installCertificate("short-lived", Duration.ofSeconds(30));
        awaitLog("certificate for Temporal expires at");
        assertThat(get("/actuator/prometheus")).contains("refund_temporal_certificate_expiring 1.0");
        awaitHealth("/temporalCredentials", "DOWN", "certificate for Temporal expired at");
        proxy.closeConnections();
        awaitHealth("/temporal", "DOWN", "TEMPORAL_TLS");

        installCertificate("renewed", FRESH);

        assertRefundIsPaidOnce("renewed");
        assertThat(proxy.lastClient()).isEqualTo("CN=renewed");
    }

    @Test
    void database_password_can_be_rotated_without_restart() throws IOException {
        setPassword("rotated");
        killConnections();
        awaitHealth("/database", "DOWN", "Access denied");

        Files.writeString(secrets.resolve("db-password"), "rotated\n");
        awaitHealthy();

        // Back again, because the test's shop logs in with the first password.
        setPassword(schema.password());
        Files.writeString(secrets.resolve("db-password"), schema.password());
        killConnections();
        assertRefundIsPaidOnce("rotated");
    }

    @Test
    void health_check_fails_if_the_file_with_a_provider_secret_changes() throws IOException {
        Files.writeString(secrets.resolve("ledger-secret"), "another-secret-of-at-least-32-bytes");

        awaitHealth("/settings", "DOWN", "refunds.providers.ledger.secret");
        awaitLog("health component settings is down");
        assertThat(get("/actuator/prometheus")).contains("refund_health_down{component=\"settings\"} 1.0");
        assertThat(get("/actuator/health") + Files.readString(instance.log())).doesNotContain("another-secret");
        awaitHealth("/readiness", "UP", "database");

        Files.writeString(secrets.resolve("ledger-secret"), stack.ledgerSecret());
        awaitHealthy();
    }

    @Test
    void health_check_reports_when_provider_rejects_our_credentials() {
        try (var pool = Databases.pool(new DatabaseLogin(schema.url(), schema.user(), schema.password()), "test", 1)) {
            var controls = StoreFixture.engineOn(pool).providerControls;
            controls.pauseAutomatically(StopReason.CREDENTIALS_REJECTED.word(), "ledger");
            awaitHealth("/providerCredentials", "DOWN", "resume ledger");

            controls.change(
                    "ledger", Change.resume(controls.get("ledger").changedAt()), new AuditInfo("ann", "new key"));
            awaitHealthy();
        }
    }

    @Test
    void refunds_continue_after_database_user_is_recreated() {
        root.sql("DROP USER " + schema.user()).update();
        root.sql("CREATE USER " + schema.user() + " IDENTIFIED BY '" + schema.password() + "'")
                .update();
        killConnections();
        awaitHealth("/databaseWrites", "DOWN", "Run the migrate command");

        schema.migrate(DatabaseStartup::migrate);

        assertRefundIsPaidOnce("recreated");
    }

    @Test
    void health_check_reports_database_maintenance_that_blocks_writes() {
        root.sql("SET GLOBAL read_only = ON").update();
        awaitHealth("/database", "DOWN", "read-only");
        root.sql("SET GLOBAL read_only = OFF").update();
        awaitHealthy();

        root.sql("FLUSH TABLES WITH READ LOCK").update();
        awaitHealth("/databaseWrites", "DOWN", "no backup holds a lock");
        root.sql("UNLOCK TABLES").update();

        assertRefundIsPaidOnce("maintenance");
    }

    @Test
    void refunds_work_after_mysql_global_settings_change() {
        root.sql(
                        "SET GLOBAL time_zone = '+09:00', GLOBAL wait_timeout = 1, GLOBAL sql_mode = 'ANSI,NO_BACKSLASH_ESCAPES'")
                .update();
        killConnections();

        assertRefundIsPaidOnce("defaults");
        root.sql("SET GLOBAL time_zone = DEFAULT, GLOBAL wait_timeout = DEFAULT, GLOBAL sql_mode = DEFAULT")
                .update();
    }

    private static void installCertificate(String name, Duration left) throws Exception {
        TestCertificate.create(name, left).writeTo(folder.resolve("tls.crt"), folder.resolve("tls.key"));
    }

    private static void setPassword(String password) {
        root.sql("ALTER USER " + schema.user() + " IDENTIFIED BY '" + password + "'")
                .update();
    }

    private static void killConnections() {
        for (Long id : root.sql("SELECT id FROM information_schema.processlist WHERE user = ?")
                .param(schema.user())
                .query(Long.class)
                .list()) {
            try {
                root.sql("KILL " + id).update();
            } catch (UncategorizedSQLException e) {
                assertThat(e).as("the pool has closed it meanwhile").hasMessageContaining("Unknown thread id");
            }
        }
    }

    private static void assertRefundIsPaidOnce(String key) {
        awaitHealthy();
        try (Shop shop = Shop.at(stack, stack.caller().caller())) {
            shop.capture(key, 10_000, "TWD");
            var client = IntakeClient.of(stack).at(instance);
            // A caller repeats a request that has met a killed connection.
            Waits.awaitUntil(
                    () -> "the refund " + key,
                    () -> client.refund(key, key, 3_000).status() < 300);
            shop.awaitState(key, "succeeded");
            assertThat(shop.movedAtLedger(key)).hasSize(1);
        }
    }

    private static void awaitHealthy() {
        Waits.await().untilAsserted(() -> assertThat(get("/actuator/health")).doesNotContain("DOWN", "UNKNOWN"));
    }

    private static void awaitHealth(String component, String status, String cause) {
        Waits.await()
                .untilAsserted(
                        () -> assertThat(get("/actuator/health" + component)).contains(status, cause));
    }

    private static void awaitLog(String text) {
        Waits.await().untilAsserted(() -> assertThat(instance.log()).content().contains(text));
    }

    private static String get(String path) {
        return RestClient.create()
                .get()
                .uri(instance.managementUrl() + path)
                .exchangeForRequiredValue(
                        (request, response) -> new String(response.getBody().readAllBytes(), UTF_8));
    }
}
