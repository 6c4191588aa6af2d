package dev.refundfence.engine.simulator;

import dev.refundfence.fake.FakeProviderWithoutKeys;
import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The network between a real adapter and its fake. It injects faults, and counts what the fake has carried out for each refund. */
final class Line implements ProviderGateway {

    enum Fault {
        NONE,
        REPLY_IS_LOST,
        REQUEST_IS_LOST,
        /** The request times out, and arrives with {@link #deliverDelayed}. */
        REQUEST_IS_DELAYED,
        KILL_BEFORE_REQUEST,
        KILL_AFTER_REPLY
    }

    /** The worker is gone, with all that it knew. */
    static final class KilledException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final ProviderResult SILENCE = new ProviderResult(new ProviderOutcome.Unknown("read_timeout"), null);

    final List<Instant> sends = new ArrayList<>();
    Supplier<Fault> faults = () -> Fault.NONE;

    /** Runs after the read and begin-call, just before a request leaves. */
    Runnable beforeSend = () -> {};

    /** Runs before the worker hears the reply. */
    Runnable afterSend = () -> {};

    /** Whether the total is zero while a refund is pending, as it may be at NewebPay. */
    boolean totalLags;

    int reads;

    private final ProviderGateway adapter;
    private ProviderContract contract;
    private final FakeProviderWithoutKeys provider;
    private final Map<String, Integer> paid = new HashMap<>();
    private final List<Runnable> delayed = new ArrayList<>();

    Line(ProviderGateway adapter, ProviderContract contract, FakeProviderWithoutKeys provider) {
        this.adapter = adapter;
        this.contract = contract;
        this.provider = provider;
    }

    /** How often the provider has carried out a request of the refund with this operation key. */
    int timesPaid(String key) {
        return paid.getOrDefault(key, 0);
    }

    void declareOnlyRefunder() {
        contract = contract.with(new AccountTerms(true, contract.account().dailyBatch()));
    }

    void declareOnlyRefunderAnew(Instant since) {
        contract =
                contract.with(new AccountTerms(true, since, contract.account().dailyBatch()));
    }

    void deliverDelayed() {
        delayed.forEach(Runnable::run);
        delayed.clear();
    }

    @Override
    public ProviderResult send(SendRequest send, SendContext sending) {
        sends.add(sending.begunAt());
        beforeSend.run();
        Fault fault = faults.get();
        if (fault == Fault.REQUEST_IS_DELAYED) {
            delayed.add(() -> deliver(send, sending));
        }
        boolean arrives = fault == Fault.NONE || fault == Fault.REPLY_IS_LOST || fault == Fault.KILL_AFTER_REPLY;
        ProviderResult result = arrives ? deliver(send, sending) : SILENCE;
        afterSend.run();
        if (fault == Fault.KILL_BEFORE_REQUEST || fault == Fault.KILL_AFTER_REPLY) {
            throw new KilledException();
        }
        return fault == Fault.NONE ? result : SILENCE;
    }

    private ProviderResult deliver(SendRequest send, SendContext sending) {
        int before = provider.paidOrPendingAmounts(send.providerPaymentId()).size();
        ProviderResult result = adapter.send(send, sending);
        paid.merge(
                send.key().operationKey().value(),
                provider.paidOrPendingAmounts(send.providerPaymentId()).size() - before,
                Integer::sum);
        return result;
    }

    @Override
    public ProviderResult send(SendRequest send) {
        throw new AssertionError("the application says when the send was begun");
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        reads++;
        PaymentResult result = adapter.readPayment(query);
        if (totalLags
                && result.read() instanceof PaymentRead.Described shown
                && shown.total().pending()) {
            RefundedTotal total = shown.total();
            return new PaymentResult(new PaymentRead.Described(
                    shown.captured(), new RefundedTotal(total.capture(), 0, true, Map.of(), total.evidence())));
        }
        return result;
    }

    @Override
    public ProviderContract contract() {
        return contract;
    }

    @Override
    public String account() {
        return adapter.account();
    }

    @Override
    public boolean supportsCurrency(String currency) {
        return adapter.supportsCurrency(currency);
    }

    @Override
    public String render(SendRequest send) {
        return adapter.render(send);
    }
}
