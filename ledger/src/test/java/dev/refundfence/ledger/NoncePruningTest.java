package dev.refundfence.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.NoncePruning;
import dev.refundfence.sql.SeenNonces;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

@Tag("service")
class NoncePruningTest {

    private final TestLedger ledger = TestLedger.shared();
    private final SeenNonces nonces = new SeenNonces(ledger.transactions());
    private final String caller = TestLedger.unconfiguredCaller();

    /** A signature dated a whole window ahead is valid for two windows; the minute covers clock skew. */
    @Test
    void nonce_is_kept_until_its_request_can_no_longer_be_replayed() throws SQLException {
        seen("needed", 610);
        seen("useless", 665);
        new NoncePruning(nonces, Duration.ofMinutes(5)).prune();
        assertThat(nonces.tryRecord(caller, "/p", "needed")).isFalse();
        assertThat(nonces.tryRecord(caller, "/p", "useless")).isTrue();
    }

    @Test
    void running_ledger_deletes_expired_nonces_on_schedule() {
        assertThat(ledger.beans(ScheduledAnnotationBeanPostProcessor.class))
                .flatExtracting(ScheduledAnnotationBeanPostProcessor::getScheduledTasks)
                .extracting(task -> task.getTask().toString())
                .anyMatch(task -> task.contains("NoncePruning.prune"))
                .anyMatch(task -> task.contains("Relays.prune"));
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
