package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.ShopBatch.assertPaid;
import static dev.refundfence.app.batch.ShopBatch.captureUnregistered;
import static dev.refundfence.app.batch.ShopBatch.hasEnded;
import static dev.refundfence.app.batch.ShopBatch.upload;
import static dev.refundfence.app.support.Purchase.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
class BatchFailuresIT {

    @AutoClose
    private final Shop shop = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void payments_can_be_fully_refunded_after_mistaken_batch_is_cancelled(String provider) {
        List<Purchase> purchases =
                Stream.generate(() -> Purchase.at(provider)).limit(3).toList();
        ShopBatch wrong = upload(purchases, "tenth", "100", "10");
        ShopBatch atOnce;
        shop.allowSendsTo(provider, false);
        try {
            wrong.start();
            purchases
                    .getLast()
                    .await("its line", () -> purchases.getLast().refund("tenth").status() == 200);
            wrong.cancel();
            atOnce = upload(purchases, "all", "100", "all");
        } finally {
            shop.allowSendsTo(provider, true);
        }
        run(atOnce, purchases);
        wrong.awaitEnd();

        // A line that was checked before the cancel had closed its payment's refund was rejected, and comes again.
        run(upload(purchases, "all", "100", "all"), purchases);

        assertPaid(purchases, 10_000L);
    }

    @Test
    void full_refund_covers_a_payment_that_was_captured_in_two_parts() {
        Purchase purchase = Purchase.unregisteredAt("stripe");
        purchase.fake().captureFirstPart(purchase.id(), 4_000, 10_000, "EUR");
        register(purchase, 4_000);
        purchase.fake().captureMore(purchase.id(), 6_000);

        run(upload(List.of(purchase), "all", "", "all"), List.of(purchase));

        assertPaid(List.of(purchase), 10_000L);
    }

    @Test
    void file_with_wrong_payment_amounts_can_be_corrected_and_resubmitted() {
        List<Purchase> purchases = captureUnregistered("stripe", 14);
        List<Purchase> registeredByShop = purchases.subList(0, 3);
        registeredByShop.forEach(purchase -> register(purchase, 10_000));
        ShopBatch wrong = upload(purchases, "wrong", "120", "all");
        wrong.start();
        if (!hasEnded(wrong.await(
                batch -> hasEnded(batch) || batch.text("state").equals("paused") || isOnlyPeopleLeft(batch)))) {
            wrong.cancel();
        }
        wrong.awaitEnd();
        assertThat(registeredByShop)
                .as("the shop's own registrations")
                .extracting(purchase -> purchase.payment().text("captured_minor"))
                .containsOnly("10000");

        run(upload(purchases, "corrected", "100", "all"), purchases);

        assertPaid(purchases, 10_000L);
    }

    @Test
    void batch_is_paused_after_adyen_declines_ten_refunds() {
        List<Purchase> purchases = captureUnregistered("adyen", 14);
        List<Purchase> firstTen = purchases.subList(0, 10);
        List<Purchase> others = purchases.subList(10, 14);
        firstTen.forEach(purchase -> ((FakeAdyen) purchase.fake()).rejectNext(purchase.id(), "Transaction not found"));
        ShopBatch batch = upload(purchases, "line", "100", "30");
        batch.start();
        firstTen.forEach(purchase -> purchase.await("its send", () -> wasReceived(purchase)));
        firstTen.forEach(purchase -> purchase.awaitPause("line"));

        firstTen.forEach(Purchase::deliverLastEvent);

        assertThat(batch.await(now -> now.text("state").equals("paused")).text("pause"))
                .isEqualTo("many_failures");
        assertThat(others).noneMatch(BatchFailuresIT::wasReceived);
        batch.cancel();
        run(upload(others, "line", "100", "30"), others);
        assertPaid(others, 3_000L);
        assertPaid(firstTen);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void cancelling_a_batch_during_an_outage_stops_all_unsent_refunds(String provider) {
        List<Purchase> purchases = captureUnregistered(provider, 14);
        ShopBatch batch = upload(purchases, "line", "100", "30");

        List<Purchase> sent = cancelDuringOutage(batch, purchases);

        awaitPaid(sent);
        batch.awaitEnd();
        assertPaid(sent, 3_000L);
        assertPaid(
                purchases.stream().filter(purchase -> !sent.contains(purchase)).toList());
    }

    /** Every send is lost until the batch is cancelled. Returns the purchases whose sends were lost. */
    private static List<Purchase> cancelDuringOutage(ShopBatch batch, List<Purchase> purchases) {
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
            batch.start();
            PaymentRows.await(() -> "the first sends", () -> lost.size() >= UnansweredSends.PAYMENTS_IN_A_ROW);
            batch.cancel();
            batch.await(now -> now.body().requiredAt("/progress/open_refunds").asInt() == lost.size());
            assertThat(lost).hasSizeLessThanOrEqualTo(10);
        } finally {
            fake.beforeRefunding(payment -> {});
        }
        return purchases.stream()
                .filter(purchase -> lost.contains(purchase.id()))
                .toList();
    }

    private static void register(Purchase purchase, long capturedMinor) {
        assertThat(SHOP.register(purchase.id(), purchase.provider(), purchase.id(), capturedMinor, "EUR")
                        .status())
                .isEqualTo(201);
    }

    /** Starts the batch, and waits until no line waits. Meanwhile Adyen's webhooks arrive. */
    private static void run(ShopBatch batch, List<Purchase> purchases) {
        batch.start();
        batch.await(now -> {
            purchases.stream()
                    .filter(purchase -> purchase.provider().equals("adyen") && wasReceived(purchase))
                    .forEach(Purchase::deliverLastEvent);
            return hasEnded(now) || now.text("state").equals("paused") || isOnlyPeopleLeft(now);
        });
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
                purchase.deliverLastEvent();
            }
        }
    }
}
