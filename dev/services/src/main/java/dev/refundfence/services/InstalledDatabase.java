package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs an installed {@code mysqld} on our own data folder, without touching the machine's database or settings. */
final class InstalledDatabase {
    private static final Duration INITIALISE_TIMEOUT = Duration.ofMinutes(3);

    private InstalledDatabase() {}

    static DatabaseServer start(Progress progress, DatabaseOptions root, Path mysqld, ServerSource source) {
        DatabaseOptions options = root.inSubfolder("mysql");
        return MysqlProcess.start(options, source, () -> {
            DatabaseOptions template = MysqlProcess.templateOptions("mysql-"
                    + Integer.toHexString(
                            readVersionRejectingMariaDb(mysqld, options).hashCode()));
            MysqlProcess.ensureDataFolder(options, template, () -> initialiseDataFolder(progress, mysqld, template));
            // mysqld accepts --no-defaults only as its first argument.
            return new MysqlProcess.Program(List.of("" + mysqld, "--no-defaults"), Map.of(), true);
        });
    }

    /**
     * The output of {@code mysqld --version}. Throws if the program is really MariaDB, whose data folder is initialised differently, so
     * that the next {@link ServerSource} is tried.
     */
    private static String readVersionRejectingMariaDb(Path mysqld, DatabaseOptions options) {
        Path log = options.folder().resolve("version.log");
        // The log may be from another mysqld that was tried before.
        Folders.delete(log);
        ChildProcess.run(List.of("" + mysqld, "--version"), log, INITIALISE_TIMEOUT);
        String version = String.join(" ", Folders.readLines(log));
        if (version.toLowerCase(Locale.ROOT).contains("mariadb")) {
            throw new ServiceMissingException(mysqld + " is MariaDB, not MySQL: " + version);
        }
        return version;
    }

    private static void initialiseDataFolder(Progress progress, Path mysqld, DatabaseOptions options) {
        progress.say("database: creating an empty data folder (once)");
        List<String> arguments = new ArrayList<>(List.of("" + mysqld, "--no-defaults", "--initialize-insecure"));
        arguments.addAll(MysqlProcess.rootUserOption());
        arguments.add(MysqlProcess.tmpdirOption(options));
        arguments.addAll(List.of(
                "--datadir=" + MysqlProcess.dataFolder(options),
                "--secure-file-priv=NULL",
                "--performance-schema=OFF"));
        arguments.addAll(MysqlProcess.NO_FLUSH_OPTIONS);
        ChildProcess.run(arguments, MysqlProcess.log(options), INITIALISE_TIMEOUT);
    }
}
