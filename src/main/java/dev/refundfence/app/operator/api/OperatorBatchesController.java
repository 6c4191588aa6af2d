package dev.refundfence.app.operator.api;

import dev.refundfence.app.batch.BatchApi;
import dev.refundfence.app.batch.BatchPageQuery;
import dev.refundfence.app.batch.BatchResponse;
import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.http.RequestReader;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import java.io.IOException;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Operators' endpoints for the batches (uploaded files of refunds) of all callers. */
@RestController
@RequestMapping("/operator/v1/batches")
class OperatorBatchesController {
    private final BatchApi api;

    OperatorBatchesController(BatchApi api) {
        this.api = api;
    }

    /**
     * The approval of a batch.
     *
     * @param digest The {@code digest} that came with the batch's preview. It confirms that you have seen what will be paid.
     * @param payRepeats True confirms that the lines with the verdict {@code looks_repeated} are owed too. Otherwise the batch starts without
     *     them, and they stay in the operators' inbox.
     */
    record StartBody(String digest, @Nullable Boolean payRepeats) {}

    /**
     * The request to pause or cancel a batch.
     *
     * @param reason Optional. Why, for the audit log.
     */
    record StopBody(@Nullable String reason) {}

    /**
     * Uploads a file of refunds in a caller's name, as CSV or Excel. For an export with columns of its own, the query says how to read it.
     * Another operator must approve it.
     *
     * @param caller The caller that owns the payments.
     * @param name The file's name, for display.
     */
    @PostMapping
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = "text/csv", schema = @Schema(type = "string")),
                @Content(mediaType = RequestReader.EXCEL, schema = @Schema(type = "string", format = "binary"))
            })
    @ApiResponse(responseCode = "200", description = "Already uploaded")
    @ApiResponse(responseCode = "201", description = "Uploaded")
    ResponseEntity<BatchResponse> uploadBatch(
            @RequestParam(defaultValue = "") String caller,
            @RequestParam(required = false) @Nullable String name,
            @ParameterObject ExportMapping mapping,
            HttpServletRequest request,
            Principal operator)
            throws IOException {
        RequestReader.requireCsvOrExcel(request);
        return api.upload(actor(operator), caller, name, request.getInputStream(), mapping);
    }

    /** Lists the batches of all callers, the newest first. */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    BatchResponse.BatchPage listBatches(@Valid @ParameterObject BatchPageQuery page, Principal operator) {
        return api.list(actor(operator), page);
    }

    /** Shows a batch with its preview and its progress. */
    @GetMapping("/{id}")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    BatchResponse getBatch(@PathVariable String id, Principal operator) {
        return api.show(actor(operator), id);
    }

    /**
     * Lists the checked lines of a batch.
     *
     * @param verdict Only lines with this verdict, such as {@code refused} or {@code looks_repeated}.
     */
    @GetMapping("/{id}/lines")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    BatchResponse.LinePage listBatchLines(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable LineVerdict verdict,
            @Valid @ParameterObject BatchPageQuery page,
            Principal operator) {
        return api.lines(actor(operator), id, verdict, page);
    }

    /** Approves a checked batch, which starts it. The operator who uploaded it cannot approve it. */
    @PostMapping("/{id}/start")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    BatchResponse startBatch(@PathVariable String id, @RequestBody StartBody body, Principal operator) {
        return api.start(actor(operator), id, body.digest(), body.payRepeats());
    }

    /**
     * Makes a new batch of the lines that this one has left unpaid, and responds with that. Another operator must approve it. A line whose
     * refund has ended unpaid gets a successor key. A batch that has not started is cancelled.
     */
    @PostMapping("/{id}/check-again")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    BatchResponse checkBatchAgain(@PathVariable String id, Principal operator) {
        return api.checkAgain(actor(operator), id);
    }

    /** Pauses the batch: no further refund of it is sent to a provider. Only an operator can then resume it. */
    @PostMapping("/{id}/pause")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    BatchResponse pauseBatch(@PathVariable String id, @RequestBody StopBody body, Principal operator) {
        return api.pause(actor(operator), id, body.reason());
    }

    /** Resumes a paused batch. */
    @PostMapping("/{id}/resume")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    BatchResponse resumeBatch(@PathVariable String id, Principal operator) {
        return api.resume(actor(operator), id);
    }

    /** Cancels every line that is not yet sent to its provider. Before the approval, this rejects the batch. */
    @PostMapping("/{id}/cancel")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    BatchResponse cancelBatch(@PathVariable String id, @RequestBody StopBody body, Principal operator) {
        return api.cancel(actor(operator), id, body.reason());
    }

    /** Downloads the uploaded file with the present outcome on each line, at any time after the check. */
    @ApiResponse(responseCode = "200", content = @Content(mediaType = "text/csv", schema = @Schema(type = "string")))
    @GetMapping("/{id}/result")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    void getBatchResult(@PathVariable String id, HttpServletResponse response, Principal operator) throws IOException {
        api.sendResultFile(actor(operator), id, response);
    }

    private static Actor actor(Principal operator) {
        return Actor.operator(operator.getName());
    }
}
