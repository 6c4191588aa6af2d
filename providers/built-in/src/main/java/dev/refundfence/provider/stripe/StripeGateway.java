package dev.refundfence.provider.stripe;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.common.HttpGateway;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stripe's adapter, for version 1 of its API. Stripe's library is not used to send, because its HTTP client repeats a POST whose
 * connection closed without a response, and no setting prevents that. Thread-safe.
 */
final class StripeGateway extends HttpGateway {

    static final String REFUNDS_PATH = "/v1/refunds";

    /** A page has 100 refunds, each with up to 50 labels of 540 characters, and JSON may escape a character as six bytes. */
    private static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

    StripeGateway(ProviderSettings settings) {
        super(settings, MAX_BODY_BYTES);
    }

    @Override
    public boolean acceptsDisputeId(String disputeId) {
        return disputeId.startsWith("dp_") || disputeId.startsWith("du_");
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        StripeRequest.requirePaymentId(providerPaymentId);
    }

    @Override
    public ExportFormat exportFormat() {
        return new StripeExports();
    }

    @Override
    public boolean isOtherFormOfId(String id) {
        return StripeRequest.isChargeId(id);
    }

    @Override
    public boolean supportsSellers() {
        return true;
    }

    @Override
    public void requireSeller(String seller) {
        if (!StripeRequest.SELLER_ID.matcher(seller).matches()) {
            throw new IllegalArgumentException(
                    "seller must be the ID of a Stripe connected account (acct_…), or be omitted");
        }
        if (account().startsWith(seller + "/")) {
            throw new IllegalArgumentException("seller is the platform's own account; omit seller");
        }
    }

    @Override
    public FoundPayment findPayment(String id) throws PaymentReadException {
        return findPayment(id, null);
    }

    @Override
    public FoundPayment findPayment(String id, @Nullable String seller) throws PaymentReadException {
        requirePaymentId(id);
        return StripePayments.findPayment(id, seller, path -> get(path, seller));
    }

    @Override
    public boolean listsPayments() {
        return true;
    }

    @Override
    public Map<String, FoundPayment> listPaymentsNextTo(String id, @Nullable String seller, Neighbors which)
            throws PaymentReadException {
        requirePaymentId(id);
        return StripePayments.listNextTo(id, seller, which, path -> get(path, seller));
    }

    /** Throws {@link IllegalArgumentException} for a malformed payment id, or an amount that Stripe cannot express. */
    @Override
    public String render(SendRequest send) {
        return render(send, PaymentRead.NOT_READ);
    }

    @Override
    public String render(SendRequest send, PaymentRead read) {
        Split split = read instanceof PaymentRead.Described shown ? shown.split() : Split.NONE;
        return StripeRequest.of(send, RefundLabels.of(send, settings), StripeFields.partsToSend(send, settings, split))
                .toString();
    }

    @Override
    public boolean isRequestFor(SendRequest send, String stored) {
        if (StripeFields.rulesOut(send.callerFields(), stored)) {
            return false;
        }
        return RefundLabels.underAnySettings(send)
                .flatMap(labels -> Stream.of(Split.values()).map(split -> StripeRequest.of(send, labels, split)))
                .anyMatch(request -> request.hasSameParameters(stored));
    }

    @Override
    public ProviderResult send(SendRequest send) {
        StripeRequest stored = StripeRequest.parse(storedRequest(send));
        HttpRequest.Builder post = request(REFUNDS_PATH, stored.version(), stored.seller())
                .header("Content-Type", "application/x-www-form-urlencoded;charset=UTF-8")
                .header("Idempotency-Key", send.providerKey().value());
        return StripeResponses.sendResult(
                send, http.exchange(post, "POST", stored.form().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        return switch (way) {
            case PROVIDER_ID -> {
                String id = Objects.requireNonNull(send.providerRefundId(), "the provider refund ID is unknown");
                // Validate the id before it goes into a URL, because an operator may have typed it.
                yield StripeBody.ID_PATTERN.matcher(id).matches()
                        ? StripeResponses.lookupByIdResult(send, get(REFUNDS_PATH + "/" + id, send.seller()))
                        : new ProviderResult(new ProviderOutcome.Unknown("provider_refund_id_malformed"), null);
            }
            // Our idempotency key is only metadata, by which Stripe cannot filter refunds, so list the payment's
            // refunds.
            case MERCHANT_REFERENCE, LIST_BY_PAYMENT -> {
                requirePaymentId(send.providerPaymentId());
                yield StripePayments.lookUp(send, contract().lookup().maxRequests(), path -> get(path, send.seller()));
            }
        };
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        requirePaymentId(query.providerPaymentId());
        return withConnectCheck(
                query,
                StripePayments.read(query, contract().lookup().maxRequests(), path -> get(path, query.seller())));
    }

    @Override
    public @Nullable PaymentResult readPaymentInOneRequest(PaymentQuery query) {
        requirePaymentId(query.providerPaymentId());
        PaymentResult result = StripePayments.readInOneRequest(query, path -> get(path, query.seller()));
        return result == null ? null : withConnectCheck(query, result);
    }

    private PaymentResult withConnectCheck(PaymentQuery query, PaymentResult result) {
        if (!(result.read() instanceof PaymentRead.Described shown)) {
            return result;
        }
        String why = whyUndecided(query, shown.split());
        if (why == null) {
            return result;
        }
        var undecided = new PaymentRead.Described(
                shown.captured(), why, shown.disputeOpen(), shown.coverage(), shown.hint(), shown.split());
        return new PaymentResult(undecided, result.refunds(), result.disputes(), result.refundedMinor());
    }

    /** Why neither the refund's fields nor the settings say who bears a refund of a payment with this split; null if they do. */
    private @Nullable String whyUndecided(PaymentQuery query, Split split) {
        return !ConnectSettings.isConfiguredFor(StripeFields.settingsFor(query.callerFields(), settings), split)
                ? ConnectSettings.NOT_CONFIGURED_MESSAGE
                : StripeFields.contradiction(query.callerFields(), settings, split);
    }

    @Override
    public ProviderResult find(String providerRefundId) {
        return findRefund(providerRefundId, null);
    }

    @Override
    public ProviderResult find(String providerRefundId, PaymentQuery presumedPayment) {
        return findRefund(providerRefundId, presumedPayment.seller());
    }

    private ProviderResult findRefund(String providerRefundId, @Nullable String seller) {
        return StripeBody.ID_PATTERN.matcher(providerRefundId).matches()
                ? StripePayments.findRefund(
                        providerRefundId, seller, contract().lookup().maxRequests(), path -> get(path, seller))
                : new ProviderResult(new ProviderOutcome.NotFound("not a valid Stripe refund ID"), null);
    }

    @Override
    public @Nullable Money balance(String currency) {
        return get("/v1/balance", null) instanceof HttpResult.Replied response && response.status() == 200
                ? StripeBody.parse(response.body()).availableBalance(currency)
                : null;
    }

    private HttpResult get(String path, @Nullable String seller) {
        return http.exchange(request(path, StripeRequest.API_VERSION, seller), "GET", new byte[0]);
    }

    private HttpRequest.Builder request(String path, String version, @Nullable String seller) {
        HttpRequest.Builder request = settings.request(path)
                .header("Authorization", "Bearer " + settings.get("api-key"))
                .header("Stripe-Version", version)
                .header("Accept", "application/json")
                .header("User-Agent", "refund-fence");
        return seller == null ? request : request.header("Stripe-Account", seller);
    }
}
