package dev.refundfence.ledger.load;

import dev.refundfence.ledger.Addressed;
import dev.refundfence.ledger.LedgerApplication;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.services.ChildProcess;
import dev.refundfence.services.Ports;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the ledger as a separate process from the classes under test, always on the same port. */
final class LedgerProgram implements Addressed {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final SchemaAccess schema;
    private final Path folder;
    private final int port = Ports.reserveFree();

    LedgerProgram(SchemaAccess schema, Path folder) {
        this.schema = schema;
        this.folder = folder;
    }

    /** Serves these callers; it is not ready yet when this returns. */
    ChildProcess serve(String... callers) {
        List<String> arguments = new ArrayList<>(List.of("--server.port=" + port, "--management.server.port=-1"));
        for (String caller : callers) {
            arguments.add("--ledger.callers." + caller + ".secrets=" + TestLedger.SECRET);
        }
        return start("serve", arguments);
    }

    /** Its exit status and what it printed last. */
    String verify() throws IOException {
        ChildProcess verify = start("verify", List.of("verify"));
        int status = verify.awaitExitOrStop(TIMEOUT);
        return Files.readAllLines(log("verify")).getLast() + ", exit " + status;
    }

    private ChildProcess start(String name, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                LedgerApplication.class.getName()));
        command.addAll(arguments);
        Map<String, String> environment = Map.of(
                "LEDGER_DB_URL", schema.url(),
                "LEDGER_DB_USER", schema.migrationUser(),
                "LEDGER_DB_PASSWORD", schema.migrationPassword());
        return ChildProcess.start(
                new ChildProcess.Command("ledger", command, environment, log(name)), Duration.ofSeconds(30));
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public URI at(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }
}
