package dev.refundfence.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.MysqlConnection;
import com.mysql.cj.Query;
import com.mysql.cj.interceptors.QueryInterceptor;
import com.mysql.cj.log.Log;
import com.mysql.cj.protocol.Resultset;
import com.mysql.cj.protocol.ServerSession;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.SchemaHistory;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
@Tag("slow")
@Tag("mariadb")
class InterruptedMigrationTest {

    /** The most writes between two deaths. With {@code -Dmigration.stride=12}, the process dies at nearly every statement. */
    private static final int STRIDE = Integer.getInteger("migration.stride", 40);

    /** Cuts all of a migration's connections after some writes have reached the server, as {@code kill -9} does. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The driver's interface declares it.
    public static final class Killer implements QueryInterceptor {
        static final AtomicInteger WRITES_LEFT = new AtomicInteger();

        private MysqlConnection connection;

        @Override
        public QueryInterceptor init(MysqlConnection opened, Properties properties, Log log) {
            connection = opened;
            return this;
        }

        @Override
        public <T extends Resultset> T preProcess(Supplier<String> sql, Query query) {
            if (WRITES_LEFT.get() <= 0) {
                connection.getSession().forceClose();
                throw new IllegalStateException("killed");
            }
            return null;
        }

        @Override
        public <T extends Resultset> T postProcess(Supplier<String> sql, Query query, T result, ServerSession session) {
            if (sql.get()
                    .matches("(?is)\\s*(ALTER|CREATE|DROP TABLE|INSERT|UPDATE|DELETE|COMMIT)\\b(?! PROCEDURE).*")) {
                WRITES_LEFT.decrementAndGet();
            }
            return null;
        }

        @Override
        public boolean executeTopLevelOnly() {
            return true;
        }

        @Override
        public void destroy() {}
    }

    @Test
    void conversion_that_is_killed_again_and_again_ends_like_one_that_is_not() {
        assertKilledMigrationEndsLikeUndisturbedOne(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("long")
    @Tag("crashes")
    void killed_migration_of_an_empty_or_older_schema_ends_like_one_that_is_not(int schema) {
        assertKilledMigrationEndsLikeUndisturbedOne(schema);
    }

    private static void assertKilledMigrationEndsLikeUndisturbedOne(int schema) {
        try (TestDatabase undisturbed = database(schema);
                TestDatabase killed = database(schema)) {
            undisturbed.migrate();

            var random = new Random(schema);
            int deaths = 0;
            while (!survives(killed, 1 + random.nextInt(STRIDE))) {
                assertThat(++deaths).as("deaths without an end").isLessThan(500);
            }

            assertThat(deaths).isGreaterThan(5);
            assertThat(killed.contents()).isEqualTo(undisturbed.contents());
        }
    }

    private static TestDatabase database(int schema) {
        return switch (schema) {
            case 0 -> TestDatabase.empty();
            case 1 -> TestDatabase.ofSchema(1);
            default -> TestDatabase.withRareRows();
        };
    }

    private static boolean survives(TestDatabase database, int writes) {
        DatabaseLogin login = database.login();
        String url = login.url() + "&queryInterceptors=" + Killer.class.getName();
        Killer.WRITES_LEFT.set(writes);
        try {
            Schema.migrate(
                    new DatabaseLogin(url, login.user(), login.password()),
                    database.access().user(),
                    List.of("%"));
            return true;
        } catch (RuntimeException failure) {
            if (Killer.WRITES_LEFT.get() > 0) {
                throw failure;
            }
            return false;
        }
    }

    @Test
    void no_version_starts_on_a_conversion_that_has_begun() {
        try (TestDatabase database = TestDatabase.ofSchema(2)) {
            assertThat(survives(database, 20)).isFalse();

            assertThat(SchemaHistory.read(database.login()).problem()).contains("continues where it stopped");
            // Version 0.2 validates its history like this before it starts.
            assertThat(SchemaHistory.flyway(database.login())
                            .locations("db/upgrade")
                            .load()
                            .validateWithResult()
                            .validationSuccessful)
                    .isFalse();
        }
    }

    @Test
    void rejected_statement_runs_again_after_an_administrator_has_changed_its_table() {
        try (TestDatabase database = TestDatabase.ofSchema(2)) {
            database.sql().execute("CREATE INDEX ix_outflows_reversed ON outflows (attempt)");
            assertThatThrownBy(database::migrate).hasStackTraceContaining("ix_outflows_reversed");

            database.sql().execute("DROP INDEX ix_outflows_reversed ON outflows");
            database.migrate();

            assertThat(database.rows("SHOW COLUMNS FROM outflows LIKE 'next_lookup_at'"))
                    .hasSize(1);
        }
    }
}
