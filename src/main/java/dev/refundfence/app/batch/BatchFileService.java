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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns an uploaded file into a batch, and a batch into its result file (the lines with their outcomes). No file is held in
 * memory. Thread-safe.
 */
@Component
public final class BatchFileService {
    /** The largest file: 256 MiB. */
    public static final long MAX_BYTES = 256L << 20;

    private static final JsonMapper JSON = new JsonMapper();
    private static final String REASON = "reason";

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
            return store(new Upload(caller, null, name, null, null), table, mapping);
        });
    }

    /**
     * Like {@link #upload} for a file in our own format. An export is kept as a {@linkplain PendingUploads waiting file}, unless it is damaged.
     *
     * @param operator the uploader, whose role {@code reviewer} is already checked
     * @param correctsId the caller's batch that the file corrects; null for none
     */
    public Received uploadOrKeep(
            String caller, String operator, String name, InputStream bytes, @Nullable Long correctsId)
            throws IOException {
        return withTable(caller, operator, table -> {
            table.receive(bytes);
            try (CsvFile csv = table.openCsv()) {
                if (!BatchFileParser.hasOwnFormat(csv)) {
                    ExportSummary.read(name, table, providers, null);
                    return new Received.Waiting(waitingFiles.keep(operator, name, table.openBytes()));
                }
            }
            return new Received.Stored(
                    store(new Upload(caller, operator, name, null, correctsId), table, ExportMapping.NONE));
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

    /** Like {@link #upload}. The waiting file stays, so that its uploader can go back and change a column. Empty if it is gone. */
    public Optional<BatchUploads.Uploaded> uploadWaitingFile(
            String caller, String operator, String fileId, ExportMapping mapping, @Nullable Long correctsId)
            throws IOException {
        return withTable(caller, operator, table -> {
            String name = copyWaitingFile(operator, fileId, table);
            if (name == null) {
                return Optional.empty();
            }
            return Optional.of(store(new Upload(caller, operator, name, fileId, correctsId), table, mapping));
        });
    }

    /** Whether this operator can still go back from the batch to the columns of its waiting file. */
    public boolean canChangeColumns(String operator, Batch batch) {
        String fileId = batch.export() == null ? null : batch.export().waitingFile();
        return fileId != null
                && batch.startedAt() == null
                && batch.replacedBy() == null
                && waitingFiles.exists(operator, fileId);
    }

    /** How the batch's export was read; empty if that is not stored. The reason is missing until a line is checked, and after its erasure. */
    public Optional<ExportMapping> findMapping(Batch batch) {
        int column = batch.header().indexOf(REASON);
        return Optional.ofNullable(batch.export()).map(export -> {
            ObjectNode mapping = JSON.readValue(export.mapping(), ObjectNode.class);
            if (column >= 0) {
                reports.lines(batch.id(), null, 0, 1)
                        .forEach(line -> mapping.put(REASON, line.cells().get(column)));
            }
            return JSON.treeToValue(mapping, ExportMapping.class);
        });
    }

    /** Leaves out the reason, which may name a person. The lines have it, and they can be erased. */
    private static BatchUploads.Export toStored(ExportMapping mapping, @Nullable String waitingFile) {
        ObjectNode stored = JSON.valueToTree(mapping);
        stored.remove(REASON);
        return new BatchUploads.Export(
                Objects.requireNonNull(mapping.occasion()).strip(), stored.toString(), waitingFile);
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

    private record Upload(
            String caller,
            @Nullable String operator,
            String name,
            @Nullable String waitingFile,
            @Nullable Long correctsId) {}

    private BatchUploads.Uploaded store(Upload upload, UploadedTable table, ExportMapping mapping) throws IOException {
        String caller = upload.caller();
        MappedExport export = mapping.isGiven() ? new MappedExport(table, mapping, providers) : null;
        try (CsvFile csv = table.openCsv()) {
            new BatchFileParser(csv, new Caller(caller), export).forEachRemaining(line -> {});
        }
        try (CsvFile csv = table.openCsv()) {
            BatchFileParser lines = new BatchFileParser(csv, new Caller(caller), export);
            var file = new BatchUploads.FileInfo(
                    new Caller(caller),
                    upload.operator(),
                    upload.name(),
                    lines.header(),
                    "" + csv.delimiter(),
                    export == null ? null : toStored(mapping, upload.waitingFile()),
                    upload.correctsId());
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
