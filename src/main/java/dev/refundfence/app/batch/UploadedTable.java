package dev.refundfence.app.batch;

import dev.refundfence.app.upload.UploadedFile;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.csv.TextFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A temporary copy of an uploaded refund file, export or settlement file as CSV, whether it came as CSV or from Excel. The format is detected from the first bytes, not the
 * file name. Not thread-safe.
 */
public final class UploadedTable implements Closeable {
    private static final String ZIP = "PK\3\4";
    // Excel before 2007, and any workbook with a password.
    private static final String COMPOUND_FILE = "\u00d0\u00cf\u0011\u00e0";
    private static final Duration WAIT_FOR_OTHER_WORKBOOKS = Duration.ofSeconds(30);

    private final long maxBytes;
    private final Predicate<List<String>> isKnownHeader;
    private UploadedFile file = new UploadedFile();
    private String sha256 = "";

    /** For a refund file or an export. */
    UploadedTable() throws IOException {
        this(BatchFileService.MAX_BYTES, BatchFileParser::isOwnHeader);
    }

    /** {@code maxBytes} is a multiple of 1 MiB. {@code isKnownHeader} tests a row's names in lower case, to find the header below a title. */
    public UploadedTable(long maxBytes, Predicate<List<String>> isKnownHeader) throws IOException {
        this.maxBytes = maxBytes;
        this.isKnownHeader = isKnownHeader;
    }

    /** Throws an {@link InvalidFileException} for a file of another kind. */
    public void receive(InputStream bytes) throws IOException {
        sha256 = file.receive(bytes, maxBytes);
        String start = new String(file.open().readNBytes(4), StandardCharsets.ISO_8859_1);
        // Some systems export a web page under a name that ends with .xls.
        if (start.equals(COMPOUND_FILE) || start.equals("%PDF") || start.startsWith("<")) {
            throw new InvalidFileException(BatchProblem.FILE_UNREADABLE, 1, Kind.NOT_A_TABLE.with());
        }
        if (start.equals(ZIP)) {
            try (UploadedFile workbook = file) {
                file = new UploadedFile();
                fill(into -> ExcelFile.convertToCsv(workbook, into, WAIT_FOR_OTHER_WORKBOOKS));
            }
        }
    }

    /** {@code source} writes CSV. */
    void fill(UploadedFile.Source source) throws IOException {
        sha256 = file.fill(source, maxBytes);
    }

    /** The SHA-256 of the CSV, in hex. */
    public String sha256() {
        return sha256;
    }

    InputStream openBytes() throws IOException {
        return file.open();
    }

    /** Opens the table from its start. Throws an {@link InvalidFileException} if its header is unreadable. */
    public CsvFile openCsv() throws IOException {
        try {
            return new CsvFile(TextFiles.open(file.open()), isKnownHeader);
        } catch (FileErrorException noHeader) {
            throw new InvalidFileException(BatchProblem.FILE_UNREADABLE, noHeader);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
