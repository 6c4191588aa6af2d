package dev.refundfence.app.startup;

import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** One schema for all tests that start with empty tables, because migrating takes longer than they do. */
public final class SharedTables {
    private static final SchemaAccess ACCESS = DatabaseServer.shared().freshSchema();

    /** The application's user. */
    public static final DatabaseLogin LOGIN = new DatabaseLogin(ACCESS.url(), ACCESS.user(), ACCESS.password());

    /** One connection with autocommit, of the user who may also delete what is append-only. */
    public static final JdbcClient SQL = JdbcClient.create(
            new SingleConnectionDataSource(ACCESS.url(), ACCESS.migrationUser(), ACCESS.migrationPassword(), true));

    static {
        Schema.migrate(
                new DatabaseLogin(ACCESS.url(), ACCESS.migrationUser(), ACCESS.migrationPassword()),
                ACCESS.user(),
                List.of("%"));
    }

    private SharedTables() {}

    public static void empty() {
        SQL.sql("SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()"
                        + " AND table_name NOT IN ('flyway_schema_history', 'recovery_state')")
                .query(String.class)
                .list()
                .forEach(table -> SQL.sql("DELETE FROM " + table).update());
    }
}
