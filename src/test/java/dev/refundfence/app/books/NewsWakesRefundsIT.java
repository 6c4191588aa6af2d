package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.fake.FakeStripe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** News about a payment of 100.00 moves its refunds on, and asks a person at most once. */
@EndToEndTest
@Tag("slow")
class NewsWakesRefundsIT {
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);

    @AutoClose
    static final CommandFixture COMMANDS = new CommandFixture(SharedStack.HOME, SharedStack.STACK.addresses());

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "mollie"})
    void a_refund_is_sent_when_a_return_has_made_room(String provider) throws InterruptedException {
        Purchase purchase = inReviewBesideDashboardRefund(provider);

        purchase.fake().failAllRefunds(purchase.id());
        purchase.deliver(purchase.lastEvent());
        purchase.await("the return", () -> outflows(purchase, "state <> 'reversed'") == 0);

        assertThat(purchase.state("waits")).isNotEqualTo("manual_review");
        purchase.await("the send", () -> purchase.paid() > 0);
        purchase.assertPaidOnce(5_000);
    }

    @Test
    void an_unsent_refund_is_cancelled_in_review() {
        Purchase purchase = inReviewBesideDashboardRefund("stripe");

        var answer = purchase.cancel("waits");

        assertThat(purchase.state("waits")).as("%s", answer.body()).isEqualTo("cancelled");
        purchase.assertPaidOnce(7_000);
    }

    @Test
    void a_refuted_line_reopens_no_accepted_case() throws IOException {
        Purchase purchase = withPaidRefund(3_000);
        STRIPE.refundInDashboard(purchase.id(), 3_000);
        var declared = new IntakeClient(
                        SharedStack.STACK.applicationUrl(), Purchase.CALLER, SharedStack.SECRET + Purchase.CALLER)
                .put("/v1/payments/" + purchase.id(), """
                        {"provider":"stripe","provider_payment_id":"%s","captured_minor":10000,"currency":"EUR",
                        "earlier_refunds":[{"amount_minor":3000,"provider_refund_id":"%s","operation_key":"%s"}]}""".formatted(
                                purchase.id(), STRIPE.refundIds(purchase.id()).getLast(), purchase.key("paid")));
        assertThat(purchase.openCases()).as("%s", declared.body()).hasSize(1);
        Purchase.approve(purchase.proposeForPayment(
                "accept_difference",
                ",\"case_id\":" + purchase.openCases().getFirst().path("id")));

        uploadFalseLine(purchase);
        awaitRefutation(purchase);

        assertThat(purchase.openCases()).isEmpty();
    }

    private static Purchase inReviewBesideDashboardRefund(String provider) {
        Purchase purchase = Purchase.at(provider);
        purchase.fake().refundInDashboard(purchase.id(), 7_000);
        purchase.ask("waits", 5_000);
        purchase.awaitDecision("waits");
        assertThat(purchase.refund("waits").text("review_reason")).isEqualTo("exceeds_refundable");
        return purchase;
    }

    private static Purchase withPaidRefund(long minor) {
        Purchase purchase = Purchase.at("stripe");
        purchase.ask("paid", minor);
        assertThat(purchase.awaitDecision("paid")).isEqualTo("succeeded");
        return purchase;
    }

    /** The line has our key, and an id that Stripe does not know. */
    private void uploadFalseLine(Purchase purchase) throws IOException {
        String key = OPERATORS
                .owner()
                .sql("SELECT provider_key FROM refund_jobs WHERE operation_key = ?")
                .param(purchase.key("paid"))
                .query(String.class)
                .single();
        Path file = Files.writeString(
                folder.resolve("false.csv"),
                "provider_key,provider_refund_id,amount_minor,currency,status\n%s,re_false_%s,3000,EUR,succeeded\n"
                        .formatted(key, purchase.id()));
        assertThat(Commands.refunds("settlement", "stripe", file)).contains("re_false_");
    }

    private static void awaitRefutation(Purchase purchase) {
        purchase.await("the refutation", () -> {
            OPERATORS
                    .owner()
                    .sql(
                            "UPDATE outflows SET hinted_at = hinted_at - INTERVAL 1 MINUTE,"
                                    + " next_look_up_at = next_look_up_at - INTERVAL 1 MINUTE WHERE payment_id = ? AND hint IS NOT NULL")
                    .param(purchase.id())
                    .update();
            return outflows(purchase, "state = 'reversed'") == 1;
        });
    }

    private static int outflows(Purchase purchase, String condition) {
        return OPERATORS
                .owner()
                .sql("SELECT COUNT(*) FROM outflows WHERE payment_id = ? AND " + condition)
                .param(purchase.id())
                .query(Integer.class)
                .single();
    }
}
