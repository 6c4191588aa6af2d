package dev.refundfence.app.batch;

import dev.refundfence.app.batch.BatchResponse.BatchPage;
import dev.refundfence.app.batch.BatchResponse.BatchPreview;
import dev.refundfence.app.batch.BatchResponse.BatchProgress;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.BatchResponse.LineResponse;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Handles callers' API requests for batches (uploaded files of refunds). A caller can access only its own batches. IDs arrive unvalidated,
 * and every rejection is a {@link ProblemException}. Thread-safe.
 */
@Component
public final class BatchApi {
    private final BatchFileService files;
    private final Batches batches;
    private final BatchReports reports;

    BatchApi(BatchFileService files, Batches batches, BatchReports reports) {
        this.files = files;
        this.batches = batches;
        this.reports = reports;
    }

    /** Stores the file as a new batch (201), or responds with the caller's earlier batch from the same file and mapping (200). */
    public ResponseEntity<BatchResponse> upload(
            Caller caller, @Nullable String name, InputStream bytes, ExportMapping mapping) throws IOException {
        try {
            BatchUploads.Uploaded uploaded = files.upload(caller.value(), name == null ? "" : name, bytes, mapping);
            BatchResponse batch = toResponse(uploaded.batch());
            return uploaded.isNew() ? Created.at("/v1/batches/" + batch.id()).body(batch) : ResponseEntity.ok(batch);
        } catch (InvalidFileException rejected) {
            throw new ProblemException(rejected.code(), "nothing was stored; " + rejected.getMessage());
        }
    }

    public BatchResponse show(Caller caller, String id) {
        return toResponse(findVisibleOrThrow(caller, id));
    }

    public BatchPage list(Caller caller, BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<Batch> page = batches.list(Scope.of(caller), caller, cursor == null ? null : Long.valueOf(cursor), size);
        return new BatchPage(
                page.stream().map(batch -> BatchResponse.of(batch, null, null)).toList(),
                page.size() < size ? null : "" + page.getLast().id());
    }

    public LinePage lines(Caller caller, String id, @Nullable LineVerdict verdict, BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<LineResult> page = reports.lines(
                findVisibleOrThrow(caller, id).id(), verdict, cursor == null ? 0 : Integer.parseInt(cursor), size);
        return new LinePage(
                page.stream().map(LineResponse::of).toList(),
                page.size() < size ? null : "" + page.getLast().line());
    }

    public BatchResponse start(Caller caller, String id, String digest, Set<LineWarning> confirmed) {
        return toResponse(batches.start(parseId(id), Actor.caller(caller), digest, confirmed));
    }

    public BatchResponse checkAgain(Caller caller, String id) {
        return toResponse(batches.checkAgain(parseId(id), Actor.caller(caller)));
    }

    public BatchResponse pause(Caller caller, String id) {
        return toResponse(batches.pause(parseId(id), Actor.caller(caller)));
    }

    public BatchResponse resume(Caller caller, String id) {
        return toResponse(batches.resume(parseId(id), Actor.caller(caller)));
    }

    public BatchResponse cancel(Caller caller, String id) {
        return toResponse(batches.cancel(parseId(id), Actor.caller(caller), null));
    }

    /** Streams the lines with their outcomes as CSV. A failure midway cuts the connection, so a partial file never looks complete. */
    public void sendResultFile(Caller caller, String id, HttpServletResponse response) throws IOException {
        Batch batch = findVisibleOrThrow(caller, id);
        if (!BatchFileService.areAllLinesChecked(batch)) {
            throw new ProblemException(
                    BatchProblem.WRONG_STATE,
                    "the result is not available until all lines of the batch have been checked");
        }
        CsvDownload.send(response, "batch-" + batch.id() + ".result.csv", bytes -> files.writeResultFile(batch, bytes));
    }

    private Batch findVisibleOrThrow(Caller caller, String id) {
        return batches.find(Scope.of(caller), parseId(id)).orElseThrow(() -> notFound(id));
    }

    private BatchResponse toResponse(Batches.CommandResult result) {
        return switch (result) {
            case Batches.CommandResult.Done done -> toResponse(done.batch());
            case Batches.CommandResult.Rejected rejected ->
                throw new ProblemException(problemCode(rejected.reason()), rejected.message());
        };
    }

    private BatchResponse toResponse(Batch found) {
        // Read the batch and its line counts together, so an ended batch is never shown with waiting lines.
        BatchReports.Progress progress = reports.progress(found.id());
        Batch batch = progress.batch();
        return BatchResponse.of(
                batch,
                batch.digest() == null ? null : BatchPreview.of(reports.preview(batch.id())),
                BatchProgress.of(progress, reports.countOpenRefunds(batch.id())));
    }

    private static ProblemCode problemCode(Batches.RejectionReason reason) {
        return switch (reason) {
            case NOT_FOUND -> RequestProblem.NOT_FOUND;
            case NOT_ALLOWED, OWN_BATCH, AUTHOR_REMOVED -> BatchProblem.NOT_ALLOWED;
            case APPROVAL_REQUIRED -> BatchProblem.APPROVAL_REQUIRED;
            case DIGEST_MISMATCH -> BatchProblem.DIGEST_MISMATCH;
            case OUTDATED -> BatchProblem.PREVIEW_OUTDATED;
            case BEING_CORRECTED, WRONG_STATE -> BatchProblem.WRONG_STATE;
        };
    }

    private static long parseId(String id) {
        if (!id.matches("\\d{1,18}")) {
            throw notFound(id);
        }
        return Long.parseLong(id);
    }

    private static ProblemException notFound(String id) {
        return new ProblemException(RequestProblem.NOT_FOUND, "no such batch: " + id);
    }
}
