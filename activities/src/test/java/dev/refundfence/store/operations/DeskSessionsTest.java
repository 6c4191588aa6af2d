package dev.refundfence.store.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.StoreFixture;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class DeskSessionsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void session_is_idle_since_its_last_use_and_unknown_after_its_end() {
        DeskSessions sessions = new DeskSessions(store.transactions, store.transactions);
        String id = "a".repeat(64);
        sessions.start(id, "ann");
        store.rows.execute("UPDATE desk_sessions SET last_used_at = last_used_at - INTERVAL 1 DAY");
        assertThat(sessions.idleTime(id)).isGreaterThanOrEqualTo(Duration.ofDays(1));

        sessions.touch(id);
        assertThat(sessions.idleTime(id)).isLessThan(Duration.ofDays(1));

        sessions.end(id);
        assertThat(sessions.idleTime(id)).isNull();
    }
}
