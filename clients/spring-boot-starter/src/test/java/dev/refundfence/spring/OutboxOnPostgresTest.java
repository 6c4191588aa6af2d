package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs only if PostgreSQL's programs are on the {@code PATH} or in Debian's default location. */
@Tag("service")
@Tag("slow")
class OutboxOnPostgresTest extends OutboxSuite {

    private final PostgresServer server = new PostgresServer();

    @Override
    List<String> database() throws IOException, InterruptedException {
        return server.start();
    }

    @Override
    void stopDatabase() throws IOException, InterruptedException {
        server.stop();
    }

    @Test
    void refund_request_fails_if_it_would_be_written_to_the_wrong_outbox_table() {
        JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
        jdbc.execute("CREATE SCHEMA sharing");
        jdbc.execute("CREATE SCHEMA apart CREATE TABLE refund_outbox (LIKE public.refund_outbox INCLUDING ALL)");

        requestAs("sharing");
        assertThatThrownBy(() -> requestAs("apart"))
                .isInstanceOf(IllegalTransactionStateException.class)
                .hasMessageContainingAll("postgres.apart", "postgres.public");
        shop.getBean(OutboxRelay.class).drain();

        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactly("sharing");
    }

    private void requestAs(String tenant) {
        shop.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            shop.getBean(JdbcTemplate.class).execute("SET LOCAL search_path = " + tenant + ", public");
            shop.getBean(Refunds.class).request(tenant, "pay", new Money(100, "EUR"));
        });
    }
}
