package dev.refundfence.app.metrics;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.provider.ledger.LedgerGateway;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.Scope;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.store.Acceptances;
import dev.refundfence.store.Calls;
import dev.refundfence.store.Claims;
import dev.refundfence.store.DatabaseLogin;
import dev.refundfence.store.Databases;
import dev.refundfence.store.EvidenceClaims;
import dev.refundfence.store.LateWrites;
import dev.refundfence.store.Payment;
import dev.refundfence.store.Payments;
import dev.refundfence.store.Receipts;
import dev.refundfence.store.Schema;
import dev.refundfence.store.Transactions;
import dev.refundfence.store.Verifications;
import dev.refundfence.store.WeighClaims;
import dev.refundfence.store.WriteBacks;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The store on a real database, with the application's own listener, and refunds in any state. */
final class RefundScene implements AutoCloseable {

    static final Scope SHOP = new Scope("shop");

    private static final AtomicInteger NUMBER = new AtomicInteger();
    // One schema for all: making one takes longer than all of these tests.
    private static final SchemaAccess ACCESS = migrated();
    private static final Claims.Holder HOLDER = new Claims.Holder("worker-1", Duration.ofSeconds(30));

    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final JdbcClient sql;
    private final HikariDataSource pool;
    final Transactions transactions;
    final EvidenceClaims claims;
    final Verifications verifications;
    final Calls calls;
    final Receipts receipts;
    final WriteBacks writes;
    final LateWrites lateWrites;

    private static SchemaAccess migrated() {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        Schema.migrate(
                new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()), access.user());
        return access;
    }

    /** Begins with empty tables. */
    RefundScene() {
        pool = Databases.pool(new DatabaseLogin(ACCESS.url(), ACCESS.user(), ACCESS.password()), "metrics", 4);
        // Not of the pool, whose statements nobody commits here.
        sql = JdbcClient.create(
                new DriverManagerDataSource(ACCESS.url(), ACCESS.migrationUser(), ACCESS.migrationPassword()));
        empty();
        transactions = new Transactions(pool, new RefundMetrics(registry));
        verifications = new Verifications(transactions, HOLDER, provider -> "default");
        claims = new EvidenceClaims(
                transactions,
                new Claims(transactions, HOLDER, provider -> "default"),
                new WeighClaims(transactions, HOLDER),
                verifications);
        calls = new Calls(transactions, provider -> LedgerGateway.CONTRACT, provider -> "default");
        receipts = new Receipts(transactions);
        writes = new WriteBacks(transactions, "worker-1");
        lateWrites = new LateWrites(transactions, "worker-1");
    }

    // The application's user may not delete what is append-only.
    private static void empty() {
        JdbcClient owner = JdbcClient.create(
                new DriverManagerDataSource(ACCESS.url(), ACCESS.migrationUser(), ACCESS.migrationPassword()));
        owner.sql("SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()"
                        + " AND table_name <> 'flyway_schema_history'")
                .query(String.class)
                .list()
                .forEach(table -> owner.sql("DELETE FROM " + table).update());
    }

    /** A refund of 1500 of a payment of 2000, by its row. */
    long accepted() {
        String name = "r-" + NUMBER.incrementAndGet();
        payment("pay-" + name);
        return ((AcceptAnswer.Accepted) ask(name, "pay-" + name, 1500))
                .refund()
                .status()
                .jobId();
    }

    void payment(String name) {
        new Payments(transactions)
                .register(new Payment(
                        SHOP, name, new Payment.At("ledger", "default", "w/" + name), new Money(2000, "TWD")));
    }

    AcceptAnswer ask(String name, String payment, long minor) {
        return new Acceptances(transactions, provider -> LedgerGateway.CONTRACT)
                .accept(new RefundRequest(
                        new RefundKey(SHOP, new OperationKey(name)),
                        payment,
                        new Money(minor, "TWD"),
                        RefundRequest.Extras.NONE));
    }

    Fence claimed(long jobId) {
        return ((ClaimAnswer.Claimed) claims.claim(jobId, UUID.randomUUID(), true)).fence();
    }

    /** An accepted refund whose first send was begun. */
    Fence sending() {
        Fence fence = claimed(accepted());
        begin(fence, NextAction.SEND);
        return fence;
    }

    BeginAnswer begin(Fence fence, NextAction kind) {
        return calls.begin(fence, kind, order -> "request");
    }

    /** The lease is over and somebody else has the refund. */
    Fence takenOver(Fence lost) {
        change(lost.jobId(), "lease_until = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND");
        return claimed(lost.jobId());
    }

    void change(long jobId, String columns) {
        sql.sql("UPDATE refund_jobs SET " + columns + " WHERE id = ?")
                .param(jobId)
                .update();
    }

    /** {@code tags}: a name and a value, as often as needed. */
    double count(String name, String... tags) {
        return registry.get(name).tags(tags).counter().count();
    }

    @Override
    public void close() {
        pool.close();
    }
}
