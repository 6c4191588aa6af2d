package dev.refundfence.services;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A MySQL server that can replicate and be killed, for tests of failovers and restores. Not thread-safe. */
public final class MysqlNode implements AutoCloseable {
    /** The name of the server's administrator, who has all privileges. */
    public static final String USER = "node_admin";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path mysqld;
    private final Path folder;
    private final String password;
    private final int port = Ports.reserveFree();
    private List<String> extraOptions = List.of();
    private @Nullable ChildProcess child;

    private MysqlNode(Path mysqld, String password) {
        this.mysqld = mysqld;
        this.folder = Folders.createTemporary("refunds-node");
        this.password = password;
    }

    /** Creates a server with a new data folder, but does not start it. Empty if neither the PATH nor conda-forge has a {@code mysqld}. */
    public static Optional<MysqlNode> initialise(Progress progress) {
        return CondaForge.MYSQL.findOnPathOrInstall(progress).map(mysqld -> {
            MysqlNode node = new MysqlNode(mysqld, Randoms.alphanumeric(24));
            Path users = node.folder.resolve("users.sql");
            Folders.write(LoginFile.recreateOwnerOnly(users), """
                    CREATE USER %1$s IDENTIFIED BY '%2$s';
                    GRANT ALL PRIVILEGES ON *.* TO %1$s WITH GRANT OPTION;
                    DROP USER 'root'@'localhost';
                    """.formatted(USER, node.password));
            ChildProcess.run(
                    node.command(List.of("--initialize-insecure", "--init-file=" + users)), node.log(), TIMEOUT);
            return node;
        });
    }

    /** Creates another server with a copy of this one's data and password, but does not start it. This one must not be running. */
    public MysqlNode copy() {
        MysqlNode copy = new MysqlNode(mysqld, password);
        Folders.copyDataFolder(data(), copy.data());
        // Without this file, the copy generates its own server_uuid.
        Folders.delete(copy.data().resolve("auto.cnf"));
        return copy;
    }

    public void setExtraOptions(List<String> mysqldOptions) {
        extraOptions = List.copyOf(mysqldOptions);
    }

    /** Starts the server and waits until it accepts connections. */
    public void start() {
        List<String> arguments = new ArrayList<>(List.of(
                "--port=" + port,
                "--server-id=" + port,
                "--bind-address=127.0.0.1",
                "--report-host=127.0.0.1",
                "--socket=mysql.sock",
                "--mysqlx=OFF",
                "--gtid-mode=ON",
                "--enforce-gtid-consistency=ON"));
        arguments.addAll(extraOptions);
        child = ChildProcess.start(new ChildProcess.Command("mysqld", command(arguments), Map.of(), log()), TIMEOUT);
        child.awaitReady(port, TIMEOUT, address(port)::acceptsConnections);
    }

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                "" + mysqld, "--no-defaults", "--datadir=" + data(), "--tmpdir=" + folder, "--secure-file-priv=NULL"));
        command.addAll(MysqlProcess.rootUserOption());
        command.addAll(MysqlProcess.NO_FLUSH_OPTIONS);
        command.addAll(arguments);
        return command;
    }

    /** Creates a schema with its users. Its URL has the port of a {@link Router}, which must currently forward to this server. */
    public SchemaAccess createSchema(String name, int routerPort) {
        try (DatabaseServer server = new DatabaseServer(address(routerPort), ServerSource.PATH, () -> {})) {
            return server.createSchema(name);
        }
    }

    /** Runs the statements in one session, and returns the first value of the last one's result; null if it has none. */
    public @Nullable String executeSql(String... statements) {
        try (Connection connection = address(port).connect();
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
            String value = null;
            for (String sql : statements) {
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                value = rows != null && rows.next() ? rows.getString(1) : null;
            }
            return value;
        } catch (SQLException e) {
            throw new ServiceMissingException(
                    "the server on port " + port + " returned an error: " + e.getMessage(), e);
        }
    }

    /** Suspends (true) or resumes (false) the server's process, to simulate a stalled machine. */
    public void setSuspended(boolean suspended) {
        Objects.requireNonNull(child, "not started").setSuspended(suspended);
    }

    Optional<ProcessHandle> process() {
        return Optional.ofNullable(child).flatMap(running -> ProcessHandle.of(running.pid()));
    }

    public boolean isRunning() {
        return child != null && child.isAlive();
    }

    public int port() {
        return port;
    }

    public String password() {
        return password;
    }

    /** Kills the server with SIGKILL. It can be started again. */
    @Override
    public void close() {
        if (child != null) {
            child.kill();
        }
    }

    private DatabaseAddress address(int port) {
        return new DatabaseAddress(port, USER, password);
    }

    private Path data() {
        return folder.resolve("data");
    }

    private Path log() {
        return folder.resolve("server.log");
    }
}
