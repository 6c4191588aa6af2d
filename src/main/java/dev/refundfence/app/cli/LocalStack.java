package dev.refundfence.app.cli;

import dev.refundfence.engine.db.DatabaseLogin;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * Reads the address and the logins of the local stack, the application and its services as {@code ./refunds up} started them, so that
 * commands need no configuration on a developer's machine. The module {@code services} writes the files that are read here.
 */
public final class LocalStack {
    /** A caller's name and signing secret, or an operator's name and password. */
    record Login(String name, String secret) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final String LOGINS_FILE = "logins.properties";

    private final Path folder;
    private final Properties stackProperties;

    private LocalStack(Path folder, Properties stackProperties) {
        this.folder = folder;
        this.stackProperties = stackProperties;
    }

    /** The project's folder: {@code refunds.home} as the script {@code ./refunds} sets it, else the working directory. */
    public static Path projectFolder() {
        return Path.of(System.getProperty("refunds.home", "")).toAbsolutePath().normalize();
    }

    /** Where {@code ./refunds up} keeps its files. */
    public static Path folder() {
        return projectFolder().resolve(".cache/stack");
    }

    /**
     * Finds a running stack: the one whose files are in {@code folder}, or else the newest that {@code ./refunds demo --keep} has left
     * running. Empty if there is neither.
     */
    static Optional<LocalStack> findRunning(Path folder) {
        File[] demos = Objects.requireNonNullElse(
                folder.resolveSibling("demo").toFile().listFiles(File::isDirectory), new File[0]);
        return Stream.concat(
                        Stream.of(folder), Stream.of(demos).map(File::toPath).sorted(Comparator.reverseOrder()))
                .flatMap(candidate -> findIfRunning(candidate).stream())
                .findFirst();
    }

    /** The stack whose files are in {@code folder}; empty unless the process that started it is still running. */
    private static Optional<LocalStack> findIfRunning(Path folder) {
        Properties stackProperties = readPropertiesOrEmpty(folder.resolve("stack.properties"));
        if (stackProperties.isEmpty()) {
            return Optional.empty();
        }
        // Process ids are reused, so the start time must match too.
        return ProcessHandle.of(Long.parseLong(stackProperties.getProperty("pid", "0")))
                .filter(ProcessHandle::isAlive)
                .filter(owner -> startTimeOf(owner) == Long.parseLong(stackProperties.getProperty("started-at", "0")))
                .map(owner -> new LocalStack(folder, stackProperties));
    }

    /** Advice to append to an error; empty unless the launcher started this process, because a jar or an image has no {@code up}. */
    static String orStartOne() {
        return System.getProperty("refunds.home") == null ? "" : ", or start the local stack with ./refunds up";
    }

    /**
     * The application's URL, without a trailing slash: {@code REFUNDS_URL}, else the running stack's, else where {@code serve} listens with
     * this machine's settings. The host is never read from a file, because a stray {@code application.yml} could then send an operator's
     * password to another host.
     */
    static String applicationUrl(Map<String, String> environment, Path folder) {
        String url = Optional.ofNullable(environment.get("REFUNDS_URL"))
                .or(() -> findRunning(folder).flatMap(LocalStack::address))
                .orElseGet(() -> urlOnThisMachine(SettingArguments.read()));
        if (!url.matches("https?://[^/?#]+(/[\\w.~-]+)*/*")) {
            throw new IllegalArgumentException(
                    "REFUNDS_URL must be a URL without a query, such as http://127.0.0.1:8080 or https://host/path, but is "
                            + url);
        }
        return url.replaceFirst("/+$", "");
    }

    static String urlOnThisMachine(Binder settings) {
        String path = settings.bind("server.servlet.context-path", String.class).orElse("");
        return "http://127.0.0.1:" + settings.bind("server.port", Integer.class).get() + "/"
                + path.replaceFirst("^/", "");
    }

    private Optional<String> address() {
        return stackProperties.stringPropertyNames().stream()
                .filter(name -> name.matches("address\\.\\d+\\.application"))
                .map(stackProperties::getProperty)
                .findFirst();
    }

    Optional<Login> callerLogin() {
        return logins("caller.").stream().findFirst();
    }

    /** The stack's operator accounts, sorted by name. */
    List<Login> operatorLogins() {
        return logins("operator.");
    }

    Optional<DatabaseLogin> databaseLogin() {
        Properties all = readPropertiesOrEmpty(folder.resolve(LOGINS_FILE));
        return Optional.ofNullable(all.getProperty("database.url"))
                .map(url ->
                        new DatabaseLogin(url, all.getProperty("database.user"), all.getProperty("database.password")));
    }

    private List<Login> logins(String keyPrefix) {
        Properties all = readPropertiesOrEmpty(folder.resolve(LOGINS_FILE));
        return all.stringPropertyNames().stream()
                .filter(name -> name.startsWith(keyPrefix))
                .sorted()
                .map(name -> new Login(name.substring(keyPrefix.length()), all.getProperty(name)))
                .toList();
    }

    private static Properties readPropertiesOrEmpty(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(Files.exists(file) ? Files.readString(file) : ""));
            return properties;
        } catch (NoSuchFileException justDeleted) {
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * The process's start time: clock ticks since boot on Linux, and epoch milliseconds elsewhere. It must be computed
     * as in {@code StackState}, which writes the value that it is compared with.
     */
    private static long startTimeOf(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return Long.parseLong(stat.replaceFirst("(?s).*\\) ", "").split(" ", -1)[19]);
        } catch (IOException noProc) {
            return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        }
    }
}
