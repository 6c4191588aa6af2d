package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.failed;
import static dev.refundfence.workflow.ActivityResults.paidAnotherWay;
import static dev.refundfence.workflow.ActivityResults.succeededWith;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.contract.RefundResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run's result says what the customer got, for a request of 12.50 EUR. */
class ClientResultsTest {

    private static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("RMA-5"));

    @ParameterizedTest
    @CsvSource({"1200,EUR,,12.00 EUR", "1400,USD,USD,14.00 USD"})
    void a_payout_that_differs_is_reported_beside_the_request(
            long minor, String currency, String movedCurrency, String text) {
        RefundResult result = ClientResults.toResult(KEY, succeededWith(new Money(minor, currency)), null, null);

        assertThat(result.amountMinor()).isEqualTo(1250);
        assertThat(result.currency()).isEqualTo("EUR");
        assertThat(result.movedMinor()).isEqualTo(minor);
        assertThat(result.movedCurrency()).isEqualTo(movedCurrency);
        assertThat(result.message()).isEqualTo(text + " was refunded at ledger");
    }

    @Test
    void failed_refund_has_its_code() {
        RefundResult result = ClientResults.toResult(KEY, failed(1, "no_such_debit"), null, null);

        assertThat(result.message()).isEqualTo("12.50 EUR was not refunded under this key");
        assertThat(result.code()).isEqualTo("no_such_debit");
        assertThat(result.movedMinor()).isNull();
    }

    @Test
    void paid_another_way_is_not_a_failure() {
        RefundResult result = ClientResults.toResult(KEY, paidAnotherWay("dispute_lost"), null, null);

        assertThat(result.state()).isEqualTo("paid_another_way");
        assertThat(result.code()).isEqualTo("dispute_lost");
        assertThat(result.message()).contains("do not request these 12.50 EUR again");
    }
}
