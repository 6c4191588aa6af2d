package dev.refundfence.app.settlement;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Stripe's report, which has no column for our key, sets off on a running stack. */
@EndToEndTest
@Tag("slow")
class DailyReconciliationIT {

    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "review-shop";

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, CALLER);

    @AutoClose
    @SuppressWarnings("UnusedVariable") // Lets commands find the stack until JUnit closes it.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, SharedStack.STACK.addresses());

    @TempDir
    Path folder;

    @Test
    void refund_with_unknown_outcome_succeeds_once_a_settlement_file_shows_it_was_paid() throws IOException {
        capture("unheard");
        STRIPE.injectFaults("pi_unheard", FakeProvider.Fault.RESPONSE_IS_LOST);
        STRIPE.emptyNextRefundLists("pi_unheard", 1);
        STRIPE.onceBeforeNextResponse(
                "pi_unheard",
                () -> STRIPE.onceBeforeNextResponse("pi_unheard", () -> SHOP.backdateSends("unheard", "1 DAY")));
        SHOP.refunds().request(new NewRefund("unheard", "pay-unheard", new Money(1500, "EUR")));
        SHOP.awaitState("unheard", "manual_review");
        Path report = report("unheard", "refund", "-15.00");

        refunds("settlement", "stripe", report);

        SHOP.awaitState("unheard", "succeeded");
        assertThat(SHOP.attempts("unheard"))
                .containsOnlyOnce("send unknown")
                .filteredOn(call -> call != null && call.startsWith("send"))
                .hasSize(1);
        assertThat(STRIPE.paidOrPendingAmounts("pi_unheard")).containsExactly(1500L);
        assertThat(refunds("settlement", "stripe", report))
                .containsPattern("15.00 EUR \\(1\\)")
                .endsWith("exit 0");
        // The date leaves out other tests' refunds, which are in no file.
        assertThat(refunds("settlement", "stripe", report, "--since", "2999-01-01"))
                .endsWith("No open differences.\nexit 0");
        assertThat(SHOP.differences()).isEmpty();
    }

    @Test
    void dashboard_refund_is_recorded_and_then_matches_settlement_file() throws IOException {
        capture("inreport");
        STRIPE.refundInDashboard("pi_inreport", 700);
        Path report = report("inreport", "refund", "-7.00");

        SHOP.awaitZero(
                "open differences",
                () -> refunds("settlement", "stripe", report).endsWith("exit 0") ? 0 : 1);

        assertThat(new OperatorProbe(SharedStack.STACK)
                        .get("/orphans?limit=500")
                        .raw()
                        .body())
                .doesNotContain("\"" + id("inreport") + "\"");
        assertThat(SHOP.differences()).isEmpty();
    }

    private static void capture(String name) {
        STRIPE.capture("pi_" + name, 3000, "eur");
        SHOP.register(
                "pay-" + name,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + name),
                new Money(3000, "EUR"));
    }

    private Path report(String name, String category, String gross) throws IOException {
        return Files.writeString(
                folder.resolve(category + ".csv"),
                "balance_transaction_id,currency,gross,reporting_category,source_id,charge_id,payment_intent_id\n"
                        + String.join(
                                ",",
                                "txn_" + name + category,
                                "eur",
                                gross,
                                category,
                                id(name),
                                "ch_" + name,
                                "pi_" + name));
    }

    private static String id(String name) {
        return STRIPE.latestRefundEventJson("evt", "refund.updated", "pi_" + name)
                .replaceFirst("(?s).*?\"(re_\\w+)\".*", "$1");
    }
}
