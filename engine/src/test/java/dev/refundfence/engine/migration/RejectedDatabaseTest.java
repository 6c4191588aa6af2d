package dev.refundfence.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
@Tag("slow")
class RejectedDatabaseTest {

    private static final String PAYMENT = """
            INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency, captured_minor, created_at)
            VALUES ('shop', 'a', 'stripe', 'acct', 'pi_1', 'EUR', 100, NOW())""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1 | INSERT INTO heartbeats (instance, beat, at) VALUES ('a', 1, UTC_TIMESTAMP()) | was running in the last 30 seconds
            1 | ALTER TABLE batches ADD unhandled_lines INT                       | interrupted, and has left column batches.unhandled_lines
            2 | INSERT INTO database_seal (id, sealed_at) VALUES (1, NOW())       | it is sealed
            2 | DROP TABLE refund_attempts                                        | lacks table refund_attempts. Restore
            2 | UPDATE flyway_schema_history SET checksum = 1 WHERE version = 2   | a migration 2 that differs
            2 | UPDATE flyway_schema_history SET success = 0 WHERE version = 2    | has failed halfway
            2 | INSERT INTO cases VALUES (1, '', '', 1, 1, 'odd', 1, '', NOW(), 0) | cases.reason has the value 'odd'
            3 | UPDATE flyway_schema_history SET version = 77                     | a newer version of Refund Fence
            3 | ALTER TABLE cases DROP accepted; DROP INDEX ix_batches_count ON batches | column cases.accepted, index batches.ix_batches_count
            3 | DROP TABLE flyway_schema_history                                  | flyway_schema_history is missing
            3 | DELETE FROM flyway_schema_history; DELETE FROM payments           | holds no payments. If an earlier version's first migrate
            """)
    void database_is_rejected_untouched(int schema, String damage, String cause) {
        try (TestDatabase database = schema == 3 ? TestDatabase.empty() : TestDatabase.ofSchema(schema)) {
            if (schema == 3) {
                database.migrate();
            }
            Stream.of((PAYMENT + ";" + damage).split(";", -1)).forEach(database.sql()::execute);
            var before = database.contents();

            assertThatThrownBy(database::migrate)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining(cause)
                    .hasMessageEndingWith("Nothing was changed.");

            assertThat(database.contents()).isEqualTo(before);
        }
    }
}
