package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackCaller;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.node.ObjectNode;

/** What only the packaged jar shows, as a process of its own: plugins and its environment. */
@Tag("service")
@Tag("slow")
class PackagedJarIT {

    private static final PaperPlugin PAPER = new PaperPlugin();

    @AutoClose
    private static Stack stack;

    @BeforeAll
    static void start() throws IOException {
        Path folder = Folders.createTemporary("refunds-packaged");
        StackPlan plan = PAPER.install(
                folder, StackPlan.temporary(folder.resolve("stack")).withoutLedger());
        stack = Stack.start(Progress.printingTo(System.out), plan, DatabaseStartup::migrate);
    }

    @Test
    void provider_without_idempotency_keys_never_gets_a_resend() {
        try (Shop shop = Shop.at(stack, StackCaller.NAME)) {
            PAPER.loseResponsesFor("lost");

            requestPaperRefund(shop, "normal");
            requestPaperRefund(shop, "lost");
            shop.awaitState("normal", "succeeded");
            shop.awaitState("lost", "manual_review");

            assertThat(shop.stateAndReason("lost")).isEqualTo("manual_review outcome_unknown");

            var operators = new OperatorProbe(stack);
            assertThat(operators
                            .propose(StackCaller.NAME, "lost", "send_again", "")
                            .brief())
                    .isEqualTo("409 provider_key_expired");
            String refundId = PAPER.refundsOf("lost").getFirst().path("id").asString();
            operators.approve(
                    operators.propose(
                            StackCaller.NAME,
                            "lost",
                            "confirm_succeeded",
                            ",\"provider_refund_id\":\"" + refundId + "\""),
                    "book 15.00 EUR");
            shop.awaitState("lost", "succeeded");

            assertThat(PAPER.refundsOf("normal")).hasSize(1);
            assertThat(PAPER.refundsOf("lost")).hasSize(1);
        }
    }

    @Test
    void provider_plugin_can_handle_a_webhook_that_covers_two_refunds() {
        try (Shop shop = Shop.at(stack, StackCaller.NAME)) {
            List<String> keys = List.of("paper-1", "paper-2");
            keys.forEach(key -> requestPaperRefund(shop, key));
            keys.forEach(key -> shop.awaitState(key, "succeeded"));

            // "torn" is Paper's word for a refund whose money came back.
            List<ObjectNode> returned = keys.stream()
                    .map(key -> PAPER.refundsOf(key).getFirst().put("state", "torn"))
                    .toList();
            String webhook = "{\"refunds\":" + returned + "}";
            String acknowledgement = RestClient.create(stack.applicationUrl())
                    .post()
                    .uri("/webhooks/paper")
                    .header("Paper-Signature", StripeAccount.hmac(PaperPlugin.WEBHOOK_SECRET, webhook))
                    .body(webhook)
                    .retrieve()
                    .body(String.class);

            assertThat(acknowledgement).isEqualTo("received");
            keys.forEach(key -> shop.awaitState(key, "returned"));
        }
    }

    /** Registers a payment and requests a refund of it. {@code key} is also the payment's id, here and at Paper. */
    private static void requestPaperRefund(Shop shop, String key) {
        shop.register(key, new Payment.ProviderRef("paper", "default", key), new Money(5_000, "EUR"));
        shop.refunds().request(new NewRefund(key, key, new Money(1_500, "EUR")));
    }

    @Test
    void server_environment_does_not_contain_database_migration_password() throws IOException {
        Path environment =
                Path.of("/proc/" + stack.application().process().orElseThrow().pid() + "/environ");
        assumeTrue(Files.exists(environment), "this system has no /proc");

        String variables = Files.readString(environment, StandardCharsets.ISO_8859_1);
        // As booleans, so that a failure prints no variable.
        assertThat(variables.contains(stack.applicationSchema().password())).isTrue();
        assertThat(variables.contains(stack.applicationSchema().migrationPassword()))
                .isFalse();
    }
}
