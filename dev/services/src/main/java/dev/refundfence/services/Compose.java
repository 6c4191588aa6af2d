package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the database and Temporal of docker-compose.yml for {@code ./refunds up}, if Docker is available. */
public final class Compose {
    /** The first time both images are pulled. */
    private static final Duration UP = Duration.ofMinutes(10);

    private static final Duration DOWN = Duration.ofMinutes(2);

    // Differs from the file's project name, so that a stack started with docker compose keeps its containers and
    // passwords.
    private static final String PROJECT = "refund-fence-up";

    private Compose() {}

    /**
     * Starts both and returns the environment variables with their addresses. Empty if the environment already names a server, or if
     * Docker or compose is missing or fails.
     */
    public static Optional<Map<String, String>> up(Progress progress, Path folder) {
        Map<String, String> given = System.getenv();
        if (given.containsKey("REFUNDS_DB_URL") || given.containsKey("TEMPORAL_ADDRESS") || !DockerEngine.answers()) {
            return Optional.empty();
        }
        Path log = folder.resolve("compose.log");
        if (start(log, "version").await(DOWN) != 0) {
            progress.say("docker: an engine answers, but there is no docker compose: skipped");
            return Optional.empty();
        }
        progress.say("docker: compose brings up database and temporal (log " + log + ")");
        Child up = start(log, "up", "--detach", "--wait", "database", "temporal");
        if (up.await(UP) != 0) {
            progress.say("docker: skipped, compose says: " + up.errors());
            down(folder);
            return Optional.empty();
        }
        return Optional.of(addresses(variables(log)));
    }

    /** Stops both; their volumes stay. */
    public static void down(Path folder) {
        start(folder.resolve("compose.log"), "down").await(DOWN);
    }

    static Map<String, String> addresses(Map<String, String> environment) {
        Map<StackPort, Integer> ports = StackPort.fromEnvironment(environment);
        return Map.of(
                "REFUNDS_DB_URL",
                "jdbc:mysql://127.0.0.1:" + ports.get(StackPort.DATABASE) + "/?allowPublicKeyRetrieval=true",
                "REFUNDS_DB_MIGRATION_USER",
                "root",
                "REFUNDS_DB_MIGRATION_PASSWORD",
                environment.getOrDefault("STACK_DATABASE_PASSWORD", ""),
                "TEMPORAL_ADDRESS",
                "127.0.0.1:" + ports.get(StackPort.TEMPORAL),
                "TEMPORAL_UI_URL",
                "http://127.0.0.1:" + ports.get(StackPort.TEMPORAL_UI));
    }

    /** Reads the secrets in the file, after generating the missing ones. */
    static Map<String, String> secrets(Path file, Path log) {
        Child.run(List.of("sh", "" + Folders.home().resolve("src/main/docker/make-secrets"), "" + file), log, DOWN);
        Map<String, String> secrets = new HashMap<>();
        Folders.lines(file).stream()
                .filter(line -> line.matches("STACK_\\w+_(PASSWORD|SECRET)=.+"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> secrets.put(pair[0], pair[1]));
        return secrets;
    }

    /** As in compose, the environment wins over the file. Even {@code down} asks for the secrets. */
    private static Map<String, String> variables(Path log) {
        Map<String, String> variables = secrets(Folders.home().resolve(".env"), log);
        variables.putAll(System.getenv());
        return variables;
    }

    private static Child start(Path log, String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "--project-name", PROJECT, "--file"));
        command.add(Folders.home().resolve("docker-compose.yml").toString());
        command.addAll(List.of(arguments));
        return Child.start(new Child.Command("docker compose", command, variables(log), log), Duration.ofSeconds(20));
    }
}
