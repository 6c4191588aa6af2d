package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakePayPal;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refund does not depend on what a provider gives only for some payments, such as PayPal's order. */
@EndToEndTest
@Tag("slow")
class OptionalProviderDataIT {

    private static final String CALLER = "others";
    private static final AtomicLong PAYMENTS = new AtomicLong(72_000);
    private static final FakePayPal PAYPAL = (FakePayPal) SharedStack.OTHERS.get("paypal");
    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, CALLER);

    @Test
    void possible_duplicate_refund_of_a_paypal_subscription_needs_review() {
        String sale = subscription();
        SHOP.awaitState(ask(sale, 1_000), "succeeded");
        PAYPAL.refundInDashboard(sale, 3_000);
        assertThat(deliver(PAYPAL.events().getLast())).isEqualTo(204);

        String same = ask(sale, 3_000);

        SHOP.awaitState(same, "manual_review");
        assertThat(SHOP.stateAndReason(same)).endsWith("possible_duplicate");
        assertThat(externalOutflows(sale)).containsExactly("refund confirmed 3000");
        assertThat(PAYPAL.paidOrPendingAmounts(sale)).containsExactly(1_000L, 3_000L);
    }

    @Test
    void refund_made_in_the_paypal_dashboard_is_confirmed_only_when_its_webhook_arrives() {
        String sale = subscription();
        SHOP.awaitState(ask(sale, 1_000), "succeeded");
        PAYPAL.refundInDashboard(sale, 2_000);
        String lateEvent = PAYPAL.events().getLast();

        String second = ask(sale, 3_000);
        SHOP.awaitState(second, "succeeded");
        SHOP.await("a read of the payment", second, () -> isReadAfterItsHint(sale));

        assertThat(externalOutflows(sale)).containsExactly("unexplained reported 2000");
        assertThat(paymentAtTheOperatorApi(sale)).contains("report_unconfirmed");

        assertThat(deliver(lateEvent)).isEqualTo(204);
        SHOP.await("the explanation", second, () -> externalOutflows(sale).equals(List.of("refund confirmed 2000")));
        assertThat(paymentAtTheOperatorApi(sale)).doesNotContain("report_unconfirmed");
    }

    /** A payment of 90.00 EUR without an order, registered under PayPal's id. */
    private static String subscription() {
        String sale = PAYPAL.paymentId(PAYMENTS.incrementAndGet());
        PAYPAL.captureSubscriptionPayment(sale, 9_000, "EUR");
        SHOP.register(
                sale,
                new Payment.ProviderRef("paypal", PAYPAL.settings().get("account"), sale),
                new Money(9_000, "EUR"));
        return sale;
    }

    /** Returns the refund's operation key. */
    private static String ask(String sale, long minor) {
        String key = sale + "-" + minor;
        SHOP.refunds().request(new NewRefund(key, sale, new Money(minor, "EUR")));
        return key;
    }

    private static int deliver(String event) {
        return SharedStack.post("paypal", PAYPAL.signedWebhook(event));
    }

    private static String paymentAtTheOperatorApi(String sale) {
        return OPERATORS.get("/payments/" + CALLER + "/" + sale).body().toString();
    }

    /** The outflows that count and pay no refund of ours. */
    private static List<String> externalOutflows(String sale) {
        return SHOP.updates
                .sql("SELECT CONCAT_WS(' ', kind, state, amount_minor) FROM outflows"
                        + " WHERE caller = ? AND payment_id = ? AND job_id IS NULL AND state <> 'reversed'")
                .params(CALLER, sale)
                .query(String.class)
                .list();
    }

    private static boolean isReadAfterItsHint(String sale) {
        return SHOP.updates
                        .sql(
                                "SELECT COUNT(*) FROM outflows WHERE caller = ? AND payment_id = ? AND kind = 'unexplained'"
                                        + " AND (attempt > 3 OR state = 'reversed')")
                        .params(CALLER, sale)
                        .query(Long.class)
                        .single()
                > 0;
    }
}
