package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.sql.SeenNonces;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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
}
