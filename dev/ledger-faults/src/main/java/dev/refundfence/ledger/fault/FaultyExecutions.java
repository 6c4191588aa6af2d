package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Book;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryRequest;
import dev.refundfence.ledger.book.Execution;
import dev.refundfence.ledger.fault.Fault.Target;
import dev.refundfence.ledger.fault.FaultKind.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Injects faults before a refund is executed. No transaction is open, so a delay blocks no other request. */
@Component
@Profile({"dev", "test"})
class FaultyExecutions implements Function<EntryRequest, Execution> {

    private final FaultPlan plan;
    private final Book book;
    private final FaultyWebhookSender webhooks;
    private final ExpiringKeys expiringKeys;

    FaultyExecutions(FaultPlan plan, Book book, FaultyWebhookSender webhooks, ExpiringKeys expiringKeys) {
        this.plan = plan;
        this.book = book;
        this.webhooks = webhooks;
        this.expiringKeys = expiringKeys;
    }

    @Override
    public Execution apply(EntryRequest request) {
        return request instanceof EntryRequest.Refund refund ? injectIntoRefund(refund) : Execution.AT_ONCE;
    }

    private Execution injectIntoRefund(EntryRequest.Refund refund) {
        EntryKey key = refund.key();
        expiringKeys.expireIfDue(key);
        Target target = new Target(key.txId(), refund.refTx(), book.find(key).isPresent());
        plan.toInject(Moment.REQUEST, target).forEach(this::inject);
        Optional<Fault> pending = target.replay() ? Optional.empty() : injectIntoFirstRequest(key.txId(), target);
        new CurrentRefund(key, pending).storeInRequest();
        return pending.isPresent() ? Execution.PENDING : Execution.AT_ONCE;
    }

    private void inject(Fault fault) {
        switch (fault.kind) {
            case DELAY_BEFORE -> plan.pause(fault);
            case ANSWER_429 -> throw InjectedResponse.tooManyRequests();
            default -> throw new IllegalStateException("not a request fault: " + fault.kind);
        }
    }

    /** Applies the faults that affect only a refund's first request, not its repeats. Returns the one that makes it pending, if any. */
    private Optional<Fault> injectIntoFirstRequest(String key, Target target) {
        List<Fault> faults = plan.toInject(Moment.EXECUTION, target).toList();
        for (Fault fault : faults) {
            switch (fault.kind) {
                case HIDE -> plan.hide(key, fault.spec.ms());
                case PEND -> {}
                case WEBHOOK_FIRST, WEBHOOK_TWICE, WEBHOOK_LATE, WEBHOOK_NEVER -> webhooks.setFault(key, fault.kind);
                default -> throw new IllegalStateException("not an execution fault: " + fault.kind);
            }
        }
        return faults.stream().filter(fault -> fault.kind == FaultKind.PEND).findFirst();
    }

    /**
     * The refund of the current HTTP request. It is kept as a request attribute for {@link FaultyReplies}, which needs the caller's name to
     * change the refund later, and cannot find it in the reply.
     *
     * @param pending the fault that keeps the refund pending, if any
     */
    record CurrentRefund(EntryKey refund, Optional<Fault> pending) {

        private static final String ATTRIBUTE = CurrentRefund.class.getName();

        void storeInRequest() {
            RequestContextHolder.currentRequestAttributes()
                    .setAttribute(ATTRIBUTE, this, RequestAttributes.SCOPE_REQUEST);
        }

        /** Empty unless the current request is a refund request. */
        static Optional<CurrentRefund> current() {
            return Optional.ofNullable((CurrentRefund) RequestContextHolder.currentRequestAttributes()
                    .getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST));
        }
    }
}
