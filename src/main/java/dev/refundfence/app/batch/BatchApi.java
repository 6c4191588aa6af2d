package dev.refundfence.app.batch;

import dev.refundfence.app.batch.BatchResponse.BatchPage;
import dev.refundfence.app.batch.BatchResponse.BatchPreview;
import dev.refundfence.app.batch.BatchResponse.BatchProgress;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.BatchResponse.LineResponse;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * The endpoints for batches (uploaded files of refunds) that the API for callers (client services) and the operator API share. A caller
 * finds only its own batches. Ids arrive unvalidated, and every refusal is a {@link ProblemException}. Thread-safe.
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
            Actor actor, String caller, @Nullable String name, InputStream bytes, ExportMapping mapping)
            throws IOException {
        try {
            BatchUploads.Uploaded uploaded =
                    files.upload(caller, actor.operator(), name == null ? "" : name, bytes, mapping);
            BatchResponse batch = toResponse(actor, uploaded.batch());
            String list = actor.operator() == null ? "/v1/batches/" : "/operator/v1/batches/";
            return uploaded.isNew() ? Created.at(list + batch.id()).body(batch) : ResponseEntity.ok(batch);
        } catch (RefusedFileException refused) {
            throw new ProblemException(refused.code(), "nothing was stored; " + refused.getMessage());
        }
    }

    public BatchResponse show(Actor actor, String id) {
        return toResponse(actor, findVisibleOrThrow(actor, id));
    }

    public BatchPage list(Actor actor, BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<Batch> page = batches.list(actor.caller(), cursor == null ? null : Long.valueOf(cursor), size);
        return new BatchPage(
                page.stream()
                        .map(batch -> BatchResponse.of(batch, actor.operator() != null, null, null))
                        .toList(),
                page.size() < size ? null : "" + page.getLast().id());
    }

    public LinePage lines(Actor actor, String id, @Nullable LineVerdict verdict, BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<LineResult> page = reports.lines(
                findVisibleOrThrow(actor, id).id(), verdict, cursor == null ? 0 : Integer.parseInt(cursor), size);
        return new LinePage(
                page.stream().map(LineResponse::of).toList(),
                page.size() < size ? null : "" + page.getLast().line());
    }

    public BatchResponse start(Actor actor, String id, String digest, @Nullable Boolean payRepeats) {
        return toResponse(actor, batches.start(parseId(id), actor, digest, Boolean.TRUE.equals(payRepeats)));
    }

    public BatchResponse checkAgain(Actor actor, String id) {
        return toResponse(actor, batches.checkAgain(parseId(id), actor));
    }

    public BatchResponse pause(Actor actor, String id, @Nullable String reason) {
        return toResponse(actor, batches.pause(parseId(id), actor, reason));
    }

    public BatchResponse resume(Actor actor, String id) {
        return toResponse(actor, batches.resume(parseId(id), actor));
    }

    public BatchResponse cancel(Actor actor, String id, @Nullable String reason) {
        return toResponse(actor, batches.cancel(parseId(id), actor, reason));
    }

    /** Streams the lines with their outcomes as CSV. A failure midway cuts the connection, so a partial file never looks complete. */
    public void sendResultFile(Actor actor, String id, HttpServletResponse response) throws IOException {
        Batch batch = findVisibleOrThrow(actor, id);
        if (!BatchFileService.areAllLinesChecked(batch)) {
            throw new ProblemException(
                    BatchProblem.WRONG_STATE, "the batch has no result, because its lines are not all checked");
        }
        CsvDownload.send(response, "batch-" + batch.id() + ".result.csv", bytes -> files.writeResultFile(batch, bytes));
    }

    private Batch findVisibleOrThrow(Actor actor, String id) {
        return batches.find(parseId(id))
                .filter(batch -> actor.operator() != null || batch.caller().equals(actor.caller()))
                .orElseThrow(() -> notFound(id));
    }

    private BatchResponse toResponse(Actor actor, Batches.Answer answer) {
        return switch (answer) {
            case Batches.Answer.Done done -> toResponse(actor, done.batch());
            case Batches.Answer.Refused refused ->
                throw new ProblemException(problemCode(refused.reason()), refused.message());
        };
    }

    private BatchResponse toResponse(Actor actor, Batch found) {
        // Read the batch and its line counts together, so an ended batch is never shown with waiting lines.
        BatchReports.Progress progress = reports.progress(found.id());
        Batch batch = progress.batch();
        return BatchResponse.of(
                batch,
                actor.operator() != null,
                batch.digest() == null ? null : BatchPreview.of(reports.preview(batch.id())),
                BatchProgress.of(
                        progress,
                        batch.state() == BatchState.CANCELLED ? reports.countMayStillBePaid(batch.id()) : null));
    }

    private static ProblemCode problemCode(Batches.RefusalReason reason) {
        return switch (reason) {
            case NOT_FOUND -> RequestProblem.NOT_FOUND;
            case NOT_ALLOWED, AUTHOR_REMOVED -> BatchProblem.NOT_ALLOWED;
            case OWN_BATCH -> BatchProblem.OWN_BATCH;
            case APPROVAL_REQUIRED -> BatchProblem.APPROVAL_REQUIRED;
            case DIGEST_DIFFERS -> BatchProblem.DIGEST_DIFFERS;
            case WRONG_STATE -> BatchProblem.WRONG_STATE;
        };
    }

    private static long parseId(String id) {
        if (!id.matches("\\d{1,18}")) {
            throw notFound(id);
        }
        return Long.parseLong(id);
    }

    private static ProblemException notFound(String id) {
        return new ProblemException(RequestProblem.NOT_FOUND, "there is no batch " + id);
    }
}
