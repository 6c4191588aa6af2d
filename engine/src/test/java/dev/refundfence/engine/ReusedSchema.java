package dev.refundfence.engine;

import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.schema.DefaultSchema;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jooq.impl.DSL;

/** A migrated schema and its connection pool, used by one test class at a time. Emptying the tables is much faster than migrating again. */
record ReusedSchema(SchemaAccess access, HikariDataSource pool) {

    // A test runs nearly all of the engine's statements on one connection, so it needs a large statement cache.
    private static final String LARGE_CACHE = "&prepStmtCacheSize=256";

    private static final Queue<ReusedSchema> SPARE = new ConcurrentLinkedQueue<>();

    /** Returns a schema whose tables are as empty as after a migration. */
    static ReusedSchema take() {
        ReusedSchema spare = SPARE.poll();
        if (spare != null) {
            spare.empty();
            return spare;
        }
        SchemaAccess access = StoreFixture.migrated(DatabaseServer.shared());
        DatabaseLogin login = new DatabaseLogin(access.url() + LARGE_CACHE, access.user(), access.password());
        return new ReusedSchema(access, Databases.pool(login, "tests", StoreFixture.CONNECTIONS));
    }

    void release() {
        // A failed test may have left a transaction open.
        if (pool.getHikariPoolMXBean().getActiveConnections() == 0) {
            SPARE.add(this);
        } else {
            pool.close();
        }
    }

    private void empty() {
        try (var owner = DSL.using(access.url(), access.migrationUser(), access.migrationPassword())) {
            DefaultSchema.DEFAULT_SCHEMA
                    .getTables()
                    .forEach(table -> owner.deleteFrom(table).execute());
            owner.insertInto(RECOVERY_STATE).set(RECOVERY_STATE.ID, 1).execute();
        }
    }
}
