package dev.refundfence.app.batch;

import dev.refundfence.app.text.AmountParser;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.csv.Numbers;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequestValidator;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file of refunds line by line, in our own format or as a {@link MappedExport} (docs/reference/refund-files.md). A wrong value makes its
 * line {@link BatchLine.Invalid}. Damage to the file itself, such as a cut-off end, throws an {@link InvalidFileException} from the
 * constructor or from {@link #next}. Not thread-safe.
 */
final class BatchFileParser implements Iterator<BatchLine> {
    /** The columns that a downloaded result file adds to each line. An upload ignores them, so that file can be fixed and re-uploaded. */
    static final List<String> RESULT_COLUMNS = List.of(
            "outcome",
            "refund_state",
            "refund_amount",
            "paid_amount",
            "refund_currency",
            "provider_refund_id",
            "code",
            "detail",
            "warnings");

    static final String TOTALS_ROW = "this row has the totals of the rows above it";

    private static final List<String> ID_COLUMNS = List.of("operation_key", "payment_id", "provider_payment_id");
    private static final String METADATA_PREFIX = "metadata.";
    // Not the currency, which is invalid if it is cut off.
    private static final Pattern DECIDES_PAYOUT =
            Pattern.compile("operation_key|payment_id|seller|(provider|amount|captured).*");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d{1,16}");

    private final CsvFile csv;
    private final Caller caller;
    private final @Nullable MappedExport export;
    private final List<String> header;
    private final RoundedIds providerPaymentIds = new RoundedIds();
    private @Nullable CsvRow nextRow;
    private int rowsRead;
    private @Nullable Fields rowAbove;
    private @Nullable BatchLine nextLine;

    /** One line's cells in our own format. */
    private record Fields(List<String> header, List<String> cells) {
        /** Empty if the column is missing. */
        String text(String column) {
            int position = header.indexOf(column);
            return position < 0 ? "" : cells.get(position);
        }

        @Nullable
        String optional(String column) {
            return text(column).isEmpty() ? null : text(column);
        }
    }

    /** {@code export} is null for a file in our own format. */
    BatchFileParser(CsvFile csv, Caller caller, @Nullable MappedExport export) {
        this.csv = csv;
        this.caller = caller;
        this.export = export;
        if (export == null) {
            header = csv.header().stream()
                    .filter(name -> !RESULT_COLUMNS.contains(name))
                    .toList();
            checkHeader();
        } else {
            header = export.header();
            csv.allowUnnamedColumns();
            csv.allowUndecodable();
        }
        nextRow = firstRow(csv);
        nextLine = readLine();
    }

    static boolean hasOwnFormat(CsvFile csv) {
        return isOwnHeader(csv.header());
    }

    static boolean isOwnHeader(List<String> names) {
        return names.contains("operation_key");
    }

    /** A row with a payment of its own is a refund, even if its key is "total". */
    static boolean isTotals(CsvRow row, String paymentId) {
        return row.isTotals() && (paymentId.isEmpty() || paymentId.equals(row.cell(0)));
    }

    /** Passes each row of an export to {@code action}, and returns their number. Throws an {@link InvalidFileException} at a damaged row. */
    static int forEachExportRow(CsvFile csv, Consumer<CsvRow> action) {
        csv.allowUnnamedColumns();
        csv.allowUndecodable();
        int rows = 0;
        for (CsvRow row = firstRow(csv); row != null; row = csv.next()) {
            requireIntact(csv, row, ++rows);
            action.accept(row);
        }
        return rows;
    }

    private static CsvRow firstRow(CsvFile csv) {
        CsvRow row = csv.next();
        if (row == null) {
            throw new InvalidFileException(BatchProblem.NO_LINES, csv.headerLine() + 1, Kind.NO_LINES.with());
        }
        return row;
    }

    /** The column names of each line's {@link BatchLine#cells}. */
    List<String> header() {
        return header;
    }

    private void checkHeader() {
        if (!hasOwnFormat(csv)) {
            throw new InvalidFileException(
                    MappingError.NO_ID_COLUMN,
                    "the file has no operation_key column. If it is an export, map its columns with parameters such as"
                            + " provider=stripe, provider_payment_id_column=id, amount=all and occasion=festival");
        }
        String amount = majorOrMinorColumn("amount");
        List<String> custom = header.stream()
                .filter(name ->
                        isMetadata(name) || isProviderField(name) || name.startsWith(MappedExport.COLUMN_PREFIX))
                .toList();
        Columns expected = expectedColumns(amount);
        var allowed = new Columns(
                expected.required(),
                Stream.concat(expected.optional().stream(), custom.stream()).toList());
        List<FileError> errors =
                new ArrayList<>(isTooLong(header) ? List.of(Kind.HEADER_TOO_LONG.with()) : allowed.findErrors(header));
        if (!errors.isEmpty()) {
            errors.set(0, errors.getFirst().at(csv.headerLine()));
            errors.add(Kind.EXPECTED_COLUMNS.with(expected));
            throw new InvalidFileException(BatchProblem.HEADER_INVALID, new FileErrorException(errors));
        }
    }

    private Columns expectedColumns(String amount) {
        return header.stream()
                        .anyMatch(name -> (name.startsWith("provider") && !isProviderField(name))
                                || name.startsWith("captured")
                                || name.equals("seller"))
                ? new Columns(
                        List.of("operation_key", "provider", "provider_payment_id", amount),
                        List.of(
                                "currency",
                                "payment_id",
                                "provider_account",
                                "seller",
                                majorOrMinorColumn("captured"),
                                "reason",
                                BatchLine.ORDER_NUMBER_COLUMN,
                                BatchLine.CUSTOMER_COLUMN))
                : new Columns(
                        List.of("operation_key", "payment_id", amount),
                        List.of("currency", "reason", BatchLine.ORDER_NUMBER_COLUMN, BatchLine.CUSTOMER_COLUMN));
    }

    /** The header's name for the column {@code amount} or {@code captured}: with the suffix {@code _minor} if it has that variant. */
    private String majorOrMinorColumn(String amount) {
        return header.contains(amount + "_minor") ? amount + "_minor" : amount;
    }

    private static boolean isMetadata(String column) {
        return column.startsWith(METADATA_PREFIX) && !column.equals(METADATA_PREFIX);
    }

    private static boolean isProviderField(String column) {
        return column.startsWith(BatchLine.PROVIDER_FIELD_PREFIX);
    }

    private Map<String, Object> parseProviderFields(Fields row) {
        Map<String, Object> fields = new HashMap<>();
        for (String column : header) {
            String cell = row.text(column);
            if (isProviderField(column) && !cell.isEmpty()) {
                fields.put(
                        column.substring(BatchLine.PROVIDER_FIELD_PREFIX.length()), BatchLine.providerFieldValue(cell));
            }
        }
        return fields;
    }

    static boolean isTooLong(List<String> cells) {
        return cells.stream().mapToLong(cell -> cell.length() + 1L).sum() > BatchUploads.MAX_LINE_LENGTH;
    }

    @Override
    public boolean hasNext() {
        return nextLine != null;
    }

    @Override
    public BatchLine next() {
        BatchLine line = nextLine;
        if (line == null) {
            throw new NoSuchElementException();
        }
        nextLine = readLine();
        return line;
    }

    /** Null at the end of the file. */
    private @Nullable BatchLine readLine() {
        while (nextRow != null) {
            CsvRow row = nextRow;
            Fields fields = readFields(row);
            nextRow = csv.next();
            if (nextRow == null) {
                providerPaymentIds.requireIntactColumn();
            }
            if (export == null || export.isLine(row)) {
                BatchLine line = parseLine(row, fields);
                rowAbove = fields;
                return line;
            }
        }
        return null;
    }

    private Fields readFields(CsvRow row) {
        requireIntact(csv, row, ++rowsRead);
        List<String> cells = export == null ? header.stream().map(row::text).toList() : export.translate(row);
        if (cells.stream().anyMatch(TextFiles::isUndecodable)) {
            throw new InvalidFileException(BatchProblem.FILE_UNREADABLE, row.number(), Kind.WRONG_ENCODING.with());
        }
        if (isTooLong(cells)) {
            throw new InvalidFileException(
                    BatchProblem.LINE_MALFORMED, row.number(), Kind.LINE_TOO_LONG.with(BatchUploads.MAX_LINE_LENGTH));
        }
        var fields = new Fields(header, cells);
        providerPaymentIds.add(row.number(), fields.text("provider_payment_id"));
        return fields;
    }

    /** {@code position} counts the file's lines from 1, without its header and empty rows. */
    private static void requireIntact(CsvFile csv, CsvRow row, int position) {
        if (csv.isUnfinished(row)) {
            throw new InvalidFileException(BatchProblem.FILE_TRUNCATED, row.number(), Kind.ENDS_IN_LINE.with());
        }
        FileError error = row.malformation();
        if (error != null) {
            throw new InvalidFileException(
                    error.kind() == Kind.WRONG_ENCODING ? BatchProblem.FILE_UNREADABLE : BatchProblem.LINE_MALFORMED,
                    row.number(),
                    error);
        }
        if (position > BatchUploads.MAX_LINES) {
            throw new InvalidFileException(
                    BatchProblem.TOO_MANY_LINES, row.number(), Kind.TOO_MANY_LINES.with(BatchUploads.MAX_LINES));
        }
    }

    private boolean mayBeCutOff(CsvRow row) {
        if (export != null) {
            return export.mayBeCutOff(row);
        }

        // Uploading the result file must not confirm the line.
        return row.text("warnings").contains(LineWarning.MAY_BE_CUT_OFF.word())
                || DECIDES_PAYOUT.matcher(csv.cutOffColumn(row)).matches();
    }

    private BatchLine parseLine(CsvRow row, Fields fields) {
        String key = fields.text("operation_key");
        String whyLeftOut = export == null ? null : export.whyLeftOut(row);
        if (whyLeftOut != null) {
            return new BatchLine.LeftOut(row.number(), fields.cells(), whyLeftOut);
        }
        // This is a re-uploaded result file, and the original upload skipped this line.
        if (export == null && key.isEmpty() && row.text("outcome").equals(LineResult.Outcome.SKIPPED.word())) {
            return new BatchLine.LeftOut(row.number(), fields.cells(), row.text("detail"));
        }
        if (export == null && isTotals(row, fields.text("payment_id") + fields.text("provider_payment_id"))) {
            return new BatchLine.LeftOut(row.number(), fields.cells(), TOTALS_ROW);
        }
        if (export == null && continuesRowAbove(fields)) {
            return new BatchLine.LeftOut(
                    row.number(), fields.cells(), "amount: empty, because this row continues the line above");
        }
        try {
            InvalidValueException error = export == null ? null : export.errorOf(row);
            if (error != null) {
                throw error;
            }
            // Uploading the result file must not turn two rejected tickets into one refund.
            boolean needsOwnKey =
                    export == null ? row.text("code").equals(LineResult.KEY_REPEATED) : export.hasAmountPerRow();
            return new BatchLine.Parsed(
                    row.number(), fields.cells(), parseRequest(fields, mayBeCutOff(row)), needsOwnKey);
        } catch (InvalidValueException wrong) {
            return new BatchLine.Invalid(
                    row.number(),
                    fields.cells(),
                    OperationKey.isValid(key) ? new OperationKey(key) : null,
                    wrong.code.word(),
                    wrong.text);
        }
    }

    /** An order export has a row for each item, and the amount and currency only in the order's first row. */
    private boolean continuesRowAbove(Fields row) {
        Fields above = rowAbove;
        return above != null
                && row.optional("operation_key") != null
                && row.optional(majorOrMinorColumn("amount")) == null
                && row.optional("currency") == null
                && row.text("operation_key").equals(above.text("operation_key"))
                && ID_COLUMNS.stream()
                        .allMatch(id -> row.optional(id) == null || row.text(id).equals(above.text(id)));
    }

    private BatchLine.Request parseRequest(Fields row, boolean mayBeCutOff) throws InvalidValueException {
        for (String column : ID_COLUMNS) {
            if (RoundedIds.isScientific(row.text(column))) {
                throw RoundedIds.errorOf(column);
            }
        }
        String key = row.text("operation_key");
        if (!OperationKey.isValid(key)) {
            throw new InvalidValueException(
                    LineError.KEY_INVALID, "operation_key must be " + OperationKey.FORMAT_DESCRIPTION);
        }
        String paymentId = row.text(row.optional("payment_id") == null ? "provider_payment_id" : "payment_id");
        if (!PaymentIds.isValid(paymentId)) {
            throw new InvalidValueException(
                    LineError.PAYMENT_INVALID, "payment_id must be " + PaymentIds.FORMAT_DESCRIPTION);
        }
        String reason = row.optional("reason");
        if (reason != null && reason.length() > RefundRequestValidator.MAX_REASON_LENGTH) {
            throw new InvalidValueException(
                    LineError.REASON_TOO_LONG,
                    "reason must have at most " + RefundRequestValidator.MAX_REASON_LENGTH + " characters");
        }
        Map<String, String> metadata = new HashMap<>();
        header.stream()
                .filter(column -> isMetadata(column) && row.optional(column) != null)
                .forEach(column -> metadata.put(column.substring(METADATA_PREFIX.length()), row.text(column)));
        if (row.optional(majorOrMinorColumn("amount")) == null) {
            throw new InvalidValueException(
                    LineError.AMOUNT_UNREADABLE,
                    "the amount is empty; fill it in, or remove the rows without an amount");
        }
        boolean isAll = row.text(majorOrMinorColumn("amount")).equalsIgnoreCase("all");
        return new BatchLine.Request(
                new OperationKey(key),
                paymentId,
                isAll
                        ? null
                        : Long.valueOf(
                                parseMoney(row, majorOrMinorColumn("amount")).minor()),
                isAll && row.optional("currency") == null ? null : parseCurrency(row),
                parsePayment(row, paymentId),
                reason,
                metadata,
                parseProviderFields(row),
                parseExportFacts(row, mayBeCutOff));
    }

    /** Reads them from the line's cells, so that an uploaded result file gets the same warnings as its export. */
    private static BatchLine.ExportFacts parseExportFacts(Fields row, boolean mayBeCutOff) {
        String shownMinor = row.text(MappedExport.SHOWN_MINOR_COLUMN);
        return new BatchLine.ExportFacts(
                row.optional(MappedExport.ITEM_COLUMN) != null,
                WHOLE_NUMBER.matcher(shownMinor).matches() ? Long.valueOf(shownMinor) : null,
                row.optional(MappedExport.REFUNDED_COLUMN) != null,
                mayBeCutOff);
    }

    /**
     * The payment to register before it is refunded; null if the line's {@code provider*}, {@code seller} and {@code captured} cells are
     * all empty.
     */
    private @Nullable ValidPaymentRequest parsePayment(Fields row, String paymentId) throws InvalidValueException {
        Money captured = row.optional(majorOrMinorColumn("captured")) == null
                ? null
                : parseMoney(row, majorOrMinorColumn("captured"));
        String account = row.optional("provider_account");
        if (captured == null
                && account == null
                && row.optional("seller") == null
                && row.optional("provider") == null
                && row.optional("provider_payment_id") == null) {
            return null;
        }
        var request = new PaymentRequest(
                row.text("provider").toLowerCase(Locale.ROOT),
                account,
                row.text("provider_payment_id"),
                row.optional("seller"),
                captured == null ? null : captured.minor(),
                captured == null ? null : captured.currency(),
                null);
        PaymentRequestValidator.ParseResult parsed = PaymentRequestValidator.parse(caller.value(), paymentId, request);
        if (parsed instanceof PaymentRequestValidator.Rejected wrong) {
            throw new InvalidValueException(LineError.PAYMENT_INVALID, wrong.message());
        }
        return ((PaymentRequestValidator.Parsed) parsed).request();
    }

    private static String parseCurrency(Fields row) throws InvalidValueException {
        String currency = TextFiles.halfWidth(row.text("currency")).toUpperCase(Locale.ROOT);
        if (!Money.isCurrency(currency)) {
            throw new InvalidValueException(
                    LineError.CURRENCY_INVALID, "currency must be an ISO 4217 code, such as EUR");
        }
        return currency;
    }

    private static Money parseMoney(Fields row, String column) throws InvalidValueException {
        String currency = parseCurrency(row);
        String text = row.text(column);
        if (column.endsWith("_minor")) {
            String digits = Numbers.plain(TextFiles.halfWidth(text));
            long minor = WHOLE_NUMBER.matcher(digits).matches() ? Long.parseLong(digits) : 0;
            if (minor == 0 || minor > Money.MAX_MINOR) {
                throw new InvalidValueException(
                        LineError.AMOUNT_UNREADABLE,
                        column + " must be a whole number of minor units above zero, such as 1500 for "
                                + new Money(1500, currency));
            }
            return new Money(minor, currency);
        }
        Money major = AmountParser.parse(text, currency);
        if (major == null) {
            throw new InvalidValueException(
                    LineError.AMOUNT_UNREADABLE,
                    column + " must be above zero and look like "
                            + BigDecimal.valueOf(1500).setScale(Money.decimals(currency))
                            + ", without a sign, an exponent or another currency's symbol. A number such as 1,500 or 1.500 is ambiguous");
        }
        return major;
    }
}
