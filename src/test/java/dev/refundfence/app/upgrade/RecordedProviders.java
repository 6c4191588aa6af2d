package dev.refundfence.app.upgrade;

import dev.refundfence.app.support.Http;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Two fake Stripe accounts, and the list of everything that changed them. Repeating those steps on new fakes restores their payments,
 * refunds and idempotency keys. A step reads {@code PROVIDER ACTION PAYMENT ARGUMENT...}, as in {@code stripe capture pi_paid 10000}.
 */
final class RecordedProviders implements AutoCloseable {

    static final String ACTIVE = "stripe";

    /** The provider whose sends are paused in a dump. */
    static final String PAUSED = "stripeuk";

    private final Map<String, FakeStripe> fakes = Map.of(ACTIVE, new FakeStripe(), PAUSED, new FakeStripe());
    private final List<String> steps = new CopyOnWriteArrayList<>();

    // A fake numbers its refunds, so the steps must be listed in the order in which they were executed.
    private final ReentrantLock order = new ReentrantLock();

    private volatile Consumer<Request> beforeResponse = _ -> {};

    RecordedProviders() throws IOException {
        fakes.forEach((name, fake) -> {
            fake.beforeRefunding(_ -> order.lock());
            fake.observeRequestsAndResponses((request, _) -> {
                if (order.isHeldByCurrentThread()) {
                    steps.add(String.join(" ", name, "send", request.header("idempotency-key"), request.body()));
                    order.unlock();
                    beforeResponse.accept(request);
                }
            });
        });
    }

    /** The application's settings for both accounts. */
    Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>();
        fakes.forEach((name, fake) -> variables.putAll(fake.environment(name)));
        variables.put("REFUNDS_PROVIDERS_STRIPEUK_TYPE", "stripe");
        variables.put("REFUNDS_PROVIDERS_STRIPEUK_ACCOUNT", "acct_2/test");
        // Frequent lookups of a pending refund would only add rows and work.
        variables.put("REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "10m");
        return variables;
    }

    void sendWebhooksTo(String applicationUrl) {
        fakes.forEach((name, fake) -> fake.sendWebhooksTo(URI.create(applicationUrl + "/webhooks/" + name)));
    }

    void stopWebhooks() {
        fakes.values().forEach(fake -> fake.violate(ContractViolation.SENDS_NO_WEBHOOKS));
    }

    void apply(String step) {
        String[] words = step.split(" ", 4);
        FakeStripe fake = fakes.get(words[0]);
        if (words[1].equals("send")) {
            Http.send(HttpRequest.newBuilder(fake.address().resolve("/v1/refunds"))
                    .header("Authorization", "Bearer " + fake.settings().get("api-key"))
                    .header("Idempotency-Key", words[2])
                    .POST(BodyPublishers.ofString(words[3])));
            return;
        }
        order.lock();
        try {
            String payment = words[2];
            switch (words[1]) {
                case "capture" -> fake.capture(payment, Long.parseLong(words[3]), "EUR");
                case "refund-in-dashboard" -> fake.refundInDashboard(payment, Long.parseLong(words[3]));
                case "decline-next" -> fake.rejectNext(payment, "\"code\":\"" + words[3] + "\"");
                case "start-refunds-as" -> fake.setInitialStatus(payment, words[3]);
                case "change-refunds-to" -> fake.setStatusOfAllRefunds(payment, words[3]);
                case "overstate-by" -> fake.overstateRefunds(payment, Long.parseLong(words[3]));
                default -> throw new IllegalArgumentException("unknown step: " + step);
            }
            steps.add(step);
        } finally {
            order.unlock();
        }
    }

    List<String> steps() {
        return List.copyOf(steps);
    }

    /**
     * From now on, no response is sent for a refund of these two payments until {@code wait} returns. The first is paid before the wait,
     * and the second is never paid.
     */
    void holdSends(String paid, String unpaid, Runnable wait) {
        beforeResponse = request -> {
            if (request.body().contains(paid)) {
                wait.run();
            }
        };
        fakes.get(ACTIVE).failAtGateway(request -> {
            boolean held = request.body().contains(unpaid);
            if (held) {
                wait.run();
            }
            return held;
        });
    }

    /** The provider's id of the payment's first refund. */
    String refundId(String payment) {
        return fakes.values().stream()
                .flatMap(fake -> fake.refundIds(payment).stream())
                .findFirst()
                .orElseThrow();
    }

    /** The amounts of the payment's refunds that are paid or pending, whoever made them. */
    List<Long> paid(String payment) {
        return fakes.values().stream()
                .flatMap(fake -> fake.paidOrPendingAmounts(payment).stream())
                .toList();
    }

    @Override
    public void close() {
        fakes.values().forEach(FakeStripe::close);
    }
}
