package dev.refundfence.demo;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.client.NewPayment;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ledger.LedgerProvider;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Shows that a worker that stalls cannot overwrite a refund that another worker has taken over: the write is rejected, because its attempt
 * number (the fence, see docs/explanation/fencing.md) is out of date. This thread is worker A: it claims a refund, sends it with the
 * application's own classes, and stalls before it stores the response. The running application is worker B, which takes over.
 *
 * <p>Worker A runs outside Temporal on purpose. Temporal usually drops a stalled worker's task before that worker can try to write.
 */
record LateWorkerDemo(Stack stack, DemoLedger ledger, ApplicationTables tables, PrintStream out) {

    private static final String PAYMENT_ID = "maria-1";
    private static final Money AMOUNT = new Money(3_000, "EUR");
    private static final ShopPayment PAYMENT =
            new ShopPayment(PAYMENT_ID, "ledger", "maria/" + PAYMENT_ID, AMOUNT.minor(), AMOUNT.currency());
    private static final Duration LEASE = Duration.ofSeconds(12);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Runs the demo. Returns whether A's late response was kept as evidence, A's update was rejected, and the refund was paid once. */
    boolean run() {
        out.printf("%nA worker stalls, and another takes over%n");
        ledger.capture(PAYMENT);
        ledger.setFaults(PAYMENT.idAtProvider(), List.of(Map.of("do", "webhook_never")));
        Demo.client(stack)
                .register(new NewPayment(PAYMENT_ID, PAYMENT.provider(), PAYMENT.providerPaymentId(), AMOUNT));
        SchemaAccess schema = stack.applicationSchema();
        try (HikariDataSource pool = Databases.pool(
                        new DatabaseLogin(schema.url(), schema.user(), schema.password()), "late-worker", 1);
                var owner = new SingleConnectionDataSource(
                        schema.url(), schema.migrationUser(), schema.migrationPassword(), true)) {
            return playStallingWorker(
                    pool,
                    new JdbcTemplate(owner),
                    new RefundKey(new Caller(stack.caller().caller()), new OperationKey(PAYMENT_ID)));
        }
    }

    private boolean playStallingWorker(DataSource database, JdbcTemplate owner, RefundKey key) {
        ProviderGateway provider = openLedgerGateway();
        Engine workerA = Engine.builder(database, new Providers(Map.of(PAYMENT.provider(), provider)))
                .workerName("A")
                .lease(LEASE)
                .maxDelayAfterClaim(LEASE)
                .build();
        FencedCalls calls = workerA.fencedCalls;
        // B's dispatcher reads this table before it hands out any refund. So B waits until A has claimed and sent.
        owner.execute("LOCK TABLES provider_rate_limits WRITE");
        workerA.refunds.request(ValidRefundRequest.ofAmount(key, PAYMENT_ID, AMOUNT), RequestSource.HTTP);
        ClaimResult claim = workerA.claims.claim(key, UUID.randomUUID(), UNLIMITED);
        Fence fence = Objects.requireNonNull(claim.fence());
        FencedCalls.PreparedRead prepared = Objects.requireNonNull(calls.prepareRead(fence));
        PaymentRead read = provider.readPayment(prepared.query(), List::of).read();
        BeginCallResult answer = calls.begin(fence, NextAction.SEND, read, prepared.readVersion(), provider::render);
        if (!(answer instanceof BeginCallResult.Begun begun)) {
            throw new IllegalStateException("worker A may not send: " + answer);
        }
        ProviderGateway.ProviderResult sent = provider.send(begun.send());
        owner.execute("UNLOCK TABLES");
        out.printf(
                "  Worker A claims a refund of %s as attempt %s, and sends it. The ledger pays.%n",
                AMOUNT, fence.attempt());
        out.printf(
                "  Worker A stalls before it records the response. Its claim expires after %s seconds...%n",
                ""
                        + Objects.requireNonNull(
                                        Objects.requireNonNull(claim.refund()).dueIn())
                                .toSeconds());

        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        while (!tables.refundState(PAYMENT_ID).equals("succeeded") && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        out.printf(
                "  Worker B takes over, and checks with the ledger before sending anything (%s).%n",
                String.join("; ", tables.describeProviderCalls(PAYMENT_ID)));

        StoreOutcome stored =
                workerA.callResults.store(new CallResult(key, fence, NextAction.SEND, sent.outcome(), sent.response()));
        boolean kept = stored == StoreOutcome.LATE;
        out.printf("  Worker A wakes up and stores its response: %s.%n", kept ? "kept as evidence" : stored);
        WriteResult written = workerA.fencedWrites.write(fence, Verdict.RESCHEDULE);
        boolean rejected = written.result() == WriteResult.Status.SUPERSEDED;
        out.printf(
                "  Worker A writes its result as attempt %s: %s.%n",
                fence.attempt(), rejected ? "REJECTED, because a newer attempt has taken over" : written.result());
        RefundTotal paid = ledger.paidByPayment(List.of(PAYMENT)).getOrDefault(PAYMENT_ID, RefundTotal.ZERO);
        out.printf(
                "  The refund is %s. Refunds paid by the ledger: %s, for a total of %s.%n",
                tables.refundState(PAYMENT_ID), "" + paid.count(), new Money(paid.totalMinor(), AMOUNT.currency()));
        return kept && rejected && paid.equals(new RefundTotal(1, AMOUNT.minor()));
    }

    private ProviderGateway openLedgerGateway() {
        var type = new LedgerProvider();
        return type.open(new ProviderSettings(
                URI.create(stack.ledger().url()),
                ProviderSettings.NO_ACCOUNT,
                type.contract(),
                List.of(),
                Map.of("secret", stack.ledgerSecret())));
    }
}
