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
 * Remembers the nonces of signed requests, to reject replays. Nonces of write requests go to the database. Those of read requests stay in
 * memory, so that a read needs no database write (docs/explanation/security.md). Thread-safe.
 */
final class CallerNonces implements Nonces {

    // This many hashed nonces take about 15 MB.
    private static final int MAX_READ_NONCES = 100_000;

    private final SeenNonces writeNonces;
    private final Set<UUID> readNonces;

    CallerNonces(SeenNonces writeNonces, Duration retention) {
        this.writeNonces = writeNonces;
        this.readNonces = Collections.newSetFromMap(Caffeine.newBuilder()
                .maximumSize(MAX_READ_NONCES)
                .expireAfterWrite(retention)
                .<UUID, Boolean>build()
                .asMap());
    }

    @Override
    public boolean tryRecord(String caller, String path, String nonce) {
        return writeNonces.tryRecord(caller, path, nonce);
    }

    @Override
    public boolean tryRecordForRead(String caller, String path, String nonce) {
        return readNonces.add(
                UUID.nameUUIDFromBytes(String.join(" ", caller, path, nonce).getBytes(StandardCharsets.UTF_8)));
    }
}
