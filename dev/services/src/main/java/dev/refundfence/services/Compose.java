package dev.refundfence.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the database and Temporal of docker-compose.yml for {@code ./refunds up}, if Docker is available. */
final class Compose {
    /** The first time both images are pulled. */
    private static final Duration UP = Duration.ofMinutes(10);

    private static final Duration DOWN = Duration.ofMinutes(2);
    private static final String STARTED = "compose-has-data";

    /** The two servers. Closing either removes its container; its volume stays. */
    record Servers(DatabaseServer database, TemporalServer temporal) {}

    private final StackPlan plan;
    private final Path log;
    private final String project;
    private final Map<String, String> variables;

    private Compose(StackPlan plan) {
        this.plan = plan;
        log = plan.folder().resolve("compose.log");
        // Each folder has its own passwords, so it needs its own containers and volumes.
        Path name = plan.folder().resolve("compose-project");
        if (!Files.exists(name)) {
            Folders.write(name, "refund-fence-up-" + Randoms.letters(8));
        }
        project = Folders.lines(name).getFirst();
        // Not the project's .env, whose secrets belong to the stack that docker compose starts.
        variables = secrets(plan.folder().resolve("compose.env"), log);
        plan.ports().forEach((port, number) -> variables.put(port.setting(), "" + number));
    }

    /** Removes the containers that a killed stack has left, so that they hold no port. Empty without Docker or Compose. */
    static Optional<Compose> prepare(Progress progress, StackPlan plan) {
        if (!ServerSource.allowed().contains(ServerSource.DOCKER) || !Containers.dockerRuns(progress)) {
            return Optional.empty();
        }
        Compose compose = new Compose(plan);
        Child down = compose.start("down");
        if (down.await(DOWN) != 0) {
            progress.say("docker: skipped, compose says: " + down.errors());
            return Optional.empty();
        }
        return Optional.of(compose);
    }

    /** Whether the stack in this folder has kept its data in Docker's volumes. */
    static boolean hasData(Path folder) {
        return Files.exists(folder.resolve(STARTED));
    }

    /** Starts both; empty if that fails. */
    Optional<Servers> up(Progress progress) {
        progress.say("docker: compose brings up database and temporal (log " + log + ")");
        // For a start that fails or is interrupted, and has no server to close.
        AtExit.add(() -> start("down").await(DOWN));
        Child up = start("up", "--detach", "--wait", "database", "temporal");
        if (up.await(UP) != 0) {
            progress.say("docker: skipped, compose says: " + up.errors());
            start("down").await(DOWN);
            return Optional.empty();
        }
        Folders.write(plan.folder().resolve(STARTED), "");
        DatabaseAddress address = DatabaseAddress.loopback(
                plan.port(StackPort.DATABASE), "root", variables.getOrDefault("STACK_DATABASE_PASSWORD", ""));
        return Optional.of(new Servers(
                new DatabaseServer(address, ServerSource.DOCKER, control("database")),
                new TemporalServer(
                        "127.0.0.1:" + plan.port(StackPort.TEMPORAL),
                        "http://127.0.0.1:" + plan.port(StackPort.TEMPORAL_UI),
                        ServerSource.DOCKER,
                        control("temporal"))));
    }

    private ServerControl control(String service) {
        return ServerControl.stoppedBy(() -> start("down", service).await(DOWN));
    }

    /** Reads the secrets in the file, after generating the missing ones. */
    static Map<String, String> secrets(Path file, Path log) {
        Child.run(List.of("sh", "" + Folders.home().resolve("deploy/make-secrets"), "" + file), log, DOWN);
        Map<String, String> secrets = new HashMap<>();
        Folders.lines(file).stream()
                .filter(line -> line.matches("STACK_\\w+_(PASSWORD|SECRET|KEY)=.+"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> secrets.put(pair[0], pair[1]));
        return secrets;
    }

    private Child start(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "--project-name", project, "--file"));
        command.add(Folders.home().resolve("docker-compose.yml").toString());
        command.addAll(List.of(arguments));
        return Child.start(new Child.Command("docker compose", command, variables, log), Duration.ofSeconds(20));
    }
}
