package dev.refundfence.app.reviews;

import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.store.settlement.SettlementFile;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.security.Principal;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Takes settlement files as they were downloaded, and shows their statements. */
@RestController
@RequestMapping(path = "/operator/v1/settlements", produces = MediaType.APPLICATION_JSON_VALUE)
class SettlementController {

    private final Settlements settlements;

    SettlementController(Settlements settlements) {
        this.settlements = settlements;
    }

    /** {@code digest}: of the difference that the operator saw. */
    record ExplanationBody(String providerRefundId, String digest, String reason) {}

    @PostMapping("/{provider}")
    ResponseEntity<String> bring(
            @PathVariable String provider,
            @RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "false") boolean force,
            @RequestParam(required = false) @Nullable String refunds,
            HttpServletRequest request,
            Principal operator)
            throws IOException {
        if (!isCsv(request)) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED, "send the file itself, with Content-Type: text/csv");
        }
        var label =
                new Settlements.Label(name, force, refunds == null ? null : OperatorPage.number("refunds", refunds));
        SettlementFile file = settlements.bring(provider, request.getInputStream(), label, operator.getName());
        return ResponseEntity.status(file.state().equals(SettlementFile.DONE) ? HttpStatus.OK : HttpStatus.ACCEPTED)
                .body(OperatorJson.write(file));
    }

    static boolean isCsv(HttpServletRequest request) {
        return String.valueOf(request.getContentType()).matches("(?i)text/csv *(;.*)?");
    }

    @GetMapping
    String list() {
        return OperatorJson.write(Map.of("items", settlements.newest()));
    }

    @GetMapping("/{id}")
    String file(@PathVariable String id) {
        return OperatorJson.write(settlements.file(OperatorPage.number("id", id)));
    }

    @GetMapping("/{id}/statement")
    String statement(@PathVariable String id, @RequestParam(required = false) @Nullable String since) {
        return OperatorJson.write(settlements.statement(OperatorPage.number("id", id), since));
    }

    @PostMapping("/{id}/explanations")
    String explain(@PathVariable String id, HttpServletRequest request, Principal operator) {
        ExplanationBody body = RequestReader.readBody(request, ExplanationBody.class);
        settlements.explain(
                OperatorPage.number("id", id),
                body.providerRefundId(),
                body.digest(),
                body.reason(),
                operator.getName());
        return OperatorJson.write(Map.of("status", "explained"));
    }
}
