package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.client.Cancellation;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.client.WorkflowStub;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator finds in Temporal's UI, in a real browser, on the screen that a workflow opens with. */
@EndToEndTest
@Tag("slow")
class TemporalUiIT {

    private static final String CALLER = "tickets";
    private static final Money THIRTY = new Money(3_000, "EUR");

    @AutoClose
    private final DeskScene scene = new DeskScene(CALLER);

    private final IntakeClient http =
            new IntakeClient(scene.stack.applicationUrl(), CALLER, SharedStack.SECRET + CALLER);

    @BeforeEach
    void needsTheUi() {
        assumeTrue(scene.stack.temporal().uiUrl().isPresent(), "the embedded Temporal server has no UI");
    }

    @Test
    void a_refund_in_review_shows_what_its_send_found() {
        scene.stripe.refuseNext(DeskScene.atStripe("RMA-7"), "\"code\":\"account_invalid\"");
        askOverHttp("RMA-7", THIRTY);
        awaitFoundBy("RMA-7", "review_fix_and_resend");

        assertFirstScreenShows(
                "RMA-7",
                "temporal-review",
                "30.00 EUR of order-RMA-7",
                "declined: account_invalid",
                "WAITS (review_fix_and_resend): an operator must decide");
        assertThat(scene.moved("RMA-7")).isEmpty();
        try (DeskBrowser ann = scene.ann()) {
            assertThat(ann.open(scene.page("refund", "RMA-7"))
                            .pictureAs("desk-stuck")
                            .text())
                    .contains("30.00");
        }
        var operators = new OperatorProbe(scene.stack);
        Purchase.approve(operators.propose(CALLER, "RMA-7", "confirm_nothing_moved", ""));
    }

    @Test
    void a_held_refund_shows_its_hold() {
        askOverHttp("RMA-8", new Money(6_000, "CHF"));
        awaitFoundBy("RMA-8", "held_approval");

        assertFirstScreenShows("RMA-8", "temporal-held", "60.00 CHF of order-RMA-8", "WAITS (held_approval)");
        assertThat(scene.shop.refunds().cancel("RMA-8")).isEqualTo(Cancellation.CANCELLED);
    }

    @Test
    void the_desk_links_to_the_workflow_of_a_held_refund_but_not_of_a_queued_one() {
        scene.shop.allowSendsTo("stripe", false);
        try (DeskBrowser ann = scene.ann()) {
            askOverHttp("RMA-12", new Money(6_000, "CHF"));
            askOverHttp("RMA-13", THIRTY);
            awaitFoundBy("RMA-12", "held_approval");

            assertThat(ann.open(scene.page("refund", "RMA-12")).page.content())
                    .contains("/namespaces/default/workflows/refund%2Ftickets%2FRMA-12");
            assertThat(ann.open(scene.page("refund", "RMA-13")).page.content())
                    .contains("order-RMA-13")
                    .doesNotContain("/workflows/");
            assertThat(Stream.of("RMA-12", "RMA-13").map(scene.shop.refunds()::cancel))
                    .containsOnly(Cancellation.CANCELLED);
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }
    }

    @Test
    void a_paid_refund_shows_its_lost_reply_and_its_look_up() {
        scene.stripe.injectFaults(DeskScene.atStripe("RMA-9"), FakeProvider.Fault.REPLY_IS_LOST);
        askOverHttp("RMA-9", THIRTY);
        scene.shop.awaitState("RMA-9", "succeeded");
        run("refund/tickets/RMA-9").getResult(RefundResult.class);

        assertFirstScreenShows(
                "RMA-9",
                "temporal-paid",
                "30.00 EUR was refunded at stripe",
                "30.00 EUR: unknown",
                "30.00 EUR: succeeded as");
        assertThat(scene.moved("RMA-9")).containsExactly(3_000L);
    }

    @Test
    void the_cause_of_a_wait_follows_the_refund_while_sends_are_paused() {
        scene.shop.allowSendsTo("stripe", false);
        try {
            scene.ask("RMA-10", THIRTY, "for Miller");
            awaitFoundBy("RMA-10", "paused");
            scene.dispute("RMA-10", true);
            awaitFoundBy("RMA-10", "held_disputed");
            scene.dispute("RMA-10", false);
            awaitFoundBy("RMA-10", "paused");
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }
        assertThat(run("refund/tickets/RMA-10").getResult(RefundResult.class).state())
                .isEqualTo("succeeded");
        assertThat(scene.moved("RMA-10")).containsExactly(3_000L);
    }

    private WorkflowStub run(String id) {
        return scene.shop.temporal.newUntypedWorkflowStub(id);
    }

    /** Over HTTP, so that the run's input is ours. */
    private void askOverHttp(String key, Money amount) {
        String atStripe = DeskScene.atStripe(key);
        scene.stripe.capture(atStripe, 8_400, amount.currency().toLowerCase(Locale.ROOT));
        scene.shop.register(
                "order-" + key,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, atStripe),
                new Money(8_400, amount.currency()));
        assertThat(http.post(
                                "/v1/refunds",
                                key,
                                IntakeClient.refundBody("order-" + key, amount.minor(), amount.currency()))
                        .status())
                .isEqualTo(201);
    }

    private void awaitFoundBy(String key, String cause) {
        String query = "RefundWaitsFor='" + cause + "' and RefundCaller='" + CALLER + "' and ExecutionStatus='Running'";
        scene.shop.await(
                query,
                key,
                () -> scene.shop
                        .temporal
                        .listExecutions(query)
                        .anyMatch(run -> run.getExecution().getWorkflowId().endsWith("/" + key)));
    }

    private void assertFirstScreenShows(String key, String picture, String... texts) {
        String desk = scene.stack.applicationUrl() + scene.page("refund", key);
        try (DeskBrowser browser = DeskBrowser.at(scene.stack.temporal().uiUrl().orElseThrow())) {
            browser.page.setViewportSize(1440, 1080);
            browser.open("/namespaces/default/workflows/refund%2F" + CALLER + "%2F" + key);
            Stream.concat(Stream.of(texts), Stream.of(desk))
                    .forEach(text -> PlaywrightAssertions.assertThat(
                                    browser.page.getByText(text).first())
                            .isInViewport());
            browser.pictureAs(picture);
        }
    }
}
