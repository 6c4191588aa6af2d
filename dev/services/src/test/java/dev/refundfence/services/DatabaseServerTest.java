package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the server that this machine has. */
@Tag("service")
@Tag("slow")
class DatabaseServerTest {
    @Test
    void application_user_cannot_read_table_until_granted_access() throws SQLException {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        String table = schema(access) + ".t";
        run(access.url(), access.migrationUser(), access.migrationPassword(), "CREATE TABLE t (id BIGINT PRIMARY KEY)");
        assertThatThrownBy(() -> run(access.url(), access.user(), access.password(), "SELECT * FROM " + table))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("denied");
        run(
                access.url(),
                access.migrationUser(),
                access.migrationPassword(),
                "GRANT SELECT ON " + table + " TO '" + access.user() + "'@'%'");
        run(access.url(), access.user(), access.password(), "SELECT * FROM " + table);
    }

    @Test
    void users_cannot_see_other_schemas() {
        SchemaAccess one = DatabaseServer.shared().freshSchema();
        SchemaAccess other = DatabaseServer.shared().freshSchema();
        assertThatThrownBy(() -> run(
                        one.url(),
                        one.migrationUser(),
                        one.migrationPassword(),
                        "CREATE TABLE " + schema(other) + ".t (i INT)"))
                .hasMessageContaining("denied");
    }

    @Test
    void connections_use_utc_and_count_unchanged_rows_as_updated() throws SQLException {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        try (Connection connection =
                        DriverManager.getConnection(access.url(), access.migrationUser(), access.migrationPassword());
                Statement statement = connection.createStatement()) {
            ResultSet row = statement.executeQuery("SELECT @@session.time_zone");
            row.next();
            assertThat(row.getString(1)).isEqualTo("+00:00");
            statement.execute("CREATE TABLE t (i INT)");
            statement.execute("INSERT INTO t VALUES (1)");
            assertThat(statement.executeUpdate("UPDATE t SET i = 1")).isEqualTo(1);
        }
    }

    @Test
    void creating_schema_twice_returns_same_credentials() {
        DatabaseServer server = DatabaseServer.shared();
        String name = schema(server.freshSchema());
        assertThat(server.createSchema(name)).isSameAs(server.createSchema(name));
        assertThatThrownBy(() -> server.createSchema("Drop Me")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void killed_server_restarts_with_same_address_and_data(@TempDir Path folder) throws SQLException {
        try (DatabaseServer server = DatabaseServer.start(line -> {}, DatabaseOptions.durable(folder))) {
            SchemaAccess access = server.freshSchema();
            run(access.url(), access.migrationUser(), access.migrationPassword(), "CREATE TABLE t (i INT)");

            server.kill();
            assertThatThrownBy(server::connectAsAdministrator).isInstanceOf(SQLException.class);
            server.restart();

            run(access.url(), access.migrationUser(), access.migrationPassword(), "SELECT * FROM t");
        }
    }

    @Test
    void data_folder_survives_a_restart_and_cannot_be_shared_by_two_servers(@TempDir Path folder) throws SQLException {
        try (DatabaseServer first = DatabaseServer.start(line -> {}, DatabaseOptions.persistent(folder))) {
            SchemaAccess access = first.createSchema("kept");
            run(access.url(), access.migrationUser(), access.migrationPassword(), "CREATE TABLE t (i INT)");

            assertThatThrownBy(() -> DatabaseServer.start(line -> {}, DatabaseOptions.persistent(folder)))
                    .hasMessageContaining("another process is using");
        }
        try (DatabaseServer second = DatabaseServer.start(line -> {}, DatabaseOptions.persistent(folder))) {
            SchemaAccess access = second.createSchema("kept");
            run(access.url(), access.migrationUser(), access.migrationPassword(), "SELECT * FROM t");
        }
    }

    private static String schema(SchemaAccess access) {
        return access.user().replaceFirst("_app$", "");
    }

    private static void run(String url, String user, String password, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, user, password);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void root_login_requires_password() {
        assertThatThrownBy(() -> run(DatabaseServer.shared().freshSchema().url(), "root", "", "SELECT 1"))
                .hasMessageContaining("denied");
    }
}
