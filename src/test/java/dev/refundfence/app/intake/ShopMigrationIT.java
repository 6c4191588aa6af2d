package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A shop that follows docs/how-to/change-over.md pays nothing twice, loses nothing and needs no operator. The fake providers judge. */
@EndToEndTest
@Tag("slow")
class ShopMigrationIT {
    private static final MovingShop.Result FLAWLESS = new MovingShop.Result(0, 0, 0);

    /** The rate limit that {@link FakeProvider#environment} sets. */
    private static final int REQUESTS_PER_SECOND = 100;

    @AutoClose
    private static final Shop RECORDS = Shop.at(SharedStack.STACK, ChangeOverGuide.CALLER);

    @TempDir
    private Path folder;

    @AfterEach
    void records_stay_consistent() {
        assertThat(RECORDS.differences()).isEmpty();
    }

    @Test
    void import_example_from_guide_prevents_duplicate_refund() throws Exception {
        FakeProvider adyen = SharedStack.fake("adyen");
        Instant longAgo = Instant.now().minus(Duration.ofDays(200));
        adyen.capture("V4HZ4RBFJGXXGN82", 10_000, "EUR");
        adyen.refundByOtherSystem("V4HZ4RBFJGXXGN82", 3_000, longAgo, false);
        SharedStack.STRIPE.capture("pi_3Qx1002", 12_000, "EUR");
        SharedStack.STRIPE.refundByOtherSystem("pi_3Qx1002", 1_500, longAgo, false);
        SharedStack.STRIPE.capture("pi_3Qx1003", 5_000, "EUR");
        var guide = new ChangeOverGuide(folder);
        // The page's date must be in the past, whatever the clock says.
        List<String> file = ChangeOverGuide.block("order-1003")
                .replace("2026-06-14", longAgo.toString())
                .lines()
                .toList();

        assertThat(guide.load(file)).containsExactly("3 201");
        assertThat(guide.load(file)).containsExactly("3 200");
        JsonNode response = guide.repeatRequest();

        assertThat(response.path("state").asString()).isEqualTo("succeeded");
        assertThat(response.path("replayed").asBoolean()).isTrue();
        assertThat(adyen.paidOrPendingAmounts("V4HZ4RBFJGXXGN82")).containsExactly(3_000L);

        assertThat(guide.load(List.of(file.get(1).replace("1500", "1600")))).containsExactly("1 422");
        assertThat(folder.resolve("responses/order-1002.json")).content().contains("history_invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    @Tag("long")
    @Tag("shop")
    void switching_to_refund_fence_and_back_causes_no_duplicate_refunds(String provider) throws Exception {
        try (var shop = new MovingShop(provider, 60, RECORDS, folder)) {
            shop.connectWebhooksAndLoad();
            shop.switchOver();
            shop.replayLastMonth();
            shop.refund("new", 12);
            assertThat(shop.result()).isEqualTo(FLAWLESS);

            shop.goBackAndComeAgain();
            shop.replayLastMonth();
            shop.refund("again", 12);
            assertThat(shop.result()).isEqualTo(FLAWLESS);
        }
    }

    @Test
    @Tag("long")
    @Tag("shop")
    void importing_thousands_of_stripe_and_adyen_payments_causes_no_refund_errors() throws Exception {
        int payments = Integer.getInteger("shop.payments", 2_000);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<MovingShop.Result> stripe = threads.submit(() -> moveIn("stripe", payments));
            Future<MovingShop.Result> adyen = threads.submit(() -> moveIn("adyen", payments));

            assertThat(List.of(stripe.get(), adyen.get())).containsOnly(FLAWLESS);
        }
    }

    private MovingShop.Result moveIn(String provider, int payments) throws IOException, InterruptedException {
        try (var shop = new MovingShop(provider, payments, RECORDS, Files.createDirectory(folder.resolve(provider)))) {
            Instant start = Instant.now();
            shop.connectWebhooksAndLoad();
            Instant loaded = Instant.now();
            shop.switchOver();
            shop.replayLastMonth();
            Instant replayed = Instant.now();
            shop.refund("new", payments / 10);

            MovingShop.Result result = shop.result();
            System.out.printf(
                    "%s: %d payments loaded in %d s, switch and replay in %d s, %d new refunds in %d s%n"
                            + "%1$s: paid twice %d, lost %d, needed a person %d; at most %d requests in ten seconds, of %d%n",
                    provider,
                    payments,
                    Duration.between(start, loaded).toSeconds(),
                    Duration.between(loaded, replayed).toSeconds(),
                    payments / 10,
                    Duration.between(replayed, Instant.now()).toSeconds(),
                    result.paidTwice(),
                    result.lost(),
                    result.neededAPerson(),
                    shop.mostCallsInTenSeconds(),
                    10 * REQUESTS_PER_SECOND);
            assertThat(shop.mostCallsInTenSeconds())
                    .as("the rate limit, and a burst of one second's worth")
                    .isLessThanOrEqualTo(11 * REQUESTS_PER_SECOND);
            return result;
        }
    }
}
