package dev.refundfence.app.orders;

import dev.refundfence.store.database.CommitUnknownException;
import dev.refundfence.store.database.DatabaseFailedException;
import dev.refundfence.store.database.SeenNonces;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/** Deletes nonces whose signatures are refused for their age by now. */
final class NoncePruning {

    private static final Logger LOG = LoggerFactory.getLogger(NoncePruning.class);

    private final SeenNonces nonces;
    private final Duration keep;

    NoncePruning(SeenNonces nonces, Duration keep) {
        this.nonces = nonces;
        this.keep = keep;
    }

    @Scheduled(initialDelay = 60_000, fixedDelay = 60_000)
    void prune() {
        try {
            nonces.prune(keep);
        } catch (DatabaseFailedException | CommitUnknownException away) {
            LOG.warn("old nonces were not deleted, the next round does it: {}", away.getMessage());
        }
    }
}
