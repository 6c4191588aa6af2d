package dev.refundfence.app.books;

import static dev.refundfence.app.support.Purchase.amount;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.RefusalScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.fake.FakeProvider;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a provider says about money counts, whatever it said before and whatever the shop has declared. Payments are of 100.00. */
@EndToEndTest
@Tag("slow")
class ProvidersWordCountsIT {

    @AfterEach
    void stopObserving() {
        SharedStack.STRIPE.observeRequestsAndReplies((request, reply) -> {});
    }

    @Test
    void a_failed_refund_that_stripe_later_shows_as_succeeded_is_not_paid_again() throws InterruptedException {
        Purchase purchase = Purchase.at("stripe");
        FakeProvider stripe = purchase.fake();
        stripe.setInitialStatus(purchase.id(), "failed");
        purchase.ask("first", 1_000);
        assertThat(purchase.awaitDecision("first")).isEqualTo("failed");
        purchase.rows().awaitNothingScheduled();

        var lookedUp = new AtomicBoolean();
        stripe.observeRequestsAndReplies(
                (request, reply) -> lookedUp.compareAndSet(false, purchase.isSubjectOf(request)));
        stripe.setInitialStatus(purchase.id(), "succeeded");
        stripe.setStatusOfAllRefunds(purchase.id(), "succeeded");
        purchase.deliver(purchase.lastEvent());
        purchase.await(
                "a look-up after the event",
                () -> lookedUp.get() || !purchase.rows().hasScheduledWork());
        purchase.ask("again", 1_000);
        purchase.awaitDecision("again", Duration.ofHours(6));

        purchase.assertPaidOnce(1_000);
        assertThat(purchase.openCases()).as(purchase.summary()).isNotEmpty();
    }

    @Test
    void a_shop_that_ends_its_own_check_does_not_end_adyens_chargeback() throws InterruptedException {
        Purchase purchase = chargedBack();
        purchase.markDisputed(true);
        purchase.markDisputed(false);

        if (purchase.request("whole", 10_000).status() == 201) {
            purchase.awaitSendOrStop("whole");
        }

        assertThat(purchase.paid())
                .withFailMessage(
                        "%s left a payment of 100.00; %s", amount(10_000 + purchase.paid()), purchase.summary())
                .isZero();
        assertThat(purchase.payment().text("disputed")).isEqualTo("true");
    }

    @Test
    void two_operators_close_a_dispute_whose_last_event_never_came() throws InterruptedException {
        Purchase purchase = chargedBack();
        purchase.fake().dispute(purchase.id(), "CHARGEBACK_REVERSED");
        assertThat(providersPage()).doesNotContain(purchase.id());
        purchase.rows().age(Duration.ofDays(90));
        assertThat(providersPage()).contains("no report of it has come for 60 days", purchase.id());

        Response proposal = proposeToCloseDispute(purchase);
        assertThat(proposal.status())
                .withFailMessage(
                        "after 90 days operators cannot close the dispute; their choices are %s",
                        purchase.paymentForOperators().body().path("choices").findValuesAsString("resolution"))
                .isEqualTo(201);
        assertThat(purchase.payment().text("disputed")).as("after one operator").isEqualTo("true");
        Purchase.approve(proposal);
        assertThat(providersPage()).doesNotContain(purchase.id());

        purchase.ask("after", 3_000);
        purchase.await("the send", () -> purchase.paid() > 0);
        purchase.deliver(purchase.lastEvent());
        assertThat(purchase.awaitDecision("after")).isEqualTo("succeeded");
        purchase.assertPaidOnce(3_000);
    }

    private static String providersPage() {
        return RefusalScene.desk().open("/desk/providers").text();
    }

    private static Purchase chargedBack() throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        purchase.fake().dispute(purchase.id(), "CHARGEBACK");
        purchase.deliver(purchase.lastEvent());
        assertThat(purchase.payment().text("disputed")).isEqualTo("true");
        return purchase;
    }

    private static Response proposeToCloseDispute(Purchase purchase) {
        return purchase.proposeForPayment(
                "close_dispute", ",\"dispute_id\":\"D" + purchase.id().substring(1) + "\"");
    }
}
