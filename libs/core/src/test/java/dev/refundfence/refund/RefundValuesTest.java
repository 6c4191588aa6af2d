package dev.refundfence.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the hash that identifies a repeated request, and the values that are stored with a refund. */
class RefundValuesTest {

    private static ValidRefundRequest request(
            String paymentId, long minor, String currency, ValidRefundRequest.Extras extras) {
        RefundKey key = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
        return new ValidRefundRequest(key, paymentId, new Money(minor, currency), extras, null, false, null);
    }

    private static String hash(String paymentId, long minor, String currency) {
        return request(paymentId, minor, currency, ValidRefundRequest.Extras.NONE)
                .hash();
    }

    // The expected value was computed in Python, as the SHA-256 of payment ID, NUL, amount, NUL, currency.
    @Test
    void request_hash_matches_independently_computed_value() {
        assertThat(hash("pay-1001", 1500, "TWD"))
                .isEqualTo("dbea9deebfcef1e8dbecdfd538696485e763eca65ecc68c37556881f83b49313");
    }

    @Test
    void request_hash_ignores_reason_and_metadata() {
        var extras = new ValidRefundRequest.Extras("broken", Map.of("ticket", "7"), true, Map.of());

        assertThat(request("pay-1001", 1500, "TWD", extras).hash()).isEqualTo(hash("pay-1001", 1500, "TWD"));
    }

    @Test
    void attempt_numbers_are_comparable_and_cannot_be_negative() {
        assertThat(new Attempt(2)).isGreaterThan(new Attempt(1));
        assertThatThrownBy(() -> new Attempt(-1)).hasMessageContaining("attempt must not be negative");
    }

    @ParameterizedTest
    @EnumSource(RefundState.class)
    void parses_every_stored_refund_state(RefundState state) {
        assertThat(RefundState.of(state.word())).isEqualTo(state);
    }
}
