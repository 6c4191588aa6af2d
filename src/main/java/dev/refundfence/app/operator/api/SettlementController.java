package dev.refundfence.app.operator.api;

import dev.refundfence.app.settlement.RejectedFileException;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.http.RequestReader;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Accepts providers' settlement files, and shows each file's statement: how the file differs from our records. */
@RestController
@RequestMapping(path = "/operator/v1/settlements", produces = MediaType.APPLICATION_JSON_VALUE)
class SettlementController {

    private final Settlements settlements;

    SettlementController(Settlements settlements) {
        this.settlements = settlements;
    }

    /**
     * An operator's explanation of one difference between a settlement file and our records.
     *
     * @param providerRefundId The provider refund ID under which the difference is listed.
     * @param digest The {@code digest} that you retrieved with the difference. It changes whenever the difference changes.
     * @param reason The explanation, up to 500 characters.
     */
    record ExplanationBody(String providerRefundId, String digest, String reason) {}

    record Explained(String status) {}

    /**
     * Uploads a provider's settlement file and compares it with our records. Send the unmodified file as the request body, with
     * {@code Content-Type: text/csv}.
     *
     * @param name The file's name, for display.
     * @param force Set to true to accept a file that seems incomplete or from another account. The statement then shows that the warning
     *     was overridden.
     * @param refunds The expected number of refunds, from the provider's summary for the period. The file is rejected if it contains a
     *     different number.
     */
    @PostMapping("/{provider}")
    @PreAuthorize("hasRole('REVIEWER')")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string")))
    @ApiResponse(responseCode = "200", description = "Compared")
    @ApiResponse(responseCode = "202", description = "Still being stored or compared")
    ResponseEntity<SettlementFile> uploadSettlementFile(
            @PathVariable String provider,
            @RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "false") boolean force,
            @RequestParam(required = false) @Nullable Long refunds,
            HttpServletRequest request,
            Principal operator)
            throws IOException {
        RequestReader.requireCsv(request);
        var options = new Settlements.UploadOptions(name, force, refunds);
        try {
            SettlementFile file = settlements.upload(provider, request.getInputStream(), options, operator.getName());
            return ResponseEntity.status(
                            file.state() == SettlementFile.State.DONE ? HttpStatus.OK : HttpStatus.ACCEPTED)
                    .body(file);
        } catch (RejectedFileException rejected) {
            throw rejected.toProblem();
        }
    }

    /**
     * Retrieves a settlement file's state: {@code storing}, {@code comparing}, {@code done} or {@code interrupted}. If the state is
     * {@code interrupted}, upload the file again.
     */
    @GetMapping("/{id}")
    @PreAuthorize("hasRole('VIEWER')")
    SettlementFile getSettlementFile(@PathVariable long id) {
        return settlements.fileOrThrow(id);
    }

    /**
     * Retrieves the differences between a settlement file and our records. For each kind of difference, the response lists up to 2,000 that
     * are open and 2,000 that are not; {@code counts} has the totals.
     *
     * @param since The first day to compare, such as {@code 2026-12-24} (UTC).
     */
    @GetMapping("/{id}/statement")
    @PreAuthorize("hasRole('VIEWER')")
    Statement getStatement(@PathVariable long id, @RequestParam(required = false) @Nullable String since) {
        return settlements.statement(id, since);
    }

    /** Closes an open difference by recording your explanation. No amounts are changed. */
    @PostMapping("/{id}/explanations")
    @PreAuthorize("hasRole('REVIEWER')")
    Explained explainDifference(@PathVariable long id, @RequestBody ExplanationBody body, Principal operator) {
        settlements.recordExplanation(id, body.providerRefundId(), body.digest(), body.reason(), operator.getName());
        return new Explained("explained");
    }
}
