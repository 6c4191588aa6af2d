package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.Answer;
import dev.refundfence.ledger.book.Status;
import dev.refundfence.ledger.fault.Fault.Target;
import dev.refundfence.ledger.fault.FaultKind.Moment;
import dev.refundfence.ledger.fault.FaultyExecutions.CurrentRefund;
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

/** Injects faults just before the reply is written. By then the request is committed and no database connection is held. */
@RestControllerAdvice
@Profile({"dev", "test"})
class FaultyReplies implements ResponseBodyAdvice<Object> {

    private final FaultPlan plan;
    private final FaultyWebhookSender webhooks;
    private final ForgottenKeys forgotten;
    private final DelayedChanges later;

    FaultyReplies(FaultPlan plan, FaultyWebhookSender webhooks, ForgottenKeys forgotten, DelayedChanges later) {
        this.plan = plan;
        this.webhooks = webhooks;
        this.forgotten = forgotten;
        this.later = later;
    }

    @Override
    public boolean supports(MethodParameter answered, Class<? extends HttpMessageConverter<?>> converter) {
        return answered.getParameterType() == Answer.class || answered.getParameterType() == Page.class;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter answered,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        HttpServletRequest http = ((ServletServerHttpRequest) request).getServletRequest();
        return switch (body) {
            case Page page -> onLookUp(page, http);
            case Answer answer when !http.getMethod().equals("POST") -> onLookUp(answer, http);
            case Answer answer -> {
                Optional<CurrentRefund> refund = CurrentRefund.current();
                yield refund.isEmpty() ? answer : onRefundReply(answer, refund.get(), http);
            }
            case null, default -> body;
        };
    }

    private Answer onRefundReply(Answer answer, CurrentRefund refund, HttpServletRequest request) {
        Target target = new Target(answer.txId(), answer.refTx(), answer.replayed());
        if (!answer.replayed()) {
            onExecuted(answer, refund, target);
        }
        webhooks.awaitArrival(answer.txId());
        inject(Moment.REPLY, target, request);
        return withWrongAmount(answer, Moment.REPLY_TEXT, target);
    }

    private void onExecuted(Answer answer, CurrentRefund refund, Target target) {
        Optional<Fault> ends = refund.pending()
                .filter(pending -> answer.status() == Status.PENDING)
                // Without a duration it stays pending until POST /ledger/_faults/turns ends it.
                .filter(pending -> pending.body.ms() != null);
        ends.ifPresent(pending ->
                later.after(pending.ms(), refund.refund(), book -> book.finish(refund.refund(), pending.end())));
        plan.toInject(Moment.EXECUTED, target).forEach(fault -> {
            switch (fault.kind) {
                case RETURN -> later.after(fault.ms(), refund.refund(), book -> book.returnRefund(refund.refund()));
                case FORGET_KEY -> forgotten.forget(refund.refund(), fault.body.ms());
                default -> throw new IllegalStateException("not a fault of an executed refund: " + fault.kind);
            }
        });
    }

    private Answer onLookUp(Answer answer, HttpServletRequest request) {
        if (plan.hides(answer.txId())) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "this client has no transaction " + answer.txId());
        }
        Target target = new Target(answer.txId(), answer.refTx(), true);
        inject(Moment.LOOK_UP, target, request);
        return withWrongAmount(answer, Moment.LOOK_UP_TEXT, target);
    }

    private Page onLookUp(Page page, HttpServletRequest request) {
        inject(Moment.LOOK_UP, new Target(null, debit(request), true), request);
        List<Answer> items = page.items().stream()
                .filter(item -> !plan.hides(item.txId()))
                .map(item -> withWrongAmount(item, Moment.LOOK_UP_TEXT, new Target(item.txId(), item.refTx(), true)))
                .toList();
        return new Page(items, page.nextCursor());
    }

    private static @Nullable String debit(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                ? (String) variables.get("tx")
                : null;
    }

    private void inject(Moment moment, Target target, HttpServletRequest request) {
        plan.toInject(moment, target).forEach(fault -> {
            switch (fault.kind) {
                case CUT_REPLY -> ((Runnable) request.getAttribute(CuttableConnections.CUT)).run();
                case DELAY_AFTER -> plan.pause(fault);
                case ANSWER_429 -> throw InjectedResponse.tooManyRequests();
                case ANSWER_500 -> throw InjectedResponse.internalError();
                case ANSWER_502 -> throw InjectedResponse.badGateway();
                default -> throw new IllegalStateException("not a reply fault: " + fault.kind);
            }
        });
    }

    private Answer withWrongAmount(Answer answer, Moment moment, Target target) {
        // Only wrong_amount faults exist at these moments. If several apply, their errors add up.
        long by = plan.toInject(moment, target).mapToLong(Fault::byMinor).sum();
        return by == 0
                ? answer
                : new Answer(
                        answer.op(),
                        answer.status(),
                        answer.txId(),
                        answer.refTx(),
                        answer.accountId(),
                        answer.amountMinor() + by,
                        answer.currency(),
                        answer.balanceMinor(),
                        answer.refundedMinor() == 0 ? 0 : answer.refundedMinor() + by,
                        answer.replayed());
    }
}
