package dev.refundfence.app.books;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scenarios in which a customer could be paid twice, or money could be lost from our records, although no key is paid twice. Each checks
 * the provider's count. {@link PaymentReadIT} has those of payments that were registered wrongly.
 */
@EndToEndTest
@Tag("slow")
class PaymentBalanceIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);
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

    @Test
    void new_refund_is_rejected_while_manual_payout_awaits_approval() {
        PaymentScene payment = captured("transferred", 10_000, "EUR");
        payment.refund(10_000, "succeeded");
        payment.comesBack();
        payment.backdateCalls("2 HOUR");

        Response transfer = payment.propose("paid_another_way", "");
        Response meanwhile = payment.ask("transferred-2", 10_000);
        OPERATORS.approve(transfer, "close 100.00 EUR");

        assertThat(meanwhile.brief()).isEqualTo("422 balance_reserved");
        assertThat(payment.ask("transferred-2", 10_000).brief()).isEqualTo("422 exceeds_refundable");
        ends(payment, "new key " + meanwhile.brief(), "Stripe moved [], refunded 0, outside 10000, refundable 0");
    }

    @Test
    void operator_cannot_mark_pending_refund_as_unpaid() {
        PaymentScene payment = captured("slowbank", 10_000, "EUR");
        STRIPE.setInitialStatus(payment.id(), "pending");
        payment.ask("slowbank", 3_000);
        SHOP.awaitAttempt("slowbank", "send pending");
        SHOP.backdateFirstSend("slowbank", "61 DAY");
        payment.awaitRest();
        assertThat(SHOP.stateAndReason("slowbank")).isEqualTo("manual_review pending_too_long");

        assertThat(payment.propose("confirm_nothing_moved", "").brief()).isEqualTo("409 payout_recorded");
        STRIPE.setStatusOfAllRefunds(payment.id(), "succeeded");

        SHOP.awaitState("slowbank", "succeeded");
        ends(payment, "'nothing moved' rejected", "Stripe moved [3000], refunded 3000, outside 0, refundable 7000");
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

    /** This shop's daily limit is the payment's amount. */
    @Test
    void rejecting_a_refund_request_makes_its_amount_refundable_again() {
        try (Shop limited = Shop.at(STACK, "limited")) {
            PaymentScene payment = captured(new PaymentScene(limited, "withdrawn", new Money(10_000, "EUR")));
            payment.operatorAsks(10_000);
            Response meanwhile = payment.ask("of-the-shop", 10_000);
            assertThat(meanwhile.brief()).isEqualTo("422 balance_reserved");

            payment.reject();

            assertThat(payment.ask("of-the-shop", 10_000).status()).isEqualTo(201);
            limited.awaitState("of-the-shop", "succeeded");
            ends(
                    payment,
                    meanwhile.brief() + ", then accepted",
                    "Stripe moved [10000], refunded 10000, outside 0, refundable 0");
        }
    }

    @Test
    void manual_payout_is_rejected_if_the_payment_is_disputed() {
        PaymentScene payment = captured("contested_refund", 8_400, "EUR");
        payment.refund(8_400, "succeeded");
        payment.dispute("created", "needs_response");
        payment.comesBack();
        payment.backdateCalls("2 HOUR");

        assertThat(payment.propose("paid_another_way", "").brief()).isEqualTo("409 payment_disputed");
        payment.dispute("closed", "lost");
        // The event is dated before the last read, so another read must confirm it.
        payment.awaitRest();
        assertThat(payment.propose("paid_another_way", "").brief()).isEqualTo("409 may_be_paid");

        ends(payment, "transfer rejected", "Stripe moved [], refunded 0, outside 8400, refundable 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"charge_already_refunded", "charge_disputed"})
    void manual_payout_is_rejected_if_stripe_says_the_customer_already_has_the_money(String code) {
        PaymentScene payment = captured(code, 5_600, "EUR");
        boolean disputed = code.equals("charge_disputed");
        STRIPE.rejectNext(payment.id(), "\"code\":\"" + code + "\"");
        // After the read, so that only the rejection tells of it.
        STRIPE.duringNextPaymentRead(
                payment.id(),
                disputed
                        ? () -> STRIPE.dispute(payment.id(), "lost")
                        : () -> STRIPE.refundInDashboard(payment.id(), 5_600));

        payment.refund(5_600, disputed ? "paid_another_way" : "failed");
        payment.awaitRest();
        payment.backdateCalls("2 HOUR");

        assertThat(payment.propose("paid_another_way", "").brief())
                .isEqualTo(disputed ? "409 not_applicable" : "409 may_be_paid");
        ends(
                payment,
                "transfer rejected",
                "Stripe moved " + (disputed ? "[]" : "[5600]") + ", refunded 0, outside 5600, refundable 0");
    }

    @Test
    void uncaptured_part_of_a_payment_is_not_counted_as_a_refund() {
        PaymentScene payment = registered(scene("partial", 9_000, "EUR"));
        STRIPE.capturePartWithRestAsRefund(payment.id(), 9_000, 16_000, "eur");

        payment.tell("refund.created");
        payment.awaitRest();
        payment.refund(1_000, "succeeded");

        ends(payment, "refunded", "Stripe moved [1000], refunded 1000, outside 0, refundable 8000");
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
    void refund_needs_approval_if_its_currency_has_no_configured_threshold() {
        PaymentScene payment = captured("kronor", 9_000_000, "SEK");

        assertThat(payment.ask("kronor", 9_000_000).text("pending_reason")).startsWith("held:");

        payment.reject();
        ends(payment, "held, then rejected", "Stripe moved [], refunded 0, outside 0, refundable 9000000");
    }

    @Test
    void cannot_register_a_payment_for_an_unknown_provider_account() {
        Response registration = scene("otheraccount", 5_000, "EUR").register("acct_seller17/test");

        System.out.println("otheraccount: registration " + registration.brief());
        assertThat(registration.brief()).isEqualTo("422 provider_unknown");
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
