package dev.refundfence.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.StripeException;
import com.stripe.net.ApiResource.RequestMethod;
import com.stripe.net.HttpClient;
import com.stripe.net.RawRequestOptions;
import com.stripe.net.StripeResponse;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Stripe's adapter, for version 1 of its API. Thread-safe. */
public final class StripeGateway implements ProviderGateway {

    static final String REFUNDS = "/v1/refunds";

    private final StripeSettings settings;
    private final ProviderContract contract;
    private final StripeWire wire;

    /** A gateway with its own connections and the default contract. */
    public StripeGateway(StripeSettings settings) {
        this(settings, UnaryOperator.identity());
    }

    /** The same, with {@code overrides} applied to the contract. */
    public StripeGateway(StripeSettings settings, UnaryOperator<ProviderContract> overrides) {
        this.settings = settings;
        this.contract = overrides.apply(StripeContract.with(settings));
        this.wire = new StripeWire(settings);
    }

    @Override
    public ProviderContract contract() {
        return contract;
    }

    @Override
    public String account() {
        return settings.account();
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        StripeRequest.requirePaymentIntent(providerPaymentId);
    }

    /** Throws {@link IllegalArgumentException} for a malformed payment id, or an amount that Stripe cannot express. */
    @Override
    public String render(CallOrder order) {
        return StripeRequest.of(order).toString();
    }

    @Override
    public boolean isRequestFor(CallOrder order, String stored) {
        return StripeRequest.of(order).hasSameParameters(stored);
    }

    @Override
    public ProviderResult send(CallOrder order) {
        String request = Objects.requireNonNull(order.sentRequest(), "sent_request must be stored before a send");
        return StripeReplies.toSend(
                order,
                wire.post(
                        REFUNDS,
                        StripeRequest.parse(request),
                        order.providerKey().value()));
    }

    @Override
    public ProviderResult lookUp(CallOrder order, Way way) {
        return switch (way) {
            case PROVIDER_ID -> {
                String id = Objects.requireNonNull(order.providerRefundId(), "no id of the refund is known");
                // Validate the id: an operator may have typed it.
                yield StripeBody.ID.matcher(id).matches()
                        ? StripeReplies.toLookUp(order, wire.get(REFUNDS + "/" + id))
                        : new ProviderResult(new ProviderOutcome.Unknown("provider_refund_id_malformed"), null);
            }
            // Our key is only metadata, by which Stripe cannot filter refunds, so list the payment's refunds.
            case MERCHANT_REFERENCE, LIST_BY_PAYMENT -> {
                requirePaymentId(order.providerPaymentId());
                yield StripePayments.lookUp(order, contract.lookup().maxRequests(), wire::get);
            }
        };
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        requirePaymentId(query.providerPaymentId());
        return StripePayments.read(query, contract.lookup().maxRequests(), wire::get);
    }

    @Override
    public ProviderResult find(String providerRefundId) {
        return StripeBody.ID.matcher(providerRefundId).matches()
                ? StripePayments.find(providerRefundId, contract.lookup().maxRequests(), wire::get)
                : new ProviderResult(new ProviderOutcome.NotFound("no id of Stripe's"), null);
    }

    /**
     * Builds requests with Stripe's library and sends them with {@link SingleAttemptHttpClient}. The library's own HTTP client
     * repeats a POST whose connection closed without a reply, and no setting prevents that.
     */
    private static final class StripeWire {

        /** Far larger than a page of 100 refunds with their metadata. */
        private static final int MAX_BODY_BYTES = 2 * 1024 * 1024;

        private final StripeClient stripe;

        StripeWire(StripeSettings settings) {
            SingleAttemptHttpClient wire =
                    new SingleAttemptHttpClient(settings.connectTimeout(), settings.readTimeout(), MAX_BODY_BYTES);
            stripe = StripeClient.builder()
                    .setApiBase(settings.baseUrl().toString())
                    .setApiKey(settings.apiKey())
                    // A second safeguard: the library does not retry a ResultCarrier anyway.
                    .setMaxNetworkRetries(0)
                    .setHttpClient(new SingleAttemptAdapter(wire))
                    .build();
        }

        HttpResult post(String path, StripeRequest request, String idempotencyKey) {
            return exchange(
                    RequestMethod.POST,
                    path,
                    request.form(),
                    RawRequestOptions.builder()
                            .setIdempotencyKey(idempotencyKey)
                            .setAdditionalHeaders(Map.of("Stripe-Version", request.version())));
        }

        HttpResult get(String path) {
            return exchange(RequestMethod.GET, path, "", RawRequestOptions.builder());
        }

        private HttpResult exchange(
                RequestMethod method, String path, String body, RawRequestOptions.RawRequestOptionsBuilder options) {
            try {
                stripe.rawRequest(method, path, body, options.build());
            } catch (ResultCarrier carrier) {
                return carrier.result;
            } catch (StripeException unsent) {
                throw new IllegalStateException("the library did not make the request " + method + " " + path, unsent);
            }
            throw new IllegalStateException("the library returned without using our HTTP client");
        }

        /** Carries every HTTP result past the library, which would interpret errors itself and fail on a proxy's page or an empty body. */
        private static final class ResultCarrier extends ApiConnectionException {

            private static final long serialVersionUID = 1L;

            private final transient HttpResult result;

            ResultCarrier(HttpResult result) {
                super("answered");
                this.result = result;
            }
        }

        /** The HTTP client that the library calls. */
        private static final class SingleAttemptAdapter extends HttpClient {

            // This header reports the previous request's id and duration.
            private static final Set<String> NOT_SENT = Set.of("x-stripe-client-telemetry");

            private final SingleAttemptHttpClient wire;

            SingleAttemptAdapter(SingleAttemptHttpClient wire) {
                this.wire = wire;
            }

            @Override
            public StripeResponse request(com.stripe.net.StripeRequest request) throws StripeException {
                HttpRequest.Builder http = HttpRequest.newBuilder(
                                URI.create(request.url().toString()))
                        .header("User-Agent", "refund-fence");
                request.headers().map().forEach((name, values) -> {
                    if (!NOT_SENT.contains(name.toLowerCase(Locale.ROOT))) {
                        values.forEach(value -> http.header(name, value));
                    }
                });
                byte[] body = {};
                if (request.content() != null) {
                    http.header("Content-Type", request.content().contentType());
                    body = request.content().byteArrayContent();
                }
                throw new ResultCarrier(wire.exchange(http, request.method().name(), body));
            }
        }
    }
}
