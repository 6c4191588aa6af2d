package dev.refundfence.app.batch;

import static dev.refundfence.app.support.Purchase.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Exports of shops and providers are uploaded as they are. What was paid is read at the provider. */
@EndToEndTest
@Tag("slow")
class ExportKindsIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;

    @AutoClose
    private final Shop shop = Shop.at(STACK, SHOP.caller());

    @Test
    void shopify_order_spanning_several_rows_is_refunded_once() {
        Map.of("45001", 9_000L, "45002", 4_500L, "45003", 4_500L).forEach((order, minor) -> {
            STRIPE.capture("pi_order_" + order, minor, "eur");
            shop.register(
                    order,
                    new Payment.ProviderRef("stripe", STRIPE.settings().get("account"), "pi_order_" + order),
                    new Money(minor, "EUR"));
        });

        ShopBatch batch =
                ShopBatch.upload("occasion=recall&payment_id_column=Name&amount=all&customer_column=Email", """
                Name,Email,Financial Status,Currency,Total,Lineitem name,Billing Name
                #45001,ann@example.com,paid,EUR,90.00,Mug,Ann Lee
                #45001,ann@example.com,,,,Plate,
                #45002,bob@example.com,paid,EUR,45.00,Mug,Bob Wu
                #45003,eve@example.com,refunded,EUR,45.00,Mug,Eve Ng
                """);
        assertThat(verdicts(batch)).containsExactly("ready", "left_out", "ready", "left_out");
        batch.start();
        batch.awaitEnd();

        assertThat(STRIPE.paidOrPendingAmounts("pi_order_45001")).containsExactly(9_000L);
        assertThat(STRIPE.paidOrPendingAmounts("pi_order_45002")).containsExactly(4_500L);
        assertThat(STRIPE.paidOrPendingAmounts("pi_order_45003")).isEmpty();
        assertThat(shop.updates
                        .sql("SELECT order_number FROM batch_lines WHERE batch_id = ? AND customer = 'bob@example.com'")
                        .param(batch.id())
                        .query(String.class)
                        .list())
                .containsExactly("#45002");
    }

    @Test
    void batch_from_an_adyen_export_skips_payments_that_should_not_be_refunded() {
        FakeProvider adyen = SharedStack.OTHERS.get("adyen");
        List<String> ids = IntStream.range(0, 4)
                .mapToObj(i -> adyen.paymentId(4_900_001 + i))
                .toList();
        ids.forEach(id -> adyen.capture(id, 4_500, "EUR"));
        adyen.refundByOtherSystem(ids.get(1), 2_000, Instant.now().minusSeconds(3_600), false);

        ShopBatch batch = ShopBatch.upload(
                "occasion=late-start&provider=adyen&provider_payment_id_column=Psp+Reference&amount=20.00&currency=EUR"
                        + "&captured_column=Main+Amount",
                """
                Psp Reference,Record Type,Main Currency,Main Amount
                %2$s,Refunded,EUR,20.00
                %3$s,Received,EUR,45.00
                %1$s,Authorised,EUR,45.00
                %1$s,Settled,EUR,45.00
                %2$s,Settled,EUR,45.00
                %3$s,Refused,EUR,45.00
                %4$s,Cancelled,EUR,45.00
                %4$s,Authorised,EUR,45.00
                """.formatted(ids.toArray()));
        assertThat(verdicts(batch)).containsExactly("ready", "refunded_in_file", "left_out", "left_out");
        batch.start();
        shop.awaitZero(
                "unsent refunds",
                () -> 1 - adyen.paidOrPendingAmounts(ids.getFirst()).size());
        SharedStack.deliver("adyen", adyen.events().getLast());
        batch.awaitEnd();

        assertThat(ids.stream().map(adyen::paidOrPendingAmounts))
                .containsExactly(List.of(2_000L), List.of(2_000L), List.of(), List.of());
    }

    @Test
    void batch_from_paypal_export_refunds_only_sale_transactions() {
        FakeProvider paypal = SharedStack.OTHERS.get("paypal");
        List<String> ids = IntStream.range(0, 4)
                .mapToObj(i -> paypal.paymentId(5_500_001 + i))
                .toList();
        paypal.capture(ids.getFirst(), 6_000, "USD");

        ShopBatch batch = ShopBatch.upload(
                "occasion=closing&provider=paypal&provider_payment_id_column=Transaction+ID&amount=all",
                """
                Type,Status,Currency,Gross,Transaction ID,Balance Impact
                Invoice Sent,Paid,USD,60.00,INV2-AAAA-BBBB-CCCC-DDDD,Memo
                Express Checkout Payment,Completed,USD,60.00,%s,Credit
                Payment Hold,Completed,USD,-60.00,%s,Debit
                Payment Release,Completed,USD,60.00,%s,Credit
                General Withdrawal,Completed,USD,-25.00,%s,Debit
                """.formatted(ids.toArray()));
        assertThat(verdicts(batch)).containsExactly("left_out", "ready", "left_out", "left_out", "left_out");
        batch.start();
        batch.awaitEnd();

        assertThat(paypal.paidOrPendingAmounts(ids.getFirst())).containsExactly(6_000L);
    }

    @Test
    void refunding_more_than_the_uploaded_file_shows_needs_confirmation() throws IOException, InterruptedException {
        STRIPE.capture("pi_with_hotel", 24_500, "eur");
        ShopBatch export = ShopBatch.upload(
                "occasion=no-show&provider=stripe&provider_payment_id_column=Payment&amount=all",
                "Payment,Amount,Currency\npi_with_hotel,45.00,EUR\n");
        export.start();
        export.awaitEnd();
        assertThat(STRIPE.paidOrPendingAmounts("pi_with_hotel")).isEmpty();

        ShopBatch again = ShopBatch.upload("name=result.csv", downloadResult(export));
        assertThat(verdicts(again)).containsExactly("more_than_shown");
        again.start("more_than_shown");
        again.awaitEnd();

        assertThat(STRIPE.paidOrPendingAmounts("pi_with_hotel")).containsExactly(24_500L);
    }

    /** For each line its warnings, or else its verdict and code. */
    private static List<String> verdicts(ShopBatch batch) {
        return SHOP.get("/v1/batches/" + batch.id() + "/lines")
                .body()
                .path("items")
                .valueStream()
                .map(line -> line.path("warnings").isEmpty()
                        ? (line.path("verdict").asString() + " "
                                        + line.path("code").asString(""))
                                .strip()
                        : String.join(
                                " ",
                                line.path("warnings")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList()))
                .toList();
    }

    private static String downloadResult(ShopBatch batch) {
        return Http.exchange(SHOP.signed("GET", "/v1/batches/" + batch.id() + "/result", null, ""))
                .body();
    }
}
