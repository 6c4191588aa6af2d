package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.fake.FakeStripe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One list of a payment's refunds settles all that it shows, so a few large payments do not use up a provider's rate limit. */
@EndToEndTest
@Tag("long")
@Tag("providers")
class LargePaymentsIT {
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    /** Stripe lists the 900 refunds in ten pages. This leaves room for reading each payment several times. */
    private static final int MOST_CALLS = 200;

    @AfterEach
    void stopObserving() {
        STRIPE.observeRequestsAndResponses((request, response) -> {});
    }

    @Test
    void confirming_hundreds_of_dashboard_refunds_takes_few_provider_calls() {
        List<Purchase> large = IntStream.of(130, 190, 260, 320)
                .mapToObj(LargePaymentsIT::withDashboardRefunds)
                .toList();
        Purchase small = withDashboardRefunds(1);
        var calls = new AtomicInteger();
        var callsBeforeSmall = new AtomicInteger(-1);
        STRIPE.observeRequestsAndResponses((request, response) -> {
            if (small.isSubjectOf(request)) {
                callsBeforeSmall.compareAndSet(-1, calls.get());
            } else if (large.stream().anyMatch(purchase -> purchase.isSubjectOf(request))) {
                calls.incrementAndGet();
            }
        });

        large.forEach(purchase -> purchase.ask("ours", 3_000));
        large.forEach(purchase -> purchase.await(
                "its list", () -> !purchase.payment().text("external_minor").equals("0")));
        small.deliver(small.lastEvent());
        int callsAtWebhook = calls.get();
        small.await("its lookup", () -> callsBeforeSmall.get() >= 0 || calls.get() > MOST_CALLS);
        small.await(
                "the end of the lookups",
                () -> calls.get() > MOST_CALLS || large.stream().allMatch(LargePaymentsIT::isConfirmed));

        String figures = "%d calls have confirmed %d of 900 dashboard refunds; the other payment's lookup %s"
                .formatted(
                        calls.get(),
                        large.stream()
                                .mapToLong(purchase -> refundsIn(purchase, "confirmed"))
                                .sum(),
                        callsBeforeSmall.get() < 0
                                ? "still waits"
                                : "waited for " + Math.max(0, callsBeforeSmall.get() - callsAtWebhook) + " of them");
        System.out.println(figures);
        assertThat(calls.get()).withFailMessage(figures).isLessThanOrEqualTo(MOST_CALLS);
        // Later tests wait until the stack has no open refund.
        large.forEach(purchase -> purchase.awaitDecision("ours", Duration.ofHours(25)));
    }

    private static Purchase withDashboardRefunds(int count) {
        Purchase purchase = Purchase.at("stripe");
        IntStream.range(0, count).forEach(any -> STRIPE.refundInDashboard(purchase.id(), 10));
        return purchase;
    }

    /** A read lists a payment's newest 200 refunds, and takes only the total of the older ones. */
    private static boolean isConfirmed(Purchase purchase) {
        return refundsIn(purchase, "confirmed")
                >= Math.min(200, STRIPE.refundIds(purchase.id()).size());
    }

    private static long refundsIn(Purchase purchase, String state) {
        return purchase.paymentForOperators()
                .body()
                .path("outflows")
                .valueStream()
                .filter(outflow -> outflow.path("kind").asString().equals("refund"))
                .filter(outflow -> outflow.path("state").asString().equals(state))
                .count();
    }
}
