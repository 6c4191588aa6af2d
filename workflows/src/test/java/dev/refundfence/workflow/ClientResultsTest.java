package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.RefundState;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DefaultDataConverter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientResultsTest {
    private static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("RMA-5"));

    @ParameterizedTest
    @CsvSource({"1200, EUR, , 12.00 EUR", "1400, USD, USD, 14.00 USD"})
    void result_shows_both_amounts_when_provider_paid_different_amount(
            long minor, String currency, String movedCurrency, String text) {
        RefundResult result = ClientResults.toResult(KEY, Statuses.succeeded(new Money(minor, currency)), null, null);

        assertThat(result.amountMinor()).isEqualTo(1250);
        assertThat(result.movedMinor()).isEqualTo(minor);
        assertThat(result.movedCurrency()).isEqualTo(movedCurrency);
        assertThat(result.message()).isEqualTo(text + " was refunded at ledger");
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED, card_closed, 12.50 EUR was not refunded",
        "RETURNED, account_closed, 12.50 EUR was returned",
        "PAID_ANOTHER_WAY, dispute_lost, do not request this refund of 12.50 EUR again"
    })
    void workflow_result_explains_why_refund_was_not_paid(RefundState state, String code, String message) {
        RefundResult result = ClientResults.toResult(KEY, Statuses.closed(state, code), null, null);

        assertThat(result.code()).isEqualTo(code);
        assertThat(result.message()).contains(message);
        assertThat(result.movedMinor()).isNull();
    }

    @Test
    void workers_and_clients_ignore_unknown_json_fields() {
        Payload newer = RefundDataConverter.create()
                .toPayload(Map.of("state", "succeeded", "verdict", "COMPLETE", "added", 1))
                .orElseThrow();

        assertThat(RefundDataConverter.create()
                        .fromPayload(newer, CallReport.class, CallReport.class)
                        .verdict())
                .isEqualTo(Verdict.COMPLETE);
        assertThat(DefaultDataConverter.STANDARD_INSTANCE
                        .fromPayload(newer, RefundResult.class, RefundResult.class)
                        .state())
                .isEqualTo("succeeded");
    }
}
