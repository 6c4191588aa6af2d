package dev.refundfence.app.batch;

import static dev.refundfence.app.support.Purchase.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.RefusalScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong files, cancels and an outage, judged by what the providers' fakes have paid. Every payment is of 100.00. */
@EndToEndTest
@Tag("long")
@Tag("batches")
class BatchOnABadDayIT {

    @AutoClose
    private final Shop shop = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void all_pays_everything_after_a_file_with_a_tenth_was_cancelled(String provider) {
        List<Purchase> purchases =
                Stream.generate(() -> Purchase.at(provider)).limit(3).toList();
        String wrong = upload(purchases, "tenth", "100", "10");
        String atOnce;
        shop.allowSendsTo(provider, false);
        try {
            start(wrong);
            purchases
                    .getLast()
                    .await("its line", () -> purchases.getLast().refund("tenth").status() == 200);
            cancel(wrong);
            atOnce = upload(purchases, "all", "100", "all");
        } finally {
            shop.allowSendsTo(provider, true);
        }
        run(atOnce, purchases);
        await(wrong, BatchOnABadDayIT::hasEnded);

        // A line that was checked before the cancel had closed its payment's refund was refused, and comes again.
        run(upload(purchases, "all", "100", "all"), purchases);

        assertPaid(purchases, 10_000L);
    }

    @Test
    void all_includes_a_second_capture_that_nobody_has_registered() {
        Purchase purchase = Purchase.unregisteredAt("stripe");
        purchase.fake().captureFirstPart(purchase.id(), 4_000, 10_000, "EUR");
        register(purchase, 4_000);
        purchase.fake().captureMore(purchase.id(), 6_000);

        run(upload(List.of(purchase), "all", "", "all"), List.of(purchase));

        assertPaid(List.of(purchase), 10_000L);
    }

    @Test
    void a_corrected_file_pays_everybody_after_one_with_wrong_captures() {
        List<Purchase> purchases = unregistered("stripe", 14);
        List<Purchase> registeredByShop = purchases.subList(0, 3);
        registeredByShop.forEach(purchase -> register(purchase, 10_000));
        String wrong = upload(purchases, "wrong", "120", "all");
        start(wrong);
        if (!hasEnded(await(
                wrong, batch -> hasEnded(batch) || batch.text("state").equals("paused") || isOnlyPeopleLeft(batch)))) {
            cancel(wrong);
        }
        await(wrong, BatchOnABadDayIT::hasEnded);
        assertThat(registeredByShop)
                .as("the shop's own registrations")
                .extracting(purchase -> purchase.payment().text("captured_minor"))
                .containsOnly("10000");

        run(upload(purchases, "corrected", "100", "all"), purchases);

        assertPaid(purchases, 10_000L);
    }

