package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.IntakeResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider that can only list refunds, such as the ledger. Its payment is of 100.00 EUR. */
@Tag("service")
@Tag("slow")
class ListOnlyProviderTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final StoreFixture store = StoreFixture.shared();
    private List<LookupWay> ways = List.of(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT);
    private int reads;

    private final DashboardProvider provider = new DashboardProvider("unread-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderContract contract() {
            return CONTRACT.with(new LookupPromise(ways, Duration.ZERO, 1, Duration.ZERO, 1));
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            reads++;
            return super.readPayment(query);
        }
    };
    private final OnePayment books = new OnePayment(store, provider).register();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void existing_refunds_are_fetched_before_each_new_refund_is_sent() {
        assertThat(List.of(turn(books.accept(3_000)), turn(books.accept(3_000))))
                .containsOnly("succeeded");
        assertThat(reads).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, manual_review",
        "false, true, manual_review",
        "true, false, succeeded",
        "false, false, succeeded"
    })
    void settlement_file_blocks_a_refund_only_if_the_provider_confirms_the_duplicate(
            boolean lists, boolean real, String end) {
        ways = lists ? ways : List.of(LookupWay.PROVIDER_ID);
        String id = real ? provider.make(null, 3_000).id : "re-false-" + provider.name;
        books.importLine(new ReportedRefund(id, List.of(), new Money(3_000, "EUR"), Status.SUCCEEDED));

        assertThat(stateAfterLookups(books.accept(3_000))).isEqualTo(end);
    }

    @Test
    void retried_refund_needs_review_if_settlement_file_shows_similar_refund() {
        ways = List.of(LookupWay.PROVIDER_ID);
        books.accept(10_001);
        books.importLine(new ReportedRefund(
                provider.make(null, 2_500).id, List.of(), new Money(2_500, "EUR"), Status.SUCCEEDED));

        assertThat(stateAfterLookups(books.accept(3_000))).isEqualTo("manual_review");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void duplicate_is_detected_even_if_the_dashboard_refund_has_one_of_our_idempotency_keys(boolean ofThisPayment) {
        String payment = ofThisPayment ? provider.name : "other-" + provider.name;
        store.paymentIntake.register(new Payment(
                StoreFixture.SHOP,
                payment,
                new Payment.ProviderRef(StoreFixture.LEDGER, provider.name, payment),
                new Money(OnePayment.CAPTURED, "EUR")));
        books.accept(10_001);
        var unsent = (IntakeResult.Accepted) store.refundIntake.accept(StoreFixture.request(payment, 3_000));
        provider.make(unsent.providerKey(), 3_000);

        turn(books.accept(3_000));

        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void failed_dashboard_refund_does_not_hide_a_second_one_that_succeeded() {
        var failed = provider.make(null, 3_000);
        failed.status = Status.FAILED;
        books.tell(provider.event(failed, DashboardProvider.Form.FULL));
        provider.make(null, 3_000);

        assertThat(stateAfterLookups(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void refund_is_not_sent_if_old_settlement_file_shows_equal_refund() {
        books.importLine(new ReportedRefund(
                provider.make(null, 3_000).id, List.of(), new Money(3_000, "EUR"), Status.SUCCEEDED));
        store.rows.execute("UPDATE outflows SET overdue = TRUE WHERE provider_account = '" + provider.name + "'");

        turn(books.accept(3_000));

        assertThat(provider.refunds).hasSize(1);
    }

    private String stateAfterLookups(long job) {
        turn(job);
        books.lookUp();
        return turn(job);
    }

    private String turn(long job) {
        books.turn(job);
        return store.rows.job(job).getState().word();
    }
}
