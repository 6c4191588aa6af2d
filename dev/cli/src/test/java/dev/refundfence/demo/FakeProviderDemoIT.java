package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Each provider's fake, judged by the money that it has counted. */
@Tag("service")
@Tag("long")
@Tag("providers")
class FakeProviderDemoIT {

    private static final int REFUNDS = Integer.getInteger("providers.refunds", 200);

    /** {@code -Dproviders.count} of them, from {@code -Dproviders.from} or from one that changes each week. */
    static Stream<String> providers() {
        String from = System.getProperty("providers.from");
        if (from != null) {
            assertThat(FakeProvider.PROVIDERS).as("providers.from").contains(from);
        }
        long first =
                from == null ? LocalDate.now(ZoneOffset.UTC).toEpochDay() / 7 : FakeProvider.PROVIDERS.indexOf(from);
        return IntStream.range(0, Integer.getInteger("providers.count", FakeProvider.PROVIDERS.size()))
                .mapToObj(index ->
                        FakeProvider.PROVIDERS.get(Math.floorMod(first + index, FakeProvider.PROVIDERS.size())));
    }

    @ParameterizedTest
    @MethodSource("providers")
    @Timeout(600)
    void demo_pays_no_duplicates_despite_injected_faults(String provider) throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Demo demo = CommandLine.populateCommand(new Demo(), "--provider", provider);

        boolean clean = demo.run(new PrintStream(said, true, StandardCharsets.UTF_8), false);

        String text = said.toString(StandardCharsets.UTF_8);
        System.out.println(text);
        assertThat(clean).as(text).isTrue();
        assertThat(text)
                .contains("differences: 0   duplicates: 0")
                .containsPattern("[1-9]\\d* +response lost after the provider paid")
                .containsPattern("[1-9]\\d* +response arrived after the timeout")
                .containsPattern("[1-9]\\d* +HTTP 502 after the provider paid")
                .containsPattern("1 +application killed")
                .containsPattern("1 +response with a wrong amount")
                .containsPattern("1 +refund returned by the bank")
                .containsPattern("1 +response lost, and refund returned immediately");
    }

    /** Only Adyen, which has nothing else, sends webhooks here. */
    @ParameterizedTest
    @MethodSource("providers")
    @Timeout(900)
    void losing_every_fifth_response_still_refunds_exactly_once(String provider, @TempDir Path folder)
            throws Exception {
        try (var shop = new DemoFakeProvider(provider);
                Stack stack = Stack.start(
                        Progress.printingTo(System.out),
                        shop.addSettingsTo(Demo.temporaryStackPlan(folder)),
                        DatabaseStartup::migrate);
                var records = new ApplicationTables(stack.applicationSchema())) {
            if (!shop.hasLookup()) {
                shop.sendWebhooksTo(stack);
            }
            List<ShopPayment> payments = shop.convertPayments(IntStream.range(0, REFUNDS)
                    .mapToObj(number -> new ShopPayment("pay-" + number, "", "", 10_000, "EUR"))
                    .toList());
            List<NewRefund> requests = payments.stream()
                    .map(paid -> new NewRefund("re-" + paid.paymentId(), paid.paymentId(), new Money(3_000, "EUR")))
                    .toList();
            var lost = new FaultScenario(
                    List.of(Map.of("do", "cut_response", "every", 5)), "responses lost at " + provider);

            var said = new ByteArrayOutputStream();
            boolean clean = new FaultDemo(stack, shop, false, new PrintStream(said, true, StandardCharsets.UTF_8))
                    .run(requests, payments, any -> List.of(lost));

            String text = said.toString(StandardCharsets.UTF_8);
            System.out.println(text + "needed review: " + records.countManualReviews());
            assertThat(clean).as(text).isTrue();
            assertThat(text).containsPattern("[1-9]\\d* +responses lost at");
            assertThat(shop.paidByPayment(payments).values()).containsOnly(new RefundTotal(1, 3_000));
            assertThat(records.countManualReviews()).isZero();
        }
    }
}
