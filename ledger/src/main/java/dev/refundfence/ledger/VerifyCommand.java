package dev.refundfence.ledger;

import dev.refundfence.ledger.book.LedgerAudit;
import dev.refundfence.ledger.book.LedgerAudit.Difference;
import java.io.PrintStream;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** The {@code verify} command: checks the stored balances and totals against the debits and refunds. Read-only, so safe while serving. */
final class VerifyCommand {

    private VerifyCommand() {}

    /** Returns the exit status: 0 all stored sums are correct, 1 some differ, 3 the database is unavailable. */
    static int run(String[] arguments, PrintStream out) {
        try (ConfigurableApplicationContext context = LedgerApplication.builder(WebApplicationType.NONE)
                // Lazy initialization skips the HTTP service's beans, so this command runs without the setting
                // ledger.callers.
                .properties(
                        "spring.flyway.enabled=false",
                        "spring.main.lazy-initialization=true",
                        "logging.level.root=warn",
                        "spring.main.keep-alive=false")
                .run(arguments)) {
            DatabaseCheck check = context.getBean(DatabaseCheck.class);
            check.checkServer();
            check.checkTables();
            return printAndReturnExitStatus(context.getBean(LedgerAudit.class).findDifferences(), out);
        } catch (LedgerStartException rejected) {
            out.println(rejected.getMessage());
            out.println(rejected.suggestedFix());
            return rejected.exitCode();
        }
    }

    private static int printAndReturnExitStatus(List<Difference> differences, PrintStream out) {
        differences.forEach(out::println);
        out.println("differences: " + differences.size());
        return differences.isEmpty() ? 0 : 1;
    }
}
