package dev.refundfence.app.intake;

import dev.refundfence.app.batch.BatchApi;
import dev.refundfence.app.batch.BatchPageQuery;
import dev.refundfence.app.batch.BatchResponse;
import dev.refundfence.app.batch.BatchResponse.BatchPage;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.app.batch.WarningNames;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.http.CsvBody;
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
    private final BatchApi api;

    BatchesController(BatchApi api) {
        this.api = api;
    }

    /**
     * The request to start paying a batch.
     *
     * @param digest The {@code digest} that came with the batch's preview. It confirms that you have seen what will be paid.
     * @param confirm The warnings of the preview that you confirm, such as {@code may_be_paid}. A line is paid only if all of its warnings
     *     are confirmed. The other lines with warnings go to the operators' inbox.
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
                                        "key_used"
                                    }))
            @Nullable
            List<@Nullable String> confirm) {}

    /**
     * Uploads a file of refunds, which is then checked in the background. Nothing is paid until the batch is started. The body is the file
     * itself, as CSV or Excel, with at most 256 MiB. For an export with columns of its own, the query says how to read it. The same bytes,
     * read in the same way, give the same batch, unless that was cancelled.
     * For a new preview of its rejected lines, check it again.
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
        return api.upload(toCaller(caller), name, file.open(), mapping);
    }

    /** Lists batches, the newest first. */
    @GetMapping
    @Operation(operationId = "listBatches", summary = "List batches, newest first")
    BatchPage list(Principal caller, @Valid @ParameterObject BatchPageQuery page) {
        return api.list(toCaller(caller), page);
    }

    /** Shows a batch with its preview and its progress. */
    @GetMapping("/{id}")
    @Operation(operationId = "getBatch", summary = "Get a batch with its preview and progress")
    BatchResponse show(Principal caller, @PathVariable String id) {
        return api.show(toCaller(caller), id);
    }

    /**
     * Lists the checked lines of a batch.
     *
     * @param verdict Only lines with this verdict, such as {@code rejected} or {@code needs_confirmation}.
     */
    @GetMapping("/{id}/lines")
    @Operation(operationId = "listBatchLines", summary = "List a batch's lines, for example the rejected ones")
    LinePage listLines(
            Principal caller,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable LineVerdict verdict,
            @Valid @ParameterObject BatchPageQuery page) {
        return api.lines(toCaller(caller), id, verdict, page);
    }

    /** Starts to pay a checked batch. If it has {@code needs_approval}, only an operator with the role approver can start it, at the desk. */
    @PostMapping("/{id}/start")
    @Operation(operationId = "startBatch", summary = "Start to pay a checked batch")
    BatchResponse start(Principal caller, @PathVariable String id, @RequestBody StartBody body) {
        return api.start(toCaller(caller), id, body.digest(), parseConfirm(body));
    }

    private static Set<LineWarning> parseConfirm(StartBody body) {
        try {
            return body.confirm() == null ? Set.of() : WarningNames.parse(body.confirm());
        } catch (IllegalArgumentException unknown) {
            throw StrictJson.invalid("the field confirm " + unknown.getMessage());
        }
    }

    /**
     * Makes a new batch of the lines that this one has left unpaid, and responds with that. It is checked in the background, and pays nothing
     * until it is started. A line whose refund has ended unpaid gets a successor key. A batch that has not started is cancelled.
     */
    @PostMapping("/{id}/check-again")
    @Operation(operationId = "checkBatchAgain", summary = "Check a batch's unpaid lines again, as a new batch")
    BatchResponse checkAgain(Principal caller, @PathVariable String id) {
        return api.checkAgain(toCaller(caller), id);
    }

    /**
     * Pauses the batch: it submits no further line until it is resumed. The refunds that {@code progress.open_refunds} counts can still be
     * paid.
     */
    @PostMapping("/{id}/pause")
    @Operation(operationId = "pauseBatch", summary = "Pause a batch")
    BatchResponse pause(Principal caller, @PathVariable String id) {
        return api.pause(toCaller(caller), id);
    }

    /** Resumes a paused batch. If an operator has paused it, only an operator can resume it. */
    @PostMapping("/{id}/resume")
    @Operation(operationId = "resumeBatch", summary = "Resume a paused batch")
    BatchResponse resume(Principal caller, @PathVariable String id) {
        return api.resume(toCaller(caller), id);
    }

    /**
     * Stops the batch for good, and cancels its refunds that cannot have been paid. {@code progress.open_refunds} counts the others, which
     * can still be paid. To stop one line, cancel its operation key instead.
     */
    @PostMapping("/{id}/cancel")
    @Operation(operationId = "cancelBatch", summary = "Cancel a batch")
    BatchResponse cancel(Principal caller, @PathVariable String id) {
        return api.cancel(toCaller(caller), id);
    }

    /** Downloads the uploaded file with the present outcome on each line, at any time after the check. */
    @GetMapping("/{id}/result")
    @Operation(operationId = "getBatchResult", summary = "Download the file with an outcome on each line")
    @ApiResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")))
    void downloadResult(Principal caller, @PathVariable String id, HttpServletResponse response) throws IOException {
        api.sendResultFile(toCaller(caller), id, response);
    }

    private static Caller toCaller(Principal caller) {
        return new Caller(caller.getName());
    }
}
