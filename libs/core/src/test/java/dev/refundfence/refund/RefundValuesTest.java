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

/** What makes two requests the same, and the values that are stored with a refund. */
class RefundValuesTest {

    private static ValidRefundRequest request(
            String paymentId, long minor, String currency, ValidRefundRequest.Extras extras) {
        RefundKey key = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
        return new ValidRefundRequest(key, paymentId, new Money(minor, currency), extras);
    }

    private static String hash(String paymentId, long minor, String currency) {
        return request(paymentId, minor, currency, ValidRefundRequest.Extras.NONE)
                .hash();
    }

    // Computed by Python: sha256 of payment, NUL, amount, NUL, currency.
    @Test
    void the_hash_of_a_request_stays_what_it_is() {
        assertThat(hash("pay-1001", 1500, "TWD"))
                .isEqualTo("dbea9deebfcef1e8dbecdfd538696485e763eca65ecc68c37556881f83b49313");
    }

    @Test
    void whatever_gives_a_request_its_meaning_changes_its_hash() {
        assertThat(hash("pay-1001", 1500, "TWD"))
                .isNotEqualTo(hash("pay-1002", 1500, "TWD"))
                .isNotEqualTo(hash("pay-1001", 1501, "TWD"))
                .isNotEqualTo(hash("pay-1001", 1500, "USD"))
                .isNotEqualTo(hash("pay-10011", 500, "TWD"));
    }

    @Test
    void reason_and_metadata_are_no_part_of_the_meaning() {
        var extras = new ValidRefundRequest.Extras("broken", Map.of("ticket", "7"), true);

        assertThat(request("pay-1001", 1500, "TWD", extras).hash()).isEqualTo(hash("pay-1001", 1500, "TWD"));
    }

    @Test
    void an_attempt_is_never_negative_and_is_ordered() {
        assertThat(new Attempt(2)).isGreaterThan(new Attempt(1));
        assertThatThrownBy(() -> new Attempt(-1)).hasMessageContaining("attempt must not be negative");
    }

    @ParameterizedTest
    @EnumSource(RefundState.class)
    void a_stored_state_is_read_back(RefundState state) {
        assertThat(RefundState.of(state.word())).isEqualTo(state);
    }
}
