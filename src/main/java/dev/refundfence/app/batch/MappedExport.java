package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.ExportColumns.NONE;

import dev.refundfence.app.text.AmountParser;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.core.Truncate;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.Numbers;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.OperationKeyGenerator;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.ExportFormat.Status;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the rows of an export into lines of our own format, so that one parser validates both. For example, with one amount for all,
 * Stripe's row {@code ch_1,45.00,Paid} becomes {@code KEY,stripe,ch_1,20.00,EUR}. The order number and, if the uploader chooses,
 * the customer follow, and then the row's number, item and status in columns such as {@code export.status}. No other cell is kept, because
 * it may name a person. The result file has these lines, so it can be corrected and uploaded without a mapping. Immutable.
 */
final class MappedExport {
    /** The prefix of each column that describes the export's row. Such a column can add or remove a warning, and nothing else. */
    static final String COLUMN_PREFIX = "export.";

    static final String ITEM_COLUMN = COLUMN_PREFIX + "item";
    static final String SHOWN_MINOR_COLUMN = COLUMN_PREFIX + "shown_minor";
    static final String REFUNDED_COLUMN = COLUMN_PREFIX + "refunded";

    private static final int MAX_OCCASION_LENGTH = 100;
    // Such as -45.00, €-45.00 or -€45.00.
    private static final Pattern NEGATIVE = Pattern.compile("\\p{Sc}?\\h?[-−]\\h?\\p{Sc}?\\h?\\d");
    private static final Pattern HAS_WORD = Pattern.compile("\\p{L}{3}|[\\p{L}&&[^\\p{ASCII}]]|@");
    private static final Pattern HAS_TIME_OR_YEAR = Pattern.compile("\\d:\\d\\d|(?<!\\d)20\\d\\d(?!\\d)");
    private static final Pattern LOOKS_LIKE_AN_ID = Pattern.compile("(?=.*\\d)[\\w-]{10,}");

    private final ExportColumns columns;
    private final RecognizedExport recognized;
    private final String occasion;
    private final OperationKeyGenerator keys;
    private final String provider;
    private final String amount;
    private final String currency;
    private final String reason;
    private final String seller;
    private final int providerPaymentIdColumn;
    private final int paymentIdColumn;
    private final int sellerColumn;
    private final int amountColumn;
    private final int currencyColumn;
    private final int capturedColumn;
    private final int itemColumn;
    private final int statusColumn;
    private final int orderNumberColumn;
    private final int customerColumn;
    // The columns with the file's own details of a payment. They are detected even if the uploader did not map them.
    private final int shownIdColumn;
    private final int shownStatusColumn;
    private final int shownAmountColumn;
    private final int shownCurrencyColumn;
    private final boolean canAskProvider;
    private final PaymentRows paymentRows;
    // Empty for the default.
    private final NavigableSet<String> statuses = new TreeSet<>();
    private final Map<String, Function<CsvRow, String>> cellByOwnColumn = new LinkedHashMap<>();

