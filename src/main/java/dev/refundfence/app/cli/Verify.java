package dev.refundfence.app.cli;

import dev.refundfence.app.settings.RefundsProperties.Db;
import dev.refundfence.app.settings.SettingsCheck;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.report.ConsistencyCheck.Inconsistency;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.json.JsonMapper;

/**
 * Recomputes our database's derived values, such as sums, from their underlying rows, and reports each difference. It reads the database
 * directly, so
 * that a restored backup can be checked before the application runs on it.
 */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description =
                "Recomputes our records from their rows and names each difference. Exit status 1 if there is one.",
        footer = {
            "It compares our own tables with each other. Only a settlement file shows what the provider did:",
            "see the command settlement. Open cases are shown, and do not change the exit status.",
            "Only reads, and may run beside the application. It finds the database in the same settings as serve",
            "(REFUNDS_DB_URL, REFUNDS_DB_USER and REFUNDS_DB_PASSWORD), else it takes that of the stack that is up."
        })
final class Verify extends PrintingCommand {

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Override
    public Integer call() {
        Findings findings = DatabaseStartup.runConsistencyCheck(
                findDatabaseLogin(SettingsCheck.bindDatabase(settings.load())),
                audit -> new Findings(audit.findInconsistencies(), audit.countOpenCases()));
        return printFindings(findings, out());
    }

    record Findings(List<Inconsistency> differences, int openCases) {}

    int printFindings(Findings findings, PrintWriter out) {
        List<Inconsistency> differences = findings.differences();
        if (json) {
            out.println(JsonMapper.shared()
                    .writeValueAsString(
                            new TreeMap<>(Map.of("differences", differences, "open_cases", findings.openCases()))));
        } else {
            differences.forEach(found -> out.println(TextTables.sanitize(found.where() + ": " + found.what() + " is "
                    + found.stored() + ", recomputed " + found.recomputed())));
            out.println(differences.isEmpty() ? "our records are consistent" : "differences: " + differences.size());
            out.println("open cases: " + findings.openCases() + (findings.openCases() == 0 ? "" : "; see the desk"));

            out.println("This compares our own tables. Only a settlement file shows what the provider did:"
                    + " see the command settlement.");
        }
        out.flush();
        return differences.isEmpty() ? ExitStatus.SUCCESS : ExitStatus.FAILURE;
    }

    private static DatabaseLogin findDatabaseLogin(Db db) {
        String url = db.url();
        if (url != null) {
            return new DatabaseLogin(url, Objects.requireNonNullElse(db.user(), ""), db.password());
        }
        return LocalStack.findRunning(LocalStack.folder())
                .flatMap(LocalStack::databaseLogin)
                .orElseThrow(
                        () -> new IllegalArgumentException("which database? Set REFUNDS_DB_URL, REFUNDS_DB_USER and"
                                + " REFUNDS_DB_PASSWORD" + LocalStack.orStartOne()));
    }
}
