package dev.refundfence.provider.adyen;

import static java.util.Map.entry;

import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.Numbers;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportCells;
import dev.refundfence.provider.report.ReportFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses Adyen's settlement details report. It uses the gross amount, which is what the customer got, before conversion and fees. */
public final class AdyenReport extends Report {

    private static final Columns COLUMNS = new Columns(
            List.of(
                    "merchant account",
                    "psp reference",
                    "creation date",
                    "type",
                    "modification reference",
                    "gross currency",
                    "gross debit (gc)",
                    "gross credit (gc)"),
            List.of("timezone", "modification merchant reference", "batch number"));

    // Hours from UTC by abbreviation, because the JDK takes BST for Bangladesh. Any other zone is read as UTC, which
    // only shifts the file's times by some hours.
    private static final Map<String, Integer> UTC_OFFSET_HOURS = Map.ofEntries(
            entry("BST", 1),
            entry("CET", 1),
            entry("CEST", 2),
            entry("EET", 2),
            entry("EEST", 3),
            entry("EDT", -4),
            entry("EST", -5),
            entry("CDT", -5),
            entry("CST", -6),
            entry("PDT", -7),
            entry("PST", -8));

    private boolean hasSeenClosingRow;

    private AdyenReport(CsvFile csv, String account) {
        super(csv, account);
        requireColumns(
                COLUMNS, "In Adyen's Customer Area, download the settlement details report with its standard columns");
    }

    @Override
    protected @Nullable SettlementLine read(CsvRow row) {
        String type = row.text("type").toLowerCase(Locale.ROOT);
        if (type.isEmpty()) {
            // A row without a type is a totals row, unless it has a modification reference.
            if (row.optional("modification reference") != null) {
                countSkipped("without a type");
            }
            return null;
        }
        requireSameAccountInAllRows(row.text("merchant account"));
        Instant at = ReportCells.time(
                row, "creation date", ZoneOffset.ofHours(UTC_OFFSET_HOURS.getOrDefault(row.text("timezone"), 0)));
        extendPeriod(at);
        // A complete file ends with a payout or a balance transfer. A balance transfer can also be the first row, so
        // either marks the end only if no refund follows it.
        hasSeenClosingRow = type.equals("merchantpayout")
                || type.equals("balancetransfer")
                || (hasSeenClosingRow && !type.startsWith("refund"));
        return switch (type) {
            case "refunded", "refundedexternally" -> parseLine(row, Status.SUCCEEDED, "gross debit (gc)", at);
            case "refundedreversed", "refundfailed" -> parseLine(row, Status.RETURNED, "gross credit (gc)", at);
            case "chargeback", "secondchargeback" -> parseLine(row, Status.CHARGEBACK, "gross debit (gc)", at);
            case "chargebackreversed" -> parseLine(row, Status.CHARGEBACK_REVERSED, "gross credit (gc)", at);
            default -> {
                if (namesRefundOrDispute(type)) {
                    countSkipped(row.text("type"));
                }
                yield null;
            }
        };
    }

    @Override
    protected @Nullable String incompletenessWarning() {
        return hasSeenClosingRow
                ? null
                : "the file may be truncated: there is no MerchantPayout or Balancetransfer row after the last refund";
    }

    private static SettlementLine parseLine(CsvRow row, Status status, String amount, Instant at) {
        if (Numbers.plain(row.text(amount)).startsWith("-")) {
            throw ReportCells.invalid(row, amount, "an amount without a sign");
        }
        String batch = String.join("", ReportCells.ids(row, "batch number"));
        return new SettlementLine(
                row.number(),
                status.isDispute() ? null : providerKey(row),
                ReportCells.id(row, "modification reference"),
                ReportCells.decimalAmount(row, amount, "gross currency"),
                status,
                ReportCells.ids(row, "psp reference"),
                // The booking id, which tells two rows of one dispute apart: a settlement batch can have both its first
                // and its second chargeback.
                row.text("type").equalsIgnoreCase("secondchargeback") ? "second " + batch : batch,
                false,
                at);
    }

    private static @Nullable String providerKey(CsvRow row) {
        String column = "modification merchant reference";
        return row.text(column).contains("/")
                ? AdyenGateway.providerKeyIn(row.text(column))
                : ReportCells.providerKey(row, column);
    }

    public static final class Format extends ReportFormat {

        public Format() {
            super(
                    "adyen",
                    "Adyen's settlement details report",
                    header -> header.contains("psp reference"),
                    AdyenReport::new);
        }

        @Override
        public boolean hasEndMarker() {
            return true;
        }
    }
}
