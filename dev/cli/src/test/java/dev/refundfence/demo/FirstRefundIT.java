package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.services.Folders;
import dev.refundfence.services.LoginFile;
import dev.refundfence.services.Processes;
import dev.refundfence.services.PythonPackages;
import dev.refundfence.services.StackState;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tutorial's very commands in a copy of the project, and then tries the examples on that stack. */
@Tag("service")
@Tag("long")
@Tag("shop")
class FirstRefundIT {

    private static final int KILLS = Integer.getInteger("shop.kills", 10);
    private static final int REFUNDS = Integer.getInteger("shop.refunds", 100);
    private static final int REFUNDS_OF_A_PAYMENT = 10;

    private static ProjectCopy project;
    private static String printed;

    @BeforeAll
    static void followTheTutorial() throws Exception {
        project = ProjectCopy.make();
        String commands = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Folders.home().resolve("docs/tutorial/first-refund.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        assertThat(commands).endsWith("./refunds down\n");
        printed = project.run(commands.replace("./refunds down\n", ""));
        System.out.println(printed);
    }

    @AfterAll
    static void stop() throws Exception {
        project.run("./refunds down");
    }

    @Test
    void refund_is_paid_once_even_if_provider_response_is_lost() {
        assertThat(printed).contains("[\"SUCCEEDED\"]", "unknown", "reconcile", "\"refunded_minor\":3000");
        assertThat(moved(List.of("order-1001"))).containsExactly(new RefundTotal(1, 3_000));
    }

    @Test
    void local_service_keeps_its_url_and_secrets_after_a_restart() throws Exception {
        String before = project.run("cat .cache/stack/caller.env .cache/stack/starter.properties");

        project.runAsCaller("""
                ./refunds down
                ./refunds up
                curl -fs -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" $REFUND_FENCE_URL/v1/refunds/return-1
                """);

        assertThat(project.run("cat .cache/stack/caller.env .cache/stack/starter.properties"))
                .isEqualTo(before);
    }

    @Test
    void test_payments_can_simulate_refunds_that_go_wrong() throws Exception {
        assertThat(project.runAsCaller("""
                        for pair in declined:failed comes_back:returned review:manual_review; do
                          ./refunds test-payment ${pair%:*} --fate ${pair%:*}
                          curl -fs -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" -H "Idempotency-Key: of-${pair%:*}" \\
                            --json '{"payment_id":"'${pair%:*}'","amount_minor":500,"currency":"EUR"}' $REFUND_FENCE_URL/v1/refunds
                        done
                        for pair in declined:failed comes_back:returned review:manual_review; do
                          until curl -fs -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" \\
                            $REFUND_FENCE_URL/v1/refunds/of-${pair%:*} | grep '"state":"'${pair#*:}; do sleep 1; done
                        done
                        """)).contains("\"failed\"", "\"returned\"", "\"manual_review\"");
    }

    @Test
    void the_python_example_refunds_once() throws Exception {
        Optional<Path> python = PythonPackages.findOrInstallPythonWith(
                "python-client", Files.readAllLines(Folders.home().resolve("examples/python/requirements.txt")));
        assumeTrue(python.isPresent(), "there is no python3 on the PATH");

        refundsOnce("python", "'" + python.get() + "' examples/python/refund.py");
    }

    @Test
    void the_node_example_refunds_once() throws Exception {
        assumeTrue(Processes.findOnPath("npm").isPresent(), "there is no npm on the PATH");
        project.run("cd examples/node && npm ci --no-audit");

        refundsOnce("node", "node examples/node/refund.mjs");
    }

    private static void refundsOnce(String name, String program) throws Exception {
        String ask = "%s by-%s %2$s 700\n".formatted(program, name);

        assertThat(project.runAsCaller("./refunds test-payment " + name + "\n" + ask + ask)
                        .lines())
                .endsWith("by-" + name + " succeeded 700", "by-" + name + " succeeded 700");
        assertThat(moved(List.of(name))).containsExactly(new RefundTotal(1, 700));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "temporal"})
    void example_shop_also_works_on_spring_boot_3(String transport) throws Exception {
        assertThat(project.run("""
                mkdir -p boot-3
                cp -R examples/order-service/src boot-3
                sed '/spring-boot-starter-parent/{n;s/>.*</>3.5.16</;}; s/starter-webmvc/starter-web/' \\
                  examples/order-service/pom.xml >boot-3/pom.xml
                ./refunds mvn -q -f boot-3 package
                jar -tf boot-3/target/shop.jar
                """)).contains("spring-boot-3.5.16.jar");
        String payment = "boot-3-" + transport;
        ledger().capture(order(payment));
        var taken = new ExampleShop.Return(payment, payment, 700, 1);

        try (ExampleShop shop =
                new ExampleShop(project, "boot-3/target/shop.jar", List.of("--refund-fence.transport=" + transport))) {
            shop.takeBack(taken);
            shop.awaitOutcome(taken);

            assertThat(shop.outcomes(taken)).isEqualTo("[\"SUCCEEDED\"]");
            assertThat(shop.health()).contains("\"refundFence\":{\"status\":\"UP\"");
            assertThat(moved(List.of(payment))).containsExactly(new RefundTotal(1, 700));
        }
    }

