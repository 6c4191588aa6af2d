package dev.refundfence.services;

import java.nio.file.Files;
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

    static DatabaseServer start(Progress progress, DatabasePlace root, Path mysqld, String source) {
        DatabasePlace place = root.within("mysql");
        return MysqlProcess.start(progress, place, source, () -> {
            refuseMariaDb(mysqld, place);
            initialise(progress, mysqld, place);
            // --no-defaults only counts as the first argument of all.
            return new MysqlProcess.Program(List.of("" + mysqld, "--no-defaults"), Map.of(), true);
        });
    }

    /** Some systems install MariaDB as {@code mysqld}. It is initialised differently, so the search moves on to another source. */
    private static void refuseMariaDb(Path mysqld, DatabasePlace place) {
        Path log = place.folder().resolve("version.log");
        // The log may be from another mysqld that was tried before.
        Folders.delete(log);
        Child.run(List.of("" + mysqld, "--version"), log, INITIALISE);
        String version = String.join(" ", Folders.lines(log));
        if (version.toLowerCase(Locale.ROOT).contains("mariadb")) {
            throw new ServiceMissingException(mysqld + " is MariaDB's: " + version);
        }
    }

    private static void initialise(Progress progress, Path mysqld, DatabasePlace place) {
        Path done = place.folder().resolve("initialised");
        if (Files.exists(done)) {
            return;
        }
        progress.say("database: making a new data folder");
        // mysqld refuses a data folder that an interrupted initialisation left behind.
        Folders.delete(MysqlProcess.data(place));
        List<String> arguments = new ArrayList<>(List.of("" + mysqld, "--no-defaults", "--initialize-insecure"));
        arguments.addAll(MysqlProcess.rootUser());
        arguments.add(MysqlProcess.tmpdir(place));
        arguments.addAll(List.of(
                "--datadir=" + MysqlProcess.data(place), "--secure-file-priv=NULL", "--performance-schema=OFF"));
        if (!place.durable()) {
            arguments.addAll(MysqlProcess.NO_FLUSHES);
        }
        Child.run(arguments, MysqlProcess.log(place), INITIALISE);
        Folders.write(done, "");
    }
}