    @Test
    void ten_refusals_by_webhook_pause_a_batch_at_adyen_and_the_other_keys_stay_unused() {
        List<Purchase> purchases = unregistered("adyen", 14);
        List<Purchase> firstTen = purchases.subList(0, 10);
        List<Purchase> others = purchases.subList(10, 14);
        firstTen.forEach(purchase -> ((FakeAdyen) purchase.fake()).refuseNext(purchase.id(), "Transaction not found"));
        String batch = upload(purchases, "line", "100", "30");
        start(batch);
        firstTen.forEach(purchase -> purchase.await("its send", () -> wasReceived(purchase)));
        firstTen.forEach(purchase -> purchase.awaitPause("line"));

        firstTen.forEach(BatchOnABadDayIT::deliverNewestEvent);

        assertThat(await(batch, now -> now.text("state").equals("paused")).text("pause"))
                .isEqualTo("many_failures");
        assertThat(others).noneMatch(BatchOnABadDayIT::wasReceived);
        cancel(batch);
        run(upload(others, "line", "100", "30"), others);
        assertPaid(others, 3_000L);
        assertPaid(firstTen);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "mollie"})
    void nothing_is_paid_and_nobody_is_needed_after_a_cancel_during_an_outage(String provider) {
        List<Purchase> purchases = unregistered(provider, 14);
        String batch = upload(purchases, "line", "100", "30");

        List<Purchase> sent = cancelDuringOutage(batch, purchases);

        assertThat(sent)
                .map(purchase -> purchase.awaitDecision("line", Duration.ofMinutes(40)))
                .containsOnly("failed");
        assertThat(await(batch, BatchOnABadDayIT::hasEnded)
                        .body()
                        .at("/progress/may_still_be_paid")
                        .asInt(-1))
                .isZero();
        assertPaid(purchases);
    }

    @Test
    void at_adyen_only_the_lines_that_the_cancel_has_counted_are_paid_after_the_outage() {
        List<Purchase> purchases = unregistered("adyen", 14);
        String batch = upload(purchases, "line", "100", "30");

        List<Purchase> sent = cancelDuringOutage(batch, purchases);

        awaitPaid(sent);
        await(batch, BatchOnABadDayIT::hasEnded);
        assertPaid(sent, 3_000L);
        assertPaid(
                purchases.stream().filter(purchase -> !sent.contains(purchase)).toList());
    }

    /** Every send is lost until the batch is cancelled. Returns the purchases whose sends were lost. */
    private static List<Purchase> cancelDuringOutage(String batch, List<Purchase> purchases) {
        FakeProvider fake = purchases.getFirst().fake();
        Set<String> ids = purchases.stream().map(Purchase::id).collect(Collectors.toSet());
        Set<String> lost = ConcurrentHashMap.newKeySet();
        fake.beforeRefunding(payment -> {
            if (ids.contains(payment)) {
                fake.injectFaults(payment, FakeProvider.Fault.REQUEST_IS_LOST);
                lost.add(payment);
            }
        });
        try {
            start(batch);
            PaymentRows.await(() -> "the first sends", () -> lost.size() >= UnansweredSends.PAYMENTS_IN_A_ROW);
            cancel(batch);
            purchases.forEach(purchase -> purchase.await(
                    "the end of its call", () -> !purchase.state("line").equals("running")));
            assertThat(lost).hasSizeLessThanOrEqualTo(10);
            assertThat(SHOP.get(batch).body().at("/progress/may_still_be_paid").asInt())
                    .isEqualTo(lost.size());
            String page = "/desk/batch?id=" + SHOP.get(batch).text("id");
            assertThat(RefusalScene.desk().open(page).text())
                    .contains("Up to " + lost.size() + " more may still be paid");
        } finally {
            fake.beforeRefunding(payment -> {});
        }
        return purchases.stream()
                .filter(purchase -> lost.contains(purchase.id()))
                .toList();
    }

    private static List<Purchase> unregistered(String provider, int count) {
        return Stream.generate(() -> Purchase.unregisteredAt(provider))
                .limit(count)
                .toList();
    }

    private static void register(Purchase purchase, long capturedMinor) {
        String body = """
                {"provider":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"EUR"}""";
        assertThat(SHOP.put(
                                "/v1/payments/" + purchase.id(),
                                body.formatted(purchase.provider(), purchase.id(), capturedMinor))
                        .status())
                .isEqualTo(201);
    }

    /** Uploads one line for each purchase, waits for the preview, and returns the batch's path. Each file has a reason of its own. */
    private static String upload(List<Purchase> purchases, String refund, String captured, String amount) {
        String reason = "file " + UUID.randomUUID();
        String file = purchases.stream()
                .map(it -> String.join(
                        ",", it.key(refund), it.id(), it.provider(), it.id(), captured, amount, reason, "EUR"))
                .collect(Collectors.joining(
                        "\n",
                        "operation_key,payment_id,provider,provider_payment_id,captured,amount,reason,currency\n",
                        "\n"));
        Response uploaded =
                IntakeClient.send(SHOP.signed("POST", "/v1/batches", null, file).setHeader("Content-Type", "text/csv"));
        assertThat(uploaded.status()).as("%s", uploaded.body()).isEqualTo(201);
        String batch = "/v1/batches/" + uploaded.text("id");
        await(batch, now -> !now.text("digest").isEmpty());
        return batch;
    }

    private static void start(String batch) {
        Response started = SHOP.post(
                batch + "/start", null, "{\"digest\":\"" + SHOP.get(batch).text("digest") + "\"}");
        assertThat(started.status()).as("%s", started.body()).isEqualTo(200);
    }

    private static void cancel(String batch) {
        assertThat(SHOP.post(batch + "/cancel", null, "").text("state")).isEqualTo("cancelled");
    }

    /** Starts the batch, and waits until no line waits. Meanwhile Adyen's webhooks arrive. */
    private static void run(String batch, List<Purchase> purchases) {
        start(batch);
        await(batch, now -> {
            purchases.stream()
                    .filter(purchase -> purchase.provider().equals("adyen") && wasReceived(purchase))
                    .forEach(BatchOnABadDayIT::deliverNewestEvent);
            return hasEnded(now) || now.text("state").equals("paused") || isOnlyPeopleLeft(now);
        });
    }

    private static Response await(String batch, Predicate<Response> condition) {
        PaymentRows.await(() -> "a change of " + SHOP.get(batch).body(), () -> condition.test(SHOP.get(batch)));
        return SHOP.get(batch);
    }

    private static boolean hasEnded(Response batch) {
        return !batch.text("ended_at").isEmpty();
    }

    private static boolean isOnlyPeopleLeft(Response batch) {
        return batch.body().at("/progress/outcomes/waiting").asInt() == 0
                && batch.body().at("/progress/outcomes/needs_person").asInt() > 0;
    }

    private static boolean wasReceived(Purchase purchase) {
        return !purchase.fake().refundIds(purchase.id()).isEmpty();
    }

    private static void awaitPaid(List<Purchase> purchases) {
        for (Purchase purchase : purchases) {
            purchase.await("its payout", () -> purchase.paid() > 0);
            if (purchase.provider().equals("adyen")) {
                deliverNewestEvent(purchase);
            }
        }
    }

    private static void deliverNewestEvent(Purchase purchase) {
        try {
            purchase.deliver(purchase.lastEvent());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The provider has made exactly these refunds, in minor units, of each purchase. */
    private static void assertPaid(List<Purchase> purchases, Long... refunds) {
        assertThat(purchases)
                .allSatisfy(purchase -> assertThat(purchase.fake().paidOrPendingAmounts(purchase.id()))
                        .as(purchase::summary)
                        .containsExactly(refunds));
    }
}
