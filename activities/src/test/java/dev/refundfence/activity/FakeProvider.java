package dev.refundfence.activity;

import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ledger.LedgerGateway.LedgerPayment;
import dev.refundfence.store.StoreFixture;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A provider that ignores idempotency keys and pays every send, so that a second send is visible. */
final class FakeProvider implements ProviderGateway {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> movements = new CopyOnWriteArrayList<>();
    private final Queue<Function<CallOrder, ProviderResult>> script = new ConcurrentLinkedQueue<>();
    private volatile ProviderContract contract = StoreFixture.CONTRACT;
    private volatile Function<CallOrder, String> renderer = order -> "refund " + order.providerKey();

    /** What arrived, in order: "send" or "lookup", and the provider key. */
    List<String> requests() {
        return requests;
    }

    /** How often money was moved under that provider key. */
    long movements(String providerKey) {
        return movements.stream().filter(providerKey::equals).count();
    }

    /** Scripts the result of the next call, send or look-up. */
    void answersNext(Function<CallOrder, ProviderResult> answer) {
        script.add(answer);
    }

    /** The next send is executed, and its reply is lost. */
    void losesNextReply() {
        answersNext(order -> {
            var lost = carryOut(order);
            return silence(new Unknown("cut_after_" + lost.outcome().word()));
        });
    }

    /** From now on rendering a request throws. */
    void cannotRender() {
        renderer = order -> {
            throw new IllegalArgumentException("no words for " + order.providerPaymentId());
        };
    }

    void cannotLookUp() {
        contract = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.NONE);
    }

    Providers alone() {
        return new Providers(Map.of(StoreFixture.LEDGER, this));
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        LedgerPayment.of(providerPaymentId);
    }

    ProviderResult carryOut(CallOrder order) {
        movements.add(order.providerKey().value());
        return done(order);
    }

    static ProviderResult silence(ProviderOutcome outcome) {
        return new ProviderResult(outcome, null);
    }

    private static ProviderResult done(CallOrder order) {
        return new ProviderResult(
                new Succeeded("re-" + order.providerKey()), new Reply("DONE", order.amount(), "{\"status\":\"DONE\"}"));
    }

    @Override
    public ProviderContract contract() {
        return contract;
    }

    @Override
    public String account() {
        return StoreFixture.ACCOUNT;
    }

    @Override
    public String render(CallOrder order) {
        return renderer.apply(order);
    }

    @Override
    public ProviderResult send(CallOrder order) {
        requests.add("send " + order.providerKey());
        return answer(order, this::carryOut);
    }

    @Override
    public ProviderResult lookUp(CallOrder order, LookupWay way) {
        requests.add("lookup " + order.providerKey());
        return answer(
                order,
                asked -> movements(asked.providerKey().value()) > 0
                        ? done(asked)
                        : new ProviderResult(new NotFound("by_key"), new Reply("404", null, "{}")));
    }

    private ProviderResult answer(CallOrder order, Function<CallOrder, ProviderResult> usual) {
        Function<CallOrder, ProviderResult> scripted = script.poll();
        return (scripted == null ? usual : scripted).apply(order);
    }
}
