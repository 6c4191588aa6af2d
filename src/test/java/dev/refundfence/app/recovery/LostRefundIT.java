package dev.refundfence.app.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** One recovery from start to end. It deletes rows instead of loading a backup, so that it is fast; {@link RestoreIT} uses real backups. */
@EndToEndTest
@Tag("slow")
class LostRefundIT {
    private static final List<String> TABLES_OF_A_REFUND = List.of(
            "unread_evidence",
            "provider_observations",
            "refund_attempts",
            "refund_transitions",
            "outflows",
            "outbox_events");

    private final Stack stack = SharedStack.STACK;
    private final OperatorProbe operators = new OperatorProbe(stack);

    @AutoClose
    private final Shop shop = Shop.at(stack, "rejections");

    @Autowired
    private DataLossDetector detector;

    /** Other classes share this database. */
    @AfterEach
    void resetRecoveryState() {
        TestSql.owner(stack)
                .sql("UPDATE recovery_state SET cause = NULL, detail = NULL")
                .update();
    }

    @Test
    void refund_lost_in_database_restore_is_not_paid_again() {
        PaymentScene refund = PaymentScene.at(shop, "stripe", "lost-in-a-restore", 4_500);
        refund.ask();
        shop.awaitState(refund.name(), "succeeded");

        deleteRefundAndHeartbeats(refund.name());
        refund.fake().forgetIdempotencyKeys();

        shop.await(
                "recovery mode",
                refund.name(),
                () -> operators.get("/recovery").text("cause").equals("commit_missing"));
        assertThat(endRecoveryMode("nothing_lost").brief()).isEqualTo("409 recovery_command_rejected");
        assertThat(endRecoveryMode("data_lost").status()).isEqualTo(200);
        refund.ask();
        refund.deliverEvent(1);
        List.of("ledger", "stripe", "adyen", "adyenuk", "paypal", "mollie").forEach(operators::resume);

        assertThat(refund.awaitDecision()).isEqualTo("succeeded");
        assertThat(refund.moved()).containsExactly(4_500L);
        shop.awaitNoDueWork();
    }

    private Response endRecoveryMode(String outcome) {
        return operators.post("/recovery/end", "{\"outcome\":\"" + outcome + "\",\"reason\":\"test\"}");
    }

    private void deleteRefundAndHeartbeats(String key) {
        SchemaAccess schema = stack.applicationSchema();
        var owner = new DatabaseLogin(schema.url(), schema.migrationUser(), schema.migrationPassword());
        try (var pool = Databases.pool(owner, "loss", 1)) {
            // Unlike a restore, this would not abort a running check, which would then write the heartbeat again.
            synchronized (detector) {
                Engine.transactions(pool, Policy.DEFAULT).write(sql -> {
                    long job = sql.fetchSingle("SELECT id FROM refund_jobs WHERE operation_key = ?", key)
                            .get(0, Long.class);
                    TABLES_OF_A_REFUND.forEach(table -> sql.execute("DELETE FROM " + table + " WHERE job_id = ?", job));
                    sql.execute("DELETE FROM refund_jobs WHERE id = ?", job);
                    sql.execute("DELETE FROM operation_keys WHERE operation_key = ?", key);
                    sql.execute("UPDATE payments SET refunded_minor = 0 WHERE payment_id = ?", key);
                    return sql.execute("DELETE FROM heartbeats");
                });
            }
        }
    }
}
