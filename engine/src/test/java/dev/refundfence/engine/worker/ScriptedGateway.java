package dev.refundfence.engine.worker;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.ledger.LedgerGateway.LedgerPayment;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A provider that ignores idempotency keys and pays every send, so that a second send is visible. */
public final class ScriptedGateway implements ProviderGateway {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<SendRequest> movements = new CopyOnWriteArrayList<>();
    private final Queue<Function<SendRequest, ProviderResult>> script = new ConcurrentLinkedQueue<>();
    private final String account;
    private volatile ProviderContract contract;
    private volatile Function<PaymentQuery, PaymentRead> paymentReads = StoreFixture::fullyCaptured;
    private volatile ProviderOutcome.@Nullable NotSent readFailure;
    private volatile Function<SendRequest, String> renderer = send -> "refund " + send.providerKey();

    public ScriptedGateway() {
        this(StoreFixture.CONTRACT);
    }

    public ScriptedGateway(ProviderContract contract) {
        this(contract, StoreFixture.ACCOUNT);
    }

    public ScriptedGateway(ProviderContract contract, String account) {
        this.contract = contract;
        this.account = account;
    }

    /** Scripts every read of a payment. By default, a read finds nothing wrong. */
    public ScriptedGateway onPaymentRead(Function<PaymentQuery, PaymentRead> respond) {
        paymentReads = respond;
        return this;
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        return new PaymentResult(paymentReads.apply(query));
    }

    /** The requests that arrived, in order. Each is "send" or "lookup", followed by the idempotency key. */
    public List<String> requests() {
        return requests;
    }

    /** How many times the provider has paid a refund with this idempotency key. */
    public long movements(String providerKey) {
        return movements.stream()
                .filter(send -> send.providerKey().value().equals(providerKey))
                .count();
    }

    /** The sends that the provider has paid, in order. */
    public List<SendRequest> movements() {
        return movements;
    }

    /** Scripts the result of the next call, send or lookup. */
    public void onNextCall(Function<SendRequest, ProviderResult> respond) {
        script.add(respond);
    }

    /** Pays the next send, but loses its response. */
    public void losesNextResponse() {
        onNextCall(send -> {
            var lost = carryOut(send);
            return silence(new Unknown("cut_after_" + lost.outcome().word()));
        });
    }

    /** Makes every later attempt to build a request throw. */
    void cannotRender() {
        renderer = send -> {
            throw new IllegalArgumentException("cannot build a request for " + send.providerPaymentId());
        };
    }

    /** Declares in the contract that payments can be read. */
    public ScriptedGateway readingPayments() {
        contract = StoreFixture.CONTRACT.with(new ProviderContract.Capabilities(true, true, Map.of(), true));
        return this;
    }

    /** Makes every search for a payment fail for this reason. */
    public ScriptedGateway failingToFindPayments(StopReason reason) {
        readFailure = new ProviderOutcome.NotSent(reason);
        return readingPayments();
    }

    @Override
    public @Nullable FoundPayment findPayment(String id) throws PaymentReadException {
        ProviderOutcome.NotSent failure = readFailure;
        if (failure != null) {
            throw new PaymentReadException(failure);
        }
        return null;
    }

    public Providers alone() {
        return new Providers(Map.of(StoreFixture.LEDGER, this));
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        LedgerPayment.of(providerPaymentId);
    }

    public ProviderResult carryOut(SendRequest send) {
        movements.add(send);
        return done(send);
    }

    /** Pays a send of which the database has no record. Returns what its webhook would report. */
    public ReportedRefund payLostSend(RefundKey key, String payment, long minor) {
        var amount = new Money(minor, "EUR");
        ProviderKey providerKey = StoreFixture.CONTRACT.key().keyOf(key);
        var fields = new SendRequest.CallerFields(payment, "", Map.of());
        carryOut(new SendRequest(
                key, StoreFixture.LEDGER, providerKey, "debit-" + payment, amount, null, null, Instant.EPOCH, fields));
        return new ReportedRefund(
                "re-" + providerKey, List.of("debit-" + payment), amount, ReportedRefund.Status.SUCCEEDED, null);
    }

    public static ProviderResult silence(ProviderOutcome outcome) {
        return new ProviderResult(outcome, null);
    }

    private static ProviderResult done(SendRequest send) {
        return new ProviderResult(
                new Succeeded("re-" + send.providerKey()),
                new Response("DONE", send.amount(), "{\"status\":\"DONE\"}"));
    }

    @Override
    public ProviderContract contract() {
        return contract;
    }

    @Override
    public String account() {
        return account;
    }

    @Override
    public String render(SendRequest send) {
        return renderer.apply(send);
    }

    @Override
    public ProviderResult send(SendRequest send) {
        requests.add("send " + send.providerKey());
        return respond(send, this::carryOut);
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        requests.add("lookup " + send.providerKey());
        return respond(
                send,
                request -> movements(request.providerKey().value()) > 0
                        ? done(request)
                        : new ProviderResult(new NotFound("by_key"), new Response("404", null, "{}")));
    }

    private ProviderResult respond(SendRequest send, Function<SendRequest, ProviderResult> usual) {
        Function<SendRequest, ProviderResult> scripted = script.poll();
        return (scripted == null ? usual : scripted).apply(send);
    }
}