    /** The tenth refund of each payment is rolled back. Each has its own amount, a power of two, so the sum shows which were paid. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "temporal"})
    void no_refund_is_lost_when_example_shop_is_killed_randomly(String transport) throws Exception {
        List<String> payments = IntStream.range(0, REFUNDS / REFUNDS_OF_A_PAYMENT)
                .mapToObj(number -> transport + "-" + number)
                .toList();
        List<ExampleShop.Return> returns = new ArrayList<>();
        for (String payment : payments) {
            ledger().capture(order(payment));
            for (int i = 0; i < REFUNDS_OF_A_PAYMENT; i++) {
                returns.add(new ExampleShop.Return(
                        payment + "-" + i, payment, 1L << i, i == REFUNDS_OF_A_PAYMENT - 1 ? 0 : 1));
            }
        }
        List<String> settings = List.of("--refund-fence.outbox.lease=10s", "--refund-fence.transport=" + transport);

        try (ExampleShop shop = new ExampleShop(project, "examples/order-service/target/shop.jar", settings)) {
            shop.takeBackWhileKilled(returns, KILLS);

            List<ExampleShop.Return> committed =
                    returns.stream().filter(each -> each.items() > 0).toList();
            for (ExampleShop.Return each : committed) {
                shop.awaitOutcome(each);
            }
            assertThat(returns)
                    .allSatisfy(each ->
                            assertThat(shop.outcomes(each)).isEqualTo(each.items() > 0 ? "[\"SUCCEEDED\"]" : "[]"));
            assertThat(moved(payments)).containsOnly(new RefundTotal(REFUNDS_OF_A_PAYMENT - 1, 511));
            System.out.printf(
                    "%s: %d kills, %d decided, %d committed and heard once, %d paid by the provider%n",
                    transport,
                    KILLS,
                    returns.size(),
                    committed.size(),
                    moved(payments).stream().mapToLong(RefundTotal::count).sum());
        }
    }

    private static List<RefundTotal> moved(List<String> payments) {
        return List.copyOf(ledger().paidByPayment(
                        payments.stream().map(FirstRefundIT::order).toList())
                .values());
    }

    private static ShopPayment order(String id) {
        return new ShopPayment(id, "ledger", "wallet-" + id + "/" + id, 10_000, "EUR");
    }

    private static DemoLedger ledger() {
        return new DemoLedger(
                addresses().get("ledger"),
                new Signer("refunds", SigningSecret.of(LoginFile.ledgerSecret(project.stack()))));
    }

    private static Map<String, String> addresses() {
        return StackState.findRunning(project.stack()).orElseThrow().addresses();
    }
}
