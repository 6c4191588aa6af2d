package dev.refundfence.benchmark;

import dev.refundfence.services.DatabaseOptions;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Router;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Starts what all designs measured in one benchmark run share: the MySQL server and the fake payment provider. */
final class SharedServers {
    static final Path LOG_FOLDER = Folders.home()
            .resolve(".cache/bench/logs-" + ProcessHandle.current().pid());

    private final long startNanoTime = System.nanoTime();

    final Progress progress =
            line -> System.err.printf(Locale.ROOT, "%4.0f s  %s%n", Wait.secondsSince(startNanoTime), line);
    final BenchCommand options;
    final Path folder = Folders.createTemporary("run");
    final String secret = UUID.randomUUID().toString();
    final BenchHttp http = new BenchHttp(secret, Wait.TIMEOUT);
    final FakeLedger provider = new FakeLedger();
    final int providerPort = Ports.reserveFree();
    final DatabaseServer mysql;
    final Optional<ProcessHandle> mysqlProcess;
    final BenchDatabase database;

    /** Host and port at which the measured designs reach MySQL: with {@code --database-delay}, those of a proxy that adds the delay. */
    final String databaseAddress;

    SharedServers(BenchCommand options) throws IOException, SQLException {
        if (options.databaseDelayMillis < 0) {
            throw new IllegalArgumentException("--database-delay must be at least 0");
        }
        this.options = options;
        progress.say("starting; logs in " + LOG_FOLDER);
        Duration databaseDelay = Duration.ofMillis(options.databaseDelayMillis);
        mysql = DatabaseServer.start(progress, DatabaseOptions.durable(folder));
        mysqlProcess = Cpu.findServerProcess(mysql.hostAndPort());
        database = new BenchDatabase(mysql.connectAsAdministrator());
        databaseAddress = databaseDelay.isZero()
                ? mysql.hostAndPort()
                : "127.0.0.1:"
                        + new Router(Integer.parseInt(mysql.hostAndPort().replaceFirst(".*:", "")), databaseDelay)
                                .port();
        BenchHttp.serve(providerPort, provider::handle);
    }

    String describeMachine() {
        return LocalDate.now(ZoneOffset.UTC) + ", " + Runtime.getRuntime().availableProcessors() + " cores, Java "
                + Runtime.version().feature() + ", " + mysql.product() + " (" + database.durabilitySettings() + ").\n";
    }
}
