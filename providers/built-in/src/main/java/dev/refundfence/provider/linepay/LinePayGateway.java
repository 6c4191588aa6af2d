package dev.refundfence.provider.linepay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.HttpGateway;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.UUID;

/** LINE Pay's adapter, for version 4 of its Online API. Thread-safe. */
final class LinePayGateway extends HttpGateway {

    /** Large, because LINE Pay's reply about a payment lists all its products and refunds. */
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    private static final String PAYMENTS_PATH = "/v4/payments";

    LinePayGateway(ProviderSettings settings) {
        super(settings, MAX_BODY_BYTES);
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        if (!LinePayReplies.isTransactionId(providerPaymentId)) {
            throw new IllegalArgumentException("must be LINE Pay's transactionId of 19 digits, and not your orderId");
        }
    }

    @Override
    public boolean supportsCurrency(String currency) {
        return currency.equals(WholeDollars.TWD);
    }

    // A request without the amount would refund all that is left.
    @Override
    public String render(SendRequest send) {
        requirePaymentId(send.providerPaymentId());
        return Json.EMPTY
                .with("refundAmount", WholeDollars.toDollars(send.amount()))
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        String body = storedRequest(send);
        requirePaymentId(send.providerPaymentId());
        String path = PAYMENTS_PATH + "/" + send.providerPaymentId() + "/refund";
        HttpResult result =
                http.exchange(withSignatureHeaders(settings.request(path), path, body), "POST", body.getBytes(UTF_8));
        return ProviderResult.fromHttp(result, LinePayReplies::sendResult);
    }

    @Override
    public FoundPayment findPayment(String id) throws PaymentReadException {
        return FoundPayment.of(id, queryPayment(id));
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        try {
            return new PaymentResult(queryPayment(query.providerPaymentId()));
        } catch (PaymentReadException unread) {
            return new PaymentResult(new PaymentRead.NoAnswer(unread.notSent()));
        }
    }

    private PaymentRead.Described queryPayment(String id) throws PaymentReadException {
        requirePaymentId(id);
        String parameters = "transactionId=" + id;
        HttpRequest.Builder get =
                withSignatureHeaders(settings.request(PAYMENTS_PATH + "?" + parameters), PAYMENTS_PATH, parameters);
        String body = PaymentReadException.requireOkBody(http.exchange(get, "GET", new byte[0]), error -> null);
        return LinePayPayment.parse(id, Json.parse(body));
    }

    /** The value of {@code X-LINE-Authorization}. {@code content} is the body of a POST, or the query of a GET. */
    static String signature(String secret, String path, String content, String nonce) {
        byte[] signed = (secret + path + content + nonce).getBytes(UTF_8);
        return Base64.getEncoder().encodeToString(Hmac.sign(secret.getBytes(UTF_8), signed));
    }

    private HttpRequest.Builder withSignatureHeaders(HttpRequest.Builder request, String path, String content) {
        String nonce = UUID.randomUUID().toString();
        String secret = settings.get(LinePayProvider.CHANNEL_SECRET);
        return request.header("Content-Type", "application/json")
                .header("User-Agent", "refund-fence")
                .header("X-LINE-ChannelId", settings.get(LinePayProvider.CHANNEL_ID))
                .header("X-LINE-Authorization-Nonce", nonce)
                .header("X-LINE-Authorization", signature(secret, path, content, nonce));
    }
}
