package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.schema.Tables.PAYMENT_ALIASES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Request;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.refund.ValidPaymentRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many requests Stripe's real adapter makes for a batch's check and for an import. Each payment has 100.00 captured. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class StripeReadCostTest {

    @AutoClose
    private final FakeStripe stripe = new FakeStripe();

    @AutoClose
    private final BatchFixture fixture = new BatchFixture();

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final ProviderGateway gateway =
            new TestAccount(new StripeProvider(), stripe.address(), Map.of("api-key", "sk_test_fake")).gateway();

    StripeReadCostTest() throws IOException {
        fixture.providers = new Providers(Map.of(LEDGER, gateway));
        stripe.observeRequestsAndResponses((request, response) -> {
            if (!request.path().equals("/v1/balance")) {
                requests.add(request);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"ch_, true", "ch_, false", "pi_, true", "pi_, false"})
    void neighbors_are_listed_a_hundred_at_a_time_in_either_order(String prefix, boolean isNewestFirst) {
        List<String> ids = capture(prefix, 301);
        stripe.refundInDashboard("pi_150", 500);

        List<LineResult> lines = preview(isNewestFirst ? ids.reversed() : ids, null);

        assertThat(lines).allMatch(line -> line.verdict() == LineVerdict.READY);
        assertThat(lines.get(150).amount()).isEqualTo(euros(9_500));
        assertThat(requests)
                .as("three pages, the other side, and the first line")
                .hasSize(5);
        Integer aliases = fixture.store.transactions.read(sql -> sql.fetchCount(PAYMENT_ALIASES));
        assertThat(aliases).isEqualTo(prefix.equals("ch_") ? 301 : 0);
    }

    @Test
    void export_that_changes_its_order_is_still_listed() {
        List<String> all = capture("ch_", 1_000);
        stripe.refundInDashboard("pi_799", 500);
        List<String> ids = new ArrayList<>(all.subList(0, 500));
        ids.addAll(all.subList(500, 1_000).reversed());
        long batch = fixture.upload(BatchFixture.ANN, linesOf(ids, null));
        BatchRunner runner = fixture.runner();

        runner.checkUploadedBatches();
        runner.checkUploadedBatches();

        assertThat(fixture.lines(batch).get(700).amount()).isEqualTo(euros(9_500));
        assertThat(requests)
                .filteredOn(request -> request.query().containsKey("ending_before"))
                .as("five pages for each chunk, because the second guesses that the order continues")
                .hasSize(10);
        assertThat(requests).hasSizeLessThan(16);
    }

    @Test
    void export_with_every_fifth_payment_is_still_listed() {
        List<String> all = capture("ch_", 501);

        preview(IntStream.rangeClosed(0, 100).mapToObj(n -> all.get(5 * n)).toList(), null);

        assertThat(requests).hasSize(7);
    }

    @Test
    void scattered_payments_cost_two_extra_requests() {
        List<String> ids = new ArrayList<>(capture("ch_", 5_000));
        Collections.shuffle(ids, new Random(1));

        assertThat(preview(ids.subList(0, 25), null)).allMatch(line -> line.verdict() == LineVerdict.READY);

        assertThat(requests).hasSize(27);
    }

    @Test
    void listing_stops_where_the_neighbors_end() {
        List<String> all = capture("ch_", 3_200);
        List<String> ids = new ArrayList<>(all.subList(0, 101));
        IntStream.range(0, 20).forEach(n -> ids.add(all.get(300 + 150 * n)));

        preview(ids, null);

        assertThat(requests).filteredOn(StripeReadCostTest::isPage).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"ch_,", "pi_,", "ch_, acct_club", "pi_, acct_club"})
    void listed_payments_get_the_same_preview_as_single_reads(String prefix, String seller) {
        List<String> ids = new ArrayList<>(capture(prefix, 30));
        stripe.refundInDashboard("pi_1", 2_500);
        stripe.refundInDashboard("pi_2", 10_000);
        stripe.refundInDashboard("pi_3", 2_500);
        stripe.setStatusOfAllRefunds("pi_3", "pending");
        stripe.refundInDashboard("pi_4", 2_500);
        stripe.failAllRefunds("pi_4");
        IntStream.range(0, 11).forEach(n -> stripe.refundInDashboard("pi_5", 100));
        stripe.dispute("pi_6", "needs_response");
        stripe.dispute("pi_7", "lost");
        stripe.showAsUncollected("pi_8", "requires_capture");
        stripe.showAsUncollected("pi_9", "canceled");
        stripe.capturePartWithRestAsRefund("pi_10", 6_000, 4_000, "EUR");
        stripe.captureDestinationCharge("pi_11", 10_000, "EUR", 500);
        stripe.captureDirectCharge("acct_band", "pi_12", 10_000, "EUR", 0);
        ids.add(stripe.addFailedCharge("pi_13"));
        ids.add(prefix + "typo");
        if (seller != null) {
            stripe.captureDirectCharge(seller, "pi_0", 10_000, "EUR", 0);
            IntStream.range(1, 30)
                    .filter(n -> n < 8 || n > 12)
                    .forEach(n -> stripe.captureDirectCharge(seller, "pi_" + n, 10_000, "EUR", 500));
        }

        List<LineResult> listed = preview(ids, seller);
        assertThat(requests).noneMatch(request -> request.path().endsWith("/" + prefix + 1));
        stripe.failAtGateway(StripeReadCostTest::isPage);
        List<LineResult> single = preview(ids.reversed(), seller).reversed();

        assertThat(requests).anyMatch(request -> request.path().endsWith("/" + prefix + 1));
        assertThat(listed)
                .map(StripeReadCostTest::shown)
                .isEqualTo(single.stream().map(StripeReadCostTest::shown).toList());
        assertThat(listed.subList(0, 6))
                .extracting(LineResult::amount)
                .containsExactly(euros(10_000), euros(7_500), null, null, euros(10_000), euros(8_900));
    }

    @Test
    void import_of_a_payment_with_an_earlier_refund_takes_one_request() {
        capture("pi_", 1);
        stripe.refundByOtherSystem("pi_0", 3_000, Instant.now(), false);
        stripe.refundInDashboard("pi_0", 500);

        assertThat(importWith(2_999)).isInstanceOf(RegistrationResult.Rejected.class);
        assertThat(importWith(3_000)).isInstanceOf(RegistrationResult.Registered.class);

        assertThat(requests).hasSize(2);
        assertThat(refundableMinor()).isEqualTo(6_500);
    }

    @ParameterizedTest
    @CsvSource({"dispute, 3000", "eleven refunds, 6000", "partial capture, 7000", "lagging list, 6500"})
    void import_reads_the_whole_payment_if_one_response_does_not_explain_it(String trouble, long refundableMinor) {
        capture("pi_", 1);
        switch (trouble) {
            case "dispute" -> {
                stripe.limitDisputeTo("pi_0", 4_000);
                stripe.dispute("pi_0", "lost");
            }
            case "eleven refunds" -> IntStream.range(0, 10).forEach(n -> stripe.refundInDashboard("pi_0", 100));
            case "partial capture" -> stripe.capturePartWithRestAsRefund("pi_0", 10_000, 4_000, "EUR");
            default -> {
                stripe.refundInDashboard("pi_0", 500);
                stripe.emptyNextRefundLists("pi_0", 1);
                stripe.duringNextPaymentRead("pi_0", () -> stripe.emptyNextRefundLists("pi_0", 0));
            }
        }
        stripe.refundByOtherSystem("pi_0", 3_000, Instant.now(), false);

        assertThat(importWith(3_000)).isInstanceOf(RegistrationResult.Registered.class);

        assertThat(refundableMinor()).isEqualTo(refundableMinor);
    }

    @Test
    void import_of_a_malformed_id_is_rejected() {
        assertThat(importWith("pi_0/refunds", 3_000)).isInstanceOf(RegistrationResult.Rejected.class);

        assertThat(requests).isEmpty();
    }

    private RegistrationResult importWith(long earlierMinor) {
        return importWith("pi_0", earlierMinor);
    }

    private RegistrationResult importWith(String providerPaymentId, long earlierMinor) {
        return fixture.engine()
                .registrations
                .register(new ValidPaymentRequest(
                        SHOP,
                        "order-1",
                        new ValidPaymentRequest.ProviderRef(LEDGER, null, providerPaymentId),
                        euros(10_000),
                        List.of(new EarlierRefund(earlierMinor, null, null, null))));
    }

    private long refundableMinor() {
        return fixture.store.payments.find(SHOP, "order-1").orElseThrow().refundableMinor();
    }

    /** Returns the IDs with this prefix, oldest first. */
    private List<String> capture(String prefix, int count) {
        IntStream.range(0, count).forEach(n -> stripe.capture("pi_" + n, 10_000, "EUR"));
        return IntStream.range(0, count).mapToObj(n -> prefix + n).toList();
    }

    /** Checks a file that refunds all that is left of each payment. */
    private List<LineResult> preview(List<String> ids, String seller) {
        return fixture.lines(fixture.checked(BatchFixture.ANN, linesOf(ids, seller)));
    }

    private static List<BatchLine.Request> linesOf(List<String> ids, String seller) {
        return ids.stream()
                .map(id -> new BatchLine.Request(
                        new OperationKey("k-" + id),
                        id,
                        null,
                        null,
                        new ValidPaymentRequest(
                                SHOP, id, new ValidPaymentRequest.ProviderRef(LEDGER, null, id, seller), null),
                        null,
                        Map.of()))
                .toList();
    }

    private static List<Object> shown(LineResult line) {
        return Arrays.asList(
                line.key(),
                line.paymentId(),
                line.verdict(),
                line.amount(),
                line.code(),
                line.message(),
                line.warnings());
    }

    private static boolean isPage(Request request) {
        return request.path().matches("/v1/(charges|payment_intents)");
    }

    private static Money euros(long minor) {
        return new Money(minor, "EUR");
    }
}
