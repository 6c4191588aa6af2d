package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.http.RequestReader;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The API of {@link RefundRequestService}. {@link OperatorApiConfiguration} has already authenticated the operator and checked the role. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class RefundRequestsController {

    private final RefundRequestService service;

    RefundRequestsController(RefundRequestService service) {
        this.service = service;
    }

    /**
     * The refunds that an operator asks for.
     *
     * @param dryRun If true, nothing is stored and the reply is a preview. It is required, so that a forgotten field
     *     never turns a preview into a request.
     * @param refunds From 1 to 500 refunds.
     */
    record RefundsBody(boolean dryRun, List<RefundRequestService.Line> refunds) {}

    /**
     * Asks for refunds in a caller's name. Each is a proposal of {@code send} that another operator must approve. A refusal of one does not stop the others.
     *
     * @return 200 with {@link RefundRequestService.Requested}. Each item is {@link RefundRequestService.LineResult}, and its
     *     status is {@code accepted}, {@code already_accepted} or {@code refused}. A refusal has a code of the callers'
     *     API, or {@code operation_key_repeated} for a key's second line. The accepted amounts are summed by currency.
     */
    @PostMapping("/refunds")
    String request(HttpServletRequest request, Principal operator) {
        RefundsBody body = RequestReader.readBody(request, RefundsBody.class);
        return OperatorJson.write(service.request(body.refunds(), body.dryRun(), operator.getName()));
    }
}
