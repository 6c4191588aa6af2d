package dev.refundfence.provider.mollie;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mollie's rejections have no code, so their words decide between a low balance and doubt. */
class MollieDeclinesTest {

    private static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
    private static final SendRequest SEND = new SendRequest(
            KEY, "mollie", ProviderKey.deriveUuid(KEY), "tr_1", new Money(1_000, "EUR"), null, null, null);

    @ParameterizedTest
    @CsvSource({
        "There is insufficient balance on the PayPal account, INSUFFICIENT_BALANCE, false",
        "The payment has already been refunded, DECLINE_UNCLEAR, true",
        "The payment has been charged back, PAYMENT_DISPUTED, true",
        "The specified amount cannot be refunded, DECLINE_UNCLEAR, false"
    })
    void decline_keeps_provider_message(String detail, ReviewReason review, boolean saysMoneyLeft) {
        ProviderResult result = rejection(422, detail);

        assertThat(result.outcome()).isEqualTo(new Declined("declined_without_code", review, false));
        assertThat(result.response().reason()).isEqualTo(detail);
        assertThat(result.response().hint() != null).isEqualTo(saysMoneyLeft);
    }

    @ParameterizedTest
    @CsvSource({
        "400, The request is invalid, declined",
        "403, Not allowed, declined",
        "410, The profile was deleted, declined",
        "400, Idempotency key reused, unknown"
    })
    void refusal_is_a_decline_unless_it_is_about_the_key(int status, String detail, String outcome) {
        assertThat(rejection(status, detail).outcome().word()).isEqualTo(outcome);
    }

    @Test
    void overlong_decline_message_is_truncated() {
        assertThat(rejection(422, "x".repeat(5_000)).response().reason()).hasSize(Response.MAX_REASON_LENGTH);
    }

    private static ProviderResult rejection(int status, String detail) {
        String body = "{\"status\":" + status + ",\"title\":\"Unprocessable Entity\",\"detail\":\"" + detail + "\"}";
        return MollieResponses.sendResult(
                SEND, new Replied(status, Map.of("content-type", "application/hal+json"), body));
    }
}
