package dev.refundfence.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves a {@link FakeStripe} on a fixed port, so that a shop can test its integration (docs/how-to/test-your-service.md). A test controls
 * it without a login, through {@code POST /control/PAYMENT/ACTION}, and reads a payment with {@code GET /control/PAYMENT}.
 *
 * <p>Every POST is appended to a journal, which is replayed at the next start. Without it, a restarted fake would reuse refund IDs and
 * event IDs that the application has stored.
 */
public final class FakeStripeServer implements AutoCloseable {

    /** What a test can do to a payment. The path has the name in lower case. */
    public enum Action {
        /** Creates the payment. Takes {@code amount_minor} and {@code currency}. */
        PAY,
        /** From now on, new refunds stay pending. */
        HOLD,
        /** Pays the pending refunds, and ends {@link #HOLD}. */
        FINISH,
        /** Fails the pending refunds, and has the bank return the paid ones. */
        RETURN,
        /** Refunds {@code amount_minor} in the dashboard. */
        DASHBOARD_REFUND,
        DISPUTE,
        WIN_DISPUTE,
        LOSE_DISPUTE
    }

    private static final String PENDING = "pending";
    private static final String SUCCEEDED = "succeeded";

    private final FakeStripe stripe;
    private final HttpServer server;
    private final Path journal;

    /** Starts the server. It serves one request at a time, so the journal has them in the order in which they took effect. */
    public FakeStripeServer(InetSocketAddress address, Path journal, URI webhookUrl) throws IOException {
        this.journal = journal;
        server = HttpServer.create(address, 0);
        stripe = new FakeStripe();
        if (Files.exists(journal)) {
            for (String line : Files.readAllLines(journal)) {
                var _ = answer(JsonMapper.shared().readValue(line, Request.class));
            }
        }
        stripe.sendWebhooksTo(webhookUrl);
        server.createContext("/", this::serve);
        server.start();
    }

    /** Runs the server in a container. The arguments are the host and port to listen on, the journal, and the URL for webhooks. */
    public static void main(String[] arguments) throws IOException {
        var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        var server = new FakeStripeServer(address, Path.of(arguments[2]), URI.create(arguments[3]));
        System.out.println(
                "the fake Stripe is listening on port " + server.address().getPort());
    }

    /** The server's URL on this machine. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The environment variables that configure this server as the application's provider {@code stripe}. */
    public Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(stripe.environment("stripe"));
        variables.put("REFUNDS_PROVIDERS_STRIPE_BASE_URL", address().toString());
        // A developer may leave a refund pending for days. Webhooks report each change immediately.
        variables.put("REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "1m");
        return variables;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = Request.of(exchange);
            Response response = answer(request);
            if (request.isPost()) {
                // Any key that starts with sk_test_ is accepted, and must not be stored.
                Map<String, String> headers = new HashMap<>(request.headers());
                headers.put("authorization", stripe.isAuthenticated(request) ? "Bearer sk_test_" : "");
                var entry = new Request(request.method(), request.path(), request.query(), headers, request.body());
                Files.writeString(
                        journal,
                        JsonMapper.shared().writeValueAsString(entry) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
            stripe.send(exchange, response);
        }
    }

    private Response answer(Request request) {
        if (!request.pathSegment(1).equals("control")) {
            return stripe.answer(request);
        }
        String payment = request.pathSegment(2);
        synchronized (stripe) {
            try {
                if (request.isPost()) {
                    apply(parseAction(request.pathSegment(3)), payment, Request.parseForm(request.body()));
                } else {
                    require(request.pathSegment(3).isEmpty(), "an action needs a POST");
                }
                return new Response(200, describe(payment));
            } catch (IllegalArgumentException invalid) {
                ObjectNode error = JsonMapper.shared().createObjectNode().put("error", invalid.getMessage());
                return new Response(400, error + "\n");
            }
        }
    }

    private static Action parseAction(String name) {
        return Arrays.stream(Action.values())
                .filter(action -> action.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("the action must be one of "
                        + Arrays.toString(Action.values()).toLowerCase(Locale.ROOT)));
    }

    private void apply(Action action, String payment, Map<String, String> fields) {
        if (action != Action.PAY) {
            requireKnown(payment);
        }
        switch (action) {
            case PAY -> pay(payment, amount(fields), fields.getOrDefault("currency", "EUR"));
            case HOLD -> stripe.setInitialStatus(payment, PENDING);
            case FINISH -> {
                require(
                        stripe.refundsOf(payment).stream()
                                .anyMatch(refund -> refund.status().equals(PENDING)),
                        payment + " has no pending refund yet");
                stripe.setInitialStatus(payment, SUCCEEDED);
                stripe.replaceRefunds(
                        payment,
                        refund -> refund.status().equals(PENDING)
                                ? stripe.changeStatusAndPublishEvent(refund, SUCCEEDED)
                                : refund);
            }
            case RETURN -> {
                require(stripe.paidOrPendingTotal(payment) > 0, payment + " has no paid or pending refund yet");
                stripe.failAllRefunds(payment);
            }
            case DASHBOARD_REFUND -> {
                long left = stripe.refundableAmount(payment);
                require(amount(fields) <= left, "only " + left + " minor units of " + payment + " are refundable");
                stripe.refundInDashboard(payment, amount(fields));
            }
            case DISPUTE -> stripe.dispute(payment, "needs_response");
            case WIN_DISPUTE, LOSE_DISPUTE -> {
                require(stripe.disputeStatusByPayment.containsKey(payment), payment + " has no dispute");
                stripe.dispute(payment, action == Action.WIN_DISPUTE ? "won" : "lost");
            }
        }
    }

    private void pay(String payment, long amount, String currency) {
        require(payment.matches("pi_\\w{1,100}"), "the payment's ID must be pi_ and letters, digits or underscores");
        require(currency.matches("[A-Z]{3}"), "currency must be an upper-case ISO 4217 code, such as EUR");
        var wanted = new ProviderRecords.Payment(payment, amount, currency);
        require(
                Objects.equals(stripe.payments.getOrDefault(payment, wanted), wanted),
                payment + " already exists with another amount or currency; choose a new ID");
        stripe.capture(payment, amount, currency);
    }

    private static long amount(Map<String, String> fields) {
        String amount = fields.getOrDefault("amount_minor", "");
        require(amount.matches("[1-9]\\d{0,14}"), "amount_minor must be a whole number above zero");
        return Long.parseLong(amount);
    }

    private String describe(String id) {
        requireKnown(id);
        ProviderRecords.Payment payment = stripe.payment(id);
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("id", id)
                .put("amount_minor", payment.captured())
                .put("currency", payment.currency())
                .put("dispute", stripe.disputeStatusByPayment.get(id));
        var refunds = json.putArray("refunds");
        for (ProviderRecords.Refund refund : stripe.refundsOf(id)) {
            refunds.addObject()
                    .put("id", refund.id())
                    .put("amount_minor", refund.amount())
                    .put("status", refund.status());
        }
        return json + "\n";
    }

    private void requireKnown(String payment) {
        require(stripe.payments.containsKey(payment), "there is no payment " + payment + "; create it with pay");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        stripe.close();
    }
}
