package dev.refundfence.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tries the possible sources of a database server in order, and reports the choice. */
final class DatabaseSearch {
    /** Returns empty if the source is not available, and throws if it is available but fails. */
    private interface Source {
        Optional<DatabaseServer> start(Progress progress, DatabasePlace place);
    }

    private DatabaseSearch() {}

    static DatabaseServer find(Progress progress, DatabasePlace place) {
        // Set by the test runner, which repeats the tests on the second engine.
        if (Boolean.getBoolean("database.embedded")) {
            return EmbeddedDatabase.start(progress, place);
        }
        Optional<DatabaseServer> given = given(progress, System.getenv());
        if (given.isPresent()) {
            return given.get();
        }
        List<String> tried = new ArrayList<>(List.of("REFUNDS_DB_URL is not set"));
        Map<String, Source> sources = new LinkedHashMap<>();
        sources.put("a Docker engine", ContainerDatabase::start);
        sources.put(
                "a mysqld on the PATH",
                (say, where) -> Processes.onPath("mysqld")
                        .map(mysqld -> InstalledDatabase.start(say, where, mysqld, "from the PATH")));
        // A stack that has data in MariaDB must not switch to an empty MySQL.
        if (!EmbeddedDatabase.hasDataIn(place)) {
            sources.put(
                    "conda-forge (by micromamba, mamba or conda)",
                    (say, where) -> CondaForge.MYSQL
                            .program(say)
                            .map(mysqld -> InstalledDatabase.start(say, where, mysqld, "from conda-forge")));
        }
        if (System.getenv("NO_EMBEDDED_SERVERS") == null) {
            sources.put("the embedded MariaDB", (say, where) -> Optional.of(EmbeddedDatabase.start(say, where)));
        }
        for (Map.Entry<String, Source> source : sources.entrySet()) {
            try {
                Optional<DatabaseServer> found = source.getValue().start(progress, place);
                if (found.isPresent()) {
                    return found.get();
                }
                tried.add(source.getKey() + " is not there");
            } catch (FolderLock.FolderInUseException e) {
                throw e;
            } catch (ServiceMissingException doesNotWork) {
                tried.add(source.getKey() + " does not work: " + doesNotWork.getMessage());
                progress.say("database: skipped " + source.getKey() + ": " + doesNotWork.getMessage());
            }
        }
        throw new ServiceMissingException("no database: " + String.join("; ", tried)
                + ". Install MySQL 8.4 or newer (so that mysqld is on the PATH), start Docker, or set REFUNDS_DB_URL,"
                + " REFUNDS_DB_MIGRATION_USER and REFUNDS_DB_MIGRATION_PASSWORD.");
    }

    /** The server in {@code REFUNDS_DB_URL}, if set. If it is unreachable this throws, and no other source is tried. */
    static Optional<DatabaseServer> given(Progress progress, Map<String, String> environment) {
        String url = environment.getOrDefault("REFUNDS_DB_URL", "");
        if (url.isBlank()) {
            return Optional.empty();
        }
        boolean migrates = environment.containsKey("REFUNDS_DB_MIGRATION_USER");
        String user = environment.getOrDefault(migrates ? "REFUNDS_DB_MIGRATION_USER" : "REFUNDS_DB_USER", "");
        String password =
                environment.getOrDefault(migrates ? "REFUNDS_DB_MIGRATION_PASSWORD" : "REFUNDS_DB_PASSWORD", "");
        DatabaseServer server = new DatabaseServer(DatabaseAddress.given(url, user, password), () -> {});
        progress.say("database: " + server + ", given by REFUNDS_DB_URL");
        return Optional.of(server);
    }
}
