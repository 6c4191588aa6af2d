package dev.refundfence.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the database and Temporal of docker-compose.yml for the local stack of {@code ./refunds up}, if Docker is available. */
final class Compose {
    /** The time limit for {@code docker compose up}, which downloads both images the first time. */
    private static final Duration UP_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration DOWN_TIMEOUT = Duration.ofMinutes(2);
    private static final String HAS_DATA_MARKER = "compose-has-data";

    /** The containers that {@link #up} started. Closing a server removes its container, and keeps its data in a volume. */
    record Servers(DatabaseServer database, TemporalServer temporal) {}

    private final StackPlan plan;
    private final Path log;
    private final String projectName;
    private final Map<String, String> variables;

    private Compose(StackPlan plan) {
        this.plan = plan;
        log = plan.folder().resolve("compose.log");
        // Each stack's folder has its own passwords, so it needs its own containers and volumes.
        Path name = plan.folder().resolve("compose-project");
        if (!Files.exists(name)) {
            Folders.write(name, "refund-fence-up-" + Randoms.alphanumeric(8));
        }
        projectName = Folders.readLines(name).getFirst();
        // The checkout's .env file is not used, because its secrets belong to a "docker compose up" run by hand.
        variables = readOrCreateSecrets(plan.folder().resolve("compose.env"), log);
        plan.ports().forEach((port, number) -> variables.put(port.variable(), "" + number));
    }

    /** Prepares for {@link #up} by removing any containers that a killed run left on our ports. Empty without Docker or Compose. */
    static Optional<Compose> removeLeftoversAndPrepare(Progress progress, StackPlan plan) {
        if (!ServerSource.allowed().contains(ServerSource.DOCKER) || !Containers.isDockerUsable(progress)) {
            return Optional.empty();
        }
        Compose compose = new Compose(plan);
        ChildProcess down = compose.startCompose("down");
        if (down.awaitExitOrStop(DOWN_TIMEOUT) != 0) {
            progress.say("docker: skipped, because Compose failed: " + down.errorSummary());
            return Optional.empty();
        }
        return Optional.of(compose);
    }

    static boolean hasData(Path folder) {
        return Files.exists(folder.resolve(HAS_DATA_MARKER));
    }

    /** Starts the database and Temporal; empty if that fails. */
    Optional<Servers> up(Progress progress) {
        progress.say("docker: starting the database and Temporal with Compose (log " + log + ")");
        // If the start below is interrupted, there is no server object to close, so remove the containers at exit.
        AtExit.add(() -> startCompose("down").awaitExitOrStop(DOWN_TIMEOUT));
        ChildProcess up = startCompose("up", "--detach", "--wait", "database", "temporal");
        if (up.awaitExitOrStop(UP_TIMEOUT) != 0) {
            progress.say("docker: skipped, because Compose failed: " + up.errorSummary());
            startCompose("down").awaitExitOrStop(DOWN_TIMEOUT);
            return Optional.empty();
        }
        Folders.write(plan.folder().resolve(HAS_DATA_MARKER), "");
        DatabaseAddress address = new DatabaseAddress(
                plan.port(StackPort.DATABASE), "root", variables.getOrDefault("STACK_DATABASE_PASSWORD", ""));
        return Optional.of(new Servers(
                new DatabaseServer(address, ServerSource.DOCKER, stopControl("database")),
                new TemporalServer(
                        "127.0.0.1:" + plan.port(StackPort.TEMPORAL),
                        "http://127.0.0.1:" + plan.port(StackPort.TEMPORAL_UI),
                        ServerSource.DOCKER,
                        stopControl("temporal"))));
    }

    private ServerControl stopControl(String service) {
        return () -> startCompose("down", service).awaitExitOrStop(DOWN_TIMEOUT);
    }

    /** Reads the secrets in the file, after generating the missing ones. */
    static Map<String, String> readOrCreateSecrets(Path file, Path log) {
        ChildProcess.run(
                List.of("sh", "" + Folders.home().resolve("deploy/make-secrets"), "" + file), log, DOWN_TIMEOUT);
        Map<String, String> secrets = new HashMap<>();
        Folders.readLines(file).stream()
                .filter(line -> line.matches("STACK_\\w+_(PASSWORD|SECRET|KEY|HASH)=.+"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> secrets.put(pair[0], pair[1]));
        return secrets;
    }

    private ChildProcess startCompose(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "--project-name", projectName, "--file"));
        command.add(Folders.home().resolve("docker-compose.yml").toString());
        command.addAll(List.of(arguments));
        return ChildProcess.start(
                new ChildProcess.Command("docker compose", command, variables, log), Duration.ofSeconds(20));
    }
}
