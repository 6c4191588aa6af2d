package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.batch.LineResult.Outcome;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.scenarios.DashboardProvider;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.ProviderCall;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ValidPaymentRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The real batches, dispatcher's queue and sends, over a provider that ignores keys and pays every send. */
public final class BatchFixture implements AutoCloseable {
    public static final Actor ANN = Actor.operator(Scope.ALL, "ann");
    public static final Actor BOB = Actor.operator(Scope.ALL, "bob");
    static final Actor CALLER = Actor.caller(SHOP);

    // A provider that stores its rejections could not pay after a top-up.
    static final ProviderContract CONTRACT = StoreFixture.CONTRACT.with(new ProviderContract.KeyPromise(
            ProviderContract.Alphabet.LETTERS_AND_DIGITS,
            32,
            Duration.ofDays(1),
            ProviderContract.Resend.REPLAYS_ACCEPTED));

    public final StoreFixture store = StoreFixture.shared();
    public final ScriptedGateway provider = new ScriptedGateway();
    public final Batches batches = store.engine.batches;
    final BatchReports reports = store.engine.batchReports;
    final ProviderControls controls = store.engine.providerControls;
    final Admissions admissions = StoreFixture.started(store.engine).admissions;
    /** What the check asks. It takes any id of a payment. */
    Providers providers = new Providers(Map.of(LEDGER, new DashboardProvider(ACCOUNT)));

    /** Runs the requests of the check. */
    Executor requests = Runnable::run;

    Map<String, Long> dailyLimits = Map.of();
    Map<String, Long> approvalAbove = Map.of();
    Duration lease = Duration.ZERO;

    private ClosingSteps writes;
    private ProviderCall call;

    public BatchFixture() {
        sendTo(provider, CONTRACT);
        controls.change(
                LEDGER, new Change(null, 1_000_000.0, null), new AuditInfo("ann", "no test waits for the rate limit"));
    }

    /** Later sends go to this provider, which lists a payment's refunds as the ledger does. */
    void sendTo(DashboardProvider gateway) {
        sendTo(gateway, gateway.contract());
    }

    /** Later sends go to this provider, under this contract. */
    void sendTo(ProviderGateway gateway, ProviderContract contract) {
        Engine worker = store.engine(withContract(gateway, contract));
        writes = new ClosingSteps(worker.fencedWrites);
        call = worker.providerCall;
    }

    private static ProviderGateway withContract(ProviderGateway gateway, ProviderContract contract) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                return method.getName().equals("contract") ? contract : method.invoke(gateway, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        return (ProviderGateway) Proxy.newProxyInstance(
                ProviderGateway.class.getClassLoader(), new Class<?>[] {ProviderGateway.class}, handler);
    }

    /** An instance with the current values of this fixture's settings. */
    Engine engine() {
        Policy policy = StoreFixture.POLICY
                .withDailyLimits(Map.of(SHOP.value(), dailyLimits))
                .withApprovalAbove(approvalAbove);
        return store.engine(
                providers,
                settings -> settings.policy(policy).batchReads(requests).batchLease(lease));
    }

    /** A new runner, as after a restart. */
    public BatchRunner runner() {
        return engine().batchRunner;
    }

    /** A line for a registered payment. {@code minor}: null for all that is left. */
    public static BatchLine.Request line(String key, String paymentId, Long minor) {
        return new BatchLine.Request(new OperationKey(key), paymentId, minor, "EUR", null, null, Map.of());
    }

    /** A line that carries its payment of 100.00 EUR. */
    public static BatchLine.Request carrying(String key, String paymentId, String providerPaymentId, Long minor) {
        var payment = new ValidPaymentRequest(
                SHOP,
                paymentId,
                new ValidPaymentRequest.ProviderRef(LEDGER, null, providerPaymentId),
                new Money(10_000, "EUR"));
        return new BatchLine.Request(new OperationKey(key), paymentId, minor, "EUR", payment, "festival", Map.of());
    }

