package dev.refundfence.app.run;

import dev.refundfence.services.DatabasePlace;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.TemporalPlace;
import dev.refundfence.services.TemporalPlace.Keeping;
import dev.refundfence.services.TemporalServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Kills Temporal or the database and restarts it at the same address. */
final class Outages implements AutoCloseable {

    private static final Progress PROGRESS = Progress.to(System.out);

    private final Path folder;
    private TemporalServer temporal;
    private DatabaseServer database;

    /** Takes over the servers of the stack in {@code folder}. */
    Outages(Stack stack, Path folder) {
        this.folder = folder;
        this.temporal = stack.temporal();
        this.database = stack.database();
    }

    /** Kills Temporal and starts a new server that has no workflows. */
    void forgetWorkflows() {
        int port = port(temporal.address());
        kill(ProcessHandle.current()
                .descendants()
                .filter(process ->
                        process.info().commandLine().orElse("").contains("start-dev --ip 127.0.0.1 --port " + port))
                .findFirst()
                .orElseThrow());
        temporal.close();
        temporal =
                TemporalServer.find(PROGRESS, new TemporalPlace(folder.resolve("temporal"), port, 0, Keeping.MEMORY));
    }

    /** Kills the database without warning and restarts it on the same files. */
    void killDatabase() {
        int port = port(database.where());
        try {
            String pid = Files.readString(folder.resolve("database/mysql/server.pid"))
                    .strip();
            kill(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the database's pid file", e);
        }
        database.close();
        database = DatabaseServer.find(PROGRESS, new DatabasePlace(folder.resolve("database"), port, true));
    }

    private static void kill(ProcessHandle process) {
        process.destroyForcibly();
        process.onExit().join();
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    @Override
    public void close() {
        temporal.close();
        database.close();
    }
}
