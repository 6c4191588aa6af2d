package dev.refundfence.engine.books;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.provider.Dispute;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each step is {@code status:dispute:amount:time}, and applies to a payment of 100 minor units. */
@Tag("service")
class DisputesTest {
    private static final Origin SOURCE = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({
        "open:a:30:1 lost:a:30:2 lost:a:30:2,            70 free",
        "open:a:30:1 won:a:30:2,                         100 free",
        "open:a:30:1 open:b:20:1 lost:a:30:2,            70 disputed",
        "open:a:30:1 lost:b:20:2 lost:a:25:2 won:c:9:2,  55 free",
        "lost:a:30:2 won:a:30:3,                         100 free",
        "lost:a:30:1 won:a:30:2 lost:a:20:3,             80 free",
        "won:a:30:2 lost:a:30:3,                         70 free",
        "won:a:30:2 lost:a:30:2,                         70 free",
        "lost:a:-:2,                                     0 free",
        "lost:a:9223372036854775807:2 lost:b:120:2,      0 free"
    })
    void balance_does_not_depend_on_order_of_dispute_webhooks(String reports, String expected) {
        Random random = new Random(reports.hashCode());
        for (int round = 0; round < 6; round++) {
            List<String> steps = new ArrayList<>(List.of(("register " + reports).split(" ", -1)));
            Collections.shuffle(steps, random);
            String id = UUID.randomUUID().toString();

            steps.forEach(step -> applyStep(id, step));

            assertThat(balance(id)).as("%s", steps).isEqualTo(expected);
        }
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lost:a:70:2 lost:a:30:3 register, AWAITED",
        "lost:a:30:3 lost:a:70:2 register, AWAITED",
        "lost:a:30:2 lost:a:30:3 register, NOT_NEEDED"
    })
    void conflicting_chargeback_amounts_require_fetching_payment_from_provider(
            String steps, PaymentBooks.ReadState read) {
        String id = UUID.randomUUID().toString();

        Stream.of(steps.split(" ")).forEach(step -> applyStep(id, step));

        PaymentBooks books = store.transactions.read(sql ->
                PaymentLocks.lockExisting(sql, StoreFixture.SHOP.value(), id).books());
        assertThat(books.readState()).isEqualTo(read);
    }

    @Test
    void dispute_is_not_missed_if_it_arrives_while_the_payment_is_being_registered() {
        for (int round = 0; round < 10; round++) {
            String id = UUID.randomUUID().toString();
            List<String> steps = List.of("register", "lost:a:30:2", "open:b:20:1");

            Concurrently.run(steps.stream()
                    .map(step -> Concurrently.call(() -> applyStep(id, step)))
                    .toList());

            assertThat(balance(id)).isEqualTo("70 disputed");
        }
    }

    /** Uses the application's transaction retries, because the two reports have no common row to lock and may deadlock. */
    @Test
    void concurrent_webhooks_about_one_dispute_do_not_lose_the_chargeback() {
        try (HikariDataSource two = Databases.pool(store.login(), "two", 2)) {
            Engine retrying = StoreFixture.engineOn(two);
            for (int round = 0; round < 10; round++) {
                String id = UUID.randomUUID().toString();
                applyStep(id, "register");
                var loss = new Dispute(
                        id, List.of(), Dispute.Status.LOST, new Money(30, "EUR"), Instant.ofEpochSecond(1_796_040_002));

                Concurrently.run(List.of(
                        Concurrently.call(() -> applyStep(retrying, id, "open:" + id + ":30:1")),
                        Concurrently.call(() -> (Object) retrying.evidenceInbox.store(SOURCE, loss))));

                assertThat(balance(id)).isEqualTo("70 free");
            }
        }
    }

    @Test
    void payment_stays_disputed_until_both_caller_and_provider_clear_it() {
        applyStep("pay", "register");
        applyStep("pay", "open:a:30:1");
        store.disputes.setDisputed(StoreFixture.SHOP, "pay", true);
        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);
        store.disputes.reportSeparateLoss(StoreFixture.SHOP, "pay", "other", 10L, false);
        assertThat(balance("pay")).isEqualTo("90 disputed");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", true);
        applyStep("pay", "won:a:30:2");
        assertThat(balance("pay")).isEqualTo("90 disputed");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);
        assertThat(balance("pay")).isEqualTo("90 free");
    }

    @Test
    void caller_cannot_undo_a_lost_dispute() {
        applyStep("pay", "register");
        applyStep("pay", "lost:a:30:2");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);

        assertThat(balance("pay")).isEqualTo("70 free");
    }

    @Test
    void queries_per_webhook_do_not_grow_with_number_of_disputes() {
        applyStep("pay", "register");
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Engine session = StoreFixture.engineOn(one);
            List<Long> counts = new ArrayList<>();
            for (int n = 0; n < 20; n++) {
                long before = countSelects(session);
                applyStep(session, "pay", "lost:d" + n + ":1:2");
                counts.add(countSelects(session) - before);
            }

            assertThat(counts.getLast()).isPositive().isEqualTo(counts.get(1));
        }
        assertThat(balance("pay")).isEqualTo("80 free");
    }

    /** Regression test: a claim used to load all of the payment's refunds, so a thousand refunds saturated every CPU. */
    @Test
    void chargeback_adds_no_queries_to_claiming_a_refund() {
        applyStep("pay", "register");
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Engine session = StoreFixture.engineOn(one);
            // This gives both measured claims another open refund on the same payment.
            countSelectsOfClaim(session, "first");
            long plain = countSelectsOfClaim(session, "before");
            applyStep("pay", "lost:a:1:2");

            assertThat(countSelectsOfClaim(session, "after")).isPositive().isEqualTo(plain);
        }
    }

    private long countSelectsOfClaim(Engine session, String key) {
        ValidRefundRequest request = StoreFixture.request(key, "pay", new Money(5, "EUR"));
        store.refundIntake.accept(request);

        long before = countSelects(session);
        assertThat(session.claims
                        .claim(request.key(), UUID.randomUUID(), UNLIMITED)
                        .result())
                .isEqualTo(ClaimResult.Status.CLAIMED);
        return countSelects(session) - before;
    }

    private static long countSelects(Engine session) {
        return session.transactions.read(
                sql -> sql.fetchSingle("SHOW SESSION STATUS LIKE 'Com_select'").get(1, Long.class));
    }

    private String balance(String id) {
        StoredPayment payment = store.payments.find(StoreFixture.SHOP, id).orElseThrow();
        return payment.refundableMinor() + (payment.disputed() ? " disputed" : " free");
    }

    private Object applyStep(String id, String step) {
        return applyStep(store.engine, id, step);
    }

    private Object applyStep(Engine engine, String id, String step) {
        Payment.ProviderRef at = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, id);
        if (step.equals("register")) {
            return store.paymentIntake.register(new Payment(StoreFixture.SHOP, id, at, new Money(100, "EUR")));
        }
        String[] parts = step.split(":", -1);
        return engine.evidenceInbox.store(
                SOURCE,
                new Dispute(
                        parts[1],
                        List.of(id),
                        Dispute.Status.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                        parts[2].equals("-") ? null : new Money(Long.parseLong(parts[2]), "EUR"),
                        Instant.ofEpochSecond(1_796_040_000 + Long.parseLong(parts[3]))));
    }
}
