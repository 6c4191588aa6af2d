package dev.refundfence.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.mysql.MySQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Starts MySQL and Temporal with Testcontainers. Their data is lost when this JVM ends; {@link Compose} is used where data must be kept.
 * Each has a fixed port on the loopback address, so that it keeps its address when a test kills and restarts it.
 */
final class Containers {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private Containers() {}

    /** Whether Testcontainers can use Docker. That can be false although Docker runs, as when it may not download images. */
    static boolean isDockerUsable(Progress progress) {
        try {
            return DockerClientFactory.instance().isDockerAvailable();
        } catch (RuntimeException unusable) {
            progress.say("docker: skipped, because Testcontainers failed: " + rootCauseMessage(unusable));
            return false;
        }
    }

    /** Starts MySQL in a container. Empty without Docker, or if the data must outlive this JVM. */
    static Optional<DatabaseServer> startMysql(Progress progress, DatabaseOptions options) {
        if (options.persistent() || !isDockerUsable(progress)) {
            return Optional.empty();
        }
        progress.say("database: starting a container; the first time, Docker downloads its image");
        int port = Ports.reserveFreeIfZero(options.port());
        String password = Randoms.alphanumeric(24);
        // Testcontainers gives this password to MySQL's root too, which is the user that we log in as.
        MySQLContainer container = new MySQLContainer(byDigest(ComposeFile.image("database"))).withPassword(password);
        container.setCommand(options.serverOptions().toArray(String[]::new));
        container.setPortBindings(List.of(loopbackBinding(port, MySQLContainer.MYSQL_PORT)));
        DatabaseAddress address = new DatabaseAddress(port, "root", password);
        ServerControl control = startContainer(container, address::acceptsConnections);
        return Optional.of(new DatabaseServer(address, ServerSource.DOCKER, control));
    }

    /** Starts Temporal's development server in a container. Empty without Docker, or if the data must outlive this JVM. */
    static Optional<TemporalServer> startTemporal(Progress progress, TemporalOptions options) {
        if (options.storage() == TemporalOptions.Storage.FILE_WITH_UI || !isDockerUsable(progress)) {
            return Optional.empty();
        }
        progress.say("temporal: starting a container; the first time, Docker downloads its image");
        int port = Ports.reserveFreeIfZero(options.port());
        int uiPort = Ports.reserveFreeIfZero(options.uiPort());
        GenericContainer<?> container = new GenericContainer<>(byDigest(ComposeFile.image("temporal")));
        container.setCommand(TemporalProcess.arguments("0.0.0.0", port, options.withUi() ? uiPort : 0)
                .toArray(String[]::new));
        TemporalProcess.GO_ENVIRONMENT.forEach(container::addEnv);
        List<String> bindings = new ArrayList<>(List.of(loopbackBinding(port, port)));
        if (options.withUi()) {
            bindings.add(loopbackBinding(uiPort, uiPort));
        }
        container.setPortBindings(bindings);
        String address = "127.0.0.1:" + port;
        ServerControl control = startContainer(container, new TemporalAdminClient(address)::hasNamespace);
        return Optional.of(new TemporalServer(
                address, options.withUi() ? "http://127.0.0.1:" + uiPort : null, ServerSource.DOCKER, control));
    }

    /** Drops the tag from {@code name:tag@digest}, because Testcontainers takes a tag or a digest, but not both. */
    private static DockerImageName byDigest(String image) {
        return DockerImageName.parse(image.replaceFirst(":[^@]*@", "@"));
    }

    private static String loopbackBinding(int port, int portInside) {
        return "127.0.0.1:" + port + ":" + portInside;
    }

    private static ServerControl startContainer(GenericContainer<?> container, BooleanSupplier isReady) {
        try {
            container.start();
            awaitReady(container, isReady);
        } catch (RuntimeException e) {
            container.stop();
            throw new ServiceMissingException("the container failed to start: " + rootCauseMessage(e), e);
        }
        var docker = container.getDockerClient();
        return new ServerControl() {
            @Override
            public void start() {
                docker.startContainerCmd(container.getContainerId()).exec();
                awaitReady(container, isReady);
            }

            @Override
            public void kill() {
                docker.killContainerCmd(container.getContainerId()).exec();
                while (container.isRunning()) {
                    Processes.sleepBetweenPolls();
                }
            }

            @Override
            public void stop() {
                container.stop();
            }
        };
    }

    private static void awaitReady(GenericContainer<?> container, BooleanSupplier isReady) {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!isReady.getAsBoolean()) {
            if (!container.isRunning() || System.nanoTime() - deadline > 0) {
                throw new ServiceMissingException("the container is not responding; its log: " + container.getLogs());
            }
            Processes.sleepBetweenPolls();
        }
    }

    private static String rootCauseMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }
}
