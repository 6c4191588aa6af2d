package dev.refundfence.app.intake;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.refundfence.http.Nonces;
import dev.refundfence.sql.SeenNonces;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.UUID;

/**
 * Remembers the nonces of signed requests, to refuse replays. Those of writes go to the database. Those of reads stay
 * in memory, so that a read needs no write (docs/explanation/security.md). Thread-safe.
 */
final class CallerNonces implements Nonces {

    // This many hashed nonces take about 15 MB.
    private static final int MAX_READ_NONCES = 100_000;

    private final SeenNonces writes;
    private final Set<UUID> reads;

    CallerNonces(SeenNonces writes, Duration kept) {
        this.writes = writes;
        this.reads = Collections.newSetFromMap(Caffeine.newBuilder()
                .maximumSize(MAX_READ_NONCES)
                .expireAfterWrite(kept)
                .<UUID, Boolean>build()
                .asMap());
    }

    @Override
    public boolean tryRecord(String caller, String path, String nonce) {
        return writes.tryRecord(caller, path, nonce);
    }

    @Override
    public boolean tryRecordForRead(String caller, String path, String nonce) {
        return reads.add(
                UUID.nameUUIDFromBytes(String.join(" ", caller, path, nonce).getBytes(StandardCharsets.UTF_8)));
    }
}
