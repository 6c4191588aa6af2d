package dev.refundfence.app.settlement;

import dev.refundfence.app.files.Columns;
import dev.refundfence.app.files.CsvFile;
import dev.refundfence.app.files.CsvRow;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import java.util.List;

/** Our own form, for a provider whose reports have no reader. */
final class PlainReport extends Report {

    static final Columns COLUMNS =
            new Columns(List.of("provider_refund_id", "amount_minor", "currency", "status"), List.of("provider_key"));

    PlainReport(CsvFile csv, String account) {
        super(csv, account);
        List<String> faults = COLUMNS.faults(csv.header());
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", faults) + ". The header must be " + COLUMNS);
        }
    }

    @Override
    SettlementLine read(CsvRow row) {
        return new SettlementLine(
                row.number(),
                row.optional("provider_key"),
                Fields.id(row, "provider_refund_id"),
                new Money(minor(row), row.text("currency")),
                SettlementLine.Status.of(row.text("status")));
    }

    private static long minor(CsvRow row) {
        try {
            return row.whole("amount_minor");
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(wrong.getMessage() + Fields.AS_DOWNLOADED, wrong);
        }
    }
}
