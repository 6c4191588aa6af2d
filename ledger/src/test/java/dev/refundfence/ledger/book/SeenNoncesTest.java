package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.sql.SeenNonces;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How long a nonce is remembered. Ages stay below the ledger's own pruning, which runs beside the tests. */
@Tag("service")
class SeenNoncesTest {

    private static final Duration HORIZON = Duration.ofMinutes(5);

    private final TestLedger ledger = TestLedger.shared();
    private final SeenNonces nonces = new SeenNonces(ledger.transactions());
    private final String caller = TestLedger.unconfiguredCaller();

    @Test
    void keeps_recent_nonces_and_forgets_old_ones() throws SQLException {
        seen("young", 200);
        seen("old", 400);
        assertThat(nonces.prune(HORIZON)).isPositive();
        assertThat(nonces.tryRecord(caller, "/p", "young")).isFalse();
        assertThat(nonces.tryRecord(caller, "/p", "old")).isTrue();
    }

    @Test
    void pruning_deletes_all_expired_nonces_even_if_there_are_over_a_thousand() throws SQLException {
        try (Connection session = ledger.session();
                PreparedStatement rows = session.prepareStatement("INSERT INTO request_nonces VALUES ('" + caller
                        + "', '/p', ?, UTC_TIMESTAMP(6) - INTERVAL 400 SECOND)")) {
            for (int i = 0; i < 1_001; i++) {
                rows.setString(1, "nonce-" + i);
                rows.addBatch();
            }
            rows.executeBatch();
            session.commit();
        }
        assertThat(nonces.prune(HORIZON)).isGreaterThanOrEqualTo(1_001);
    }

    @Test
    void query_that_deletes_expired_nonces_can_use_an_index() throws SQLException {
        try (Connection session = ledger.session();
                Statement statement = session.createStatement();
                ResultSet plan = statement.executeQuery("EXPLAIN FORMAT=TRADITIONAL DELETE FROM request_nonces"
                        + " WHERE seen_at < UTC_TIMESTAMP(6) - INTERVAL 300 SECOND ORDER BY seen_at LIMIT 1000")) {
            assertThat(plan.next()).isTrue();
            // Whether MySQL chooses the index depends on the rows that other tests have left in the table.
            assertThat(plan.getString("possible_keys")).contains("ix_request_nonces_oldest");
        }
    }

    private void seen(String nonce, int secondsAgo) throws SQLException {
        try (Connection session = ledger.session();
                Statement statement = session.createStatement()) {
            statement.execute("INSERT INTO request_nonces VALUES ('" + caller + "', '/p', '" + nonce
                    + "', UTC_TIMESTAMP(6) - INTERVAL " + secondsAgo + " SECOND)");
            session.commit();
        }
    }
}
