package dev.refundfence.provider.newebpay;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.HttpGateway;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** NewebPay's adapter, for its card calls. It only refunds, and never voids or captures. Thread-safe. */
final class NewebPayGateway extends HttpGateway {

    /**
     * The merchant ids of what NewebPay calls composite shops begin with this. Queries for their payments need {@code Gateway=Composite}.
     */
    private static final String COMPOSITE_SHOP_PREFIX = "MS5";

    private final NewebPayKeys keys;

    NewebPayGateway(ProviderSettings settings) {
        super(settings);
        this.keys = new NewebPayKeys(settings.get("hash-key"), settings.get("hash-iv"));
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        parsePaymentId(providerPaymentId);
    }

    @Override
    public boolean supportsCurrency(String currency) {
        return currency.equals(WholeDollars.TWD);
    }

    @Override
    public String render(SendRequest send) {
        NewebPayTrade trade = parsePaymentId(send.providerPaymentId());
        // CloseType 2 refunds. CloseType 1 would capture the payment.
        return "Amt=%s&MerchantOrderNo=%s&TradeNo=%s&IndexType=1&CloseType=2"
                .formatted(WholeDollars.toDollars(send.amount()), trade.orderNo(), trade.tradeNo());
    }

    @Override
    public ProviderResult send(SendRequest send) {
        return send(send, SendContext.now());
    }

    @Override
    public ProviderResult send(SendRequest send, SendContext sending) {
        String stored = storedRequest(send);
        NewebPayTrade trade = parsePaymentId(send.providerPaymentId());
        String form = "RespondType=JSON&Version=1.1&" + stored + "&TimeStamp="
                + sending.begunAt().getEpochSecond();
        String body = "MerchantID_=" + trade.merchantId() + "&PostData_=" + keys.encrypt(form);
        return NewebPayReplies.sendResult(trade, send.amount(), post("/API/CreditCard/Close", body));
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        NewebPayTrade trade = parsePaymentId(query.providerPaymentId());
        Money registered = query.registeredAmount();
        if (registered == null) {
            throw new IllegalArgumentException("NewebPay finds a payment only if it is told the payment's amount");
        }
        long dollars = WholeDollars.toDollars(registered);
        String body =
                "MerchantID=%s&Version=1.3&RespondType=JSON&TimeStamp=%s&MerchantOrderNo=%s&Amt=%s&CheckValue=%s%s"
                        .formatted(
                                trade.merchantId(),
                                Instant.now().getEpochSecond(),
                                trade.orderNo(),
                                dollars,
                                keys.querySignature(trade, dollars),
                                trade.merchantId().startsWith(COMPOSITE_SHOP_PREFIX) ? "&Gateway=Composite" : "");
        return new PaymentResult(NewebPayReplies.paymentQueryResult(trade, keys, post("/API/QueryTradeInfo", body)));
    }

    private NewebPayTrade parsePaymentId(String providerPaymentId) {
        return NewebPayTrade.of(settings.get("merchant-id"), providerPaymentId);
    }

    private HttpResult post(String path, String body) {
        return http.exchange(
                settings.request(path)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .header("User-Agent", "refund-fence"),
                "POST",
                body.getBytes(StandardCharsets.UTF_8));
    }
}
