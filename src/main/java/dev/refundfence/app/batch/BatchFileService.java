package dev.refundfence.app.batch;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.upload.UploadedFile;
import dev.refundfence.core.Caller;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.http.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Turns an uploaded file into a batch, and a batch into its result file (the lines with their outcomes). Memory does not grow with the
 * file. Thread-safe.
 */
@Component
public final class BatchFileService {
    /** The largest file: 256 MiB. */
    public static final long MAX_BYTES = 256L << 20;

    // At most four uploads at once, which bounds this instance's temporary files (docs/how-to/deploy.md).
    private final Semaphore uploadSlots = new Semaphore(4);
    private final BatchUploads uploads;
    private final BatchReports reports;
    private final Bulkhead bulkhead;
    private final Set<String> callers;

    BatchFileService(BatchUploads uploads, BatchReports reports, Bulkhead bulkhead, RefundsProperties properties) {
        this.uploads = uploads;
        this.reports = reports;
        this.bulkhead = bulkhead;
        callers = properties.callers().keySet();
    }

    /**
     * Stores the file's lines as a batch, whose lines are then checked in the background. The whole file is parsed first, so that nothing
     * of a damaged file is stored. Idempotent.
     *
     * @param operator the uploader, whose role {@code reviewer} is already checked; null if the caller itself uploads
     * @throws RefusedFileException if the file is damaged, cut off or has too many lines
     * @throws ProblemException if the caller is unknown, the uploader or four others are already uploading, or the
     *     bytes break off or exceed {@link #MAX_BYTES}
     * @throws IOException if the temporary copy cannot be written or read
     */
    public BatchUploads.Uploaded upload(String caller, @Nullable String operator, String name, InputStream bytes)
            throws IOException {
        // Without this check an operator could name a made-up caller, for which no daily refund limit is configured.
        if (!callers.contains(caller)) {
            throw new ProblemException(BatchProblem.CALLER_UNKNOWN, "caller must be one of refunds.callers");
        }
        var uploader = operator == null ? Bulkhead.Principal.caller(caller) : Bulkhead.Principal.operator(operator);
        Bulkhead.Permit permit = bulkhead.acquire(uploader, Bulkhead.Work.UPLOAD);
        try (permit) {
            if (!uploadSlots.tryAcquire()) {
                throw new ProblemException(
                        Bulkhead.Refusal.TOO_MANY_AT_ONCE,
                        "other files are being stored; upload this one again in a moment",
                        Bulkhead.RETRY_AFTER);
            }
            try {
                return receiveAndStore(caller, operator, name, bytes);
            } finally {
                uploadSlots.release();
            }
        }
    }

    private BatchUploads.Uploaded receiveAndStore(
            String caller, @Nullable String operator, String name, InputStream bytes) throws IOException {
        try (UploadedFile upload = new UploadedFile()) {
            String sha256 = upload.receive(bytes, MAX_BYTES);
            try (CsvFile csv = openCsvOrRefuse(upload)) {
                new BatchFileParser(csv, new Caller(caller)).forEachRemaining(line -> {});
            }
            try (CsvFile csv = openCsvOrRefuse(upload)) {
                BatchFileParser lines = new BatchFileParser(csv, new Caller(caller));
                var file = new BatchUploads.FileInfo(
                        new Caller(caller), operator, name, lines.header(), "" + csv.delimiter());
                return uploads.upload(file, lines, sha256);
            }
        }
    }

    private static CsvFile openCsvOrRefuse(UploadedFile upload) throws IOException {
        try {
            return upload.openCsv();
        } catch (IllegalArgumentException noHeader) {
            throw new RefusedFileException(BatchProblem.FILE_UNREADABLE, 1, "" + noHeader.getMessage());
        }
    }

    public static boolean areAllLinesChecked(Batch batch) {
        return batch.checkedLines() == batch.lines();
    }

    /**
     * Writes the uploaded lines with their outcomes as they are now, as CSV in UTF-8, escaped so that a spreadsheet runs no cell as a
     * formula. An upload that was separated by semicolons gets semicolons back. The stream stays open. Call it only if {@link
     * #areAllLinesChecked}.
     */
    public void writeResultFile(Batch batch, OutputStream bytes) throws IOException {
        CsvWriter csv = new CsvWriter(
                bytes,
                batch.format().equals(";") ? ';' : ',',
                Stream.concat(batch.header().stream(), BatchFileParser.RESULT_COLUMNS.stream())
                        .toArray(String[]::new));
        reports.forEachLine(batch.id(), line -> {
            List<@Nullable Object> cells = new ArrayList<>(line.cells());
            cells.addAll(Arrays.<@Nullable Object>asList(
                    line.outcome().word(),
                    line.state() == null ? null : line.state().word(),
                    line.amount(),
                    line.providerRefundId(),
                    line.code(),
                    line.message()));
            csv.row(cells.toArray());
        });
        csv.flush();
    }
}
