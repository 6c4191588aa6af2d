package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Adyen, PayPal and Mollie ask of the engine, through the running application. The fakes judge, and webhooks are sent by hand. */
@EndToEndTest
@Tag("slow")
class OtherProvidersIT {

    private static final String CALLER = "others";
    private static final AtomicLong PAYMENTS = new AtomicLong();

    private static Shop shop;

    /** A payment of 100.00 EUR, and its first refund, which has its name. */
    private record Scene(String provider, String name, String id) {

        static Scene at(String provider, String name) {
            FakeProvider fake = SharedStack.OTHERS.get(provider);
            var scene = new Scene(provider, name, fake.paymentId(PAYMENTS.incrementAndGet()));
            fake.capture(scene.id, 10_000, "EUR");
            shop.register(
                    name,
                    new Payment.ProviderRef(provider, fake.settings().get("account"), scene.id),
                    new Money(10_000, "EUR"));
            return scene;
        }

        FakeProvider fake() {
            return SharedStack.OTHERS.get(provider);
        }

        Acceptance ask(String key) {
            return shop.refunds().request(new NewRefund(key, name, new Money(3_000, "EUR")));
        }

        String lastEvent() {
            return fake().events().getLast();
        }

        void tell(String event) {
            SharedStack.deliver(provider, event);
        }

        int post(Webhook webhook) {
            return SharedStack.post(provider, webhook);
        }

        /** The payment's outflows, each as its kind and state. */
        List<String> outflows() {
            return shop.updates
                    .sql("SELECT CONCAT(kind, ' ', state) FROM outflows WHERE caller = ? AND payment_id = ?")
                    .params(CALLER, name)
                    .query(String.class)
                    .list();
        }

        /** What left the payment besides its refunds. */
        long outside() {
            return shop.updates
                    .sql("SELECT external_minor FROM payments WHERE caller = ? AND payment_id = ?")
                    .params(CALLER, name)
                    .query(Long.class)
                    .single();
        }
    }

