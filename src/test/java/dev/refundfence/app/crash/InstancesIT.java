package dev.refundfence.app.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes of the application side by side, under load. */
@Tag("service")
@Tag("long")
@Tag("instances")
class InstancesIT {

    private static final double REQUESTS_PER_SECOND = 100;

    @TempDir
    private static Path folder;

    private static Stack stack;
    private static Shop shop;
    private static List<Instance> instances;

    @BeforeAll
    static void start() {
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder)
                        // A ledger that is slow on a busy machine must not cause timeouts.
                        .with("REFUNDS_PROVIDERS_LEDGER_READ_TIMEOUT", "9s"),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
        instances = List.of(stack.application(), stack.addApplication());
        instances.forEach(Instance::start);
    }

    @AfterAll
    static void stop() {
        shop.close();
        stack.close();
    }

    @Test
    void rolling_restart_loses_no_provider_response() {
        long succeededBefore = shop.count("succeeded");
        long accepted;
        try (Load load = Load.start(stack, shop, "rolling", instances)) {
            for (Instance instance : instances) {
                instance.stop();
                instance.start();
            }
            instances.forEach(Instance::stop);
            stack.application().start();
            accepted = load.stop();
        }
        shop.awaitIdle();
        Soak.awaitWebhooksSettled(stack, shop);

        assertThat(shop.count("succeeded")).isEqualTo(succeededBefore + accepted);
        assertThat(shop.irregularAttempts())
                .as("takeovers, and calls that nobody heard the end of")
                .isEmpty();
        assertThat(Invariants.of(stack, REQUESTS_PER_SECOND).violations(System.out))
                .isEmpty();
    }

    @Test
    void consistency_checker_detects_deliberately_corrupted_records() {
        shop.capture("pay-planted", 1000, "TWD");
        shop.refunds().request(new NewRefund("planted", "pay-planted", new Money(1000, "TWD")));
        shop.awaitIdle();
        Soak.awaitWebhooksSettled(stack, shop);

        try (PlantedViolations planted = new PlantedViolations(stack.applicationSchema(), stack.ledgerSchema())) {
            planted.assertAllFound();
        }
    }
}
