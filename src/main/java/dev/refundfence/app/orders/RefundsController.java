package dev.refundfence.app.orders;

import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.Scope;
import dev.refundfence.store.review.RefundDetails;
import dev.refundfence.store.review.RefundQueries;
import dev.refundfence.workflow.contract.RefundOrder;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Refunds, asked for once and as often as anybody likes. A caller sees its own and no others. */
@RestController
@RequestMapping("/v1/refunds")
class RefundsController {

    private final RequestReader calls;
    private final Intake intake;
    private final RefundQueries refunds;

    RefundsController(RequestReader calls, Intake intake, RefundQueries refunds) {
        this.calls = calls;
        this.intake = intake;
        this.refunds = refunds;
    }

    /** The body of a request for a refund; its key stands in the header {@code Idempotency-Key}. */
    record RefundBody(
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Integer priority,
            @Nullable Map<String, String> metadata) {}

    @PostMapping
    ResponseEntity<RefundAnswer> ask(HttpServletRequest request) {
        RequestReader.KeyedCall<RefundBody> call = calls.readKeyed(request, RefundBody.class);
        RefundAnswer answer = intake.accept(order(call));
        return ResponseEntity.status(answer.replayed() ? HttpStatus.OK : HttpStatus.CREATED)
                .body(answer);
    }

    @GetMapping("/{operationKey}")
    RefundAnswer show(HttpServletRequest request, @PathVariable String operationKey) {
        RefundKey key = key(calls.client(request), operationKey);
        return RefundAnswer.of(found(refunds.find(key), operationKey), false);
    }

    @GetMapping("/{operationKey}/history")
    HistoryAnswer history(HttpServletRequest request, @PathVariable String operationKey) {
        RefundDetails file = refunds.file(key(calls.client(request), operationKey));
        return HistoryAnswer.of(found(file, operationKey));
    }

    /** Only by the constructor. Spring would also treat {@code state[0]} as a property path, and fail before the query is checked. */
    @InitBinder
    void bindQuery(WebDataBinder binder) {
        binder.setDeclarativeBinding(true);
    }

    @GetMapping
    PageAnswer list(HttpServletRequest request, @ParameterObject RefundFilter filter) {
        RefundQueries.Listing found = refunds.list(filter.page(new Scope(calls.client(request))));
        return new PageAnswer(
                found.items().stream()
                        .map(refund -> RefundAnswer.of(refund, false))
                        .toList(),
                found.next() == null ? null : found.next().toString());
    }

    @PostMapping("/{operationKey}/cancel")
    RefundAnswer cancel(HttpServletRequest request, @PathVariable String operationKey) {
        return intake.cancel(key(calls.client(request), operationKey));
    }

    private static RefundOrder order(RequestReader.KeyedCall<RefundBody> call) {
        RefundBody body = call.body();
        return new RefundOrder(
                call.scope(),
                call.key(),
                body.paymentId(),
                body.amountMinor(),
                body.currency(),
                body.reason(),
                body.priority(),
                body.metadata());
    }

    private static RefundKey key(String scope, String operationKey) {
        if (!OperationKey.isValid(operationKey)) {
            throw notFound(operationKey);
        }
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }

    private static <T> T found(@Nullable T refund, String operationKey) {
        if (refund == null) {
            throw notFound(operationKey);
        }
        return refund;
    }

    static ProblemException notFound(String operationKey) {
        return new ProblemException(CallProblem.NOT_FOUND, "this client has no refund " + operationKey);
    }
}
