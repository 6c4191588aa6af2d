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
import org.springframework.boot.context.properties.bind.Binder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.json.JsonMapper;

/**
 * Recomputes our database's derived values, such as sums, from their underlying rows, and reports each difference. It reads the database
 * directly, so that a restored backup can be checked before the application runs on it.
 */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = "Checks that our database records are consistent. Exits with status 1 if they are not.",
        footer = {
            "Read-only, and safe to run while the application is running. Uses the same database settings as serve.",
            "To compare our records with the provider's, use the settlement command."
        })
final class Verify extends PrintingCommand {

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Override
    public Integer call() {
        Binder loaded = settings.load();
        Findings findings = DatabaseStartup.runConsistencyCheck(
                findDatabaseLogin(SettingsCheck.bindDatabase(loaded)),
                SettingsCheck.bindDuplicateThreshold(loaded),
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

            out.println("This check covers only our own tables. To compare them with the provider's records,"
                    + " use the settlement command.");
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
                .orElseThrow(() -> new IllegalArgumentException(
                        "no database is configured. Set REFUNDS_DB_URL, REFUNDS_DB_USER and" + " REFUNDS_DB_PASSWORD"
                                + LocalStack.orStartOne()));
    }
}
