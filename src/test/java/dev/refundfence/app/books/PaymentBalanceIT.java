package dev.refundfence.app.books;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts toward a payment's balance. Each scenario compares our records with what Stripe has paid. */
@EndToEndTest
@Tag("slow")
class PaymentBalanceIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "between";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    @AutoClose
    @SuppressWarnings("UnusedVariable") // While it is open, commands find the stack.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, STACK.addresses());

    @TempDir
    Path folder;

    @AfterAll
    static void our_books_never_contradict_themselves() {
        assertThat(SHOP.differences()).isEmpty();
    }

    /** One operator may refund and decide up to 50.00 CHF alone. */
    @Test
    void operator_cannot_bypass_approval_with_a_forged_settlement_file() throws IOException {
        PaymentScene payment = captured("alone", 10_000, "CHF");
        payment.operatorAsks(6_000);

        payment.uploadFalseLine(folder, 6_000);
        Response booking = payment.propose("confirm_succeeded", ",\"provider_refund_id\":\"re_false_alone\"");

        assertThat(booking.brief()).isEqualTo("409 not_applicable");
        payment.reject();
        assertThat(SHOP.events("alone")).doesNotContain("refund.succeeded");
        ends(payment, "booking rejected", "Stripe moved [], refunded 0, outside 0, refundable 10000");
    }

    @Test
    void chargeback_known_only_from_a_settlement_file_reduces_the_refundable_balance() throws IOException {
        // Until the fake knows the payment, its reads answer nothing.
        PaymentScene payment = registered(scene("reported", 4_700, "EUR"));
        Path report = Files.writeString(folder.resolve("report.csv"), """
                balance_transaction_id,currency,gross,reporting_category,source_id,charge_id,payment_intent_id
                txn_reported,eur,-47.00,dispute,dp_pi_reported,ch_reported,pi_reported
                """);

        assertThat(refunds("settlement", "stripe", report)).contains("[chargeback]: 1, of which 1 open", "exit 1");
        Response meanwhile = payment.ask("reported", 1_000);
        assertThat(meanwhile.brief()).isEqualTo("422 balance_reserved");
        STRIPE.dispute(payment.id(), "lost");
        captureAtStripe(payment);
        payment.awaitRest();

        assertThat(refunds("settlement", "stripe", report)).endsWith("exit 0");
        // The date leaves out other tests' refunds, which are in no file.
        assertThat(refunds("settlement", "stripe", report, "--since", "2999-01-01"))
                .endsWith("No open differences.\nexit 0");
        ends(payment, "refund " + meanwhile.brief(), "Stripe moved [], refunded 0, outside 4700, refundable 0");
    }

    @Test
    void pending_refund_shows_what_it_is_waiting_for() {
        PaymentScene payment = captured("konbini", 6_400, "JPY");
        STRIPE.setInitialStatus(payment.id(), "requires_action");
        String waits = "waits for the customer's bank details until 2027-01-15T08:00:00Z";

        payment.ask("konbini", 6_400);

        SHOP.await(
                "the reason",
                "konbini",
                () -> payment.client()
                        .get("/v1/refunds/konbini")
                        .body()
                        .toString()
                        .contains(waits));
        STRIPE.setStatusOfAllRefunds(payment.id(), "succeeded");
        SHOP.awaitState("konbini", "succeeded");
        ends(payment, waits, "Stripe moved [6400], refunded 6400, outside 0, refundable 0");
    }

    private static PaymentScene scene(String name, long minor, String currency) {
        return new PaymentScene(SHOP, name, new Money(minor, currency));
    }

    private static PaymentScene captured(String name, long minor, String currency) {
        return captured(scene(name, minor, currency));
    }

    private static PaymentScene captured(PaymentScene payment) {
        captureAtStripe(payment);
        return registered(payment);
    }

    private static void captureAtStripe(PaymentScene payment) {
        Money money = payment.captured();
        STRIPE.capture(payment.id(), money.minor(), money.currency().toLowerCase(Locale.ROOT));
    }

    private static PaymentScene registered(PaymentScene payment) {
        assertThat(payment.register(StripeAccount.NAME).status()).isEqualTo(201);
        return payment;
    }

    private static void ends(PaymentScene payment, String story, String expected) {
        String money = payment.money();
        System.out.println(payment.name() + ": " + story + "; " + money);
        assertThat(money).isEqualTo(expected);
    }
}