    @BeforeAll
    static void start() {
        shop = Shop.at(SharedStack.STACK, CALLER);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST_IS_LOST", "RESPONSE_IS_LOST"})
    void adyen_refund_with_unknown_outcome_is_resent_and_paid_once(FakeProvider.Fault fault) {
        Scene scene = Scene.at("adyen", "asks-" + fault);
        scene.fake().injectFaults(scene.id, fault);

        scene.ask(scene.name);
        shop.awaitAttempt(scene.name, "send pending");
        scene.tell(scene.lastEvent());

        shop.awaitState(scene.name, "succeeded");
        assertThat(shop.attempts(scene.name)).startsWith("send unknown");
        assertThat(scene.fake().paidOrPendingAmounts(scene.id)).containsExactly(3_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-order", "reversed", "both-unread"})
    void adyen_success_and_failure_webhooks_work_in_any_order(String order) {
        Scene scene = Scene.at("adyen", order);
        scene.ask(order);
        shop.awaitAttempt(order, "send pending");
        String success = scene.lastEvent();
        scene.fake().failAllRefunds(scene.id);
        String failure = scene.lastEvent();

        if (order.equals("both-unread")) {
            scene.tell(
                    success.substring(0, success.lastIndexOf(']')) + "," + failure.substring(failure.indexOf('[') + 1));
        } else {
            scene.tell(order.equals("in-order") ? success : failure);
            shop.awaitState(order, order.equals("in-order") ? "succeeded" : "failed");
            scene.tell(order.equals("in-order") ? failure : success);
        }

        shop.await("its end", order, () -> Set.of("failed", "returned").contains(shop.state(order)));
        assertThat(shop.booked(order)).isEqualTo("0, reserved 0");
        assertThat(scene.outside()).isZero();
        assertThat(shop.events(order)).doesNotContain("refund.manual_review");
        assertThat(shop.differences()).isEmpty();
    }

    @Test
    void new_refund_is_not_sent_until_the_failure_of_the_previous_one_is_confirmed() {
        Scene scene = Scene.at("adyen", "fixed");
        scene.ask(scene.name);
        shop.awaitAttempt(scene.name, "send pending");
        String success = scene.lastEvent();
        scene.tell(success);
        shop.awaitState(scene.name, "succeeded");
        scene.fake().failAllRefunds(scene.id);
        scene.tell(scene.lastEvent());
        shop.awaitState(scene.name, "returned");

        scene.ask("fixed-2");
        String stopped = "SELECT COUNT(*) FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                + " WHERE j.caller = ? AND j.operation_key = 'fixed-2' AND a.stop_reason = 'external_money_unconfirmed'";
        shop.await(
                "a stopped send",
                "fixed-2",
                () -> shop.updates.sql(stopped).param(CALLER).query(Long.class).single() > 0);
        scene.tell(success.replace("\"reason\":\"\"", "\"reason\":\"Transaction Auto-recaptured\""));

        assertThat(scene.outflows()).containsExactlyInAnyOrder("refund reversed", "refund confirmed");
        awaitCaseOfTheRead(scene);
        shop.await("its cancellation", "fixed-2", () -> shop.refunds().cancel("fixed-2") == Cancellation.CANCELLED);
        assertThat(scene.fake().paidOrPendingAmounts(scene.id)).isEmpty();
    }

    @Test
    void ambiguous_adyen_webhooks_need_review() {
        var adyen = (FakeAdyen) SharedStack.OTHERS.get("adyen");
        var early = new Scene("adyen", "early", adyen.paymentId(PAYMENTS.incrementAndGet()));
        early.tell(adyen.signedEventJson("EARLY", early.id, "ShopECOM", "", "3000", "EUR", "REFUND_FAILED", "true"));
        shop.register(
                early.name, new Payment.ProviderRef("adyen", "ShopECOM/test", early.id), new Money(10_000, "EUR"));
        Scene partly = Scene.at("adyen", "partly");
        partly.tell(adyen.signedEventJson("PARTLY", partly.id, "ShopECOM", "", "4000", "EUR", "CHARGEBACK", "true"));
        partly.tell(aMinuteLater(adyen.signedEventJson(
                "PARTLY", partly.id, "ShopECOM", "", "1000", "EUR", "ISSUER_RESPONSE_TIMEFRAME_EXPIRED", "true")));

        List.of(early, partly).forEach(OtherProvidersIT::awaitCaseOfTheRead);
    }

    @Test
    void payment_needs_review_if_adyen_reports_refund_failed_then_succeeded() {
        var adyen = (FakeAdyen) SharedStack.OTHERS.get("adyen");
        Scene scene = Scene.at("adyen", "after-all");
        scene.tell(adyen.signedEventJson("AFTERALL", scene.id, "ShopECOM", "", "3000", "EUR", "REFUND", "false"));
        assertThat(scene.outflows()).containsExactly("refund reversed");

        scene.tell(aMinuteLater(
                adyen.signedEventJson("AFTERALL", scene.id, "ShopECOM", "", "3000", "EUR", "REFUND", "true")));

        awaitCaseOfTheRead(scene);
    }

    /** Adyen cannot be read, so a report that asks for a read stops the payment's sends until operators have looked. */
    private static void awaitCaseOfTheRead(Scene scene) {
        String cases = "SELECT COUNT(*) FROM cases WHERE caller = ? AND payment_id = ? AND reason = 'payment_unread'";
        shop.await(
                "its case",
                scene.name,
                () -> shop.updates
                                .sql(cases)
                                .params(CALLER, scene.name)
                                .query(Long.class)
                                .single()
                        == 1);
    }

    /** Adyen dates its events to the second, and does not sign the date. */
    private static String aMinuteLater(String event) {
        return event.replaceFirst(
                "(?<=\"eventDate\":\")[^\"]*", Instant.now().plusSeconds(60).toString());
    }

    @Test
    void paypal_payment_reversal_is_rechecked_until_a_dispute_explains_it() {
        Scene scene = Scene.at("paypal", "taken");
        scene.ask(scene.name);
        shop.awaitState(scene.name, "succeeded");

        String reversal = scene.lastEvent().replace("CAPTURE.REFUNDED", "CAPTURE.REVERSED");
        scene.fake().dispute(scene.id, "CANCELED_BY_BUYER");
        scene.tell(reversal);
        String lookedUp =
                "SELECT MAX(attempt) FROM outflows WHERE caller = ? AND payment_id = 'taken' AND kind = 'unexplained'";
        shop.await(
                "two reads",
                scene.name,
                () -> shop.updates.sql(lookedUp).param(CALLER).query(Long.class).single() > 1);
        assertThat(scene.outflows()).contains("unexplained reported");

        scene.fake().dispute(scene.id, "RESOLVED_BUYER_FAVOUR");
        shop.await("its explanation", scene.name, () -> scene.outflows().contains("unexplained reversed"));
    }

    @Test
    void payment_is_rechecked_when_adyen_reverses_an_unknown_refund() {
        Scene scene = Scene.at("adyen", "lost-key");
        String key = ProviderKey.derive(new RefundKey(new Caller(CALLER), new OperationKey(scene.name)), 52)
                .value();

        scene.tell(((FakeAdyen) scene.fake())
                .signedEventJson(
                        "AREFERENCEOFITSOWN", scene.id, "ShopECOM", key, "3000", "EUR", "REFUNDED_REVERSED", "true"));

        assertThat(readRequests(scene)).isOne();
    }

    private long readRequests(Scene scene) {
        return shop.updates
                .sql("SELECT COUNT(*) FROM read_requests WHERE provider_payment_id = ?")
                .param(scene.id)
                .query(Long.class)
                .single();
    }

    @Test
    void adyen_dashboard_refund_is_recorded_from_webhooks_alone() {
        Scene scene = Scene.at("adyen", "by-hand");

        scene.fake().refundInDashboard(scene.id, 2_000);
        scene.tell(scene.lastEvent());
        assertThat(scene.outside()).isEqualTo(2_000);

        scene.fake().failAllRefunds(scene.id);
        scene.tell(scene.lastEvent());
        assertThat(scene.outside()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"012", "210", "120", "201"})
    void adyen_chargeback_webhooks_work_in_any_order(String order) {
        Scene scene = Scene.at("adyen", "chargeback-" + order);
        List<String> events = new ArrayList<>();
        for (String code : List.of("CHARGEBACK", "CHARGEBACK_REVERSED", "SECOND_CHARGEBACK")) {
            scene.fake().dispute(scene.id, code);
            events.add(scene.lastEvent());
        }

        for (char index : order.toCharArray()) {
            scene.tell(events.get(index - '0'));
        }

        assertThat(scene.outside()).isEqualTo(10_000);
        assertThat(scene.ask(scene.name)).isNotInstanceOf(Acceptance.Accepted.class);
    }

    @Test
    void forged_paypal_webhook_cannot_change_the_outcome_of_a_refund() {
        Scene scene = Scene.at("paypal", "forged");
        scene.fake().setInitialStatus(scene.id, "PENDING");
        scene.ask(scene.name);
        shop.awaitAttempt(scene.name, "send pending");
        Webhook genuine = scene.fake().signedWebhook(scene.lastEvent());
        String paid = genuine.body().replace("PENDING", "COMPLETED");

        for (String lie : List.of(paid, paid.replace("COMPLETED", "FAILED"))) {
            assertThat(scene.post(new Webhook(genuine.headers(), Checksums.fitted(lie, genuine.body()))))
                    .isEqualTo(204);
        }
        int lookups = shop.attempts(scene.name).size();
        shop.await(
                "two more lookups", scene.name, () -> shop.attempts(scene.name).size() > lookups + 1);

        assertThat(shop.booked(scene.name)).isEqualTo("0, reserved 3000");
        assertThat(scene.outside()).isZero();
        scene.fake().setStatusOfAllRefunds(scene.id, "COMPLETED");
        shop.awaitState(scene.name, "succeeded");
    }

    @Test
    void expired_paypal_access_token_is_renewed_automatically() {
        Scene scene = Scene.at("paypal", "token");
        scene.ask(scene.name);
        shop.awaitState(scene.name, "succeeded");
        scene.fake().advanceClock(Duration.ofHours(10));
        scene.ask("token-2");
        shop.awaitState("token-2", "succeeded");

        scene.fake().dispute(scene.id, "RESOLVED_BUYER_FAVOUR");
        scene.tell(scene.lastEvent());

        shop.await(
                "the loss",
                scene.name,
                () -> shop.updates
                        .sql("SELECT state FROM outflows WHERE reference = ?")
                        .param("PP-" + scene.id)
                        .query(String.class)
                        .list()
                        .equals(List.of("confirmed")));
    }
}
