package dev.refundfence.app.metrics;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.startup.SharedTables;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.OpenRefunds;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.temporal.client.WorkflowClient;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The store on a real database, with the application's own listener, and refunds in any state. */
public final class RefundScene {

    static final Caller SHOP = new Caller("shop");

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private static final HikariDataSource POOL = Databases.pool(SharedTables.LOGIN, "metrics", 2);

    private static final Response HEARD = new Response("ok", null, "{}");

    private final DelegatingDataSource database = new DelegatingDataSource(POOL);
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final JdbcClient sql = SharedTables.SQL;
    public final ScriptedGateway provider = new ScriptedGateway(LedgerContract.DEFAULT);
    public final PermitBalances balances = new PermitBalances();
    public final Engine engine = StoreFixture.builder(database, provider)
            .metrics(new RefundMetrics(registry))
            .permitBalances(balances)
            .build();
    public final Transactions transactions = engine.transactions;
    final FencedCalls calls = engine.fencedCalls;
    final ClosingSteps writes = new ClosingSteps(engine.fencedWrites);
    public final Admissions admissions = engine.admissions;
    public final Claims claims = engine.claims;
    public final OpenRefunds openRefunds = engine.openRefunds;

    /** Begins with empty tables. */
    public RefundScene() {
        SharedTables.empty();
        StoreFixture.started(engine);
    }

    /** Returns the job id of a new refund of 1500 on a payment of 2000. */
    public long accepted() {
        String name = "r-" + NUMBER.incrementAndGet();
        payment("pay-" + name);
        return ((IntakeResult.Accepted) ask(name, "pay-" + name, 1500)).refund().jobId();
    }

    void payment(String name) {
        engine.paymentIntake.register(new Payment(
                SHOP, name, new Payment.ProviderRef("ledger", "default", "w/" + name), new Money(2000, "TWD")));
    }

    IntakeResult ask(String name, String payment, long minor) {
        return engine.refunds.request(
                ValidRefundRequest.ofAmount(
                        new RefundKey(SHOP, new OperationKey(name)), payment, new Money(minor, "TWD")),
                RequestSource.HTTP);
    }

    public RefundKey key(long jobId) {
        return new RefundKey(
                SHOP,
                new OperationKey(sql.sql("SELECT operation_key FROM refund_jobs WHERE id = ?")
                        .param(jobId)
                        .query(String.class)
                        .single()));
    }

    /** A dispatcher for these tables that is not started. It knows no provider, so it cannot look outflows up. */
    public Dispatcher dispatcher(WorkflowClient client) {

        return new Dispatcher(
                transactions,
                admissions,
                balances,
                engine.outflowCalls,
                new WorkflowCancels(engine.refunds),
                client,
                new TaskWatch(System::nanoTime));
    }

    ClaimResult claim(long jobId) {
        return claims.claim(key(jobId), UUID.randomUUID(), UNLIMITED);
    }

    public Fence claimed(long jobId) {
        return Objects.requireNonNull(claim(jobId).fence());
    }

    void heard(Fence fence, NextAction kind, ProviderOutcome outcome) {
        engine.callResults.store(new CallResult(key(fence.jobId()), fence, kind, outcome, HEARD));
    }

    /** A webhook that counts as proof reports this outcome for the refund. */
    void proven(Fence fence, ProviderOutcome outcome) {
        String key = engine.refundQueries
                .find(Scope.ALL, key(fence.jobId()))
                .refund()
                .providerKey();
        engine.evidenceInbox.store(
                Reports.webhooks("ledger", "default", true),
                new ProviderEvent(
                        UUID.randomUUID().toString(), new ProviderEvent.RefundRef(key, null), send -> outcome, HEARD));
    }

    /** An accepted refund whose first send was begun. */
    public Fence sending() {
        Fence fence = claimed(accepted());
        begin(fence, NextAction.SEND);
        return fence;
    }

    BeginCallResult begin(Fence fence, NextAction kind) {
        return StoreFixture.begin(calls, fence, kind);
    }

    /** The lease expires and another worker takes the refund over. */
    Fence takenOver(Fence lost) {
        change(lost.jobId(), "lease_until = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND");
        return claimed(lost.jobId());
    }

    public void change(long jobId, String columns) {
        sql.sql("UPDATE refund_jobs SET " + columns + " WHERE id = ?")
                .param(jobId)
                .update();
    }

    /** {@code tags}: alternating names and values. */
    double count(String name, String... tags) {
        return registry.get(name).tags(tags).counter().count();
    }

    void loseDatabase() {
        database.setTargetDataSource(new DriverManagerDataSource("jdbc:none"));
    }
}
