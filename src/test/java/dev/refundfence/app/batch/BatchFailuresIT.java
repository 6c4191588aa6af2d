package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.ShopBatch.assertPaid;
import static dev.refundfence.app.batch.ShopBatch.captureUnregistered;
import static dev.refundfence.app.batch.ShopBatch.upload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.fake.FakeProvider;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancel during an outage, judged by what the providers' fakes have paid. Every payment is of 100.00. */
@EndToEndTest
@Tag("long")
@Tag("batches")
class BatchFailuresIT {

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

    private static void awaitPaid(List<Purchase> purchases) {
        for (Purchase purchase : purchases) {
            purchase.await("its payout", () -> purchase.paid() > 0);
            if (purchase.provider().equals("adyen")) {
                purchase.deliverLastEvent();
            }
        }
    }
}
