package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Settlement lines that name the payment of an external refund wrongly or in part. */
@Tag("service")
@Tag("slow")
class ExternalRefundSettlementTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private boolean silent;

    private final DashboardProvider provider = new DashboardProvider("lines-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderResult find(String id) {
            return silent ? silence() : super.find(id);
        }
    };
    private final OnePayment books = new OnePayment(store, provider);

    @Test
    void provider_lookup_corrects_wrong_payment_and_amount_in_settlement_file() {
        books.register();
        store.paymentIntake.register(new Payment(
                SHOP, "wrong", new Payment.ProviderRef(LEDGER, provider.name, "wrong"), new Money(900, "EUR")));
        books.importLine(new ReportedRefund(
                provider.make(null, 3_000).id, List.of("wrong"), new Money(30, "EUR"), Status.SUCCEEDED));

        books.lookUp();

        assertThat(store.payments.find(SHOP, "wrong").orElseThrow().externalMinor())
                .isZero();
        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void settlement_file_cannot_reassign_a_refund_to_a_different_payment() {
        String id = provider.make(null, 3_000).id;
        books.register().importLine(line(id, "unknown", "charge-unknown"));
        store.paymentIntake.register(new Payment(
                SHOP, "second", new Payment.ProviderRef(LEDGER, provider.name, "second"), new Money(9_000, "EUR")));

        books.importLine(line(id, provider.name));
        assertThat(books.entries()).containsExactly("reported 3000");
        books.importLine(line(id, "second"));

        assertThat(store.payments.find(SHOP, "second").orElseThrow().externalMinor())
                .isZero();
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void provider_is_asked_which_payment_a_refund_in_the_settlement_file_belongs_to() {
        books.register().importLine(line(provider.make(null, 3_000).id, "charge-" + provider.name));
        silent = true;
        books.lookUp();
        silent = false;

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void our_failed_refund_in_settlement_file_is_not_mistaken_for_dashboard_refund() {
        long job = books.register().accept(3_000);
        DashboardProvider.Refund ours = provider.make(store.rows.job(job).getProviderKey(), 3_000);
        ours.status = Status.FAILED;
        books.turn(job);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(store.rows.job(job).getProviderRefundId()).isNull();

        books.tell(provider.event("late", ours, Status.SUCCEEDED, DashboardProvider.Form.WITHOUT_KEY));
        books.importLine(line(ours.id, provider.name));

        assertThat(books.balance().externalMinor()).isZero();
        assertThat(store.rows.outflow(ours.id).getJobId()).isEqualTo(job);
    }

    private static ReportedRefund line(String id, String... paymentIds) {
        return new ReportedRefund(id, List.of(paymentIds), new Money(3_000, "EUR"), Status.SUCCEEDED);
    }
}
