package dev.refundfence.provider.paypal;

import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportCells;
import dev.refundfence.provider.report.ReportFormat;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * PayPal's settlement report (STL). The first cell of a row is its type: SH starts an account's section, CH names the
 * columns, SB is a transaction, and FF ends the file with the number of SB rows.
 */
public final class PayPalReport extends Report {

    private static final Columns COLUMNS = new Columns(
            List.of(
                    "transaction id",
                    "paypal reference id",
                    "transaction event code",
                    "transaction completion date",
                    "transaction debit or credit",
                    "gross transaction amount",
                    "gross transaction currency"),
            List.of("invoice id", "custom field"));

    private boolean hasSeenHeaderRow;
    private long transactionCount;
    private @Nullable String footerRowCount;

    private PayPalReport(CsvFile csv, String account) {
        super(csv, account);
    }

    @Override
    protected @Nullable SettlementLine read(CsvRow row) {
        switch (row.cell(0)) {
            case "SB" -> {
                transactionCount++;
                if (!hasSeenHeaderRow) {
                    throw Kind.MISPLACED_ROW.exception("the CH row with the column names is missing above this row");
                }
                return parseTransaction(row);
            }
            case "SH" -> {
                requireSameAccountInAllRows(row.cell(3));
                extendPeriod(ReportCells.time("the period's start", row.cell(1), ZoneOffset.UTC));
                extendPeriod(ReportCells.time("the period's end", row.cell(2), ZoneOffset.UTC));
            }
            case "CH" -> {
                csv.useAsHeader(row);
                requireColumns(COLUMNS, "Upload the settlement report (STL)");
                if (csv.header().contains("transactional status")) {
                    throw Kind.REPORT_COLUMNS.exception(
                            "these are the columns of the transaction detail report (TRR); upload the settlement report (STL)");
                }
                hasSeenHeaderRow = true;
            }
            case "FF" -> footerRowCount = row.cell(1);
            case "FH", "SF", "SC", "RF", "RC" -> {}
            default ->
                throw Kind.MISPLACED_ROW.exception("the row type " + ReportCells.quoted(row.cell(0))
                        + " is not expected at this point in the report");
        }
        return null;
    }

    private @Nullable SettlementLine parseTransaction(CsvRow row) {
        String event = (row.text("transaction event code") + " " + row.text("transaction debit or credit"))
                .toUpperCase(Locale.ROOT);
        // DR is a debit and CR a credit. Left out are T1107 CR, a refund that the merchant received, and T0200, a
        // currency conversion.
        Status status = switch (event) {
            case "T1107 DR" -> Status.SUCCEEDED;
            case "T1100 CR" -> Status.RETURNED;
            case "T1201 DR", "T1106 DR" -> Status.CHARGEBACK;
            case "T1202 CR" -> Status.CHARGEBACK_REVERSED;
            default -> null;
        };
        if (status == null) {
            // The event codes T11xx and T12xx are reversals and adjustments, which may give money back.
            if (event.matches("T1[12].*")) {
                countSkipped(event);
            }
            return null;
        }
        // "paypal reference id" is the payment's id in a debit row. In a credit row it is the id of the transaction
        // that is undone.
        boolean isDebit = event.endsWith("DR");
        return new SettlementLine(
                row.number(),
                status.isDispute() ? null : ReportCells.providerKey(row, "invoice id", "custom field"),
                ReportCells.id(row, isDebit ? "transaction id" : "paypal reference id"),
                ReportCells.amountInHundredths(row, "gross transaction amount", "gross transaction currency"),
                status,
                isDebit ? ReportCells.ids(row, "paypal reference id") : List.of(),
                ReportCells.id(row, "transaction id"),
                false,
                ReportCells.time(row, "transaction completion date", ZoneOffset.UTC));
    }

    @Override
    protected @Nullable String incompletenessWarning() {
        if (footerRowCount == null) {
            throw Kind.NO_FINAL_ROW.exception("FF");
        }
        if (!footerRowCount.matches("0*" + transactionCount)) {
            throw Kind.WRONG_ROW_COUNT.exception(ReportCells.quoted(footerRowCount), transactionCount);
        }
        return null;
    }

    public static final class Format extends ReportFormat {

        public Format() {
            super("paypal", "PayPal's settlement report", header -> header.indexOf("rh") == 0, PayPalReport::new);
        }

        @Override
        public boolean hasEndMarker() {
            return true;
        }
    }
}
