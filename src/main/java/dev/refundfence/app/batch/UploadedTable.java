package dev.refundfence.app.batch;

import dev.refundfence.app.upload.UploadedFile;
import dev.refundfence.csv.CsvFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A temporary copy of an uploaded table as CSV, whether it came as CSV or from Excel. The format is detected from the first bytes, not the
 * file name. Not thread-safe.
 */
final class UploadedTable implements Closeable {
    private static final String ZIP = "PK\3\4";
    // Excel before 2007, and any workbook with a password.
    private static final String COMPOUND_FILE = "\u00d0\u00cf\u0011\u00e0";
    private static final Duration WAIT_FOR_OTHER_WORKBOOKS = Duration.ofSeconds(30);

    private UploadedFile file = new UploadedFile();
    private String sha256 = "";

    UploadedTable() throws IOException {}

    /** Throws an {@link InvalidFileException} for a file of another kind. */
    void receive(InputStream bytes) throws IOException {
        sha256 = file.receive(bytes, BatchFileService.MAX_BYTES);
        String start = new String(file.open().readNBytes(4), StandardCharsets.ISO_8859_1);
        // Some systems export a web page under a name that ends with .xls.
        if (start.equals(COMPOUND_FILE) || start.equals("%PDF") || start.startsWith("<")) {
            throw new InvalidFileException(
                    BatchProblem.FILE_UNREADABLE,
                    1,
                    "this is an old Excel file (.xls), a workbook with a password, a PDF or a web page;"
                            + " save the table as .xlsx without a password, or as CSV UTF-8");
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
        sha256 = file.fill(source, BatchFileService.MAX_BYTES);
    }

    /** The SHA-256 of the CSV, in hex. */
    String sha256() {
        return sha256;
    }

    InputStream openBytes() throws IOException {
        return file.open();
    }

    CsvFile openCsv() throws IOException {
        try {
            return file.openCsv();
        } catch (IllegalArgumentException noHeader) {
            throw new InvalidFileException(BatchProblem.FILE_UNREADABLE, 1, "" + noHeader.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
