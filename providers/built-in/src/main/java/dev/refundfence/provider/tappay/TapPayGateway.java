package dev.refundfence.provider.tappay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.HttpGateway;
import java.net.http.HttpRequest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** TapPay's adapter, for its Refund API and Record API. Thread-safe. */
final class TapPayGateway extends HttpGateway {

    private static final Pattern PAYMENT_ID = Pattern.compile("[A-Za-z0-9]{1,20}");

    TapPayGateway(ProviderSettings settings) {
        super(settings);
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        if (!PAYMENT_ID.matcher(providerPaymentId).matches()) {
            throw new IllegalArgumentException(
                    "must be TapPay's rec_trade_id of up to 20 letters and digits, and not your order_number");
        }
    }

    @Override
    public boolean supportsCurrency(String currency) {
        return currency.equals(WholeDollars.TWD);
    }

    // A request without the amount would refund the whole payment.
    @Override
    public String render(SendRequest send) {
        requirePaymentId(send.providerPaymentId());
        return Json.EMPTY
                .with("rec_trade_id", send.providerPaymentId())
                .with("amount", WholeDollars.toDollars(send.amount()))
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        return send(send, SendContext.now());
    }

    @Override
    public ProviderResult send(SendRequest send, SendContext sending) {
        String stored = storedRequest(send);
        String body =
                prependField("bank_refund_id", bankRefundId(send.providerKey(), sending.earlierRefusals()), stored);
        return ProviderResult.fromHttp(
                post("/tpc/transaction/refund", body), reply -> TapPayReplies.sendResult(send, reply));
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
        Json query = Json.EMPTY.with("filters", Json.EMPTY.with("rec_trade_id", id));
        HttpResult result = post("/tpc/transaction/query", query.toJson());
        Json body = Json.parse(PaymentReadException.requireOkBody(result, error -> null));
        return TapPayPayment.parse(id, settings.get(TapPayProvider.MERCHANT_ID), body);
    }

    /**
     * The idempotency key to send as {@code bank_refund_id}. TapPay may reject the key of a request that it once refused, so we derive a
     * new key from the number of refusals so far. A retry for any other reason keeps its key.
     */
    static String bankRefundId(ProviderKey key, int refusedBefore) {
        if (refusedBefore == 0) {
            return key.value();
        }
        byte[] derived = Hmac.sign(
                key.value().getBytes(UTF_8), Integer.toString(refusedBefore).getBytes(UTF_8));
        return HexFormat.of().formatHex(derived).substring(0, TapPayProvider.IDEMPOTENCY_KEY_LENGTH);
    }

    private HttpResult post(String path, String object) {
        String partnerKey = settings.get(TapPayProvider.PARTNER_KEY);
        HttpRequest.Builder request = settings.request(path)
                .header("Content-Type", "application/json")
                .header("User-Agent", "refund-fence")
                .header("x-api-key", partnerKey);
        return http.exchange(
                request, "POST", prependField("partner_key", partnerKey, object).getBytes(UTF_8));
    }

    /** Adds a field to a JSON object that has at least one. It joins texts, so that a stored request keeps its bytes. */
    private static String prependField(String field, String value, String object) {
        return "{" + Json.quoted(field) + ":" + Json.quoted(value) + "," + object.substring(1);
    }
}
