package dev.refundfence.app.cli;

import dev.refundfence.app.DatabaseStart;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.operations.BookAudit.BookDifference;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Reads the database directly, so that a restored backup can be checked before the application runs on it. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = "Recomputes the books from their rows and names each difference. Exit status 1 if there is one.",
        footer = {
            "Only reads, and may run beside the application. The database is REFUNDS_DB_URL with",
            "REFUNDS_DB_USER and REFUNDS_DB_PASSWORD, else that of the stack that is up."
        })
final class Verify implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private CommandSpec spec;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        return report(
                DatabaseStart.readBooks(login(System.getenv()), BookAudit::differences),
                spec.commandLine().getOut());
    }

    int report(List<BookDifference> differences, PrintWriter out) {
        if (json) {
            out.println(JsonMapper.shared().writeValueAsString(Map.of("differences", differences)));
        } else {
            differences.forEach(found -> out.println(Cells.clean(found.where() + ": " + found.what() + " is "
                    + found.stored() + ", recomputed " + found.recomputed())));
            out.println(differences.isEmpty() ? "the books agree" : "differences: " + differences.size());
        }
        out.flush();
        return differences.isEmpty() ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    private static DatabaseLogin login(Map<String, String> environment) {
        String url = environment.get("REFUNDS_DB_URL");
        if (url != null) {
            return new DatabaseLogin(
                    url,
                    environment.getOrDefault("REFUNDS_DB_USER", ""),
                    environment.getOrDefault("REFUNDS_DB_PASSWORD", ""));
        }
        return LocalStack.running(LocalStack.folder())
                .flatMap(LocalStack::database)
                .orElseThrow(
                        () -> new IllegalArgumentException("which database? Set REFUNDS_DB_URL, REFUNDS_DB_USER and"
                                + " REFUNDS_DB_PASSWORD, or start a stack with ./refunds up"));
    }
}
