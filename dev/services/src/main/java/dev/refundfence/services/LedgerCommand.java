package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the ledger (this project's own payment provider) in the foreground, and finds a database for it if none is configured. */
public final class LedgerCommand {
    private LedgerCommand() {}

    /**
     * Runs the ledger until it exits, and returns its exit status.
     *
     * @param folder the folder of the local stack, whose database is used if {@code LEDGER_DB_URL} is not set
     * @throws ServiceMissingException if the ledger's jar or a database is missing, or another run uses the folder
     */
    public static int run(Progress progress, Path folder, List<String> arguments) throws InterruptedException {
        List<String> program = Jars.ledgerArgsWithFaultInjection(folder.resolve("ledger-command"));
        if (System.getenv().containsKey("LEDGER_DB_URL")) {
            return run(program, arguments, Map.of());
        }
        if (StackState.findRunning(folder).isPresent()) {
            progress.say("ledger: using the running stack's database");
            return run(program, arguments, LoginFile.ledgerVariables(folder));
        }
        if (Compose.hasData(folder)) {
            throw new ServiceMissingException("the stack's database is in Docker; start it with ./refunds up");
        }
        DatabaseOptions options = DatabaseOptions.persistent(folder.resolve("database"));
        try (DatabaseServer database = DatabaseServer.start(progress, options)) {
            return run(program, arguments, databaseVariables(database.createSchema("ledger")));
        }
    }

    static Map<String, String> databaseVariables(SchemaAccess schema) {
        return Map.of(
                "LEDGER_DB_URL", schema.url(),
                "LEDGER_DB_USER", schema.migrationUser(),
                "LEDGER_DB_PASSWORD", schema.migrationPassword());
    }

    private static int run(List<String> program, List<String> arguments, Map<String, String> environment)
            throws InterruptedException {
        List<String> command = Processes.javaCommand(program);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(environment);
        try {
            Process ledger = builder.start();
            Runnable stop = () -> stop(ledger);
            AtExit.add(stop);
            int status = ledger.waitFor();
            AtExit.remove(stop);
            return status;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the ledger", e);
        }
    }

    /** Stops the ledger and waits for its exit, so that the database is not stopped first. */
    private static void stop(Process ledger) {
        ledger.destroy();
        ledger.onExit().join();
    }
}
