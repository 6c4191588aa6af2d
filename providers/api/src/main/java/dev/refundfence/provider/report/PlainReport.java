package dev.refundfence.provider.report;

import dev.refundfence.core.Money;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import java.util.List;
import java.util.stream.Stream;

/** Reads our own settlement format, to which operators convert the files of a provider whose own format we cannot parse. */
public final class PlainReport extends Report {

    /** The name of this format, which is accepted for every provider. */
    public static final String NAME = "plain";

    private static final Columns COLUMNS =
            new Columns(List.of("provider_refund_id", "amount_minor", "currency", "status"), List.of("provider_key"));

    private PlainReport(CsvFile csv, String account) {
        super(csv, account);
        List<FileError> errors = COLUMNS.findErrors(csv.header());
        if (!errors.isEmpty()) {
            throw new FileErrorException(
                    String.join("; ", COLUMNS.validate(csv.header())) + ". The header must be " + COLUMNS,
                    errors.stream().map(error -> error.at(csv.headerLine())).toList());
        }
    }

    @Override
    protected SettlementLine read(CsvRow row) {
        return new SettlementLine(
                row.number(),
                row.optional("provider_key"),
                ReportCells.id(row, "provider_refund_id"),
                new Money(parseMinorUnits(row), ReportCells.currency(row, "currency")),
                parseStatus(row));
    }

    /** The chargeback statuses are rejected, because this format has no column that could say which payment was charged back. */
    private static Status parseStatus(CsvRow row) {
        return Stream.of(Status.SUCCEEDED, Status.FAILED, Status.RETURNED)
                .filter(status -> status.word().equalsIgnoreCase(row.text("status")))
                .findFirst()
                .orElseThrow(() -> Kind.INVALID_STATUS.exception());
    }

    private static long parseMinorUnits(CsvRow row) {
        long minor = row.minorUnits("amount_minor");
        if (minor <= 0 || minor > Money.MAX_MINOR) {
            throw ReportCells.invalid(row, "amount_minor", "from 1 to " + Money.MAX_MINOR);
        }
        return minor;
    }

    public static final class Format extends ReportFormat {

        public Format() {
            super(
                    NAME,
                    "a CSV file with the header " + COLUMNS,
                    header -> header.contains("provider_refund_id"),
                    PlainReport::new);
        }
    }
}
