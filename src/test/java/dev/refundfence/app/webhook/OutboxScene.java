package dev.refundfence.app.webhook;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.startup.SharedTables;
import dev.refundfence.app.webhook.RelayConfiguration.OutboxSource;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An empty outbox on a real database, with time controlled by the test. */
final class OutboxScene implements AutoCloseable {

    private static final Caller SHOP = new Caller("shop");

    private final HikariDataSource pool;
    final Engine engine;
    final Transactions transactions;
    final JdbcClient sql = SharedTables.SQL;

    OutboxScene() {
        SharedTables.empty();
        pool = Databases.pool(SharedTables.LOGIN, "outbox", 20);
        engine = StoreFixture.builder(pool, new ScriptedGateway(LedgerContract.DEFAULT))
                .build();
        transactions = engine.transactions;
    }

    /** The relay of one more instance. */
    Relay relay(Receiver receiver, WebhookSender courier) {
        return new Relay("refunds", receiver.webhook(), new OutboxSource(engine.eventOutbox, SHOP), courier);
    }

    /** A refund with a reason and labels that was accepted and then cancelled: two events. */
    void acceptedAndCancelled(String key) {
        engine.paymentIntake.register(new Payment(
                SHOP, "pay-" + key, new Payment.ProviderRef("ledger", "default", "w/" + key), new Money(1500, "TWD")));
        RefundKey refund = new RefundKey(SHOP, new OperationKey(key));
        engine.refunds.request(
                new ValidRefundRequest(
                        refund,
                        "pay-" + key,
                        new Money(1500, "TWD"),
                        new ValidRefundRequest.Extras(
                                "Ann Lee wants it", Map.of("mail", "ann@example.org"), false, Map.of()),
                        null,
                        false,
                        null),
                RequestSource.HTTP);
        engine.refunds.cancel(refund, Canceller.SHOP);
    }

    /** Adds one event to each of that many refunds, with the data {@code {"job":7,"number":1}}. */
    void oneMoreEventEach(int refunds, int number) {
        sql.sql(
                        "INSERT INTO outbox_events (caller, event_id, job_id, type, payload, created_at)"
                                + " WITH RECURSIVE refund (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM refund WHERE id < ?)"
                                + " SELECT 'shop', UUID(), id, 'refund.accepted', JSON_OBJECT('job', id, 'number', ?), UTC_TIMESTAMP(6) FROM refund")
                .params(refunds, number)
                .update();
    }

    /**
     * Makes retries due. Events that a relay holds stay held, because the hold is longer than any first retry delay.
     */
    void pauseIsOver() {
        String waitsForRetry =
                "tries > 0 AND next_try_at BETWEEN UTC_TIMESTAMP(6) AND UTC_TIMESTAMP(6) + INTERVAL 10 SECOND";
        // Row by row: an UPDATE of a range takes gap locks, which deadlock with running relays.
        for (Long id : sql.sql("SELECT id FROM outbox_events WHERE " + waitsForRetry)
                .query(Long.class)
                .list()) {
            sql.sql("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) WHERE id = ? AND " + waitsForRetry)
                    .param(id)
                    .update();
        }
    }

    void holdIsOver() {
        sql.sql("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) WHERE next_try_at IS NOT NULL")
                .update();
    }

    void triedForDays(int days) {
        sql.sql("UPDATE outbox_events SET first_tried_at = UTC_TIMESTAMP(6) - INTERVAL ? DAY WHERE tries > 0")
                .param(days)
                .update();
    }

    /** Each as {@code refund.accepted delivered 1}, in their order. */
    List<String> standings() {
        return sql.sql(
                        "SELECT CONCAT(type, CASE WHEN delivered_at IS NOT NULL THEN ' delivered ' WHEN dead_at IS NOT NULL"
                                + " THEN ' dead ' ELSE ' waiting ' END, tries) FROM outbox_events ORDER BY id")
                .query(String.class)
                .list();
    }

    @Override
    public void close() {
        pool.close();
    }
}
