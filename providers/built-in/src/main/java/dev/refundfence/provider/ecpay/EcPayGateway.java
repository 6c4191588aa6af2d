package dev.refundfence.provider.ecpay;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.HttpGateway;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * ECPay's adapter, for the card calls of its all-in-one API. It only refunds, and never voids or captures. Thread-safe. A refund names its
 * payment by {@code MerchantTradeNo} and {@code TradeNo}; a query names it by {@code gwsr}, the card authorisation's number.
 */
final class EcPayGateway extends HttpGateway {

    private static final int MAX_CACHED_TRADES = 10_000;

    /**
     * HTTP statuses which mean that ECPay's JSON API is closed to this merchant, or unknown to a proxy. A retry would
     * change neither.
     */
    private static final Set<Integer> JSON_API_UNAVAILABLE = Set.of(400, 401, 404, 405);

    private static final String UNVERIFIED_GWSR_MESSAGE = "ECPay does not say whether the payment's gwsr belongs to its"
            + " MerchantTradeNo; send the refund only if ECPay's dashboard shows both on one order";

    /** Payments whose gwsr belongs to their order, as ECPay has told us. Cached, because ECPay locks out merchants who call too often. */
    private final Set<EcPayTrade> tradesWithVerifiedGwsr = ConcurrentHashMap.newKeySet();

    EcPayGateway(ProviderSettings settings) {
        super(settings);
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        EcPayTrade.of(providerPaymentId);
    }

    @Override
    public boolean supportsCurrency(String currency) {
        return currency.equals(WholeDollars.TWD);
    }

    @Override
    public String render(SendRequest send) {
        EcPayTrade trade = EcPayTrade.of(send.providerPaymentId());
        return EcPayForm.format(Map.of(
                "Action", "R",
                "MerchantTradeNo", trade.merchantTradeNo(),
                "TradeNo", trade.tradeNo(),
                "TotalAmount", Long.toString(WholeDollars.toDollars(send.amount()))));
    }

    @Override
    public ProviderResult send(SendRequest send) {
        String stored = storedRequest(send);
        EcPayTrade trade = EcPayTrade.of(send.providerPaymentId());
        return EcPayReplies.sendResult(
                settings.get("merchant-id"), trade, postSignedForm("/CreditDetail/DoAction", EcPayForm.parse(stored)));
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        EcPayTrade trade = EcPayTrade.of(query.providerPaymentId());
        Money registered = query.registeredAmount();
        if (registered == null) {
            throw new IllegalArgumentException("ECPay finds a payment only if it is told the payment's amount");
        }
        Map<String, String> fields = Map.of(
                "CreditRefundId", trade.gwsr(),
                "CreditAmount", Long.toString(WholeDollars.toDollars(registered)),
                "CreditCheckCode", settings.get("credit-check-code"));
        PaymentRead read =
                EcPayReplies.paymentQueryResult(trade, postSignedForm("/CreditDetail/QueryTrade/V2", fields));
        if (!(read instanceof PaymentRead.Described shown) || tradesWithVerifiedGwsr.contains(trade)) {
            return new PaymentResult(read);
        }
        try {
            return new PaymentResult(
                    verifyAuthorisationNumber(trade, registered)
                            ? shown
                            : new PaymentRead.Described(
                                    shown.captured(),
                                    UNVERIFIED_GWSR_MESSAGE,
                                    false,
                                    shown.coverage(),
                                    null,
                                    shown.total(),
                                    PaymentRead.Split.NONE));
        } catch (PaymentReadException unconfirmed) {
            return new PaymentResult(new PaymentRead.NoAnswer(unconfirmed.notSent()));
        }
    }

    /**
     * Checks that the gwsr belongs to the order that we refund. With another order's gwsr we would query the wrong payment, and after a
     * lost reply a paid refund would look unpaid. Returns false if ECPay names no gwsr for the order, and throws if it names another or
     * does not answer.
     */
    private boolean verifyAuthorisationNumber(EcPayTrade trade, Money registered) throws PaymentReadException {
        Map<String, String> fields = Map.of(
                "MerchantTradeNo", trade.merchantTradeNo(),
                "TimeStamp", Long.toString(Instant.now().getEpochSecond()));
        String record = EcPayReplies.verifiedOrderText(settings, postSignedForm("/Cashier/QueryTradeInfo/V5", fields));
        String inRecord = EcPayOrder.validateAndExtractGwsr(settings.get("merchant-id"), trade, registered, record);
        String gwsr = inRecord.isEmpty() ? queryAuthorisationNumber(trade) : inRecord;
        if (gwsr.isEmpty()) {
            return false;
        }
        if (!gwsr.equals(trade.gwsr())) {
            throw EcPayOrder.wrongRegistrationError("ECPay shows another gwsr for the payment's MerchantTradeNo");
        }
        if (tradesWithVerifiedGwsr.size() >= MAX_CACHED_TRADES) {
            tradesWithVerifiedGwsr.clear();
        }
        tradesWithVerifiedGwsr.add(trade);
        return true;
    }

    private String queryAuthorisationNumber(EcPayTrade trade) throws PaymentReadException {
        var cardDetail = new EcPayCardDetail(settings);
        HttpResult result = http.exchange(
                HttpRequest.newBuilder(cardDetail.address())
                        .header("Content-Type", "application/json")
                        .header("User-Agent", "refund-fence"),
                "POST",
                cardDetail.requestBody(trade).getBytes(StandardCharsets.UTF_8));
        return result instanceof HttpResult.Replied reply && JSON_API_UNAVAILABLE.contains(reply.status())
                ? ""
                : cardDetail.authorisationNumberIn(
                        PaymentReadException.requireOkBody(result, EcPayReplies::notSentIfLockedOut));
    }

    private HttpResult postSignedForm(String path, Map<String, String> fields) {
        Map<String, String> all = new HashMap<>(fields);
        all.put("MerchantID", settings.get("merchant-id"));
        String body = EcPayForm.format(all) + "&CheckMacValue="
                + EcPayForm.checkMacValue(all, settings.get("hash-key"), settings.get("hash-iv"));
        return http.exchange(
                settings.request(path)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .header("User-Agent", "refund-fence"),
                "POST",
                body.getBytes(StandardCharsets.UTF_8));
    }
}
