package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Makes refunds at the shared stack's Stripe that wait for a person. The payment of {@code key} is {@code pay-<key>}. */
public final class DeskScene implements AutoCloseable {

    public static final String ARN = "74240615348001234567890";

    public final Stack stack = SharedStack.STACK;
    public final FakeStripe stripe = SharedStack.STRIPE;
    public final Shop shop;
    private final String caller;

    public DeskScene(String caller) {
        this.caller = caller;
        this.shop = Shop.at(stack, caller);
    }

    public DeskBrowser ann() {
        return DeskBrowser.at(stack.applicationUrl()).logIn(stack.operators().first());
    }

    /** Without JavaScript. */
    public DeskBrowser bob() {
        return DeskBrowser.withoutJavaScript(stack.applicationUrl())
                .logIn(stack.operators().second());
    }

    public String page(String name, String key) {
        return "/desk/" + name + "?caller=" + caller + "&key=" + key;
    }

    public static String atStripe(String key) {
        return "pi_" + key.replace("-", "");
    }

    public List<Long> moved(String key) {
        return stripe.paidOrPendingAmounts(atStripe(key));
    }

    /** Registers the payment of this key, without a refund. */
    public void capture(String key, Money amount) {
        stripe.capture(atStripe(key), amount.minor(), amount.currency().toLowerCase(Locale.ROOT));
        shop.register("pay-" + key, new Payment.ProviderRef("stripe", StripeAccount.NAME, atStripe(key)), amount);
    }

    public void ask(String key, Money amount, String reason) {
        capture(key, new Money(amount.minor() * 2, amount.currency()));
        assertThat(shop.refunds().request(new NewRefund(key, "pay-" + key, amount, reason, Map.of())))
                .isEqualTo(new Acceptance.Accepted());
    }

    /** Paid as requested, but Stripe names one minor unit more until {@link #rightAmount}. */
    public void wrongAmount(String key, Money amount, String reason) {
        stripe.overstateRefunds(atStripe(key), 1);
        ask(key, amount, reason);
        // The lookup of the outflow changes the version that a decision names.
        shop.await(
                "a review after the last lookup",
                key,
                () -> sql().sql("SELECT COUNT(*) FROM refund_jobs j JOIN outflows o ON o.job_id = j.id"
                                + " WHERE j.caller = ? AND j.operation_key = ? AND j.state = 'manual_review'"
                                + " AND o.state = 'confirmed' AND o.next_lookup_at IS NULL")
                        .params(caller, key)
                        .query(Boolean.class)
                        .single());
    }

    public void rightAmount(String key) {
        stripe.overstateRefunds(atStripe(key), 0);
    }

    /** Declined once, because of our account. */
    public void rejectedForNow(String key, Money amount) {
        stripe.rejectNext(atStripe(key), "\"code\":\"account_invalid\"");
        ask(key, amount, "order cancelled");
        shop.awaitState(key, "manual_review");
    }

    /** Succeeded after a lost answer, with {@link #ARN}. */
    public void refunded(String key, Money amount, String reason) {
        stripe.injectFaults(atStripe(key), FakeProvider.Fault.RESPONSE_IS_LOST);
        ask(key, amount, reason);
        shop.awaitState(key, "succeeded");
        tell(key, "\"destination_details\":{\"type\":\"card\",\"card\":{\"reference\":\"" + ARN + "\"}},");
    }

    /** The money of a refund that succeeded comes back. */
    public void comesBack(String key) {
        stripe.setStatusOfAllRefunds(atStripe(key), "failed");
        tell(key, "");
        shop.awaitState(key, "returned");
    }

    /** Sends Stripe's event about the payment's newest refund. {@code fields}: more JSON, ending in a comma. */
    public void tell(String key, String fields) {
        String event = stripe.latestRefundEventJson("evt_" + UUID.randomUUID(), "refund.updated", atStripe(key));
        StripeAccount.sendWebhook(stack.applicationUrl(), event.replace("\"metadata\":", fields + "\"metadata\":"));
    }

    /** As the user who may change everything. */
    public JdbcClient sql() {
        return TestSql.owner(stack);
    }

    /** Fills in and sends the form of a decision. */
    public static String decide(DeskBrowser person, String choice, String button) {
        return person.choose(choice)
                .type("Evidence", "ticket 4711")
                .type("Reason", "checked in the dashboard")
                .press(button)
                .text();
    }

    @Override
    public void close() {
        shop.close();
    }
}
