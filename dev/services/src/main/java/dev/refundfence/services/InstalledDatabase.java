package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs an installed {@code mysqld} on our own data folder, without touching the machine's database or settings. */
final class InstalledDatabase {
    private static final Duration INITIALISE = Duration.ofMinutes(3);

    private InstalledDatabase() {}

    static DatabaseServer start(Progress progress, DatabasePlace root, Path mysqld, ServerSource source) {
        DatabasePlace place = root.within("mysql");
        return MysqlProcess.start(place, source, () -> {
            DatabasePlace template = MysqlProcess.template(
                    "mysql-" + Integer.toHexString(version(mysqld, place).hashCode()));
            MysqlProcess.initialise(place, template, () -> install(progress, mysqld, template));
            // mysqld accepts --no-defaults only as its first argument.
            return new MysqlProcess.Program(List.of("" + mysqld, "--no-defaults"), Map.of(), true);
        });
    }

    /**
     * The output of {@code mysqld --version}. Some systems install MariaDB under that name. It is initialised
     * differently, so this then throws, and the next {@link ServerSource} is tried.
     */
    private static String version(Path mysqld, DatabasePlace place) {
        Path log = place.folder().resolve("version.log");
        // The log may be from another mysqld that was tried before.
        Folders.delete(log);
        Child.run(List.of("" + mysqld, "--version"), log, INITIALISE);
        String version = String.join(" ", Folders.lines(log));
        if (version.toLowerCase(Locale.ROOT).contains("mariadb")) {
            throw new ServiceMissingException(mysqld + " is MariaDB's: " + version);
        }
        return version;
    }

    private static void install(Progress progress, Path mysqld, DatabasePlace place) {
        progress.say("database: making an empty data folder (once)");
        List<String> arguments = new ArrayList<>(List.of("" + mysqld, "--no-defaults", "--initialize-insecure"));
        arguments.addAll(MysqlProcess.rootUser());
        arguments.add(MysqlProcess.tmpdir(place));
        arguments.addAll(List.of(
                "--datadir=" + MysqlProcess.data(place), "--secure-file-priv=NULL", "--performance-schema=OFF"));
        arguments.addAll(MysqlProcess.NO_FLUSHES);
        Child.run(arguments, MysqlProcess.log(place), INITIALISE);
    }
}
