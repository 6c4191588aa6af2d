package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.EntryResult;
import dev.refundfence.ledger.book.Status;
import dev.refundfence.ledger.fault.Fault.CandidateRequest;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
import dev.refundfence.ledger.fault.PreExecutionFaults.CurrentRefund;
import dev.refundfence.ledger.http.Page;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.core.MethodParameter;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/** Injects faults just before the response is written. By then the request is committed and no database connection is held. */
@RestControllerAdvice
@Profile({"dev", "test"})
class FaultyResponses implements ResponseBodyAdvice<Object> {

    private final FaultPlan plan;
    private final FaultyWebhookSender webhooks;
    private final ExpiringKeys expiringKeys;
    private final DelayedRefundChanges delayedChanges;

    FaultyResponses(
            FaultPlan plan,
            FaultyWebhookSender webhooks,
            ExpiringKeys expiringKeys,
            DelayedRefundChanges delayedChanges) {
        this.plan = plan;
        this.webhooks = webhooks;
        this.expiringKeys = expiringKeys;
        this.delayedChanges = delayedChanges;
    }

    @Override
    public boolean supports(MethodParameter returnType, Class<? extends HttpMessageConverter<?>> converter) {
        return returnType.getParameterType() == EntryResult.class || returnType.getParameterType() == Page.class;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter returnType,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        HttpServletRequest http = ((ServletServerHttpRequest) request).getServletRequest();
        return switch (body) {
            case Page page -> injectIntoLookup(page, http);
            case EntryResult answer when !http.getMethod().equals("POST") -> injectIntoLookup(answer, http);
            case EntryResult answer -> {
                Optional<CurrentRefund> refund = CurrentRefund.current();
                yield refund.isEmpty() ? answer : injectIntoRefundResponse(answer, refund.get(), http);
            }
            case null, default -> body;
        };
    }

    private EntryResult injectIntoRefundResponse(EntryResult answer, CurrentRefund refund, HttpServletRequest request) {
        CandidateRequest target = new CandidateRequest(answer.txId(), answer.refTx(), answer.replayed());
        if (!answer.replayed()) {
            scheduleStatusChangesAndKeyExpiry(answer, refund, target);
        }
        webhooks.awaitDeliveryIfWebhookFirst(answer.txId());
        inject(InjectionPoint.BEFORE_REFUND_RESPONSE, target, request);
        return applyWrongAmountFaults(answer, InjectionPoint.REFUND_RESPONSE_BODY, target);
    }

    private void scheduleStatusChangesAndKeyExpiry(EntryResult answer, CurrentRefund refund, CandidateRequest target) {
        Optional<Fault> timedPending = refund.pendingFault()
                .filter(pending -> answer.status() == Status.PENDING)
                // If the fault gives no duration, the refund stays pending until POST /ledger/_faults/status-changes
                // ends it.
                .filter(pending -> pending.spec.ms() != null);
        timedPending.ifPresent(pending -> delayedChanges.schedule(
                pending.delayMillis(),
                refund.key(),
                keeper -> keeper.finishPendingRefund(refund.key(), pending.pendingOutcome())));
        plan.selectFaults(InjectionPoint.AFTER_EXECUTION, target).forEach(fault -> {
            switch (fault.kind) {
                case RETURN ->
                    delayedChanges.schedule(
                            fault.delayMillis(), refund.key(), keeper -> keeper.returnRefund(refund.key()));
                case FORGET_KEY -> expiringKeys.expireAfter(refund.key(), fault.spec.ms());
                default -> throw new IllegalStateException("not a fault of an executed refund: " + fault.kind);
            }
        });
    }

    private EntryResult injectIntoLookup(EntryResult answer, HttpServletRequest request) {
        if (plan.isHidden(answer.txId())) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "this caller has no transaction " + answer.txId());
        }
        CandidateRequest target = new CandidateRequest(answer.txId(), answer.refTx(), true);
        inject(InjectionPoint.BEFORE_LOOKUP_RESPONSE, target, request);
        return applyWrongAmountFaults(answer, InjectionPoint.LOOKUP_RESPONSE_BODY, target);
    }

    private Page injectIntoLookup(Page page, HttpServletRequest request) {
        inject(InjectionPoint.BEFORE_LOOKUP_RESPONSE, new CandidateRequest(null, debitInPath(request), true), request);
        List<EntryResult> items = page.items().stream()
                .filter(item -> !plan.isHidden(item.txId()))
                .map(item -> applyWrongAmountFaults(
                        item,
                        InjectionPoint.LOOKUP_RESPONSE_BODY,
                        new CandidateRequest(item.txId(), item.refTx(), true)))
                .toList();
        return new Page(items, page.nextCursor());
    }

    private static @Nullable String debitInPath(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                ? (String) variables.get("tx")
                : null;
    }

    private void inject(InjectionPoint point, CandidateRequest target, HttpServletRequest request) {
        plan.selectFaults(point, target).forEach(fault -> {
            switch (fault.kind) {
                case CUT_RESPONSE ->
                    ((Runnable) request.getAttribute(CuttableConnections.CUT_CONNECTION_ATTRIBUTE)).run();
                case DELAY_AFTER -> plan.delayRequest(fault);
                case ANSWER_429 -> throw InjectedResponse.tooManyRequests();
                case ANSWER_500 -> throw InjectedResponse.internalError();
                case ANSWER_502 -> throw InjectedResponse.badGateway();
                default -> throw new IllegalStateException("not a response fault: " + fault.kind);
            }
        });
    }

    private EntryResult applyWrongAmountFaults(EntryResult answer, InjectionPoint point, CandidateRequest target) {
        // Only wrong_amount faults are injected into a response's body. If several apply, their errors add up.
        long errorMinor = plan.selectFaults(point, target)
                .mapToLong(Fault::amountErrorMinor)
                .sum();
        return errorMinor == 0
                ? answer
                : new EntryResult(
                        answer.op(),
                        answer.status(),
                        answer.txId(),
                        answer.refTx(),
                        answer.accountId(),
                        answer.amountMinor() + errorMinor,
                        answer.currency(),
                        answer.balanceMinor(),
                        answer.refundedMinor() == 0 ? 0 : answer.refundedMinor() + errorMinor,
                        answer.replayed());
    }
}
