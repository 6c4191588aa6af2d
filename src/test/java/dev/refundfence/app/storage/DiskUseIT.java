package dev.refundfence.app.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Measures what a refund takes on disk, for docs/how-to/retention.md. Each refund has a payment of its own at Stripe, a reason, one label
 * and two webhooks. The figures are printed in lines that begin with {@code disk:}; bytes for one refund are megabytes for a million.
 */
@EndToEndTest
@Tag("long")
@Tag("files")
class DiskUseIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String CALLER = "retention";
    private static final int REFUNDS = Integer.getInteger("disk.refunds", 2_000);

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void each_refund_uses_less_than_20_kilobytes_of_storage() throws SQLException {
        Map<String, Long> before = bytesByTable();
        List<PaymentScene> payments =
                Stream.generate(DiskUseIT::requested).limit(REFUNDS).toList();
        for (PaymentScene payment : payments) {
            SHOP.awaitState(payment.name(), "succeeded");
            payment.tell("refund.created");
            payment.tell("refund.updated");
        }

        Map<String, Long> each = bytesByTable();
        each.replaceAll((table, bytes) -> (bytes - before.get(table)) / REFUNDS);
        each.values().removeIf(bytes -> bytes <= 0);
        long total = each.values().stream().mapToLong(Long::longValue).sum();
        each.forEach((table, bytes) -> System.out.printf("disk: %6d bytes in %s%n", bytes, table));
        System.out.printf("disk: %6d bytes in all, for each of %d refunds%n", total, REFUNDS);
        assertThat(total).isBetween(1_000L, 20_000L);
    }

    private static PaymentScene requested() {
        String name = UUID.randomUUID().toString().replace("-", "");
        var payment = new PaymentScene(SHOP, name, new Money(10_000, "EUR"));
        SharedStack.STRIPE.capture(payment.id(), 10_000, "eur");
        assertThat(payment.register("acct_1/test").status()).isEqualTo(201);
        String body = """
                {"payment_id":"%s","amount_minor":3000,"currency":"EUR","reason":"The customer has returned the shoes",\
                "metadata":{"order":"A-1001"}}""".formatted(name);
        assertThat(payment.client().post("/v1/refunds", name, body).status()).isEqualTo(201);
        return payment;
    }

    /** The leaf pages of each table and its indexes. The files' sizes would mostly show the space that InnoDB reserves in advance. */
    private static Map<String, Long> bytesByTable() throws SQLException {
        JdbcClient owner = TestSql.owner(STACK);
        owner.sql("SHOW TABLES")
                .query(String.class)
                .list()
                .forEach(table -> owner.sql("ANALYZE TABLE " + table).query().listOfRows());
        Map<String, Long> bytes = new TreeMap<>();
        try (Connection administrator = STACK.database().connectAsAdministrator()) {
            JdbcClient.create(new SingleConnectionDataSource(administrator, true))
                    .sql("SELECT table_name, SUM(stat_value) * @@innodb_page_size FROM mysql.innodb_index_stats"
                            + " WHERE database_name = ? AND stat_name = 'n_leaf_pages' GROUP BY table_name")
                    .param(owner.sql("SELECT DATABASE()").query(String.class).single())
                    .query(row -> {
                        bytes.put(row.getString(1), row.getLong(2));
                    });
        }
        return bytes;
    }
}
