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

/** Runs one server program, MySQL's or MariaDB's, over its data folder. */
final class MysqlProcess implements ServerControl {
    private static final Duration START = Duration.ofSeconds(90);
    private static final Duration STOP = Duration.ofSeconds(30);
    private static final String ADMIN = "services_admin";
    private static final String INITIALISED = "initialised";

    /**
     * Options that turn flushing off; MariaDB does not support them. Data then survives a killed server, but not a
     * power cut.
     */
    static final List<String> NO_FLUSHES =
            List.of("--innodb-flush-method=nosync", "--innodb-doublewrite=OFF", "--innodb-log-writer-threads=OFF");

    /**
     * The server's program and what it needs to run.
     *
     * @param command the program and its first arguments
     * @param mysql true for MySQL and false for MariaDB, which does not support some of the options
     */
    record Program(List<String> command, Map<String, String> environment, boolean mysql) {}

    private final Program program;
    private final DatabasePlace place;
    private final FolderLock lock;
    private final int port;
    private final DatabaseAddress address;
    private @Nullable Child child;

    private MysqlProcess(Program program, DatabasePlace place, FolderLock lock) {
        this.program = program;
        this.place = place;
        this.lock = lock;
        this.port = Ports.orFree(place.port());
        this.address = new DatabaseAddress(port, ADMIN, Randoms.letters(24));
    }

    /**
     * Locks the folder, starts the server and waits until it accepts connections. Closing the server releases the lock.
     *
     * @param prepare initialises the data folder if necessary
     */
    static DatabaseServer start(DatabasePlace place, ServerSource source, Supplier<Program> prepare) {
        FolderLock lock = FolderLock.take(place.folder());
        try {
            MysqlProcess process = new MysqlProcess(prepare.get(), place, lock);
            process.stopLeftover();
            process.start();
            return new DatabaseServer(process.address, source, process);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The folder in the cache that holds an empty database. New servers start from a copy of it. */
    static DatabasePlace template(String name) {
        return DatabasePlace.relaxed(Folders.createPrivate(Folders.cache().resolve("empty-databases/" + name)));
    }

    /**
     * Creates the server's data folder, unless it exists. An installation takes seconds and a build starts many
     * servers, so {@code install} runs only once, on the template, and each server gets a copy.
     */
    static void initialise(DatabasePlace place, DatabasePlace template, Runnable install) {
        FolderLock alone = FolderLock.await(template.folder());
        try (alone) {
            fillOnce(template, install);
        }
        fillOnce(place, () -> {
            Folders.copy(data(template), data(place));
            // MySQL then gives the copy a server_uuid of its own.
            Folders.delete(data(place).resolve("auto.cnf"));
        });
    }

    private static void fillOnce(DatabasePlace place, Runnable fill) {
        if (!isInitialised(place.folder())) {
            // An interrupted run may have left an incomplete folder.
            Folders.delete(data(place));
            fill.run();
            Folders.write(place.folder().resolve(INITIALISED), "");
        }
    }

    static boolean isInitialised(Path folder) {
        return Files.exists(folder.resolve(INITIALISED));
    }

    static Path data(DatabasePlace place) {
        return place.folder().resolve("data");
    }

    static Path log(DatabasePlace place) {
        return place.folder().resolve("server.log");
    }

    /**
     * The option for the temporary folder. Each server needs its own, because a starting server deletes all temporary
     * tables that it finds there.
     */
    static String tmpdir(DatabasePlace place) {
        return "--tmpdir=" + Folders.create(place.folder().resolve("tmp"));
    }

    /** MySQL runs as root only with this option. */
    static List<String> rootUser() {
        return "root".equals(System.getProperty("user.name")) ? List.of("--user=root") : List.of();
    }

    @Override
    public void start() {
        Path adminFile = adminFile(address.password());
        Child started = Child.start(
                new Child.Command(
                        program.mysql() ? "mysqld" : "mariadbd",
                        arguments(adminFile),
                        program.environment(),
                        log(place)),
                STOP);
        child = started;
        try {
            started.awaitReady(port, START, address::answers);
        } finally {
            Folders.delete(adminFile);
        }
    }

    @Override
    public void kill() {
        if (child != null) {
            child.kill();
        }
    }

    /** A server without durable commits holds nothing to keep, so it is spared the seconds of an orderly shutdown. */
    @Override
    public void stop() {
        if (child != null && place.durable()) {
            child.stop();
        }
        kill();
        lock.close();
    }

    private List<String> arguments(Path adminFile) {
        List<String> arguments = new ArrayList<>(program.command());
        arguments.addAll(rootUser());
        arguments.addAll(List.of(
                "--datadir=" + data(place),
                tmpdir(place),
                "--port=" + port,
                "--bind-address=127.0.0.1",
                // The socket's path is relative to the data folder, because an absolute path may be too long for a
                // socket.
                "--socket=mysql.sock",
                "--pid-file=" + place.folder().resolve("server.pid"),
                "--init-file=" + adminFile,
                // Otherwise the login of user@127.0.0.1 depends on the host name that this machine gives that address.
                "--skip-name-resolve"));
        if (program.mysql()) {
            arguments.addAll(List.of("--mysqlx=OFF", "--performance-schema=OFF", "--secure-file-priv=NULL"));
            arguments.addAll(place.durable() ? List.of() : NO_FLUSHES);
        } else {
            // Otherwise MariaDB generates a new certificate at each start, which takes up to 15 s.
            arguments.add("--skip-ssl");
        }
        arguments.addAll(place.serverOptions());
        return arguments;
    }

    /**
     * SQL that the server runs at each start. It gives our administrator a new password, so that none must be stored, and drops root,
     * which the installers leave without a password.
     */
    private Path adminFile(String password) {
        Path file = place.folder().resolve("admin.sql");
        String user = "'" + ADMIN + "'@'127.0.0.1'";
        Folders.write(LoginFile.createPrivate(file), """
                CREATE USER IF NOT EXISTS %1$s IDENTIFIED BY '%2$s';
                ALTER USER %1$s IDENTIFIED BY '%2$s';
                GRANT ALL PRIVILEGES ON *.* TO %1$s WITH GRANT OPTION;
                DROP USER IF EXISTS 'root'@'localhost', 'root'@'127.0.0.1', 'root'@'::1', ''@'localhost';
                """.formatted(user, password));
        return file;
    }

    /** Stops a server that a killed run left behind. Two servers on one data folder would corrupt it. */
    private void stopLeftover() {
        Optional<ProcessHandle> leftover = Folders.lines(place.folder().resolve("server.pid")).stream()
                .map(String::strip)
                .findFirst()
                .filter(pid -> pid.matches("\\d{1,10}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)))
                // The process id may have been reused.
                .filter(process -> commandLine(process).contains(data(place).toString()));
        if (leftover.isPresent() && !Processes.terminate(leftover.get(), Duration.ofSeconds(20))) {
            leftover.get().destroyForcibly();
            leftover.get().onExit().join();
        }
    }

    /** The process's command line. Linux provides all of it, and other systems only the arguments. */
    private static String commandLine(ProcessHandle process) {
        ProcessHandle.Info about = process.info();
        return about.commandLine().orElse("")
                + String.join(" ", about.arguments().orElse(new String[0]));
    }
}