    /** Reads the whole file. Throws an {@link InvalidFileException} if it is damaged, or the mapping is incomplete or does not fit it. */
    MappedExport(UploadedTable table, ExportMapping mapping, Providers providers) throws IOException {
        try (CsvFile csv = table.openCsv()) {
            columns = ExportColumns.of(csv);
        }
        require(
                columns.positionOf("operation_key") == NONE,
                MappingError.HAS_OWN_KEYS,
                "this file has an operation_key column, so upload it without a column mapping");
        occasion = text(mapping.occasion());
        require(
                occasion.length() <= MAX_OCCASION_LENGTH
                        && occasion.codePoints().anyMatch(Character::isLetterOrDigit),
                MappingError.OCCASION_INVALID,
                "provide a name for these refunds (occasion), with at least one letter or digit and at most "
                        + MAX_OCCASION_LENGTH + " characters");
        keys = new OperationKeyGenerator(occasion);
        provider = text(mapping.provider()).toLowerCase(Locale.ROOT);
        ProviderGateway gateway = providers.find(provider);
        canAskProvider = gateway != null && gateway.contract().capabilities().readsPayment();
        recognized = new RecognizedExport(
                columns, gateway == null ? exportersFormat(columns, providers) : gateway.exportFormat());
        amount = text(mapping.amount()).toLowerCase(Locale.ROOT);
        currency = text(mapping.currency()).toUpperCase(Locale.ROOT);
        reason = text(mapping.reason());
        seller = text(mapping.seller());
        sellerColumn = find(mapping.sellerColumn());
        providerPaymentIdColumn = find(mapping.providerPaymentIdColumn());
        paymentIdColumn = find(mapping.paymentIdColumn());
        amountColumn = find(mapping.amountColumn());
        currencyColumn = find(mapping.currencyColumn());
        capturedColumn = find(mapping.capturedColumn());
        itemColumn = find(mapping.itemColumn());
        statusColumn = find(Objects.requireNonNullElse(mapping.statusColumn(), recognized.statusColumn()));
        orderNumberColumn =
                find(Objects.requireNonNullElse(mapping.orderNumberColumn(), recognized.orderNumberColumn()));
        customerColumn = find(mapping.customerColumn());
        // An order can have a failed and a successful attempt. The provider's own id tells them apart.
        shownIdColumn = recognized.isFromProvider() ? find(recognized.providerPaymentIdColumn()) : idColumn();
        shownStatusColumn = recognized.hasRowPerStep() ? find(recognized.statusColumn()) : statusColumn;
        shownAmountColumn = capturedColumn == NONE ? find(recognized.shownAmountColumn()) : capturedColumn;
        shownCurrencyColumn = currencyColumn == NONE ? find(recognized.currencyColumn()) : currencyColumn;
        if (!text(mapping.statuses()).isEmpty()) {
            require(
                    statusColumn != NONE,
                    MappingError.NO_STATUS_COLUMN,
                    "specify the column with the status (status_column)");
            Stream.of(text(mapping.statuses()).split(","))
                    .map(RecognizedExport::statusWord)
                    .forEach(statuses::add);
        }
        requirePayment(providers);
        requireSeller(providers);
        requireAmount();
        require(
                reason.length() <= RefundRequestValidator.MAX_REASON_LENGTH,
                MappingError.REASON_TOO_LONG,
                "the reason must have at most " + RefundRequestValidator.MAX_REASON_LENGTH + " characters");
        paymentRows = new PaymentRows(table, this::refundedPaymentOf, this::stepOf);
        chooseOwnColumns();
    }

    /** A provider's export can also be read by the ids of registered payments, and the mapping then has no provider. */
    private static ExportFormat exportersFormat(ExportColumns columns, Providers providers) {
        List<String> exporters = RecognizedExport.findExporters(columns, providers);
        return exporters.isEmpty()
                ? ExportFormat.NONE
                : providers.get(exporters.getFirst()).exportFormat();
    }

    private int find(@Nullable String name) {
        if (text(name).isEmpty()) {
            return NONE;
        }
        int position = columns.positionOf(text(name));
        require(
                position != NONE,
                MappingError.COLUMN_UNKNOWN,
                Truncate.text(
                        "the file has no column '" + name + "'. Its columns are " + String.join(", ", columns.names()),
                        1_000));
        return position;
    }

