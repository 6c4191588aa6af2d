package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

@Tag("service")
@Tag("slow")
@Tag("mariadb")
class OutboxOnMysqlTest extends OutboxSuite {

    @Override
    List<String> database() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        return List.of(schema.url(), schema.migrationUser(), schema.migrationPassword());
    }

    @Test
    void polling_the_outbox_reads_few_rows_despite_a_large_backlog() {
        List<String> login = database();
        try (var connection = new SingleConnectionDataSource(login.get(0), login.get(1), login.get(2), true)) {
            var jdbc = new JdbcTemplate(connection);
            var outbox = new Outbox(connection, new OpenTransactions(connection));
            outbox.ensureAndLocateTable(true);
            jdbc.update("INSERT INTO refund_outbox (kind, name, payment_id, body, created_at, due_at) VALUES "
                    + IntStream.range(0, 2_000)
                            .mapToObj(
                                    "('payment', 'p%1$d', 'p%1$d', '', 0, %1$d), ('refund', 'r%1$d', 'p%1$d', '', 0, %1$d)"
                                            ::formatted)
                            .collect(Collectors.joining(", ")));
            long before = rowsRead(jdbc);

            assertThat(outbox.claim(outbox.now(), Duration.ofMinutes(1))).isNotNull();

            assertThat(rowsRead(jdbc) - before).isLessThan(1_000);
        }
    }

    /** The database session's clock is fixed in 2001, so the instance's clock is decades ahead. */
    @Test
    void retries_use_database_clock_not_instance_clock() {
        List<String> login = database();
        try (var connection = new SingleConnectionDataSource(login.get(0), login.get(1), login.get(2), true)) {
            var jdbc = new JdbcTemplate(connection);
            var outbox = new Outbox(connection, new OpenTransactions(connection));
            outbox.ensureAndLocateTable(true);
            jdbc.execute("SET timestamp = 1000000000");
            outbox.addFeedIfMissing();

            outbox.scheduleRetry(
                    outbox.claim(outbox.now(), Duration.ofMinutes(1)), "rejected", false, Duration.ofSeconds(5));

            jdbc.execute("SET timestamp = 1000000004");
            assertThat(outbox.claim(outbox.now(), Duration.ZERO)).isNull();
            assertThat(outbox.backlog().longestWait()).hasSeconds(4);
            jdbc.execute("SET timestamp = 1000000005");
            assertThat(outbox.claim(outbox.now(), Duration.ZERO)).isNotNull();
        }
    }

    private static long rowsRead(JdbcTemplate jdbc) {
        return jdbc.query("SHOW SESSION STATUS LIKE 'Handler_read%'", (row, number) -> row.getLong(2)).stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
