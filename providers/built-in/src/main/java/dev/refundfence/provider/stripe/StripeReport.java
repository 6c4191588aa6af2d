package dev.refundfence.provider.stripe;

import dev.refundfence.core.Money;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.Numbers;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportCells;
import dev.refundfence.provider.report.ReportFormat;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stripe's itemized payout reconciliation report and its itemized balance report, which share these columns. */
public final class StripeReport extends Report {

    private static final String PROVIDER_KEY_COLUMN = "refund_metadata[provider_key]";
    private static final Columns COLUMNS = new Columns(
            List.of("reporting_category", "source_id", "gross", "currency"),
            List.of(
                    "balance_transaction_id",
                    "created_utc",
                    "created",
                    "customer_facing_amount",
                    "customer_facing_currency",
                    "payment_intent_id",
                    "charge_id",
                    "account_id",
                    PROVIDER_KEY_COLUMN));

    // The sum of the column "gross" so far, by currency in lower case. The empty key has the sum of all currencies.
    private final Map<String, BigDecimal> grossByCurrency = new HashMap<>();

    private StripeReport(CsvFile csv, String account) {
        super(csv, account);
        requireColumns(
                COLUMNS,
                "In Stripe's dashboard, download the itemized Balance or Payout reconciliation report with all columns."
                        + " The report must include source_id, which is not selected by default, and should include payment_intent_id and customer_facing_amount");
    }

    @Override
    protected @Nullable SettlementLine read(CsvRow row) {
        requireSameAccountInAllRows(row.text("account_id"));
        // Prefer "created_utc": "created" is in the time zone that was chosen for the download, which the file does not
        // name.
        String created = row.optional("created_utc") == null ? "created" : "created_utc";
        Instant at = row.optional(created) == null ? null : ReportCells.time(row, created, ZoneOffset.UTC);
        if (at != null) {
            extendPeriod(at);
        }
        String currency = row.text("currency").toLowerCase(Locale.ROOT);
        String gross = Numbers.plain(row.text("gross"));
        if (ReportCells.isDecimal(gross) && Money.isCurrency(currency.toUpperCase(Locale.ROOT))) {
            BigDecimal amount = new BigDecimal(gross);
            grossByCurrency.merge(currency, amount, BigDecimal::add);
            grossByCurrency.merge("", amount, BigDecimal::add);
        }
        String category = row.text("reporting_category").toLowerCase(Locale.ROOT);
        return switch (category) {
            case "refund" -> parseLine(row, Status.SUCCEEDED, at);
            case "refund_failure" -> parseLine(row, Status.RETURNED, at);
            case "dispute" -> parseLine(row, Status.CHARGEBACK, at);
            case "dispute_reversal" -> parseLine(row, Status.CHARGEBACK_REVERSED, at);
            default -> {
                if (namesRefundOrDispute(category) || row.text("source_id").matches("(re|pyr|dp|du)_.*")) {
                    countSkipped(category);
                }
                yield null;
            }
        };
    }

    @Override
    protected void checkTotals(CsvRow row) {
        String total = Numbers.plain(row.cell(csv.header().indexOf("gross")));
        BigDecimal sum =
                grossByCurrency.get(row.cell(csv.header().indexOf("currency")).toLowerCase(Locale.ROOT));
        if (sum != null
                && !total.isEmpty()
                && (!ReportCells.isDecimal(total) || sum.compareTo(new BigDecimal(total)) != 0)) {
            throw Kind.WRONG_TOTAL.exception(ReportCells.quoted(total), sum.toPlainString());
        }
    }

    private @Nullable SettlementLine parseLine(CsvRow row, Status status, @Nullable Instant at) {
        boolean ofDispute = status.isDispute();
        // An inquiry, or a dispute's fee by itself, moves none of the customer's money.
        if (ofDispute && row.text("gross").matches("-?0+([.,]0+)?")) {
            countSkipped("dispute with zero amount");
            return null;
        }
        Money settled = ReportCells.decimalAmount(row, "gross", "currency");
        if (Numbers.plain(row.text("gross")).startsWith("-")
                != (status == Status.SUCCEEDED || status == Status.CHARGEBACK)) {
            throw ReportCells.invalid(
                    row,
                    "gross",
                    ofDispute
                            ? "negative for a dispute and positive for a dispute_reversal"
                            : "negative for a refund and positive for a refund_failure");
        }
        String id = ReportCells.id(row, "source_id");
        // Reject a dispute row with a refund's id, or a refund row with any other id: it would be recorded as further
        // money paid to the customer, and no answer from Stripe would ever correct that.
        if (ofDispute == (id.startsWith("re_") || id.startsWith("pyr_"))) {
            throw ReportCells.invalid(
                    row,
                    "source_id",
                    ofDispute ? "a dispute ID, not a refund ID" : "a refund ID, which starts with re_ or pyr_");
        }
        // Payments are registered under their payment intent. Without that column, the charge's id alone would make the
        // dispute look like that of an unknown payment.
        boolean namesNoPayment = ofDispute && !csv.header().contains("payment_intent_id");
        boolean lacksCustomerAmount = row.optional("customer_facing_amount") == null;
        return new SettlementLine(
                row.number(),
                ofDispute ? null : ReportCells.providerKey(row, PROVIDER_KEY_COLUMN),
                id,
                lacksCustomerAmount
                        ? settled
                        : ReportCells.decimalAmount(row, "customer_facing_amount", "customer_facing_currency"),
                status,
                namesNoPayment ? List.of() : ReportCells.ids(row, "payment_intent_id", "charge_id"),
                String.join("", ReportCells.ids(row, "balance_transaction_id")),
                lacksCustomerAmount,
                at);
    }

    public static final class Format extends ReportFormat {

        public Format() {
            super(
                    "stripe",
                    "Stripe's itemized report",
                    header -> header.contains("reporting_category"),
                    StripeReport::new);
        }
    }
}
