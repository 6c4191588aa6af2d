package dev.refundfence.app.intake;

import static dev.refundfence.http.SignedPaths.CALLER;

import dev.refundfence.app.batch.BatchApi;
import dev.refundfence.app.batch.BatchResponse;
import dev.refundfence.app.batch.BatchResponse.BatchPage;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.http.CsvBody;
import dev.refundfence.http.RequestReader;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints with which a caller (a client service) manages its own batches: uploaded files of refunds. Every request is idempotent. */
@RestController
@RequestMapping("/v1/batches")
class BatchesController {
    private final BatchApi api;

    BatchesController(BatchApi api) {
        this.api = api;
    }

    /**
     * The request to start paying a batch.
     *
     * @param digest The {@code digest} that came with the batch's preview. It confirms that you have seen what will be paid.
     * @param payRepeats True confirms that the lines with the verdict {@code looks_repeated} are owed too. Otherwise the batch starts without
     *     them, and they stay in the operators' inbox.
     */
    record StartBody(String digest, @Nullable Boolean payRepeats) {}

    /** Spring would otherwise take a query parameter such as {@code amount[0]} for a property path, and fail before it is refused. */
    @InitBinder
    void bindByConstructorOnly(WebDataBinder binder) {
        binder.setDeclarativeBinding(true);
    }

    /**
     * Uploads a file of refunds, which is then checked in the background. Nothing is paid until the batch is started. The body is the file
     * itself, as CSV or Excel, with at most 256 MiB. For an export with columns of its own, the query says how to read it. The same bytes,
     * read in the same way, give the same batch, unless that was cancelled.
     * For a new preview of its refused lines, check it again.
     *
     * @param name The file's name, for display.
     */
    @PostMapping
    @Operation(operationId = "uploadBatch", summary = "Upload a file of refunds; safe to repeat")
    @ApiResponse(responseCode = "200", description = "Already uploaded")
    @ApiResponse(responseCode = "201", description = "Uploaded")
    ResponseEntity<BatchResponse> upload(
            @RequestAttribute(CALLER) String caller,
            @RequestParam(required = false) @Nullable String name,
            @ParameterObject ExportMapping mapping,
            @RequestBody(
                            required = true,
                            content = {
                                @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")),
                                @Content(
                                        mediaType = RequestReader.EXCEL,
                                        schema = @Schema(type = "string", format = "binary"))
                            })
                    CsvBody file)
            throws IOException {
        return api.upload(actor(caller), caller, name, file.open(), mapping);
    }

    /**
     * Lists batches, the newest first.
     *
     * @param limit The size of the page, from 1 to 500. The default is 100.
     * @param cursor The {@code next_cursor} of the page before.
     */
    @GetMapping
    @Operation(operationId = "listBatches", summary = "List batches, newest first")
    BatchPage list(
            @RequestAttribute(CALLER) String caller,
            @RequestParam(required = false) @Nullable String limit,
            @RequestParam(required = false) @Nullable String cursor) {
        return api.list(actor(caller), limit, cursor);
    }

    /** Shows a batch with its preview and its progress. */
    @GetMapping("/{id}")
    @Operation(operationId = "getBatch", summary = "Get a batch with its preview and progress")
    BatchResponse show(@RequestAttribute(CALLER) String caller, @PathVariable String id) {
        return api.show(actor(caller), id);
    }

    /**
     * Lists the checked lines of a batch.
     *
     * @param verdict Only lines with this verdict, such as {@code refused} or {@code looks_repeated}.
     * @param limit The size of the page, from 1 to 500. The default is 100.
     * @param cursor The {@code next_cursor} of the page before.
     */
    @GetMapping("/{id}/lines")
    @Operation(operationId = "listBatchLines", summary = "List a batch's lines, for example the refused ones")
    LinePage listLines(
            @RequestAttribute(CALLER) String caller,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String verdict,
            @RequestParam(required = false) @Nullable String limit,
            @RequestParam(required = false) @Nullable String cursor) {
        return api.lines(actor(caller), id, verdict, limit, cursor);
    }

    /** Starts to pay a checked batch. If it has {@code needs_approval}, only an operator with the role approver can start it. */
    @PostMapping("/{id}/start")
    @Operation(operationId = "startBatch", summary = "Start to pay a checked batch")
    BatchResponse start(
            @RequestAttribute(CALLER) String caller,
            @PathVariable String id,
            @RequestBody(required = true) StartBody body) {
        return api.start(actor(caller), id, body.digest(), body.payRepeats());
    }

    /**
     * Makes a new batch of the lines that this one has left unpaid, and responds with that. It is checked in the background, and pays nothing
     * until it is started. A line whose refund has ended unpaid gets a successor key. A batch that has not started is cancelled.
     */
    @PostMapping("/{id}/check-again")
    @Operation(operationId = "checkBatchAgain", summary = "Check a batch's unpaid lines again, as a new batch")
    BatchResponse checkAgain(@RequestAttribute(CALLER) String caller, @PathVariable String id) {
        return api.checkAgain(actor(caller), id);
    }

    /** Pauses the batch: no further refund of it is sent to a provider until it is resumed. */
    @PostMapping("/{id}/pause")
    @Operation(operationId = "pauseBatch", summary = "Pause a batch")
    BatchResponse pause(@RequestAttribute(CALLER) String caller, @PathVariable String id) {
        return api.pause(actor(caller), id, null);
    }

    /** Resumes a paused batch. If an operator or a database failover has paused it, only an operator can resume it. */
    @PostMapping("/{id}/resume")
    @Operation(operationId = "resumeBatch", summary = "Resume a paused batch")
    BatchResponse resume(@RequestAttribute(CALLER) String caller, @PathVariable String id) {
        return api.resume(actor(caller), id);
    }

    /** Cancels every line that is not yet sent to its provider. {@code progress.may_still_be_paid} counts those that were sent, and have no outcome yet. */
    @PostMapping("/{id}/cancel")
    @Operation(operationId = "cancelBatch", summary = "Cancel what is not sent yet")
    BatchResponse cancel(@RequestAttribute(CALLER) String caller, @PathVariable String id) {
        return api.cancel(actor(caller), id, null);
    }

    /** Downloads the uploaded file with the present outcome on each line, at any time after the check. */
    @GetMapping("/{id}/result")
    @Operation(operationId = "getBatchResult", summary = "Download the file with an outcome on each line")
    @ApiResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")))
    void downloadResult(@RequestAttribute(CALLER) String caller, @PathVariable String id, HttpServletResponse response)
            throws IOException {
        api.sendResultFile(actor(caller), id, response);
    }

    private static Actor actor(String caller) {
        return Actor.caller(new Caller(caller));
    }
}
