package dev.refundfence.engine.books;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.provider.Dispute;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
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

/** A step is {@code status:dispute:amount:time}, about a payment of 100 minor units. */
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
        "won:a:30:2 lost:a:30:3,                         70 free",
        "won:a:30:2 lost:a:30:2,                         70 free",
        "lost:a:-:2,                                     0 free",
        "lost:a:9223372036854775807:2 lost:b:120:2,      0 free"
    })
    void reports_and_the_registration_come_to_the_same_in_any_order(String reports, String expected) {
        Random random = new Random(reports.hashCode());
        for (int round = 0; round < 6; round++) {
            List<String> steps = new ArrayList<>(List.of(("register " + reports).split(" ", -1)));
            Collections.shuffle(steps, random);
            String id = UUID.randomUUID().toString();

            steps.forEach(step -> take(id, step));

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
    void two_amounts_of_one_loss_from_before_the_registration_need_a_read(String steps, PaymentBooks.ReadState read) {
        String id = UUID.randomUUID().toString();

        Stream.of(steps.split(" ")).forEach(step -> take(id, step));

        PaymentBooks books = store.transactions.read(sql ->
                LockedPayment.lockExisting(sql, StoreFixture.SHOP.value(), id).books());
        assertThat(books.readState()).isEqualTo(read);
    }

    @Test
    void report_that_meets_the_registration_is_not_missed() {
        for (int round = 0; round < 10; round++) {
            String id = UUID.randomUUID().toString();
            List<String> steps = List.of("register", "lost:a:30:2", "open:b:20:1");

            Together.run(steps.stream()
                    .map(step -> Together.call(() -> take(id, step)))
                    .toList());

            assertThat(balance(id)).isEqualTo("70 disputed");
        }
    }

    /** With the application's retries, because the two reports have no common row to lock and may deadlock. */
    @Test
    void report_without_a_payment_that_meets_the_first_report_is_not_missed() {
        try (HikariDataSource two = Databases.pool(store.login(), "two", 2)) {
            Transactions retrying = new Transactions(two);
            for (int round = 0; round < 10; round++) {
                String id = UUID.randomUUID().toString();
                take(id, "register");
                var loss = new Dispute(
                        id, List.of(), Dispute.Status.LOST, new Money(30, "EUR"), Instant.ofEpochSecond(1_796_040_002));

                Together.run(List.of(
                        Together.call(() -> take(retrying, id, "open:" + id + ":30:1")),
                        Together.call(() -> (Object) new EvidenceInbox(retrying).store(SOURCE, loss))));

                assertThat(balance(id)).isEqualTo("70 free");
            }
        }
    }

    @Test
    void the_callers_mark_and_the_providers_dispute_each_end_only_by_their_own_word() {
        take("pay", "register");
        take("pay", "open:a:30:1");
        store.disputes.setDisputed(StoreFixture.SHOP, "pay", true);
        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);
        store.disputes.reportLoss(StoreFixture.SHOP, "pay", "other", 10L, false);
        assertThat(balance("pay")).isEqualTo("90 disputed");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", true);
        take("pay", "won:a:30:2");
        assertThat(balance("pay")).isEqualTo("90 disputed");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);
        assertThat(balance("pay")).isEqualTo("90 free");
    }

    @Test
    void caller_cannot_undo_a_lost_dispute() {
        take("pay", "register");
        take("pay", "lost:a:30:2");

        store.disputes.setDisputed(StoreFixture.SHOP, "pay", false);

        assertThat(balance("pay")).isEqualTo("70 free");
    }

    @Test
    void report_takes_no_more_statements_after_many_lost_disputes() {
        take("pay", "register");
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Transactions session = new Transactions(one);
            List<Long> counts = new ArrayList<>();
            for (int n = 0; n < 20; n++) {
                long before = selects(session);
                take(session, "pay", "lost:d" + n + ":1:2");
                counts.add(selects(session) - before);
            }

            assertThat(counts.getLast()).isPositive().isEqualTo(counts.get(1));
        }
        assertThat(balance("pay")).isEqualTo("80 free");
    }

    /** It once read all of the payment's refunds, so that a thousand of them took every processor. */
    @Test
    void claim_takes_no_more_statements_after_a_lost_dispute() {
        take("pay", "register");
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Transactions session = new Transactions(one);
            // Both measured claims then have another open refund beside them.
            selectsOfAClaim(session, "first");
            long plain = selectsOfAClaim(session, "before");
            take("pay", "lost:a:1:2");

            assertThat(selectsOfAClaim(session, "after")).isPositive().isEqualTo(plain);
        }
    }

    private long selectsOfAClaim(Transactions session, String key) {
        ValidRefundRequest request = StoreFixture.request(key, "pay", new Money(5, "EUR"));
        store.acceptances.accept(request);
        var claims =
                new Claims(session, new Claims.Holder("worker-1", any -> Duration.ofMinutes(1)), StoreFixture::account);
        long before = selects(session);
        assertThat(claims.claim(request.key(), UUID.randomUUID(), null).result())
                .isEqualTo(ClaimResult.Result.CLAIMED);
        return selects(session) - before;
    }

    private static long selects(Transactions session) {
        return session.read(
                sql -> sql.fetchSingle("SHOW SESSION STATUS LIKE 'Com_select'").get(1, Long.class));
    }

    private String balance(String id) {
        StoredPayment payment = store.payments.find(StoreFixture.SHOP, id).orElseThrow();
        return payment.refundableMinor() + (payment.disputed() ? " disputed" : " free");
    }

    private Object take(String id, String step) {
        return take(store.transactions, id, step);
    }

    private Object take(Transactions transactions, String id, String step) {
        Payment.ProviderRef at = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, id);
        if (step.equals("register")) {
            return store.paymentIntake.register(new Payment(StoreFixture.SHOP, id, at, new Money(100, "EUR")));
        }
        String[] parts = step.split(":", -1);
        return new EvidenceInbox(transactions)
                .store(
                        SOURCE,
                        new Dispute(
                                parts[1],
                                List.of(id),
                                Dispute.Status.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                                parts[2].equals("-") ? null : new Money(Long.parseLong(parts[2]), "EUR"),
                                Instant.ofEpochSecond(1_796_040_000 + Long.parseLong(parts[3]))));
    }
}
