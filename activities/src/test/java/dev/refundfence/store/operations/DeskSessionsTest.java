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
        sessions.start(id, "ann", "old");
        store.rows.execute("UPDATE desk_sessions SET last_used_at = last_used_at - INTERVAL 1 DAY");
        assertThat(sessions.find(id).idle()).isGreaterThanOrEqualTo(Duration.ofDays(1));

        sessions.touch(id);
        assertThat(sessions.find(id).idle()).isLessThan(Duration.ofDays(1));

        assertThat(sessions.renew(id, old -> old + " and new")).isEqualTo("old and new");
        assertThat(sessions.find(id).signOn()).isEqualTo("old and new");

        sessions.end(id);
        assertThat(sessions.find(id)).isNull();
        assertThat(sessions.renew(id, old -> "new")).isNull();
    }
}
