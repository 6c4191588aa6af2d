package dev.refundfence.services;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The folder, port and durability of a database server that we start.
 *
 * @param folder where the server writes its data and its log
 * @param port on the loopback address; 0 takes a free one
 * @param durable whether a confirmed COMMIT survives a power cut. Without that, tests are several times faster, and a
 *     killed server process still loses nothing. This needs {@code innodb_flush_log_at_trx_commit=2}: with 0, a kill
 *     can lose confirmed commits.
 * @param persistent whether a later run needs the data, which rules out a container of Testcontainers
 */
public record DatabaseOptions(Path folder, int port, boolean durable, boolean persistent) {
    /** A durable server on a free port, whose data a later run can use. */
    public static DatabaseOptions persistent(Path folder) {
        return new DatabaseOptions(folder, 0, true, true);
    }

    /** A server on a free port that flushes each commit as in production. Its data is needed only for this run. */
    public static DatabaseOptions durable(Path folder) {
        return new DatabaseOptions(folder, 0, true, false);
    }

    /** A server for tests, on a free port. It does not flush commits to the disk. */
    public static DatabaseOptions nonDurable(Path folder) {
        return new DatabaseOptions(folder, 0, false, false);
    }

    /** A subfolder for one server product, because MySQL and MariaDB cannot read each other's files. */
    DatabaseOptions inSubfolder(String name) {
        return new DatabaseOptions(Folders.createPrivate(folder.resolve(name)), port, durable, persistent);
    }

    /** The {@code mysqld} command-line options for every server that we start, in a container or not. */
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
