package dev.refundfence.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a MySQL or MariaDB server as a child process, and prepares its data folder. */
final class MysqlProcess implements ServerControl {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final String ADMIN_USER = "services_admin";
    private static final String INITIALISED_MARKER = "initialised";

    /** MySQL's options that turn flushing off; MariaDB lacks them. Data then survives a killed server, but not a power cut. */
    static final List<String> NO_FLUSH_OPTIONS =
            List.of("--innodb-flush-method=nosync", "--innodb-doublewrite=OFF", "--innodb-log-writer-threads=OFF");

    /** The server's program with its first arguments. {@code isMysql} is false for MariaDB, which lacks some of MySQL's options. */
    record Program(List<String> command, Map<String, String> environment, boolean isMysql) {}

    private final Program program;
    private final DatabaseOptions options;
    private final FolderLock lock;
    private final int port;
    private final DatabaseAddress address;
    private @Nullable ChildProcess child;

    private MysqlProcess(Program program, DatabaseOptions options, FolderLock lock) {
        this.program = program;
        this.options = options;
        this.lock = lock;
        this.port = Ports.reserveFreeIfZero(options.port());
        this.address = new DatabaseAddress(port, ADMIN_USER, Randoms.alphanumeric(24));
    }

    /**
     * Locks the folder, starts the server and waits until it accepts connections. Closing the server releases the lock.
     *
     * @param prepare runs under the lock; it creates the data folder if that is missing, and returns the server program to start
     */
    static DatabaseServer start(DatabaseOptions options, ServerSource source, Supplier<Program> prepare) {
        FolderLock lock = FolderLock.acquire(options.folder());
        try {
            MysqlProcess process = new MysqlProcess(prepare.get(), options, lock);
            process.stopLeftoverServer();
            process.start();
            return new DatabaseServer(process.address, source, process);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The options of the template: an empty database in the cache folder. New servers start from a copy of it. */
    static DatabaseOptions templateOptions(String name) {
        return DatabaseOptions.nonDurable(Folders.createPrivate(Folders.cache().resolve("empty-databases/" + name)));
    }

    /**
     * Creates the server's data folder, unless it exists. An installation takes seconds and a build starts many
     * servers, so {@code install} runs only once, on the template, and each server gets a copy.
     */
    static void ensureDataFolder(DatabaseOptions options, DatabaseOptions template, Runnable install) {
        FolderLock templateLock = FolderLock.acquireWhenFree(template.folder());
        try (templateLock) {
            fillDataFolderOnce(template, install);
        }
        fillDataFolderOnce(options, () -> {
            Folders.copyDataFolder(dataFolder(template), dataFolder(options));
            // Without auto.cnf, MySQL gives the copy a server_uuid of its own.
            Folders.delete(dataFolder(options).resolve("auto.cnf"));
        });
    }

    private static void fillDataFolderOnce(DatabaseOptions options, Runnable fill) {
        if (!isInitialised(options.folder())) {
            // An interrupted run may have left an incomplete folder.
            Folders.delete(dataFolder(options));
            fill.run();
            Folders.write(options.folder().resolve(INITIALISED_MARKER), "");
        }
    }

    static boolean isInitialised(Path folder) {
        return Files.exists(folder.resolve(INITIALISED_MARKER));
    }

    static Path dataFolder(DatabaseOptions options) {
        return options.folder().resolve("data");
    }

    static Path log(DatabaseOptions options) {
        return options.folder().resolve("server.log");
    }

    /** Each server needs its own temporary folder, because a starting server deletes all temporary tables that it finds there. */
    static String tmpdirOption(DatabaseOptions options) {
        return "--tmpdir=" + Folders.create(options.folder().resolve("tmp"));
    }

    /** The option without which {@code mysqld} refuses to run as the Unix user root; empty for other users. */
    static List<String> rootUserOption() {
        return "root".equals(System.getProperty("user.name")) ? List.of("--user=root") : List.of();
    }

    @Override
    public void start() {
        Path initSql = writeInitSql(address.password());
        ChildProcess started = ChildProcess.start(
                new ChildProcess.Command(
                        program.isMysql() ? "mysqld" : "mariadbd",
                        arguments(initSql),
                        program.environment(),
                        log(options)),
                STOP_TIMEOUT);
        child = started;
        try {
            started.awaitReady(port, START_TIMEOUT, address::acceptsConnections);
        } finally {
            Folders.delete(initSql);
        }
    }

    @Override
    public void kill() {
        if (child != null) {
            child.kill();
        }
    }

    /** Shuts a durable server down cleanly. Any other is killed, because its data is not needed and a clean shutdown takes seconds. */
    @Override
    public void stop() {
        if (child != null && options.durable()) {
            child.stop();
        }
        kill();
        lock.close();
    }

    private List<String> arguments(Path initSql) {
        List<String> arguments = new ArrayList<>(program.command());
        arguments.addAll(rootUserOption());
        arguments.addAll(List.of(
                "--datadir=" + dataFolder(options),
                tmpdirOption(options),
                "--port=" + port,
                "--bind-address=127.0.0.1",
                // Relative to the data folder, because an absolute path may be too long for a socket.
                "--socket=mysql.sock",
                "--pid-file=" + options.folder().resolve("server.pid"),
                "--init-file=" + initSql,
                // Otherwise the login of user@127.0.0.1 depends on the host name that this machine gives that address.
                "--skip-name-resolve"));
        if (program.isMysql()) {
            arguments.addAll(List.of("--mysqlx=OFF", "--performance-schema=OFF", "--secure-file-priv=NULL"));
            arguments.addAll(options.durable() ? List.of() : NO_FLUSH_OPTIONS);
        } else {
            // Otherwise MariaDB generates a new certificate at each start, which takes up to 15 s.
            arguments.add("--skip-ssl");
        }
        arguments.addAll(options.serverOptions());
        return arguments;
    }

    /**
     * Writes the SQL file that the server runs at each start. That SQL gives our administrator a new password, so that none needs to be
     * stored, and drops root, which the installers leave without a password.
     */
    private Path writeInitSql(String password) {
        Path file = options.folder().resolve("admin.sql");
        String user = "'" + ADMIN_USER + "'@'127.0.0.1'";
        Folders.write(LoginFile.recreateOwnerOnly(file), """
                CREATE USER IF NOT EXISTS %1$s IDENTIFIED BY '%2$s';
                ALTER USER %1$s IDENTIFIED BY '%2$s';
                GRANT ALL PRIVILEGES ON *.* TO %1$s WITH GRANT OPTION;
                DROP USER IF EXISTS 'root'@'localhost', 'root'@'127.0.0.1', 'root'@'::1', ''@'localhost';
                """.formatted(user, password));
        return file;
    }

    /** Stops a server that a killed run left behind. Two servers on one data folder would corrupt it. */
    private void stopLeftoverServer() {
        Optional<ProcessHandle> leftover = Folders.readLines(options.folder().resolve("server.pid")).stream()
                .map(String::strip)
                .findFirst()
                .filter(pid -> pid.matches("\\d{1,10}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)))
                // The process id may have been reused, so the command line must name our data folder.
                .filter(process ->
                        commandLine(process).contains(dataFolder(options).toString()));
        if (leftover.isPresent() && !Processes.terminate(leftover.get(), Duration.ofSeconds(20))) {
            leftover.get().destroyForcibly();
            leftover.get().onExit().join();
        }
    }

    /** The process's command line. Linux provides all of it, and other systems only the arguments. */
    private static String commandLine(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        return info.commandLine().orElse("") + String.join(" ", info.arguments().orElse(new String[0]));
    }
}
