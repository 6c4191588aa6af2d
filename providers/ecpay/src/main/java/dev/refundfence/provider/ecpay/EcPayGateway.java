package dev.refundfence.provider.ecpay;

import dev.refundfence.core.Money;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SingleAttemptHttpClient;
import dev.refundfence.provider.WholeDollars;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** ECPay's adapter, for the card calls of its all-in-one API. It only refunds, and never voids or captures. Thread-safe. */
final class EcPayGateway implements ProviderGateway {

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;

    EcPayGateway(ProviderSettings settings) {
        this.settings = settings;
        this.http = settings.http(SingleAttemptHttpClient.MAX_BODY_BYTES);
    }

    @Override
    public ProviderContract contract() {
        return settings.contract();
    }

    @Override
    public String account() {
        return settings.account();
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        EcPayTrade.of(providerPaymentId);
    }

    @Override
    public boolean takes(String currency) {
        return currency.equals(WholeDollars.TWD);
    }

    @Override
    public String render(CallOrder order) {
        EcPayTrade trade = EcPayTrade.of(order.providerPaymentId());
        return EcPayForm.text(Map.of(
                "Action", "R",
                "MerchantTradeNo", trade.merchantTradeNo(),
                "TradeNo", trade.tradeNo(),
                "TotalAmount", Long.toString(WholeDollars.of(order.amount()))));
    }

    @Override
    public ProviderResult send(CallOrder order) {
        String stored = Objects.requireNonNull(order.sentRequest(), "sent_request must be stored before a send");
        EcPayTrade trade = EcPayTrade.of(order.providerPaymentId());
        return EcPayReplies.toSend(
                settings.get("merchant-id"), trade, post("/CreditDetail/DoAction", EcPayForm.fields(stored)));
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        EcPayTrade trade = EcPayTrade.of(query.providerPaymentId());
        Money registered = query.registered();
        if (registered == null) {
            throw new IllegalArgumentException("ECPay finds a payment only if it is told the payment's amount");
        }
        Map<String, String> fields = Map.of(
                "CreditRefundId", trade.gwsr(),
                "CreditAmount", Long.toString(WholeDollars.of(registered)),
                "CreditCheckCode", settings.get("credit-check-code"));
        return new PaymentResult(EcPayReplies.toRead(trade, post("/CreditDetail/QueryTrade/V2", fields)));
    }

    private HttpResult post(String path, Map<String, String> fields) {
        Map<String, String> all = new HashMap<>(fields);
        all.put("MerchantID", settings.get("merchant-id"));
        String body = EcPayForm.text(all) + "&CheckMacValue="
                + EcPayForm.checkMacValue(all, settings.get("hash-key"), settings.get("hash-iv"));
        return http.exchange(
                settings.request(path)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .header("User-Agent", "refund-fence"),
                "POST",
                body.getBytes(StandardCharsets.UTF_8));
    }
}
