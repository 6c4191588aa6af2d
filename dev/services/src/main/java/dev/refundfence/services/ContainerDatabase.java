package dev.refundfence.services;

import java.util.Optional;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.mysql.MySQLContainer;

/** MySQL in a container, without persistent data. {@link Compose} is used where data must be kept. */
final class ContainerDatabase {
    private static final String TAG = "mysql:8.4.13";
    private static final String DIGEST = "@sha256:76f0358884cb92d9a086d24e5671c38048d3fef40f2588703d73eb55392d6b69";
    static final String IMAGE = TAG + DIGEST;

    private ContainerDatabase() {}

    static Optional<DatabaseServer> start(Progress progress, DatabasePlace place) {
        if (!DockerEngine.answers()) {
            return Optional.empty();
        }
        progress.say("database: starting the container " + TAG);
        long began = System.nanoTime();
        String password = Randoms.letters(24);
        // The container's root gets the same password as its first user.
        MySQLContainer container = new MySQLContainer("mysql" + DIGEST).withPassword(password);
        container.withCommand(place.serverOptions().toArray(String[]::new));
        try {
            container.start();
        } catch (ContainerLaunchException | IllegalStateException e) {
            container.stop();
            throw new ServiceMissingException("the container " + TAG + " does not start: " + rootMessage(e), e);
        }
        DatabaseAddress address = DatabaseAddress.of(
                container.getHost(), container.getMappedPort(MySQLContainer.MYSQL_PORT), "root", password);
        DatabaseServer server = new DatabaseServer(address, container::stop);
        progress.started(began, "database: " + server + ", the container " + TAG);
        return Optional.of(server);
    }

    private static String rootMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }
}