    private void requirePayment(Providers providers) {
        if (provider.isEmpty()) {
            require(
                    paymentIdColumn != NONE && providerPaymentIdColumn == NONE && capturedColumn == NONE,
                    MappingError.NO_PROVIDER,
                    "specify the provider (provider) and the column with its payment IDs (provider_payment_id_column). For"
                            + " registered payments, specify only the column with your own IDs (payment_id_column)");
        } else {
            require(
                    providers.find(provider) != null,
                    MappingError.PROVIDER_UNKNOWN,
                    "the provider must be one of " + new TreeSet<>(providers.names()));
            require(
                    providerPaymentIdColumn != NONE,
                    MappingError.NO_ID_COLUMN,
                    "specify the column with the provider's payment ID (provider_payment_id_column)");
            require(
                    capturedColumn != NONE || canAskProvider,
                    MappingError.NO_CAPTURED_COLUMN,
                    "specify the column with the amount that the customer paid (captured_column), because payments cannot be"
                            + " fetched from " + provider);
        }
        // Otherwise the first customer of a bare list of ids would be mistaken for its header, and never be refunded.
        require(
                !LOOKS_LIKE_AN_ID.matcher(columns.names().get(idColumn())).matches(),
                MappingError.NO_HEADER,
                "the first row looks like a payment; add a header row with column names above it");
    }

    private void requireSeller(Providers providers) {
        if (seller.isEmpty() && sellerColumn == NONE) {
            return;
        }
        require(
                seller.isEmpty() || sellerColumn == NONE,
                MappingError.TWO_SELLERS,
                "specify either one seller for all lines (seller) or a seller column (seller_column), not both");
        require(
                !provider.isEmpty() && providers.get(provider).supportsSellers(),
                MappingError.SELLER_UNSUPPORTED,
                "a seller (seller, seller_column) can be specified only with a provider that supports sellers");
    }

    private void requireAmount() {
        require(
                amount.isEmpty() != (amountColumn == NONE),
                MappingError.NO_AMOUNT,
                "specify either one amount for all lines (amount, a number or 'all') or an amount column (amount_column)");
        require(
                currency.isEmpty() || Money.isCurrency(currency),
                MappingError.CURRENCY_INVALID,
                "the currency must be a code such as EUR");
        if (amount.equals("all")) {
            require(
                    itemColumn == NONE,
                    MappingError.ITEMS_WITH_ALL,
                    "a payment's full balance can be refunded only once, so do not specify a ticket or item column (item_column)");
        } else if (!amount.isEmpty()) {
            require(!currency.isEmpty(), MappingError.NO_CURRENCY, "specify the currency of the amount (currency)");
            require(
                    AmountParser.parse(amount, currency) != null,
                    MappingError.AMOUNT_INVALID,
                    "the amount must be 'all', or a number above zero without a thousands separator");
        }
        require(
                (amountColumn == NONE && capturedColumn == NONE) || !currency.isEmpty() || currencyColumn != NONE,
                MappingError.NO_CURRENCY_COLUMN,
                "specify the currency (currency) or a currency column (currency_column)");
    }

    private void chooseOwnColumns() {
        // A row without a key is never paid, not even if the result file is uploaded.
        cellByOwnColumn.put(
                "operation_key",
                row -> whyLeftOut(row) == null && errorOf(row) == null
                        ? keys.keyOf(provider, row.cell(idColumn()), itemColumn == NONE ? null : row.cell(itemColumn))
                                .value()
                        : "");
        if (paymentIdColumn != NONE) {
            cellByOwnColumn.put("payment_id", row -> row.cell(paymentIdColumn));
        }
        if (!provider.isEmpty()) {
            cellByOwnColumn.put("provider", row -> provider);
            cellByOwnColumn.put("provider_payment_id", row -> row.cell(providerPaymentIdColumn));
        }
        if (!seller.isEmpty() || sellerColumn != NONE) {
            cellByOwnColumn.put("seller", row -> sellerColumn == NONE ? seller : row.cell(sellerColumn));
        }
        if (capturedColumn != NONE) {
            cellByOwnColumn.put("captured", row -> row.cell(capturedColumn));
        }
        cellByOwnColumn.put("amount", row -> amountColumn == NONE ? amount : row.cell(amountColumn));
        cellByOwnColumn.put("currency", this::currencyOf);
        if (!reason.isEmpty()) {
            cellByOwnColumn.put("reason", row -> reason);
        }
        if (orderNumberColumn != NONE) {
            cellByOwnColumn.put(BatchLine.ORDER_NUMBER_COLUMN, row -> row.cell(orderNumberColumn));
        }
        if (customerColumn != NONE) {
            cellByOwnColumn.put(BatchLine.CUSTOMER_COLUMN, row -> row.cell(customerColumn));
        }
        // Not as metadata, which may go to the provider, and must then be spelled alike in each upload.
        cellByOwnColumn.put(COLUMN_PREFIX + "occasion", row -> occasion);
        cellByOwnColumn.put(COLUMN_PREFIX + "line", row -> Long.toString(row.number()));
        if (itemColumn != NONE) {
            cellByOwnColumn.put(ITEM_COLUMN, row -> row.cell(itemColumn));
        }
        if (statusColumn != NONE) {
            cellByOwnColumn.put(COLUMN_PREFIX + "status", row -> row.cell(statusColumn));
        }
        if (amount.equals("all") && shownAmountColumn != NONE) {
            cellByOwnColumn.put(SHOWN_MINOR_COLUMN, row -> Objects.toString(shownMinor(row), ""));
        }
        if (paymentRows.hasRefunds()) {
            cellByOwnColumn.put(REFUNDED_COLUMN, row -> showsRefund(row) ? "yes" : "");
        }
        cellByOwnColumn.put(BatchLine.ROW_HASH_COLUMN, this::hashOfText);
    }

