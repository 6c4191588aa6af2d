package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStart;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.demo.ShopFiles.PaidOrder;
import dev.refundfence.provider.stripe.StandInStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundOrder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo's refunds and all its faults, with the Stripe stand-in in place of the ledger. */
@Tag("service")
@Tag("long")
@Tag("stripe")
class StripeDemoIT {

    private static final int REFUNDS = 60;
    private static final Path EXAMPLES = Path.of(System.getProperty("refunds.home"), "examples");

    @TempDir
    private Path folder;

    @Test
    void the_books_agree_with_stripe_although_everything_goes_wrong() throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Progress progress = Progress.to(System.out);
        boolean clean;
        try (StandInStripe stripe = new StandInStripe();
                Stack stack = Stack.start(
                        progress,
                        StripeAccount.at(stripe, Demo.plan(folder))
                                // What is hidden from the first look-up is looked for once more, and not sent again.
                                .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_NOT_FOUND_TIMES", "2"),
                        DatabaseStart::migrate);
                StripeShop shop =
                        new StripeShop(stripe, event -> StripeAccount.sendWebhook(stack.applicationUrl(), event))) {
            PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
            clean = new Demonstration(stack, shop, true, out)
                    .run(orders(stack.client().scope()), payments());
        }

        String text = said.toString(StandardCharsets.UTF_8);
        System.out.println(text);
        // The last lines say what differs.
        assertThat(clean).as(text.substring(text.lastIndexOf("open:"))).isTrue();
        assertThat(text)
                .contains("differences: 0   duplicates: 0")
                .containsPattern("[1-9]\\d* +replies cut after the money moved")
                .containsPattern("[1-9]\\d* +answers that came too late")
                .containsPattern("[1-9]\\d* +\"502\" for what was carried out")
                .containsPattern("1 +reply cut, and hidden from look-ups")
                .containsPattern("1 +answer with a wrong amount")
                .containsPattern("1 +refund whose money came back")
                .containsPattern("1 +reply cut, and the money back at once");
    }

    // All in euro; StripeAmountsTest covers other currencies.
    private static List<RefundOrder> orders(String scope) {
        return ShopFiles.refunds(EXAMPLES.resolve("refunds.csv"), scope).stream()
                .limit(REFUNDS)
                .map(order ->
                        RefundOrder.of(scope, order.operationKey(), order.paymentId(), order.amountMinor(), "EUR"))
                .toList();
    }

    private static List<PaidOrder> payments() {
        return ShopFiles.payments(EXAMPLES.resolve("payments.csv")).stream()
                .map(paid -> new PaidOrder(
                        paid.paymentId(),
                        "stripe",
                        "pi_" + paid.paymentId().replace("-", ""),
                        paid.capturedMinor(),
                        "EUR"))
                .toList();
    }
}
