package dev.refundfence.http;

import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.SeenNonces;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/** Deletes, every minute, the nonces whose signatures have expired. */
public final class NoncePruning {

    private static final Logger LOG = LoggerFactory.getLogger(NoncePruning.class);

    private final SeenNonces nonces;
    private final Duration retention;

    /** {@code maxClockSkew} is how far a signature's time may differ from ours. */
    public NoncePruning(SeenNonces nonces, Duration maxClockSkew) {
        this.nonces = nonces;
        this.retention = Nonces.retention(maxClockSkew);
    }

    @Scheduled(initialDelay = 60_000, fixedDelay = 60_000)
    public void prune() {
        try {
            nonces.prune(retention);
        } catch (DatabaseFailedException | CommitUnknownException outage) {
            LOG.warn("could not delete expired nonces, will retry: {}", outage.getMessage());
        }
    }
}
