package dev.refundfence.app.batch;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.PendingUploads;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.RefundState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Turns an uploaded file into a batch, and a batch into its result file (the lines with their outcomes). No file is held in
 * memory. Thread-safe.
 */
@Component
public final class BatchFileService {
    /** The largest file: 256 MiB. */
    public static final long MAX_BYTES = 256L << 20;

    // At most four concurrent uploads, which bounds this instance's temporary files.
    private final Semaphore uploadSlots = new Semaphore(4);
    private final BatchUploads uploads;
    private final PendingUploads waitingFiles;
    private final BatchReports reports;
    private final Providers providers;
    private final Bulkhead bulkhead;
    private final Set<String> callers;

    BatchFileService(
            BatchUploads uploads,
            PendingUploads waitingFiles,
            BatchReports reports,
            Providers providers,
            Bulkhead bulkhead,
            RefundsProperties properties) {
        this.uploads = uploads;
        this.waitingFiles = waitingFiles;
        this.reports = reports;
        this.providers = providers;
        this.bulkhead = bulkhead;
        callers = properties.callers().keySet();
    }

    /** The result of an upload in the desk. */
    public sealed interface Received {
        record Stored(BatchUploads.Uploaded uploaded) implements Received {}

        /** The file is an export. It is kept under this ID until its uploader has mapped the columns. */
        record Waiting(String fileId) implements Received {}
    }

    /**
     * Stores the file's lines as a batch, whose lines are then checked in the background. The whole file is parsed first, so that nothing
     * of a damaged file is stored. Idempotent for the same file and mapping.
     *
     * @param bytes CSV, or an Excel workbook
     * @throws InvalidFileException if the file is damaged, cut off or has too many lines, or the mapping does not fit it
     * @throws ProblemException if the caller is unknown, the uploader or four others are already uploading, or the
     *     upload is interrupted or exceeds {@link #MAX_BYTES}
     * @throws IOException if the temporary copy cannot be written or read
     */
    public BatchUploads.Uploaded upload(String caller, String name, InputStream bytes, ExportMapping mapping)
            throws IOException {
        return withTable(caller, null, table -> {
            table.receive(bytes);
            return store(caller, null, name, table, mapping);
        });
    }

    /**
     * Like {@link #upload} for a file in our own format. An export is kept as a {@linkplain PendingUploads waiting file}, unless it is damaged.
     *
     * @param operator the uploader, whose role {@code reviewer} is already checked
     */
    public Received uploadOrKeep(String caller, String operator, String name, InputStream bytes) throws IOException {
        return withTable(caller, operator, table -> {
            table.receive(bytes);
            try (CsvFile csv = table.openCsv()) {
                if (!BatchFileParser.hasOwnFormat(csv)) {
                    ExportSummary.read(name, table, providers, null);
                    return new Received.Waiting(waitingFiles.keep(operator, name, table.openBytes()));
                }
            }
            return new Received.Stored(store(caller, operator, name, table, ExportMapping.NONE));
        });
    }

    /**
     * Empty if the operator has no such waiting file. Throws as {@link #upload} does.
     *
     * @param statusColumn the column whose values are counted; null to detect it by its name
     */
    public Optional<ExportSummary> summarizeWaitingFile(
            String caller, String operator, String fileId, @Nullable String statusColumn) throws IOException {
        return withTable(caller, operator, table -> {
            String name = copyWaitingFile(operator, fileId, table);
            if (name == null) {
                return Optional.empty();
            }
            return Optional.of(ExportSummary.read(name, table, providers, statusColumn));
        });
    }

    /** Like {@link #upload}, and then deletes the waiting file. A rejected file is kept. Empty if the operator has no such file. */
    public Optional<BatchUploads.Uploaded> uploadWaitingFile(
            String caller, String operator, String fileId, ExportMapping mapping) throws IOException {
        return withTable(caller, operator, table -> {
            String name = copyWaitingFile(operator, fileId, table);
            if (name == null) {
                return Optional.empty();
            }
            BatchUploads.Uploaded uploaded = store(caller, operator, name, table, mapping);
            waitingFiles.delete(operator, fileId);
            return Optional.of(uploaded);
        });
    }

