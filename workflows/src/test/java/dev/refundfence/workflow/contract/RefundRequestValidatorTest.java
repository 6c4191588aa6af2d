package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest.Extras;
import dev.refundfence.workflow.contract.RefundRequestValidator.Parsed;
import dev.refundfence.workflow.contract.RefundRequestValidator.Refused;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RefundRequestValidatorTest {

    private static final RefundRequest GOOD = RefundRequest.of("shop", "order-1", "pay-1", 1250, "EUR");

    static Stream<Arguments> faults() {
        Map<String, String> nothing = new HashMap<>();
        nothing.put("label", null);
        return Stream.of(
                fault("caller", RefusalCode.IDEMPOTENCY_KEY_INVALID, RefundRequest.of(null, "o", "p", 1, "EUR")),
                fault("caller", RefusalCode.IDEMPOTENCY_KEY_INVALID, RefundRequest.of("Shop", "o", "p", 1, "EUR")),
                fault("operation_key", RefusalCode.IDEMPOTENCY_KEY_INVALID, RefundRequest.of("s", null, "p", 1, "EUR")),
                fault(
                        "operation_key",
                        RefusalCode.IDEMPOTENCY_KEY_INVALID,
                        RefundRequest.of("s", "a/b", "p", 1, "EUR")),
                fault("operation_key", RefusalCode.IDEMPOTENCY_KEY_INVALID, RefundRequest.of("s", "", "p", 1, "EUR")),
                fault("payment_id", RefusalCode.BODY_INVALID, RefundRequest.of("s", "o", null, 1, "EUR")),
                fault("payment_id", RefusalCode.BODY_INVALID, RefundRequest.of("s", "o", "x y", 1, "EUR")),
                fault("currency", RefusalCode.BODY_INVALID, RefundRequest.of("s", "o", "p", 1, null)),
                fault("currency", RefusalCode.BODY_INVALID, RefundRequest.of("s", "o", "p", 1, "eur")),
                fault("reason", RefusalCode.BODY_INVALID, with("x".repeat(501), null)),
                fault("metadata", RefusalCode.BODY_INVALID, with(null, nothing)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void a_fault_is_refused_by_its_code_and_names_the_field(String field, RefusalCode code, RefundRequest request) {
        assertThat(RefundRequestValidator.parse(request)).isInstanceOfSatisfying(Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused.message()).startsWith(field);
        });
    }

    @Test
    void a_good_request_gets_the_defaults_of_what_it_leaves_out() {
        assertThat(RefundRequestValidator.parse(GOOD))
                .isInstanceOfSatisfying(
                        Parsed.class,
                        parsed -> assertThat(parsed.request().extras()).isEqualTo(Extras.NONE));
    }

    @Test
    void a_stored_request_converted_back_means_the_same() {
        Parsed parsed = (Parsed) RefundRequestValidator.parse(GOOD);
        Parsed again = (Parsed) RefundRequestValidator.parse(RefundRequestValidator.toWireForm(parsed.request()));
        assertThat(again.request()).isEqualTo(parsed.request());
    }

    @Test
    void a_description_quotes_no_malformed_field() {
        assertThat(RefundRequestValidator.describe(GOOD)).startsWith("12.50 EUR of ");
        assertThat(RefundRequestValidator.describe(RefundRequest.of("s", "o", "Ann Miller", 5, "EUR")))
                .isEqualTo("a malformed request");
    }

    @Test
    void a_request_that_only_names_a_refund_says_so_and_asks_for_no_money() {
        RefundRequest stored = RefundRequest.keyOnly("shop", "order-1");
        assertThat(RefundRequestValidator.keyIfKeyOnly(stored)).hasToString("shop/order-1");
        assertThat(RefundRequestValidator.describe(stored)).isEqualTo("shop/order-1");
        assertThat(RefundRequestValidator.parse(stored)).isInstanceOf(Refused.class);

        assertThat(RefundRequestValidator.keyIfKeyOnly(GOOD)).isNull();
        assertThat(RefundRequestValidator.keyIfKeyOnly(RefundRequest.keyOnly("shop", "no key")))
                .isNull();
        assertThat(RefundRequestValidator.keyIfKeyOnly(RefundRequest.keyOnly(null, null)))
                .isNull();
    }

    private static Arguments fault(String field, RefusalCode code, RefundRequest request) {
        return Arguments.of(field, code, request);
    }

    private static RefundRequest with(String reason, Map<String, String> metadata) {
        return new RefundRequest("s", "o", "p", 1, "EUR", reason, metadata);
    }
}
