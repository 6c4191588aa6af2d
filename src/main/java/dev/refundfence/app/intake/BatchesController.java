package dev.refundfence.app.intake;

import dev.refundfence.app.batch.BatchFileService;
import dev.refundfence.app.batch.BatchPageQuery;
import dev.refundfence.app.batch.BatchProblem;
import dev.refundfence.app.batch.BatchResponse;
import dev.refundfence.app.batch.BatchResponse.BatchPage;
import dev.refundfence.app.batch.BatchResponse.BatchPreview;
import dev.refundfence.app.batch.BatchResponse.BatchProgress;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.BatchResponse.LineResponse;
import dev.refundfence.app.batch.CsvDownload;
import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.app.batch.InvalidFileException;
import dev.refundfence.app.batch.WarningNames;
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
import dev.refundfence.http.CsvBody;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints with which a caller (a client service) manages its own batches: uploaded files of refunds. Every request is idempotent. */
@RestController
@RequestMapping("/v1/batches")
@PreAuthorize("hasRole('CALLER')")
class BatchesController {
    private final BatchFileService files;
    private final Batches batches;
    private final BatchReports reports;

    BatchesController(BatchFileService files, Batches batches, BatchReports reports) {
        this.files = files;
        this.batches = batches;
        this.reports = reports;
    }

    /**
     * The request to start paying a batch.
     *
     * @param digest The {@code digest} from the batch's preview. Sending it confirms that you have seen what will be paid.
     * @param confirm The warnings from the preview that you confirm, such as {@code may_be_paid}. A line is paid only if you confirm all of
     *     its warnings. Lines with unconfirmed warnings go to the operators' inbox.
     */
    record StartBody(
            String digest,

            @ArraySchema(
                    schema =
                            @Schema(
                                    allowableValues = {
                                        "may_be_paid",
                                        "refunded_in_file",
                                        "repeats_line",
                                        "more_than_shown",
                                        "key_used",
                                        "may_be_cut_off",
                                        "line_withdrawn"
                                    }))
            @Nullable
            List<@Nullable String> confirm) {}