    /** Leaves out what a clerk may fix, such as IDs and the status, and what a spreadsheet rewrites, such as numbers and dates. */
    private String hashOfText(CsvRow row) {
        List<String> texts = IntStream.range(0, row.size())
                .filter(column -> column != idColumn() && column != statusColumn)
                .mapToObj(row::cell)
                .filter(cell -> HAS_WORD.matcher(cell).find() && !cell.matches("[\\w-]+"))
                .filter(cell ->
                        cell.contains("@") || !HAS_TIME_OR_YEAR.matcher(cell).find())
                .toList();
        // With a letter first, so that a spreadsheet never takes it for a number.
        return texts.isEmpty() ? "" : "h" + Sha256.hex(texts.toString()).substring(0, 8);
    }

    /** The column that the keys are derived from. */
    private int idColumn() {
        return provider.isEmpty() ? paymentIdColumn : providerPaymentIdColumn;
    }

    /** Equal for two mappings of one file that give the same lines, however they spell the occasion and the columns. */
    String identity() {
        return List.of(
                        keys.prefix(),
                        provider,
                        amount,
                        currency,
                        providerPaymentIdColumn,
                        paymentIdColumn,
                        amountColumn,
                        currencyColumn,
                        capturedColumn,
                        itemColumn,
                        statusColumn,
                        statuses,
                        reason,
                        seller,
                        sellerColumn,
                        orderNumberColumn,
                        customerColumn)
                .toString();
    }

    List<String> header() {
        return List.copyOf(cellByOwnColumn.keySet());
    }

    /** The row's cells under {@link #header}. */
    List<String> translate(CsvRow row) {
        return cellByOwnColumn.values().stream().map(cell -> cell.apply(row)).toList();
    }

    /**
     * Whether each row has its own amount to refund. For example, two rows {@code ch_1,45.00} may be two tickets, or one payment that is listed
     * twice. Nothing in the file says which, so neither row may be skipped.
     */
    boolean hasAmountPerRow() {
        return amountColumn != NONE;
    }

    /** False if the export has a row for each step of a payment, and another row stands for this one's payment. */
    boolean isLine(CsvRow row) {
        PaymentRows.Step step = stepOf(row);
        return step == null || paymentRows.rowOfPayment(step) == row.number();
    }

    /** Null unless the row is one step of a payment. */
    private PaymentRows.@Nullable Step stepOf(CsvRow row) {
        if (!recognized.hasRowPerStep() || shownIdOf(row) == null || whyNotAPayment(row) != null) {
            return null;
        }
        return new PaymentRows.Step(
                shownIdOf(row) + "\n" + (itemColumn == NONE ? "" : row.cell(itemColumn)),
                shownStatusOf(row),
                hasWantedStatus(row),
                Objects.requireNonNullElse(shownMinor(row), 0L));
    }

