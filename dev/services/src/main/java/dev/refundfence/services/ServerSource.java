package dev.refundfence.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways to start a database or Temporal server, in the order in which they are tried. A server that already runs is never used. */
enum ServerSource {
    DOCKER,
    /** A server program that is installed on the PATH. */
    PATH,
    CONDA_FORGE,
    /** Temporal's own build of its command-line tool. There is no such source for the database. */
    DOWNLOAD,
    /** MariaDB from a Maven artifact, and Temporal's test server inside the JVM. Both need only a JDK. */
    EMBEDDED;

    /** The environment variable that limits and orders the sources, as in {@code TEST_SERVERS=docker,conda-forge}. */
    static final String ENVIRONMENT_VARIABLE = "TEST_SERVERS";

    /** The sources that the environment variable {@link #ENVIRONMENT_VARIABLE} names; all if it is not set. */
    static List<ServerSource> allowed() {
        return parse(System.getenv().getOrDefault(ENVIRONMENT_VARIABLE, ""));
    }

    static List<ServerSource> parse(String ids) {
        return ids.isBlank()
                ? List.of(values())
                : Stream.of(ids.split(",", -1)).map(id -> byId(id.strip())).toList();
    }

    private static ServerSource byId(String id) {
        return Stream.of(values())
                .filter(source -> source.toString().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(ENVIRONMENT_VARIABLE + " contains \"" + id
                        + "\"; the valid values are "
                        + Stream.of(values()).map(ServerSource::toString).collect(Collectors.joining(","))));
    }

    /**
     * Tries the {@link #allowed} sources in order, and returns the first server that starts.
     *
     * @param server {@code database} or {@code temporal}, for messages
     * @param fix what to do if no source works, for the message
     * @param start starts a server; returns empty if this machine lacks the source, throws {@link ServiceMissingException} if it fails
     */
    static <T> T startFirstAvailable(
            String server, String fix, Progress progress, Function<ServerSource, Optional<T>> start) {
        List<String> tried = new ArrayList<>();
        for (ServerSource source : allowed()) {
            try {
                long began = System.nanoTime();
                Optional<T> started = start.apply(source);
                if (started.isPresent()) {
                    progress.reportStarted(began, server + ": " + started.get());
                    return started.get();
                }
                tried.add(source + ": not available");
            } catch (FolderLock.FolderInUseException e) {
                throw e;
            } catch (ServiceMissingException failed) {
                tried.add(source + ": " + failed.getMessage());
                progress.say(server + ": skipped " + tried.getLast());
            }
        }
        throw new ServiceMissingException(
                "no " + server + " could be started (" + String.join("; ", tried) + "). " + fix);
    }

    /** The source's name in {@link #ENVIRONMENT_VARIABLE} and in messages, such as {@code conda-forge}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
