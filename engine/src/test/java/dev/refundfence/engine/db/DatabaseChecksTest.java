package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
@Tag("slow")
class DatabaseChecksTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.on(DatabaseServer.shared());
    }

    @AfterAll
    static void close() {
        store.close();
    }

    /** The tests' server does not flush its commits. */
    @Test
    void names_the_setting_only_if_mysql_does_not_flush_log_on_commit() {
        boolean flushes = store.transactions.read(sql ->
                sql.fetchSingle("SELECT @@innodb_flush_log_at_trx_commit = 1").get(0, Boolean.class));

        assertThat(DatabaseChecks.missingDurabilitySettings(store.transactions))
                .filteredOn("innodb_flush_log_at_trx_commit=1"::equals)
                .hasSize(flushes ? 0 : 1);
    }

    @Test
    void rejects_database_that_ignores_locks_and_constraints() {
        try (StoreFixture odd = StoreFixture.on(DatabaseServer.shared())) {
            odd.asOwner("ALTER TABLE heartbeats ENGINE = MyISAM");
            odd.asOwner("ALTER TABLE recovery_state DROP CONSTRAINT ck_recovery_state_one_row");

            assertThatThrownBy(new DatabaseChecks(odd.transactions, odd.login())::run)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the database needs these changes")
                    .hasMessageContainingAll(
                            "FOR UPDATE does not lock",
                            "SKIP LOCKED does not lock",
                            "SHARE MODE does not lock",
                            "CHECK constraints");
        }
    }

    @Test
    void reports_all_invalid_session_settings_together() {
        try (HikariDataSource pool = careless(store.access)) {
            DatabaseChecks checks = new DatabaseChecks(Engine.transactions(pool, Policy.DEFAULT), store.login());
            assertThatThrownBy(checks::run)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the database needs these changes")
                    .hasMessageContaining("REPEATABLE-READ")
                    .hasMessageContaining("+08:00")
                    .hasMessageContaining("innodb_lock_wait_timeout is 50 s")
                    .hasMessageContaining("useAffectedRows=false");
        }
    }

    @Test
    void schema_that_was_never_migrated_is_rejected() {
        SchemaAccess empty = store.server.freshSchema();
        DatabaseLogin login = new DatabaseLogin(empty.url(), empty.migrationUser(), empty.migrationPassword());
        try (HikariDataSource pool = Databases.pool(login, "empty", 1)) {
            assertThatThrownBy(() -> new DatabaseChecks(Engine.transactions(pool, Policy.DEFAULT), login).run())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the database needs these changes")
                    .hasMessageContaining("migration");
        }
    }

    @Test
    void newer_schema_is_accepted_only_within_the_same_major_version() {
        try (StoreFixture newer = StoreFixture.on(DatabaseServer.shared())) {
            SchemaAccess access = newer.access;
            var migrating = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
            List<ThrowingCallable> startAndMigration = List.of(
                    new DatabaseChecks(newer.transactions, newer.login())::run,
                    () -> Schema.migrate(migrating, access.user(), List.of("%")));
            String applied = "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script,"
                    + " installed_by, execution_time, success) VALUES (%d, '%s', 'later', 'SQL', 'later.sql', 'x', 1, %d)";

            // A newer build's migration has broken off, and is then repeated.
            newer.asOwner(applied.formatted(98, "4.99", 0));
            assertThatCode(startAndMigration.getFirst()).doesNotThrowAnyException();
            newer.asOwner("DELETE FROM flyway_schema_history WHERE success = 0");
            newer.asOwner(applied.formatted(98, "4.99", 1));
            startAndMigration.forEach(step -> assertThatCode(step).doesNotThrowAnyException());

            newer.asOwner(applied.formatted(99, "77", 1));
            startAndMigration.forEach(step -> assertThatThrownBy(step)
                    .hasMessageContaining("a newer version of Refund Fence has migrated it to schema 77"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"@@read_only", "@@innodb_read_only"})
    void read_only_server_is_rejected(String variable) {
        String readOnly = DatabaseChecks.SESSION_SETTINGS_SQL.replace(variable, "TRUE");

        assertThat(DatabaseChecks.sessionErrors(store.transactions.read(sql -> sql.fetchSingle(readOnly))))
                .singleElement()
                .asString()
                .contains("read-only");
    }

    /** A pool without the required settings. */
    private static HikariDataSource careless(SchemaAccess access) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(access.url()
                .replace("useAffectedRows=false", "useAffectedRows=true")
                .replace("connectionTimeZone=UTC", "connectionTimeZone=%2B08:00"));
        config.setUsername(access.user());
        config.setPassword(access.password());
        config.setMaximumPoolSize(1);
        return new HikariDataSource(config);
    }
}
