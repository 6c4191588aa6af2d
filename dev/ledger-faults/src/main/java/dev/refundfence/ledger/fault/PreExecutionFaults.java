package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryRequest;
import dev.refundfence.ledger.book.RefundTiming;
import dev.refundfence.ledger.fault.Fault.CandidateRequest;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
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
class PreExecutionFaults implements Function<EntryRequest, RefundTiming> {

    private final FaultPlan plan;
    private final Bookkeeper bookkeeper;
    private final FaultyWebhookSender webhooks;
    private final ExpiringKeys expiringKeys;

    PreExecutionFaults(FaultPlan plan, Bookkeeper bookkeeper, FaultyWebhookSender webhooks, ExpiringKeys expiringKeys) {
        this.plan = plan;
        this.bookkeeper = bookkeeper;
        this.webhooks = webhooks;
        this.expiringKeys = expiringKeys;
    }

    @Override
    public RefundTiming apply(EntryRequest request) {
        return request instanceof EntryRequest.Refund refund ? injectIntoRefund(refund) : RefundTiming.AT_ONCE;
    }

    private RefundTiming injectIntoRefund(EntryRequest.Refund refund) {
        EntryKey key = refund.key();
        expiringKeys.expireIfDue(key);
        CandidateRequest target = new CandidateRequest(
                key.txId(), refund.refTx(), bookkeeper.find(key).isPresent());
        plan.selectFaults(InjectionPoint.REQUEST_RECEIVED, target).forEach(this::inject);
        Optional<Fault> pending =
                target.executesNothing() ? Optional.empty() : injectIntoFirstRequest(key.txId(), target);
        new CurrentRefund(key, pending).storeInRequest();
        return pending.isPresent() ? RefundTiming.PENDING : RefundTiming.AT_ONCE;
    }

    private void inject(Fault fault) {
        switch (fault.kind) {
            case DELAY_BEFORE -> plan.delayRequest(fault);
            case ANSWER_429 -> throw InjectedResponse.tooManyRequests();
            default -> throw new IllegalStateException("not a request fault: " + fault.kind);
        }
    }

    /** Applies the faults that affect only a refund's first request, not its repeats. Returns the one that makes it pending, if any. */
    private Optional<Fault> injectIntoFirstRequest(String key, CandidateRequest target) {
        List<Fault> faults =
                plan.selectFaults(InjectionPoint.BEFORE_EXECUTION, target).toList();
        for (Fault fault : faults) {
            switch (fault.kind) {
                case HIDE -> plan.hide(key, fault.spec.ms());
                case PEND -> {}
                case WEBHOOK_HELD -> webhooks.holdUntil(key, plan.replacement(fault));
                case WEBHOOK_FIRST, WEBHOOK_TWICE, WEBHOOK_LATE, WEBHOOK_NEVER -> webhooks.setFault(key, fault.kind);
                default -> throw new IllegalStateException("not an execution fault: " + fault.kind);
            }
        }
        return faults.stream().filter(fault -> fault.kind == FaultKind.PEND).findFirst();
    }

    /**
     * The refund of the current HTTP request. It is kept as a request attribute for {@link FaultyResponses}, which needs the caller's name to
     * change the refund later, and cannot find it in the response.
     *
     * @param pendingFault the fault that keeps the refund pending, if any
     */
    record CurrentRefund(EntryKey key, Optional<Fault> pendingFault) {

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
