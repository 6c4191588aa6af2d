package dev.refundfence.provider.paypal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayPalRefundTest {

    @ParameterizedTest
    @CsvSource({"PENDING, echeck", "FAILED, failed", "CANCELLED, cancelled"})
    void delay_reason_from_paypal_is_reported_only_while_the_refund_is_pending(String status, String reason) {
        Json refund = Json.parse("""
            {"id":"R1","amount":{"value":"5.00","currency_code":"EUR"},"status_details":{"reason":"ECHECK"}}""");

        assertThat(PayPalRefund.parse(refund.with("status", status), "C1")
                        .parsed()
                        .reason())
                .isEqualTo(reason);
    }

    @Test
    void reads_the_bank_reference_number_of_a_refund() {
        Json refund = Json.parse("""
            {"id":"R1","status":"COMPLETED","amount":{"value":"5.00","currency_code":"EUR"},"acquirer_reference_number":"7452109"}""");

        assertThat(PayPalRefund.parse(refund, "C1").toListEvent().response().bankReference())
                .isEqualTo("7452109");
    }
}