    /**
     * Uploads a file of refunds, which is then validated in the background. Nothing is paid until you start the batch. Send the CSV or
     * Excel file as the request body, up to 256 MiB. If the file is an export from another system, map its columns with the query
     * parameters. Uploading the same file with the same mapping returns the existing batch, unless that batch was cancelled.
     *
     * @param name The file's name, for display.
     */
    @PostMapping
    @Operation(operationId = "uploadBatch", summary = "Upload a file of refunds; safe to repeat")
    @ApiResponse(responseCode = "200", description = "Already uploaded")
    @ApiResponse(responseCode = "201", description = "Uploaded")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")),
                @Content(mediaType = RequestReader.EXCEL, schema = @Schema(type = "string", format = "binary"))
            })
    ResponseEntity<BatchResponse> upload(
            Principal caller,
            @RequestParam(required = false) @Nullable String name,
            @ParameterObject ExportMapping mapping,
            @RequestAttribute(CsvBody.ATTRIBUTE) CsvBody file)
            throws IOException {
        try {
            BatchUploads.Uploaded uploaded =
                    files.upload(caller.getName(), name == null ? "" : name, file.open(), mapping);
            BatchResponse batch = toResponse(uploaded.batch());
            return uploaded.isNew() ? Created.at("/v1/batches/" + batch.id()).body(batch) : ResponseEntity.ok(batch);
        } catch (InvalidFileException rejected) {
            throw new ProblemException(rejected.code(), "nothing was stored; " + rejected.getMessage());
        }
    }

    /** Lists batches, newest first. */
    @GetMapping
    @Operation(operationId = "listBatches", summary = "List batches, newest first")
    BatchPage list(Principal caller, @Valid @ParameterObject BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<Batch> page = batches.list(
                Scope.of(toCaller(caller)), toCaller(caller), cursor == null ? null : Long.valueOf(cursor), size);
        return new BatchPage(
                page.stream().map(batch -> BatchResponse.of(batch, null, null)).toList(),
                page.size() < size ? null : "" + page.getLast().id());
    }

    /** Retrieves a batch with its preview and progress. */
    @GetMapping("/{id}")
    @Operation(operationId = "getBatch", summary = "Get a batch with its preview and progress")
    BatchResponse show(Principal caller, @PathVariable String id) {
        return toResponse(findVisibleOrThrow(caller, id));
    }

    /**
     * Lists the validated lines of a batch.
     *
     * @param verdict Only return lines with this validation result, such as {@code rejected} or {@code needs_confirmation}.
     */
    @GetMapping("/{id}/lines")
    @Operation(operationId = "listBatchLines", summary = "List a batch's lines, for example the rejected ones")
    LinePage listLines(
            Principal caller,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable LineVerdict verdict,
            @Valid @ParameterObject BatchPageQuery query) {
        int size = query.size();
        String cursor = query.cursor();
        List<LineResult> page = reports.lines(
                findVisibleOrThrow(caller, id).id(), verdict, cursor == null ? 0 : Integer.parseInt(cursor), size);
        return new LinePage(
                page.stream().map(LineResponse::of).toList(),
                page.size() < size ? null : "" + page.getLast().line());
    }

    /**
     * Starts paying a validated batch. If {@code needs_approval} is true, an operator with the approver role must start the batch in the
     * desk instead.
     */
    @PostMapping("/{id}/start")
    @Operation(operationId = "startBatch", summary = "Start paying a validated batch")
    BatchResponse start(Principal caller, @PathVariable String id, @RequestBody StartBody body) {
        Set<LineWarning> confirmed = parseConfirm(body);
        return toResponse(batches.start(parseId(id), toActor(caller), body.digest(), confirmed));
    }

    private static Set<LineWarning> parseConfirm(StartBody body) {
        try {
            return body.confirm() == null ? Set.of() : WarningNames.parse(body.confirm());
        } catch (IllegalArgumentException unknown) {
            throw StrictJson.invalid("the field confirm " + unknown.getMessage());
        }
    }

    /**
     * Creates and returns a new batch from this batch's unpaid lines. The new batch is validated in the background, and pays nothing until
     * you start it. If a line's refund finished without being paid, the line gets a new operation key. If the original batch was never
     * started, it is cancelled.
     */
    @PostMapping("/{id}/check-again")
    @Operation(operationId = "checkBatchAgain", summary = "Check a batch's unpaid lines again, as a new batch")
    BatchResponse checkAgain(Principal caller, @PathVariable String id) {
        return toResponse(batches.checkAgain(parseId(id), toActor(caller)));
    }

    /**
     * Pauses the batch, so that it submits no more lines until it is resumed. Refunds that were already submitted can still be paid;
     * {@code progress.open_refunds} counts them.
     */
    @PostMapping("/{id}/pause")
    @Operation(operationId = "pauseBatch", summary = "Pause a batch")
    BatchResponse pause(Principal caller, @PathVariable String id) {
        return toResponse(batches.pause(parseId(id), toActor(caller)));
    }

    /** Resumes a paused batch. If an operator paused the batch, only an operator can resume it. */
    @PostMapping("/{id}/resume")
    @Operation(operationId = "resumeBatch", summary = "Resume a paused batch")
    BatchResponse resume(Principal caller, @PathVariable String id) {
        return toResponse(batches.resume(parseId(id), toActor(caller)));
    }

    /**
     * Stops the batch permanently, and cancels each of its refunds that cannot have been paid yet. Its other open refunds can still be
     * paid; {@code progress.open_refunds} counts them. To stop a single line, cancel its operation key instead.
     */
    @PostMapping("/{id}/cancel")
    @Operation(operationId = "cancelBatch", summary = "Cancel a batch")
    BatchResponse cancel(Principal caller, @PathVariable String id) {
        return toResponse(batches.cancel(parseId(id), toActor(caller), null));
    }

    /** Downloads the uploaded file with each line's current outcome. Available once the batch is validated. */
    @GetMapping("/{id}/result")
    @Operation(operationId = "getBatchResult", summary = "Download the file with an outcome on each line")
    @ApiResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")))
    void downloadResult(Principal caller, @PathVariable String id, HttpServletResponse response) throws IOException {
        Batch batch = findVisibleOrThrow(caller, id);
        if (!BatchFileService.areAllLinesChecked(batch)) {
            throw new ProblemException(
                    BatchProblem.WRONG_STATE,
                    "the result is not available until all lines of the batch have been checked");
        }
        CsvDownload.send(response, "batch-" + batch.id() + ".result.csv", bytes -> files.writeResultFile(batch, bytes));
    }

    private static Caller toCaller(Principal caller) {
        return new Caller(caller.getName());
    }

    private static Actor toActor(Principal caller) {
        return Actor.caller(toCaller(caller));
    }

    private Batch findVisibleOrThrow(Principal caller, String id) {
        return batches.find(Scope.of(toCaller(caller)), parseId(id)).orElseThrow(() -> notFound(id));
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
