package dev.refundfence.app.settlement;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.core.Money;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.engine.settlement.Statement.Difference;
import dev.refundfence.engine.settlement.Statement.InBooks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** A statement (how a settlement file differs from our records) as plain text. */
public final class StatementText {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final List<String> TOTAL_HEADINGS = List.of(
            "REFUNDED IN FILE", "REFUNDED IN RECORDS", "RETURNED IN FILE", "RETURNED IN RECORDS", "CARRIED OVER");
    private static final List<String> DIFFERENCE_HEADINGS =
            List.of("OPEN", "REFUND ID", "LINE", "IN FILE", "IN RECORDS", "STATE", "OUR REFUND");

    private final PrintWriter out;
    private final Statement statement;

    private StatementText(PrintWriter out, Statement statement) {
        this.out = out;
        this.statement = statement;
    }

    /** The text that {@code ./refunds settlement} prints for this statement. */
    public static String of(Statement statement) {
        StringWriter text = new StringWriter();
        new StatementText(new PrintWriter(text), statement).print();
        return text.toString();
    }

    private void print() {
        SettlementFile file = statement.file();
        SettlementFile.Content content = file.content();
        printLine("Settlement statement of " + content.provider() + ", account " + content.account());
        printLine("  file      " + content.name() + " (" + content.format() + ", " + content.refundLines()
                + " refund lines)");
        printLine("  SHA-256   " + content.sha256());
        printLine("  uploaded  " + TIME_FORMAT.format(file.uploadedAt()) + " by " + file.uploadedBy());
        String period = statement.periodFrom() == null || statement.periodUntil() == null
                ? "unknown"
                : TIME_FORMAT.format(statement.periodFrom()) + " to " + TIME_FORMAT.format(statement.periodUntil());
        printLine("  period    " + period + ", compared at " + TIME_FORMAT.format(statement.madeAt()));
        if (content.ignoredWarning() != null) {
            printLine("  forced    although " + content.ignoredWarning());
        }
        if (content.skippedRows() != null) {
            printLine("  skipped   " + content.skippedRows()
                    + ": these rows may be refunds or disputes, so check them in the file");
        }
        if (!InstalledProviders.hasEndMarker(content.format())) {
            printLine(
                    "  This file format does not show whether the file is complete. Use --refunds N to check it against the"
                            + " provider's summary.");
        }
        if (statement.bookedAfterLastRow() > 0) {
            printLine("  " + statement.bookedAfterLastRow()
                    + " refunds were recorded as paid after the file's last row, and are not in any file yet.");
        }
        printTotals();
        statement.counts().forEach(this::printDifferences);
        printLine("");
        long open = statement.open();
        long awaited = statement.countInNoFile();
        if (open > 0) {
            printLine(open + (open == 1 ? " difference is open." : " differences are open."));
        } else if (awaited > 0) {
            printLine(awaited + (awaited == 1 ? " refund or return is" : " refunds or returns are")
                    + " not yet in any settlement file.");
        } else {
            printLine("No open differences.");
        }
    }

    private void printTotals() {
        if (!statement.totals().isEmpty()) {
            printLine("");
            printLine("Totals (and number of refunds)");
            TextTables.print(
                    out,
                    TOTAL_HEADINGS,
                    statement.totals().stream().map(StatementText::totalRow).toList());
        }
        if (statement.amountsNotCompared() > 0) {
            printLine("  The file has " + statement.amountsNotCompared()
                    + " refunds only in the payout's currency, so their"
                    + " amounts were not compared. Download it with all columns.");
        }
        if (statement.refundsBeforeSince() > 0) {
            printLine("  Excluded by --since: " + statement.refundsBeforeSince() + " refunds in the file.");
        }
    }

    private static List<String> totalRow(Statement.Total total) {
        return Stream.of(
                        total.refundedInFile(),
                        total.refundedInBooks(),
                        total.cameBackInFile(),
                        total.cameBackInBooks(),
                        total.carriedOver())
                .map(sum ->
                        sum.count() == 0 ? "-" : new Money(sum.minor(), total.currency()) + " (" + sum.count() + ")")
                .toList();
    }

    private void printDifferences(Statement.Count kind) {
        List<Difference> differences = statement.differences().stream()
                .filter(difference -> difference.name() == kind.name())
                .toList();
        printLine("");
        printLine(kind.title() + " [" + kind.name().word() + "]: " + kind.count() + ", of which " + kind.open()
                + " open");
        printLine("  " + kind.advice());
        TextTables.print(
                out,
                DIFFERENCE_HEADINGS,
                differences.stream().map(StatementText::differenceRow).toList());
        for (Difference difference : differences) {
            Statement.Explanation given = difference.explanation();
            if (given != null) {
                printLine("  " + difference.providerRefundId() + " explained by " + given.by() + ", "
                        + TIME_FORMAT.format(given.at()) + ": " + given.reason());
            }
        }
        if (kind.notListed() > 0) {
            printLine("  and " + kind.notListed() + " more, which will be listed after you resolve these");
        }
    }

    private static List<String> differenceRow(Difference difference) {
        InBooks books = difference.inBooks();
        return List.of(
                difference.open() ? "yes" : "no",
                difference.providerRefundId(),
                Objects.toString(difference.line(), "-"),
                Objects.toString(difference.inFile(), "-"),
                (books == null ? "-" : books.amount()) + (difference.isReturn() ? " returned" : ""),
                books == null ? "-" : books.state(),
                books == null ? "-" : Objects.toString(books.operationKey(), "external refund"));
    }

    private void printLine(String text) {
        out.println(TextTables.sanitize(text));
    }
}
