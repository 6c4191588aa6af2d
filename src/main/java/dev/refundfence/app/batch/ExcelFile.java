package dev.refundfence.app.batch;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.upload.UploadedFile;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.http.ProblemException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Converts an Excel workbook (.xlsx) to CSV with the same line numbers. Rejects a workbook with a formula, a hidden row or a second sheet
 * with content, because what the uploader saw might then differ from what we would pay.
 */
final class ExcelFile {
    // A spreadsheet keeps this many digits of a number. Any further digits in the file are floating-point noise.
    private static final MathContext SPREADSHEET_DIGITS = new MathContext(15);
    private static final int MAX_NUMBER_LENGTH = 64;
    private static final int MAX_ROW = 1 << 20;
    private static final Pattern LITERALS_OF_FORMAT = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].");
    private static final Pattern DATE_LETTER = Pattern.compile("(?i)[dmyhs]");
    // The library keeps a workbook's shared texts in memory, so an instance reads one workbook at a time.
    private static final Semaphore ONE_AT_A_TIME = new Semaphore(1, true);

    private final Writer csv;
    private final Map<String, Boolean> isDateByFormat = new HashMap<>();
    private int lastLine;
    private int width;

    private ExcelFile(Writer csv) {
        this.csv = csv;
    }

    /**
     * Thread-safe.
     *
     * @param maxWait how long to wait while other workbooks are read
     * @throws InvalidFileException if the workbook is damaged, too large or unsupported
     * @throws ProblemException if the wait for other workbooks times out
     */
    static void convertToCsv(UploadedFile upload, OutputStream into, Duration maxWait) throws IOException {
        var excel = new ExcelFile(new BufferedWriter(new OutputStreamWriter(into, StandardCharsets.UTF_8)));
        // Given a stream, the library would load all of it into memory.
        Path file = Files.createTempFile("refunds-upload-", ".xlsx");
        try {
            awaitTurn(maxWait);
            try {
                try (OutputStream copy = Files.newOutputStream(file)) {
                    upload.open().transferTo(copy);
                }
                excel.convert(file);
                excel.csv.flush();
            } finally {
                ONE_AT_A_TIME.release();
            }
        } finally {
            Files.delete(file);
        }
    }

    private static void awaitTurn(Duration maxWait) throws InterruptedIOException {
        try {
            if (!ONE_AT_A_TIME.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ProblemException(
                        Bulkhead.Rejection.TOO_MANY_CONCURRENT_REQUESTS,
                        "another workbook is being processed; retry the upload in a moment, or save the file as CSV UTF-8",
                        Bulkhead.RETRY_AFTER);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while another workbook was read");
        }
    }

    private void convert(Path file) {
        try {
            WorkbookLimits limits = WorkbookLimits.check(file);
            try (var workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(limits.hasFormats(), false))) {
                List<Sheet> sheets = workbook.getSheets().toList();
                limits.checkSheets(sheets.stream().map(Sheet::getId).toList());
                for (Sheet sheet : sheets) {
                    convert(sheet);
                }
            }
        } catch (InvalidFileException | ProblemException rejected) {
            throw rejected;
        } catch (IOException | RuntimeException damaged) {
            // The library throws many kinds of exceptions for a damaged file. Their messages may quote a cell.
            throw new InvalidFileException(
                    BatchProblem.FILE_UNREADABLE,
                    lastLine + 1L,
                    Kind.WORKBOOK_DAMAGED.with(damaged.getClass().getSimpleName()));
        }
    }

    private void convert(Sheet sheet) throws IOException {
        boolean followsSheetWithContent = lastLine > 0;
        try (Stream<Row> stream = sheet.openStream()) {
            for (Iterator<Row> rows = stream.iterator(); rows.hasNext(); ) {
                Row row = rows.next();
                List<String> cells = cellsOf(row);
                if (cells.isEmpty()) {
                    continue;
                }
                if (followsSheetWithContent) {
                    throw unsupported(row, Kind.SECOND_SHEET.with());
                }
                // A person who has filtered the sheet believes that the other rows are not refunded.
                if (row.isHidden()) {
                    throw unsupported(row, Kind.HIDDEN_ROW.with());
                }
                write(row, cells);
            }
        }
    }

    private void write(Row row, List<String> cells) throws IOException {
        // A workbook omits the empty cells at the end of a row.
        width = Math.max(width, cells.size());
        // Some programs do not number their rows.
        int line = Math.clamp(row.getRowNum(), lastLine + 1, Math.max(lastLine + 1, MAX_ROW));
        csv.write("\n".repeat(line - lastLine - 1));
        csv.write(cells.stream()
                .map(cell -> '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", "", ",".repeat(width - cells.size()) + "\n")));
        lastLine = line;
    }

    /** Up to the last cell that is not empty. */
    private List<String> cellsOf(Row row) {
        List<String> cells = new ArrayList<>();
        long length = 0;
        for (Cell cell : row) {
            if (cell != null && cell.getType() == CellType.FORMULA && cell.getFormula() != null) {
                throw unsupported(row, Kind.FORMULA.with(cell.getAddress()));
            }
            cells.add(textOf(cell));
            // Many cells can refer to one long shared text.
            length += cells.getLast().length();
            if (length > WorkbookLimits.MAX_ROW_BYTES) {
                throw unsupported(row, Kind.LINE_TOO_LONG.with(WorkbookLimits.MAX_ROW_BYTES));
            }
        }
        while (!cells.isEmpty() && cells.getLast().isBlank()) {
            cells.removeLast();
        }
        return cells;
    }

    private String textOf(@Nullable Cell cell) {
        if (cell == null || cell.getType() != CellType.NUMBER) {
            return cell == null ? "" : cell.getText();
        }
        if (cell.getRawValue().length() > MAX_NUMBER_LENGTH) {
            throw new NumberFormatException("no spreadsheet writes such a number");
        }
        // Excel interprets the amount 12.05 as the 12th of May in some languages, and stores that as 46154.
        if (isDate(cell)) {
            LocalDateTime time = cell.asDate();
            return time.toLocalDate() + " " + time.toLocalTime();
        }
        BigDecimal number = cell.asNumber().round(SPREADSHEET_DIGITS).stripTrailingZeros();
        long wholeDigits = (long) number.precision() - number.scale();
        if (Math.abs(wholeDigits) <= SPREADSHEET_DIGITS.getPrecision()) {
            return number.toPlainString();
        }
        // Digits are lost, and the parser rejects this notation as an id and as an amount.
        return number.scaleByPowerOfTen((int) (1 - wholeDigits)).toPlainString()
                + String.format(Locale.ROOT, "E%+d", wholeDigits - 1);
    }

    private boolean isDate(Cell cell) {
        String format = cell.getDataFormatString();
        if (format != null) {
            return isDateByFormat.computeIfAbsent(
                    format,
                    any -> DATE_LETTER
                            .matcher(LITERALS_OF_FORMAT.matcher(format).replaceAll(""))
                            .find());
        }
        // ECMA-376, part 1, 18.8.30: the built-in formats for dates in East Asian languages, which the library does not
        // spell out.
        Integer id = cell.getDataFormatId();
        return id != null && ((id >= 27 && id <= 36) || (id >= 50 && id <= 58));
    }

    private static InvalidFileException unsupported(Row row, FileError error) {
        return new InvalidFileException(BatchProblem.WORKBOOK_UNSUPPORTED, row.getRowNum(), error);
    }
}
