package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.PausePointServer;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.ObservedApplication;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One application process with two providers, one of which never responds. */
@Tag("service")
@Tag("long")
@Tag("providers")
class SilentProviderIT {

    /** The default limit of concurrent workflow tasks per worker in Temporal's SDK. */
    private static final int SILENT = 200;

    private static final int OTHERS = 20;
    private static final int CALLERS = 8;

    private final CountDownLatch hanging = new CountDownLatch(SILENT);
    private final CountDownLatch speaks = new CountDownLatch(1);

    @TempDir
    private Path folder;

    private FakeStripe stripe;
    private PausePointServer observer;
    private Stack stack;
    private Shop shop;

    @BeforeEach
    void start() throws IOException {
        stripe = new FakeStripe();
        observer = new PausePointServer();
        stack = Stack.start(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, StackPlan.temporary(folder))
                        .with(ObservedApplication.PORT, observer.port())
                        .withJavaArguments(PausePointServer.program()),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
    }

    @AfterEach
    void stop() throws IOException {
        speaks.countDown();
        shop.close();
        stack.close();
        observer.close();
        stripe.close();
    }

    @Test
    void hanging_provider_does_not_block_other_providers() throws InterruptedException {
        for (int i = 0; i < SILENT; i++) {
            stripe.capture("pi_silent" + i, 100, "eur");
            shop.register(
                    "silent-" + i,
                    new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_silent" + i),
                    new Money(100, "EUR"));
        }
        IntStream.range(0, OTHERS).forEach(i -> shop.capture("other-" + i, 1, "EUR"));
        observer.respondWith(this::silence);

        asks("silent", SILENT);
        assertThat(hanging.await(2, TimeUnit.MINUTES)).as("all calls hang").isTrue();
        asks("other", OTHERS);
        IntStream.range(0, OTHERS).forEach(i -> shop.awaitState("other-" + i, "succeeded"));
        assertThat(refundsAtStripe()).containsOnly(0);

        speaks.countDown();
        shop.awaitIdle();
        assertThat(shop.count("succeeded")).isEqualTo(SILENT + OTHERS);
        assertThat(refundsAtStripe()).containsOnly(1);
    }

    /** For each of the silent provider's payments, how many refunds it has. */
    private IntStream refundsAtStripe() {
        return IntStream.range(0, SILENT)
                .map(i -> stripe.paidOrPendingAmounts("pi_silent" + i).size());
    }

    /** Holds each call to the silent provider just before its first byte, where no timeout ends it. */
    private String silence(PausePointServer.Arrival arrival) throws InterruptedException {
        if (arrival.refund().contains("/silent-") && arrival.point().equals("BEFORE_REQUEST")) {
            hanging.countDown();
            speaks.await();
        }
        return "go";
    }

    /** Each refund has its own payment, because only a few of one payment are in progress at a time. */
    private void asks(String name, int refunds) throws InterruptedException {
        List<Callable<Acceptance>> requests = IntStream.range(0, refunds)
                .mapToObj(i -> new NewRefund(name + "-" + i, name + "-" + i, new Money(1, "EUR")))
                .<Callable<Acceptance>>map(request -> () -> shop.refunds().request(request))
                .toList();
        try (ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
            assertThat(callers.invokeAll(requests).stream().map(Future::resultNow))
                    .containsOnly(new Acceptance.Accepted());
        }
    }
}