    /** The payment of which this row shows a refund or a chargeback; null if it shows none. */
    private @Nullable String refundedPaymentOf(CsvRow row) {
        String otherPayment = recognized.refundedPaymentId(row);
        if (otherPayment != null) {
            return otherPayment;
        }
        // If the provider can be asked, the check learns the amount of a partial refund and applies the duplicate rule.
        Status status = shownStatusOf(row);
        return negativeAmountColumn(row) != NONE
                        || status == Status.REFUNDED
                        || (status == Status.PARTLY_REFUNDED && !canAskProvider)
                ? shownIdOf(row)
                : null;
    }

    private boolean showsRefund(CsvRow row) {
        String payment = shownIdOf(row);
        // Such a row is paid only if the uploader has asked for its status, so it needs no warning.
        boolean isChosenAsRefunded = shownStatusColumn == statusColumn && shownStatusOf(row) == Status.REFUNDED;
        return payment != null && paymentRows.isRefunded(payment) && !isChosenAsRefunded;
    }

    /** Null if the id is missing or damaged, because rows of different payments would then look alike. */
    private @Nullable String shownIdOf(CsvRow row) {
        String id = shownIdColumn == NONE ? "" : row.cell(shownIdColumn);
        return id.isEmpty() || RoundedIds.isScientific(id) ? null : id;
    }

    private Status shownStatusOf(CsvRow row) {
        return shownStatusColumn == NONE
                ? Status.UNKNOWN
                : recognized.meaningOf(RecognizedExport.statusWord(row.cell(shownStatusColumn)));
    }

    /** The amount that the row shows for its payment; null unless it is clearly one amount in the line's currency. */
    private @Nullable Long shownMinor(CsvRow row) {
        String shownCurrency = shownCurrencyColumn == NONE
                ? currency
                : row.cell(shownCurrencyColumn).toUpperCase(Locale.ROOT);
        if (shownAmountColumn == NONE || !(currency.isEmpty() || currency.equals(shownCurrency))) {
            return null;
        }
        // If the file names no currency, assume two decimals. A wrong guess can only add or miss a warning.
        String unit = shownCurrency.isEmpty() ? "EUR" : shownCurrency;
        Money shown = AmountParser.parse(row.cell(shownAmountColumn), unit);
        return shown == null ? null : shown.minor();
    }

    /** Null if the row is to be refunded, or to be rejected. */
    @Nullable
    String whyLeftOut(CsvRow row) {
        if (BatchFileParser.isTotals(row, row.cell(idColumn()))) {
            return BatchFileParser.TOTALS_ROW;
        }
        String whyNotAPayment = whyNotAPayment(row);
        if (whyNotAPayment != null) {
            return whyNotAPayment;
        }
        return hasWantedStatus(row) || isStatusMissing(row)
                ? null
                : columns.names().get(statusColumn) + ": " + RecognizedExport.statusWord(row.cell(statusColumn));
    }

    private @Nullable String whyNotAPayment(CsvRow row) {
        int negative = negativeAmountColumn(row);
        return negative == NONE
                ? recognized.whyNotAPayment(row)
                : columns.names().get(negative) + ": negative, so this is not a received payment";
    }

    /** An export that no provider recognizes can still list refunds, fees and payouts. In any language, their amounts are negative. */
    private int negativeAmountColumn(CsvRow row) {
        return IntStream.of(shownAmountColumn, amountColumn)
                .filter(column -> column != NONE
                        && !recognized.isFromProvider()
                        && NEGATIVE.matcher(Numbers.plain(row.cell(column))).lookingAt())
                .findFirst()
                .orElse(NONE);
    }