    /** The lines k-1, k-2 and so on, each for 15.00 EUR of its own carried payment. */
    static List<BatchLine.Request> tickets(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> carrying("k-" + n, "order-" + n, "debit-" + n, 1_500L))
                .toList();
    }

    long upload(Actor by, List<BatchLine.Request> requests) {
        return upload(by, requests, null);
    }

    /** A correction of this batch, uploaded by Ann and checked. */
    long corrected(long id, List<BatchLine.Request> requests) {
        long correction = upload(ANN, requests, id);
        checkUploads();
        return correction;
    }

    private long upload(Actor by, List<BatchLine.Request> requests, Long correctsId) {
        Iterator<BatchLine> lines = IntStream.range(0, requests.size())
                .<BatchLine>mapToObj(i -> new BatchLine.Parsed(
                        i + 2L, List.of(requests.get(i).key().value()), requests.get(i)))
                .iterator();
        var file = new BatchUploads.FileInfo(
                SHOP, by.operator(), "festival.csv", List.of("operation_key"), ",", null, correctsId);
        return store.engine
                .batchUploads
                .upload(file, lines, Sha256.hex(requests.toString()))
                .batch()
                .id();
    }

    public long checked(Actor by, List<BatchLine.Request> requests) {
        long id = upload(by, requests);
        checkUploads();
        assertThat(batch(id).state()).isEqualTo(BatchState.CHECKED);
        return id;
    }

    /** Returns the id of the new batch, after its check. */
    long checkedAgain(long id, Actor by) {
        long again = ((Batches.CommandResult.Done) batches.checkAgain(id, by))
                .batch()
                .id();
        checkUploads();
        return again;
    }

    public void checkUploads() {
        repeat(() -> runner().checkUploadedBatches());
    }

    /** Uploaded by Ann, and approved by Bob. */
    public long approved(List<BatchLine.Request> requests) {
        long id = checked(ANN, requests);
        assertThat(start(id, BOB)).isInstanceOf(Batches.CommandResult.Done.class);
        return id;
    }

    Batches.CommandResult start(long id, Actor by) {
        return confirm(id, by, Set.of());
    }

    /** Starts the batch and confirms every warning. */
    Batches.CommandResult confirm(long id, Actor by) {
        return confirm(id, by, Set.of(LineWarning.values()));
    }

    Batches.CommandResult confirm(long id, Actor by, Set<LineWarning> warnings) {
        return batches.start(id, by, batch(id).digest(), warnings);
    }

    /** A batch that is cancelled after it has submitted up to ten lines, and before any is sent. */
    long cancelledWithItsFirstLinesQueued(List<BatchLine.Request> lines) {
        long id = approved(lines);
        runWithoutSends();
        batches.cancel(id, ANN, "too early");
        runWithoutSends();
        return id;
    }

    /** The provider declines the send of this submitted line for good. */
    void decline(String key) {
        store.callAndWrite(store.claimed(job(key)), NextAction.SEND, new ProviderOutcome.Declined("card_gone"));
    }

    Batch batch(long id) {
        return batches.find(Scope.ALL, id).orElseThrow();
    }

    /** Lets the runner do all that it can, while nothing is sent. */
    public void runWithoutSends() {
        repeat(() -> runner().advanceStartedBatches());
        countUnpaidLines();
    }

    /** Lets the runner and the dispatcher do all that they can. */
    public void runAndSend() {
        repeat(() -> runner().advanceStartedBatches() || sendRound() > 0);
        countUnpaidLines();
    }

    void countUnpaidLines() {
        repeat(() -> runner().countUnpaidLines());
    }

    /** One round of the dispatcher. Returns how many refunds it has admitted. */
    public int sendRound() {
        List<Admissions.Work> admitted = admissions.admitDueWork();
        for (Admissions.Work work : admitted) {
            if (work instanceof Admissions.AdmittedRefund refund) {
                finish(store.claims.claim(refund.request().key(), UUID.randomUUID(), admissions));
            }
        }
        return admitted.size();
    }

    /** The call and the write of a claim, if it was granted. */
    void finish(ClaimResult claim) {
        if (claim.fence() != null) {
            call.make(claim.fence(), claim.refund().nextAction());
            writes.write(claim.fence());
        }
    }

    private static void repeat(BooleanSupplier step) {
        for (int round = 0; step.getAsBoolean(); round++) {
            assertThat(round).as("steps without an end").isLessThan(1_000);
        }
    }

    long job(String key) {
        return store.rows.jobId(key(key));
    }

    static RefundKey key(String key) {
        return new RefundKey(SHOP, new OperationKey(key));
    }

    /** How often the provider has paid under this operation key. */
    public long payouts(String key) {
        return provider.movements(StoreFixture.CONTRACT.key().keyOf(key(key)).value());
    }

    long sends() {
        return provider.requests().stream()
                .filter(request -> request.startsWith("send"))
                .count();
    }

    public List<LineResult> lines(long id) {
        List<LineResult> lines = new ArrayList<>();
        reports.forEachLine(id, lines::add);
        return lines;
    }

    /** The code of a rejected line, or the words of a line's warnings; null if it has neither. */
    static String codeOrWarnings(LineResult line) {
        return line.code() != null || line.warnings().isEmpty() ? line.code() : LineWarning.join(line.warnings());
    }

    /** The outcomes that any line has, after checking that the counts are those of the lines, and that the provider has paid just those. */
    Map<Outcome, Integer> outcomes(long id) {
        Map<Outcome, Integer> counted = new HashMap<>(reports.progress(id).lines());
        counted.values().removeIf(lines -> lines == 0);
        List<LineResult> lines = lines(id);
        assertThat(counted)
                .isEqualTo(lines.stream().collect(Collectors.toMap(LineResult::outcome, line -> 1, Integer::sum)));
        for (LineResult line : lines) {
            if (line.verdict().isPayable()) {
                assertThat(payouts(line.key())).as(line.key()).isEqualTo(line.outcome() == Outcome.PAID ? 1 : 0);
            }
        }
        return counted;
    }

    @Override
    public void close() {
        store.close();
    }
}
