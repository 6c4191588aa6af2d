package dev.refundfence.app.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.StalledWorker;
import dev.refundfence.core.Money;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** A person is asked only what the application cannot find out, once, and for the true reason. Payments are of 100.00. */
@EndToEndTest
@Tag("long")
@Tag("providers")
class UnnecessaryReviewIT {
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final Duration OVER_A_DAY = Duration.ofHours(25);

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @Autowired
    private RefundIntake intake;

    @Autowired
    private Claims claims;

    @AfterEach
    void removeListener() {
        STRIPE.beforeRefunding(payment -> {});
    }

    /**
     * Support refunds the same amount while our worker stalls. Told that our refund may have been paid, operators would find support's
     * refund in the dashboard and book it as ours. So they must get the same review as if no worker had stalled.
     */
    @ParameterizedTest
    @ValueSource(strings = {"stripe", "paypal", "mollie"})
    void unsent_refund_is_not_treated_as_sent_just_because_its_worker_stalled(String provider) {
        Purchase undisturbed = Purchase.at(provider);
        refundInDashboard(undisturbed);
        undisturbed.ask("unsent", 3_000);
        assertThat(undisturbed.awaitDecision("unsent", Duration.ofMinutes(1))).isEqualTo("manual_review");

        Purchase purchase = claimedByAStalledWorker(provider);
        refundInDashboard(purchase);
        new RefundProbe(SHOP).loseHolder(purchase.key("unsent"));
        purchase.awaitDecision("unsent", Duration.ofHours(6));

        assertThat(purchase.attempts("unsent").getFirst().path("ended_as").asString())
                .isEqualTo("taken_over");
        assertThat(purchase.refund("unsent").text("review_reason"))
                .withFailMessage(() -> "no send began, and without the takeover the review is %s; %s"
                        .formatted(undisturbed.refund("unsent").text("review_reason"), purchase.summary()))
                .isEqualTo(undisturbed.refund("unsent").text("review_reason"));
        purchase.assertPaidOnce(3_000);
    }

    /** Accepts and claims a refund as a worker does. */
    private Purchase claimedByAStalledWorker(String provider) {
        Purchase purchase = Purchase.at(provider);
        new StalledWorker(intake, claims)
                .acceptAndClaim(Purchase.CALLER, purchase.key("unsent"), purchase.id(), new Money(3_000, "EUR"));
        return purchase;
    }

    private static void refundInDashboard(Purchase purchase) {
        purchase.fake().refundInDashboard(purchase.id(), 3_000);
        // A subscription's refunds cannot be listed. No lookup of ours can answer, and only the webhook tells of
        // support's refund.
        if (purchase.fake() instanceof FakePayPal payPal) {
            payPal.captureSubscriptionPayment(purchase.id(), 10_000, "EUR");
            purchase.deliverLastEvent();
        }
    }

    /** Adyen has paid the first refund, and operators see that in its dashboard. A week later the shop asks for another amount. */
    @Test
    void lost_adyen_webhook_takes_only_one_manual_decision_to_resolve() {
        Purchase purchase = Purchase.at("adyen");
        List<String> decisions = new ArrayList<>();
        purchase.ask("first", 3_000);
        purchase.awaitSendOrStop("first");
        assertThat(purchase.awaitDecision("first", OVER_A_DAY)).isEqualTo("manual_review");
        String idAtAdyen = purchase.fake().refundIds(purchase.id()).getFirst();
        Purchase.approve(
                purchase.propose("first", "confirm_succeeded", ",\"provider_refund_id\":\"" + idAtAdyen + "\""));
        decisions.add("book the first refund");

        purchase.rows().age(Duration.ofDays(7));
        purchase.rows().awaitNothingScheduled();
        for (JsonNode open : purchase.openCases()) {
            Purchase.approve(
                    open.hasNonNull("outflow")
                            ? purchase.proposeForPayment("confirm_outflow", ",\"outflow\":" + open.path("outflow"))
                            : purchase.proposeForPayment("accept_difference", ",\"case_id\":" + open.path("id")));
            decisions.add("answer the case " + open.path("reason").asString());
        }

        purchase.ask("second", 2_000);
        purchase.awaitSendOrStop("second");
        if (purchase.state("second").equals("manual_review")) {
            Purchase.approve(purchase.propose("second", "both_owed", ""));
            decisions.add("release the second refund");
        }
        purchase.await("the second send", () -> purchase.paid() > 3_000);
        purchase.deliverLastEvent();

        assertThat(purchase.awaitDecision("second")).isEqualTo("succeeded");
        assertThat(purchase.fake().paidOrPendingAmounts(purchase.id())).containsExactly(3_000L, 2_000L);
        assertThat(decisions)
                .withFailMessage("%d decisions of two people each: %s", decisions.size(), decisions)
                .hasSize(1);
        assertThat(purchase.openCases()).isEmpty();
    }

    @Test
    void operator_can_mark_a_lost_mollie_request_as_unpaid_after_two_hours() {
        Purchase purchase = Purchase.at("mollie");
        purchase.fake().injectFaults(purchase.id(), FakeProvider.Fault.REQUEST_IS_LOST);
        purchase.ask("lost", 3_000);
        assertThat(purchase.awaitDecision("lost", Duration.ofMinutes(20))).isEqualTo("manual_review");

        // After an hour the request can no longer arrive.
        purchase.rows().age(Duration.ofHours(2));
        purchase.await(
                "a lookup, or the end of all work",
                () -> mayEnd(purchase) || !purchase.rows().hasScheduledWork());

        Response proposal = purchase.propose("lost", "confirm_nothing_moved", "");
        assertThat(proposal.status())
                .withFailMessage("two hours after the lost request, operators hear: %s", proposal.text("detail"))
                .isEqualTo(201);
        assertThat(purchase.paid()).isZero();
    }

    private static boolean mayEnd(Purchase purchase) {
        return purchase.refundForOperators("lost")
                .body()
                .path("choices")
                .valueStream()
                .anyMatch(choice -> choice.path("resolution").asString().equals("confirm_nothing_moved")
                        && !choice.hasNonNull("code"));
    }

    @Test
    void refund_resent_by_operator_is_retried_automatically_after_429() {
        Purchase purchase = Purchase.at("stripe");
        var rejectionsLeft = new AtomicInteger(Integer.MAX_VALUE);
        STRIPE.beforeRefunding(payment -> {
            if (payment.equals(purchase.id()) && rejectionsLeft.getAndDecrement() > 0) {
                STRIPE.injectFaults(payment, FakeProvider.Fault.TOO_MANY_REQUESTS);
            }
        });
        PaymentRows.ageTable("provider_controls", OVER_A_DAY);
        purchase.ask("released", 3_000);
        assertThat(purchase.awaitDecision("released", OVER_A_DAY)).isEqualTo("manual_review");
        purchase.rows().age(Duration.ofHours(2));
        int attemptsBefore = purchase.attempts("released").size();

        rejectionsLeft.set(1);
        Purchase.approve(purchase.propose("released", "send_again", ""));

        assertThat(purchase.awaitDecision("released", Duration.ofMinutes(1)))
                .withFailMessage(() -> "back in review after %d try; %s"
                        .formatted(purchase.attempts("released").size() - attemptsBefore, purchase.summary()))
                .isEqualTo("succeeded");
        purchase.assertPaidOnce(3_000);
    }
}