    private boolean hasWantedStatus(CsvRow row) {
        if (statusColumn == NONE) {
            return true;
        }
        String status = RecognizedExport.statusWord(row.cell(statusColumn));
        // If "Paid" was cut to "Pai", the line needs confirmation, and must not be left out unnoticed.
        if (row.mayBeCutOff(statusColumn)
                && (row.cell(statusColumn).isEmpty()
                        || statuses.stream().anyMatch(wanted -> wanted.startsWith(status)))) {
            return true;
        }
        return statuses.isEmpty() ? !recognized.isLeftOutByDefault(status) : statuses.contains(status);
    }

    /** Shopify fills in the status only in an order's first row. The further rows are tickets, which may be owed. */
    private boolean isStatusMissing(CsvRow row) {
        return !hasWantedStatus(row)
                && row.cell(statusColumn).isEmpty()
                && (itemColumn != NONE
                        || (amountColumn != NONE && !row.cell(amountColumn).isEmpty()));
    }

    /** Why no operation key can be derived for this row; null if one can. The row's other values are validated after the translation. */
    @Nullable
    InvalidValueException errorOf(CsvRow row) {
        if (isStatusMissing(row)) {
            return new InvalidValueException(
                    LineError.STATUS_EMPTY,
                    columns.names().get(statusColumn)
                            + ": the cell is empty; copy the order's status into each of its rows, and upload the export again");
        }
        for (int column : new int[] {idColumn(), itemColumn}) {
            if (column != NONE && row.cell(column).isEmpty()) {
                return new InvalidValueException(
                        column == itemColumn ? LineError.KEY_INVALID : LineError.PAYMENT_INVALID,
                        columns.names().get(column) + ": the cell is empty; fill it in, and upload the export again");
            }
            if (column != NONE && RoundedIds.isScientific(row.cell(column))) {
                return RoundedIds.errorOf(columns.names().get(column));
            }
        }
        PaymentRows.Step step = stepOf(row);
        boolean takesAmountFromRow = amountColumn != NONE || (amount.equals("all") && capturedColumn != NONE);
        if (step != null && takesAmountFromRow && paymentRows.hasSeveralCaptures(step)) {
            return new InvalidValueException(
                    LineError.SEVERAL_CAPTURES,
                    "the file has several captures of this payment; keep one of their rows, put the whole amount in it,"
                            + " and upload the export again");
        }
        if (takesAmountFromRow && recognized.showsNetAmount(row)) {
            return new InvalidValueException(
                    LineError.NET_AMOUNT,
                    "the row shows the amount after fees; export a period that includes the capture, and refund that status too");
        }
        return currency.isEmpty() || currency.equals(currencyOf(row))
                ? null
                : new InvalidValueException(
                        LineError.CURRENCY_INVALID,
                        columns.names().get(currencyColumn) + ": the line's currency is not " + currency
                                + "; upload the export again for that currency");
    }

    /** Whether the file's end may have cut short a cell that decides what this row's line pays. */
    boolean mayBeCutOff(CsvRow row) {
        CsvRow last = paymentRows.lastRow();
        // For example, the last row's "Refun" is no line of its own, but was meant to mark its payment as refunded.
        boolean isOfSamePayment = recognized.hasRowPerStep() && Objects.equals(shownIdOf(row), shownIdOf(last));
        return (row.number() == last.number() || isOfSamePayment)
                && IntStream.of(
                                providerPaymentIdColumn,
                                paymentIdColumn,
                                sellerColumn,
                                amountColumn,
                                capturedColumn,
                                itemColumn,
                                statusColumn,
                                shownIdColumn,
                                shownStatusColumn)
                        .anyMatch(last::mayBeCutOff);
    }

    private String currencyOf(CsvRow row) {
        return currencyColumn == NONE
                ? currency
                : TextFiles.halfWidth(row.cell(currencyColumn)).toUpperCase(Locale.ROOT);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value.strip();
    }

    private static void require(boolean condition, MappingError error, String fix) {
        if (!condition) {
            throw new InvalidFileException(error, fix);
        }
    }
}
