package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ValidRefundRequest;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RefundRequestValidatorTest {
    private static final RefundRequest VALID = RefundRequest.of("shop", "r-1", "p-1", 1250, "EUR");

    static Stream<Arguments> invalidRequests() {
        return Stream.of(
                Arguments.of("caller", RefundRequest.of(null, "r-1", "p-1", 1, "EUR")),
                Arguments.of("caller", RefundRequest.of("Miller", "r-1", "p-1", 1, "EUR")),
                Arguments.of("operation_key", RefundRequest.of("shop", null, "p-1", 1, "EUR")),
                Arguments.of("operation_key", RefundRequest.of("shop", "Ann/Miller", "p-1", 1, "EUR")),
                Arguments.of("payment_id", RefundRequest.of("shop", "r-1", null, 1, "EUR")),
                Arguments.of("payment_id", RefundRequest.of("shop", "r-1", "Ann Miller", 1, "EUR")),
                Arguments.of("currency", RefundRequest.of("shop", "r-1", "p-1", 1, null)),
                Arguments.of("currency", RefundRequest.of("shop", "r-1", "p-1", 1, "Miller")),
                Arguments.of("amount_minor", withAmounts(null, null, null)),
                Arguments.of("all", withAmounts(1250L, true, null)),
                Arguments.of("seen_refundable_minor", withAmounts(1250L, null, -1L)),
                Arguments.of("reason", VALID.withText("Miller".repeat(100), null, null, null)),
                Arguments.of("metadata", VALID.withText(null, Collections.singletonMap("Miller", null), null, null)),
                Arguments.of("provider_fields.fee", VALID.withText(null, null, Map.of("fee", 1.5), null)),
                Arguments.of(
                        "payment: provider_payment_id",
                        VALID.withPayment(PaymentRequest.of("stripe", "Ann Miller", 5000, "EUR"))));
    }

    @ParameterizedTest
    @MethodSource("invalidRequests")
    void error_includes_field_name_but_not_value(String field, RefundRequest request) {
        var error = (RefundRequestValidator.Rejected) RefundRequestValidator.parse(request);

        assertThat(error.message()).startsWith(field).doesNotContain("Miller");
    }

    @Test
    void optional_fields_have_defaults() {
        assertThat(parse(VALID).extras()).isEqualTo(ValidRefundRequest.Extras.NONE);
        assertThat(parse(VALID).all()).isFalse();
    }

    @Test
    void request_is_unchanged_after_conversion_to_wire_format_and_back() {
        RefundRequest all = withAmounts(null, true, 5000L)
                .withText("broken", Map.of("order", "7"), Map.of("reverse_transfer", true), null)
                .withPayment(PaymentRequest.of("stripe", "pi_1", 5000, "EUR"));

        assertThat(RefundRequestValidator.toWireForm(parse(VALID))).isEqualTo(VALID);
        assertThat(RefundRequestValidator.toWireForm(parse(all))).isEqualTo(all);
    }

    private static ValidRefundRequest parse(RefundRequest request) {
        return ((RefundRequestValidator.Parsed) RefundRequestValidator.parse(request)).request();
    }

    private static RefundRequest withAmounts(Long amount, Boolean all, Long seenRefundable) {
        return new RefundRequest(
                "shop", "r-1", "p-1", amount, "EUR", null, null, null, null, all, seenRefundable, null);
    }
}
