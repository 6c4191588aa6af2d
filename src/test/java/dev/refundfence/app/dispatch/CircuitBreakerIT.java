package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.fake.FakeProvider;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Mollie's gateway answers 502, and nothing may be resent there. */
@EndToEndTest
@Tag("slow")
class CircuitBreakerIT {

    private static final String NOTICE = "did not respond to several refunds in a row";

    @Autowired
    private ProviderControls controls;

    @Autowired
    private Transactions transactions;

    @Test
    void refunds_pause_after_repeated_provider_failures_until_the_provider_recovers() {
        List<Purchase> unanswered = purchases(UnansweredSends.PAYMENTS_IN_A_ROW);
        List<Purchase> later = purchases(3);
        for (Purchase purchase : unanswered) {
            purchase.fake().injectFaults(purchase.id(), FakeProvider.Fault.BAD_GATEWAY);
            purchase.ask("refund", 3_000);
        }
        unanswered
                .getFirst()
                .await("an open breaker", () -> controls.get("mollie").breakerOpenedAt() != null);
        setAtMollie("breaker_probe_at = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        // Their lookups go on, and show that the dispatcher has seen the open breaker.
        unanswered.forEach(
                purchase -> assertThat(purchase.awaitDecision("refund")).isEqualTo("succeeded"));

        later.forEach(purchase -> purchase.ask("refund", 3_000));

        assertThat(SharedStack.desk().open("/desk/providers").text()).contains(NOTICE, "Not responding");
        assertThat(later)
                .allSatisfy(purchase -> assertThat(purchase.attempts("refund")).isEmpty());

        setAtMollie("breaker_probe_at = UTC_TIMESTAMP(6)");

        later.forEach(purchase -> assertThat(purchase.awaitDecision("refund")).isEqualTo("succeeded"));
        Stream.concat(unanswered.stream(), later.stream()).forEach(purchase -> purchase.assertPaidOnce(3_000));
        assertThat(SharedStack.desk().open("/desk/providers").text()).doesNotContain(NOTICE);

        setAtMollie("slowed_until = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        assertThat(SharedStack.desk().open("/desk/providers").text()).contains("from 100 to 0.25 calls per second");
    }

    private static List<Purchase> purchases(int count) {
        return Stream.generate(() -> Purchase.at("mollie")).limit(count).toList();
    }

    private void setAtMollie(String columns) {
        transactions.write(
                sql -> sql.execute("UPDATE provider_controls SET " + columns + " WHERE provider = 'mollie'"));
    }
}
