package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.intake.RefundsController.RefundBody;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a shop's JavaScript makes of numbers is rejected, with the field and the fix. */
class RefundBodyTest {

    private static RefundBody read(String field, String value) {
        String json = "{\"currency\":\"EUR\",\"" + field + "\":" + value + "}";
        return StrictJson.read(json.getBytes(StandardCharsets.UTF_8), RefundBody.class);
    }

    @Test
    void expected_refundable_balance_must_not_be_null() {
        assertThatThrownBy(() -> read("seen_refundable_minor", "null"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("seen_refundable_minor must not be null: provide a whole number");
    }

    @Test
    void expected_refundable_balance_may_be_zero_or_omitted() {
        assertThat(read("seen_refundable_minor", "0").seenRefundableMinor()).isZero();
        assertThat(read("reason", "null").seenRefundableMinor()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1998.9999999999998", "\"1999\""})
    void an_amount_must_be_a_whole_number(String amount) {
        assertThatThrownBy(() -> read("amount_minor", amount))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("amount_minor is missing or must be a whole number");
    }
}