    /** Returns false if the operator has no such file. */
    public boolean deleteWaitingFile(String operator, String fileId) {
        return waitingFiles.delete(operator, fileId);
    }

    /** Returns the file's name; null if it is gone. */
    private @Nullable String copyWaitingFile(String operator, String fileId, UploadedTable table) throws IOException {
        var name = new AtomicReference<@Nullable String>();
        table.fill(into -> waitingFiles.copyTo(operator, fileId, into).ifPresent(name::set));
        return name.get();
    }

    private interface TableWork<T> {
        T apply(UploadedTable emptyTable) throws IOException;
    }

    private <T> T withTable(String caller, @Nullable String operator, TableWork<T> work) throws IOException {
        // Without this check an operator could specify a made-up caller, for which no daily refund limit is configured.
        if (!callers.contains(caller)) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, "caller must be one of refunds.callers");
        }
        var uploader = operator == null ? Bulkhead.Principal.caller(caller) : Bulkhead.Principal.operator(operator);
        Bulkhead.Permit permit = bulkhead.acquire(uploader, Bulkhead.Work.UPLOAD);
        try (permit) {
            if (!uploadSlots.tryAcquire()) {
                throw new ProblemException(
                        Bulkhead.Rejection.TOO_MANY_CONCURRENT_REQUESTS,
                        "too many files are being uploaded; retry the upload in a moment",
                        Bulkhead.RETRY_AFTER);
            }
            try (UploadedTable table = new UploadedTable()) {
                return work.apply(table);
            } finally {
                uploadSlots.release();
            }
        }
    }

    private BatchUploads.Uploaded store(
            String caller, @Nullable String operator, String name, UploadedTable table, ExportMapping mapping)
            throws IOException {
        MappedExport export = mapping.isGiven() ? new MappedExport(table, mapping, providers) : null;
        try (CsvFile csv = table.openCsv()) {
            new BatchFileParser(csv, new Caller(caller), export).forEachRemaining(line -> {});
        }
        try (CsvFile csv = table.openCsv()) {
            BatchFileParser lines = new BatchFileParser(csv, new Caller(caller), export);
            var file =
                    new BatchUploads.FileInfo(new Caller(caller), operator, name, lines.header(), "" + csv.delimiter());
            return uploads.upload(
                    file, lines, export == null ? table.sha256() : Sha256.hex(table.sha256() + export.identity()));
        }
    }

    public static boolean areAllLinesChecked(Batch batch) {
        return batch.checkedLines() == batch.lines();
    }

    /**
     * Writes the uploaded lines with their outcomes as they are now, as CSV in UTF-8, escaped so that a spreadsheet runs no cell as a
     * formula. An upload that was separated by semicolons gets semicolons back, and decimal commas, which the spreadsheets that write
     * semicolons expect. The stream stays open. Call it only if {@link #areAllLinesChecked}.
     */
    public void writeResultFile(Batch batch, OutputStream bytes) throws IOException {
        boolean hasSemicolons = batch.format().equals(";");
        CsvWriter csv = new CsvWriter(
                bytes,
                hasSemicolons ? ';' : ',',
                Stream.concat(batch.header().stream(), BatchFileParser.RESULT_COLUMNS.stream())
                        .toArray(String[]::new));
        reports.forEachLine(batch.id(), line -> {
            Money amount = line.amount();
            String number = amount == null
                    ? null
                    : BigDecimal.valueOf(amount.minor(), Money.decimals(amount.currency()))
                            .toPlainString()
                            .replace('.', hasSemicolons ? ',' : '.');
            List<@Nullable Object> cells = new ArrayList<>(line.cells());
            cells.addAll(Arrays.<@Nullable Object>asList(
                    line.outcome().word(),
                    line.state() == null ? null : line.state().word(),
                    number,
                    // A duplicate line has no amount, so each refund counts once.
                    line.state() == RefundState.SUCCEEDED ? number : null,
                    amount == null ? null : amount.currency(),
                    line.providerRefundId(),
                    line.code(),
                    line.message(),
                    String.join(",", WarningNames.of(line.warnings()))));
            csv.row(cells.toArray());
        });
        csv.flush();
    }
}
