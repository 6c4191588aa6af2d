package dev.refundfence.app.crash;

import dev.refundfence.app.support.PausePointServer;
import dev.refundfence.app.support.PausePointServer.Arrival;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Requests refunds at the fake of Stripe, and holds each at a moment around its send. Any number can be held at once. */
final class HeldRefunds {
    private static final Money CAPTURED = new Money(10_000, "EUR");
    // The provider would pay this three times, so a second send shows in its count.
    private static final Money AMOUNT = new Money(3_000, "EUR");

    /** Ordered so that the moments whose steps time out soonest are held last. */
    enum Moment {
        SEND_STARTED("send", "TRANSACTION_OPEN"),
        CALL_BEGUN("send", "CALL_BEGUN"),
        BEFORE_REQUEST("send", "BEFORE_REQUEST"),
        RESPONSE_RECEIVED("send", "RESPONSE_RECEIVED"),
        CLAIMED("claim", "COMMITTED"),
        SEND_FINISHED("complete", "TRANSACTION_OPEN"),
        COMPLETED("complete", "COMMITTED"),
        /** The send step is fetching the payment. It has no open transaction, and has not recorded its call yet. */
        READING_PAYMENT("", ""),
        /** The provider has the request, and has not executed it yet. */
        AT_PROVIDER("", "");

        private final String step;
        private final String point;

        Moment(String step, String point) {
            this.step = step;
            this.point = point;
        }
    }

    /** {@code key} is also the id of its payment. {@code moment} is null if it is not held. */
    record Refund(String key, Moment moment, boolean hasCancel) {
        Refund withCancel() {
            return new Refund(key, moment, true);
        }
    }

    /** Holds the first thread that reaches it. All others pass. */
    private record Hold(Moment moment, CompletableFuture<Void> reached, CompletableFuture<String> response) {
        Hold(Moment moment) {
            this(moment, new CompletableFuture<>(), new CompletableFuture<>());
        }

        String await() {
            return reached.complete(null) ? response.join() : "go";
        }
    }

    private final Shop shop;
    private final FakeStripe stripe;
    private final Map<String, Hold> holds = new ConcurrentHashMap<>();
    private final Map<String, Hold> hangingClaims = new ConcurrentHashMap<>();
    private long payments;

    HeldRefunds(Shop shop, FakeStripe stripe, PausePointServer pausePoints) {
        this.shop = shop;
        this.stripe = stripe;
        pausePoints.respondWith(this::holdStep);
        stripe.beforeRefunding(this::holdAtProvider);
    }

    Refund request() {
        String key = newPayment();
        shop.refunds().request(new NewRefund(key, key, AMOUNT));
        return new Refund(key, null, false);
    }

    /** Returns when the refund has reached the moment. */
    Refund requestAndHold(Moment moment) {
        return requestAndHold(newPayment(), moment);
    }

    /** The first try of the refund's claim hangs until it times out, which takes longer than one workflow task. */
    Refund requestWithSlowClaimAndHold(Moment moment) {
        String key = newPayment();
        hangingClaims.put(key, new Hold(moment));
        return requestAndHold(key, moment);
    }

    private Refund requestAndHold(String key, Moment moment) {
        var hold = new Hold(moment);
        holds.put(key, hold);
        if (moment == Moment.READING_PAYMENT) {
            stripe.duringNextPaymentRead(key, hold::await);
        }
        // In the background, because the response can wait for the step that is held.
        var unused = CompletableFuture.runAsync(
                () -> shop.refunds().request(new NewRefund(key, key, AMOUNT)), Thread::startVirtualThread);
        hold.reached().orTimeout(1, TimeUnit.MINUTES).join();
        return new Refund(key, moment, false);
    }

    /** Makes the held step throw an exception. */
    void fail(Refund refund) {
        holds.get(refund.key()).response().complete("throw");
    }

    void releaseAll() {
        holds.values().forEach(hold -> hold.response().complete("go"));
        hangingClaims.values().forEach(hold -> hold.response().complete("throw"));
    }

    /** The provider's own count. */
    int timesPaid(Refund refund) {
        return stripe.paidOrPendingAmounts(refund.key()).size();
    }

    private String newPayment() {
        payments++;
        String id = stripe.paymentId(payments);
        stripe.capture(id, CAPTURED.minor(), CAPTURED.currency());
        shop.refunds().register(new NewPayment(id, "stripe", id, CAPTURED));
        return id;
    }

    private String holdStep(Arrival arrival) {
        String key = arrival.refund().substring(arrival.refund().lastIndexOf('/') + 1);
        if (arrival.step().equals("claim") && hangingClaims.containsKey(key)) {
            return hangingClaims.get(key).await();
        }
        Hold hold = holds.get(key);
        boolean isHeld = hold != null
                && hold.moment().step.equals(arrival.step())
                && hold.moment().point.equals(arrival.point());
        return isHeld ? hold.await() : "go";
    }

    private void holdAtProvider(String payment) {
        Hold hold = holds.get(payment);
        if (hold != null && hold.moment() == Moment.AT_PROVIDER) {
            hold.await();
        }
    }
}
