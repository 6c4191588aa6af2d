package dev.refundfence.ledger.fault;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Refunds that look-ups temporarily do not find. Thread-safe. */
@Component
@Profile({"dev", "test"})
class HiddenRefunds {

    private final Map<String, Instant> until = new ConcurrentHashMap<>();
    private final Clock clock;

    HiddenRefunds(Clock clock) {
        this.clock = clock;
    }

    /** Hides the refund for {@code ms} milliseconds; if null, until the plan is replaced. */
    void hide(String key, @Nullable Long ms) {
        until.put(key, ms == null ? Instant.MAX : clock.instant().plus(Duration.ofMillis(ms)));
    }

    boolean hides(@Nullable String key) {
        return key != null && until.getOrDefault(key, Instant.MIN).isAfter(clock.instant());
    }

    void showAll() {
        until.clear();
    }
}
