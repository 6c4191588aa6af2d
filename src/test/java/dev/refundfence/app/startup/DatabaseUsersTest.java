package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

/** Administrators replace database users and reload dumps. Health names what is broken, and the command migrate repairs it. */
@Tag("slow")
@Tag("service")
@Tag("mariadb")
class DatabaseUsersTest {

    @Test
    void migrate_command_restores_broken_stored_procedures_and_revoked_privileges() throws SQLException {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        access.migrate(DatabaseStartup::migrate);
        String successor = access.migrationUser() + "2";
        var asSuccessor = new SchemaAccess(access.url(), successor, "second", access.user(), access.password());
        try (HikariDataSource pool =
                        Databases.pool(new DatabaseLogin(access.url(), access.user(), access.password()), "app", 1);
                Connection administrator = DatabaseServer.shared().connectAsAdministrator();
                Statement root = administrator.createStatement()) {
            var writes = new DatabaseWritesHealth(pool);
            try (Connection connection = pool.getConnection()) {
                root.execute("USE " + connection.getCatalog());
            }
            assertThat(writes.health().getStatus()).isEqualTo(Status.UP);

            root.execute("CREATE USER " + successor + " IDENTIFIED BY 'second'");
            root.execute("GRANT ALL ON * TO " + successor + " WITH GRANT OPTION");
            root.execute("DROP USER " + access.migrationUser());
            assertThat(writes.health().toString()).contains("DOWN", "definer", "migrate");
            asSuccessor.migrate(DatabaseStartup::migrate);
            assertThat(writes.health().getStatus()).isEqualTo(Status.UP);

            root.execute("REVOKE INSERT ON request_nonces FROM " + access.user());
            assertThat(writes.health().toString()).contains("DOWN", "denied", "migrate");
            // As after root has loaded a dump without definers.
            root.execute("DROP PROCEDURE erase_batches");
            root.execute(
                    "CREATE PROCEDURE erase_batches(row_id BIGINT) UPDATE batches SET note = NULL WHERE id = row_id");
            asSuccessor.migrate(DatabaseStartup::migrate);
            assertThat(writes.health().getStatus()).isEqualTo(Status.UP);
        }
    }
}
