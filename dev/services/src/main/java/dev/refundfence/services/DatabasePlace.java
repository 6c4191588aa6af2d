package dev.refundfence.services;

import java.nio.file.Path;

/**
 * The folder, port and durability of a database server that we start.
 *
 * @param folder everything it writes is under here; a kept folder keeps its schemas
 * @param port on the loopback address; 0 takes a free one
 * @param durable whether a confirmed COMMIT survives a power cut ({@code sync_binlog=1}, {@code innodb_flush_log_at_trx_commit=1}).
 *     Without it a test is several times faster, and the death of the server process alone still loses nothing ({@code 2}, not
 *     {@code 0}: that one was measured to lose thousands of confirmed commits)
 */
public record DatabasePlace(Path folder, int port, boolean durable) {
    /** Durable, on a free port. */
    public static DatabasePlace kept(Path folder) {
        return new DatabasePlace(folder, 0, true);
    }

    /** For tests: commits are not flushed to the disk, on a free port. */
    public static DatabasePlace relaxed(Path folder) {
        return new DatabasePlace(folder, 0, false);
    }

    /** A subfolder for one server product, because MySQL and MariaDB cannot read each other's files. */
    DatabasePlace within(String name) {
        return new DatabasePlace(Folders.createPrivate(folder.resolve(name)), port, durable);
    }
}
