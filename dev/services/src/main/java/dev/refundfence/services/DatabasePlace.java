package dev.refundfence.services;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The folder, port and durability of a database server that we start.
 *
 * @param folder everything it writes is under here; a kept folder keeps its schemas
 * @param port on the loopback address; 0 takes a free one
 * @param durable whether a confirmed COMMIT survives a power cut ({@code sync_binlog=1}, {@code innodb_flush_log_at_trx_commit=1}).
 *     Without it a test is several times faster, and the death of the server process alone still loses nothing ({@code 2}, not
 *     {@code 0}: that one was measured to lose thousands of confirmed commits)
 * @param kept whether a later run needs the data, which rules out a container of Testcontainers
 */
public record DatabasePlace(Path folder, int port, boolean durable, boolean kept) {
    /** Durable and kept, on a free port. */
    public static DatabasePlace kept(Path folder) {
        return new DatabasePlace(folder, 0, true, true);
    }

    /** Durable as in production, but only for this run; on a free port. */
    public static DatabasePlace durable(Path folder) {
        return new DatabasePlace(folder, 0, true, false);
    }

    /** For tests: commits are not flushed to the disk, on a free port. */
    public static DatabasePlace relaxed(Path folder) {
        return new DatabasePlace(folder, 0, false, false);
    }

    /** A subfolder for one server product, because MySQL and MariaDB cannot read each other's files. */
    DatabasePlace within(String name) {
        return new DatabasePlace(Folders.createPrivate(folder.resolve(name)), port, durable, kept);
    }

    /** The options of every server that we start, in a container or not. */
    List<String> serverOptions() {
        List<String> options = new ArrayList<>(List.of(
                "--character-set-server=utf8mb4",
                "--collation-server=utf8mb4_bin",
                "--default-time-zone=+00:00",
                "--max-connections=500"));
        options.addAll(
                durable
                        ? List.of("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")
                        : List.of("--skip-log-bin", "--innodb-flush-log-at-trx-commit=2"));
        return options;
    }
}
