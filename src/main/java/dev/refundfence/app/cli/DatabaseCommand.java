package dev.refundfence.app.cli;

import dev.refundfence.app.text.TextTables;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Seals and unseals the database, so that it can move to another server without putting a refund in doubt. */
@Command(
        name = "database",
        mixinStandardHelpOptions = true,
        description = "Shows whether the database is sealed, or seals and unseals it for a move to another server.",
        footer = "See docs/how-to/move-the-database.md.")
final class DatabaseCommand extends PrintingCommand {

    private static final Duration PAUSE_BETWEEN_TRIES = Duration.ofMillis(500);

    @Override
    public Integer call() {
        return printStatus(ApiClient.forOperator().get("/database"));
    }

    @Command(
            name = "seal",
            mixinStandardHelpOptions = true,
            description = "Waits for the calls to providers to end, and then stops all writes.")
    int seal(@Option(names = "--reason", required = true, description = "The reason, for the record.") String reason)
            throws InterruptedException {
        ApiClient api = ApiClient.forOperator();
        printProgress("Sealing as soon as no call to a provider is in flight.");
        while (true) {
            JsonNode status = api.post("/database/seal", Map.of("reason", reason));
            if (status.path("phase").asString().equals("sealed")) {
                return printStatus(status);
            }
            Thread.sleep(PAUSE_BETWEEN_TRIES);
        }
    }

    @Command(
            name = "unseal",
            mixinStandardHelpOptions = true,
            description = "Goes on with the sealed database on its new server. The old server stays sealed.")
    int unseal(
            @Option(names = "--reason", required = true, description = "The reason, for the record.") String reason,
            @Option(names = "--same-server", description = "Goes on with the server that was sealed.")
                    boolean sameServer,
            @Option(
                            names = "--restored",
                            description = "Opens a backup that was taken under a seal. It must then be adopted: see"
                                    + " docs/how-to/restore.md.")
                    boolean restored) {
        return printStatus(ApiClient.forOperator()
                .post("/database/unseal", Map.of("same_server", sameServer, "restored", restored, "reason", reason)));
    }

    private int printStatus(JsonNode status) {
        return print(status, () -> TextTables.printFields(out(), status));
    }
}
