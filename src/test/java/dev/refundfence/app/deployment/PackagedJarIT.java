package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.Shop;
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

    private static final List<String> KEYS = List.of("paper-1", "paper-2");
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
    void a_plugins_refunds_are_paid_once_despite_lost_replies_and_one_webhook_returns_them_both() {
        try (Shop shop = Shop.at(stack, StackCaller.NAME)) {
            var caller = new IntakeClient(
                    stack.applicationUrl(), StackCaller.NAME, stack.caller().secret());
            for (String key : KEYS) {
                shop.register(key, new Payment.ProviderRef("paper", "default", key), new Money(5_000, "EUR"));
                caller.post("/v1/refunds", key, IntakeClient.refundBody(key, 1_500, "EUR"));
            }
            KEYS.forEach(key -> shop.awaitState(key, "succeeded"));
            List<ObjectNode> made = PAPER.refunds;
            assertThat(made).map(refund -> refund.path("payment").asString()).containsExactlyInAnyOrderElementsOf(KEYS);

            // Paper's word for a refund whose money came back.
            made.forEach(refund -> refund.put("state", "torn"));
            String webhook = "{\"refunds\":" + made + "}";
            String acknowledgement = RestClient.create(stack.applicationUrl())
                    .post()
                    .uri("/webhooks/paper")
                    .header("Paper-Signature", StripeAccount.hmac(PaperPlugin.WEBHOOK_SECRET, webhook))
                    .body(webhook)
                    .retrieve()
                    .body(String.class);

            assertThat(acknowledgement).isEqualTo("received");
            KEYS.forEach(key -> shop.awaitState(key, "returned"));
        }
    }

    @Test
    void application_does_not_have_the_migration_password() throws IOException {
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
