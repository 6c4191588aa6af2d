package dev.refundfence.provider.stripe;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendRequest;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One send and the refund that Stripe makes of it. */
final class StripeSends {

    static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
    static final ProviderKey PROVIDER_KEY = ProviderKey.derive(KEY, ProviderKey.MAX_LENGTH);

    /** Shortly before {@link #refund} was created. */
    static final Instant ACCEPTED_AT = Instant.ofEpochSecond(1_699_999_999);

    private StripeSends() {}

    static ProviderGateway gateway(URI address) {
        return new StripeGateway(new ProviderSettings(
                address, "acct_1/test", StripeContract.DEFAULT, List.of(), Map.of("api-key", "sk_test_secret")));
    }

    static SendRequest sendRequest(@Nullable String sentRequest) {
        return sendRequest("pi_1", new Money(1500, "EUR"), sentRequest);
    }

    static SendRequest sendRequest(String payment, Money amount, @Nullable String sentRequest) {
        return new SendRequest(KEY, "stripe", PROVIDER_KEY, payment, amount, null, sentRequest, ACCEPTED_AT);
    }

    /** The read before that send. */
    static PaymentQuery query(Money amount, @Nullable Long knownRefundedMinor) {
        return new PaymentQuery("stripe", "acct_1/test", "pi_1", amount, PROVIDER_KEY, knownRefundedMinor);
    }

    /** The same send with a known refund id. */
    static SendRequest known(String id) {
        return new SendRequest(KEY, "stripe", PROVIDER_KEY, "pi_1", new Money(1500, "EUR"), id, null, ACCEPTED_AT);
    }

    /** Stripe's refund object, including fields that must not be stored. */
    static String refund(String status) {
        return """
            {"id":"re_1","object":"refund","amount":1500,"currency":"eur","payment_intent":"pi_1","charge":"ch_1",\
            "created":1700000000,"metadata":{"provider_key":"%s","operation_key":"refund-1","note":"private"},\
            "instructions_email":"private@example.org","destination_details":{"type":"card"},"status":"%s"}\
            """.formatted(PROVIDER_KEY, status);
    }

    static String failed(String reason) {
        return "{\"failure_reason\":\"" + reason + "\"," + refund("failed").substring(1);
    }

    static String error(String type, String code, String param) {
        return """
            {"error":{"type":"%s",%s"param":"%s","message":"private","request_log_url":"https://dashboard/req_1"}}\
            """.formatted(type, code.isEmpty() ? "" : "\"code\":\"" + code + "\",", param);
    }

    static String page(boolean more, String... refunds) {
        return "{\"object\":\"list\",\"data\":[" + String.join(",", refunds) + "],\"has_more\":" + more + "}";
    }
}
