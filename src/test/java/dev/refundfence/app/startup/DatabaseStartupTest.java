package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.protocol.StandardSocketFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.settings.RefundsProperties.Db;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.app.startup.DatabaseStartup.DatabaseAdvice;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.sql.DatabaseWait;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("slow")
@Tag("mariadb")
class DatabaseStartupTest {

    @ParameterizedTest
    @CsvSource({
        "1045, REFUNDS_DB_PASSWORD",
        "1142, the migrate command",
        "1410, REFUNDS_DB_USER_HOSTS",
        "1290, primary",
        "1665, binlog_format=ROW",
        "1040, max_connections"
    })
    void database_error_message_suggests_specific_fix_and_hides_password(int error, String fix) {
        String url = "jdbc:mysql://h/refunds?password=hidden";
        var failure = new IllegalStateException(new SQLException("rejected at " + url, "HY000", error));

        assertThat(DatabaseAdvice.APPLICATION.toStartRejection(url, failure).getMessage())
                .contains("rejected at", fix)
                .doesNotContain("Start it", "hidden");
    }

    @Test
    @Tag("service")
    void migration_works_when_the_database_user_is_restricted_to_certain_hosts() throws SQLException {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        // Matches every IPv4 address, but is a different account from the one for '%'.
        String account = access.user() + "@'%.%'";
        try (Connection root = DatabaseServer.shared().connectAsAdministrator();
                Statement sql = root.createStatement()) {
            sql.execute("RENAME USER " + access.user() + " TO " + account);

            access.migrate(DatabaseStartup::migrate);

            JdbcClient application =
                    JdbcClient.create(new DriverManagerDataSource(access.url(), access.user(), access.password()));
            assertThat(application.sql("SELECT * FROM payments").query().listOfRows())
                    .isEmpty();
            sql.execute("DROP USER " + account);
        }
    }

    @Test
    @Tag("service")
    void only_migrate_touches_a_database_of_version_0_2() {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        var owner = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
        JdbcClient sql = JdbcClient.create(new DriverManagerDataSource(owner.url(), owner.user(), owner.password()));
        sql.sql("""
                CREATE TABLE flyway_schema_history (
                    installed_rank INT PRIMARY KEY, version VARCHAR(50), description VARCHAR(200), type VARCHAR(20),
                    script VARCHAR(1000), checksum INT, installed_by VARCHAR(100), installed_on TIMESTAMP,
                    execution_time INT, success BOOLEAN)""").update();
        sql.sql("""
                INSERT INTO flyway_schema_history VALUES
                    (1, '1', 'refunds', 'SQL', 'V1__refunds.sql', 1, 'owner', NOW(), 1, TRUE),
                    (2, '2', 'refunds', 'SQL', 'V2__refunds.sql', 2, 'owner', NOW(), 1, TRUE)""").update();
        var history = sql.sql("SELECT * FROM flyway_schema_history").query().listOfRows();
        // With the owner's login, serve migrates the schema itself.
        var settings = Map.of("db.url", owner.url(), "db.user", owner.user(), "db.password", owner.password());
        Db db = new Binder(new MapConfigurationPropertySource(settings)).bindOrCreate("db", Db.class);
        List<ThrowingCallable> serveAndVerify = List.of(
                () -> DatabaseStartup.openPoolAndCheckOrMigrate(db),
                () -> DatabaseStartup.runConsistencyCheck(owner, 50, ConsistencyCheck::countOpenCases));

        assertThat(serveAndVerify)
                .allSatisfy(command -> assertThatThrownBy(command)
                        .isInstanceOf(StartupException.class)
                        .hasMessageContaining("docs/how-to/upgrade.md"));

        assertThat(sql.sql("SHOW TABLES").query(String.class).list()).containsExactly("flyway_schema_history");
        assertThat(sql.sql("SHOW PROCEDURE STATUS WHERE db = DATABASE()")
                        .query()
                        .listOfRows())
                .isEmpty();
        assertThat(sql.sql("SELECT * FROM flyway_schema_history").query().listOfRows())
                .isEqualTo(history);
    }

    /** Rejects one connection whenever a test says so, as a server does that is still starting. */
    public static final class RejectingOnce extends StandardSocketFactory {
        static final AtomicBoolean REJECT_NEXT = new AtomicBoolean();

        @Override
        public void beforeHandshake() throws IOException {
            if (REJECT_NEXT.getAndSet(false)) {
                throw new ConnectException("Connection refused");
            }
            super.beforeHandshake();
        }
    }

    @Test
    @Tag("service")
    void startup_retries_when_database_refuses_first_connection() {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        String url = access.url() + "&socketFactory=" + RejectingOnce.class.getName();
        var settings = Map.of("db.url", url, "db.user", access.user(), "db.password", access.password());
        Db db = new Binder(new MapConfigurationPropertySource(settings)).bindOrCreate("db", Db.class);

        RejectingOnce.REJECT_NEXT.set(true);
        DatabaseStartup.migrate(
                url, access.migrationUser(), access.migrationPassword(), access.user(), access.password());
        RejectingOnce.REJECT_NEXT.set(true);
        HikariDataSource pool = DatabaseStartup.openPoolAndCheckOrMigrate(db);
        // Closed first, or it might use up the next rejection while it fills.
        pool.close();
        RejectingOnce.REJECT_NEXT.set(true);
        DatabaseStartup.openForRequests(db, Engine.transactions(pool, Policy.DEFAULT))
                .close();

        assertThat(RejectingOnce.REJECT_NEXT).isFalse();
    }

    @Test
    void wrong_password_fails_immediately() {
        assertNotRepeated(Duration.ofHours(1), new SQLException("Access denied", "28000", 1045));
    }

    @Test
    void reports_connection_failure_after_timeout() {
        assertNotRepeated(Duration.ZERO, new ConnectException("Connection refused"));
    }

    private static void assertNotRepeated(Duration limit, Exception cause) {
        var tried = new AtomicBoolean();
        Supplier<String> failingOnce = () -> {
            if (tried.getAndSet(true)) {
                return "connected";
            }
            throw new IllegalStateException(cause);
        };

        assertThatThrownBy(() -> DatabaseWait.retry(limit, failingOnce)).hasCause(cause);
    }
}
