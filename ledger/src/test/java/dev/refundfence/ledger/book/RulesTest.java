package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.StoredEntry.Totals;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RulesTest {

    private static final EntryKey KEY = new EntryKey("shop", "pay-1");

    @ParameterizedTest
    @CsvSource({
        "OK,                 500, 0,   500, OK",
        "OK,                 500, 0,   501, EXCEEDS_REFUNDABLE",
        "OK,                 500, 300, 200, OK",
        "OK,                 500, 300, 201, EXCEEDS_REFUNDABLE",
        "OK,                 500, 500, 1,   NOTHING_TO_REFUND",
        "INSUFFICIENT_FUNDS, 500, 0,   1,   NOTHING_TO_REFUND",
        "CANCELLED,          0,   0,   1,   NOTHING_TO_REFUND"
    })
    void refund_cannot_exceed_debit(Status debit, long took, long refunded, long asked, Status answer) {
        assertThat(Rules.refundStatus(debit(debit, took, refunded), asked)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({"500, 500, OK", "499, 500, INSUFFICIENT_FUNDS", "0, 1, INSUFFICIENT_FUNDS"})
    void debit_cannot_overdraw_wallet(long balance, long asked, Status answer) {
        assertThat(Rules.debitStatus(balance, asked)).isEqualTo(answer);
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 0, 1_000_000_000_000_001L, Long.MAX_VALUE})
    void amount_out_of_range_is_invalid(long amount) {
        assertThat(reason(debit(new Movement("w", amount, "TWD")))).contains(Reason.AMOUNT_INVALID);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1_000_000_000_000_000L})
    void minimum_and_maximum_amounts_are_valid(long amount) {
        assertThat(reason(debit(new Movement("w", amount, "TWD")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "twd", "TW", "TWDX", "ABC", "XXX", "XAU"})
    void currency_without_a_minor_unit_is_invalid(String currency) {
        assertThat(reason(debit(new Movement("w", 1, currency)))).contains(Reason.CURRENCY_INVALID);
    }

    @Test
    void refund_cannot_refer_to_itself() {
        assertThat(reason(new EntryRequest.Refund(KEY, KEY.txId(), new Movement("w", 1, "TWD"))))
                .contains(Reason.REF_TX_INVALID);
    }

    @Test
    void request_hash_does_not_depend_on_idempotency_key() {
        Movement movement = new Movement("w", 1, "TWD");
        assertThat(new EntryRequest.Debit(KEY, movement).hash())
                .isEqualTo(new EntryRequest.Debit(KEY.withTxId("pay-2"), movement).hash())
                .matches("[0-9a-f]{64}");
    }

    @Test
    void request_hash_differs_even_if_the_fields_concatenate_to_the_same_text() {
        assertThat(debit(new Movement("w1", 12, "TWD")).hash())
                .isNotEqualTo(debit(new Movement("w", 112, "TWD")).hash())
                .isNotEqualTo(debit(new Movement("w11", 2, "TWD")).hash());
    }

    private static EntryRequest debit(Movement movement) {
        return new EntryRequest.Debit(KEY, movement);
    }

    private static StoredEntry debit(Status status, long took, long refunded) {
        return new StoredEntry(
                KEY,
                Op.DEBIT,
                new Movement("w", took, "TWD"),
                null,
                null,
                status,
                "{}",
                new Totals(refunded, 0, false));
    }

    private static Optional<Reason> reason(EntryRequest request) {
        return Rules.validate(request).map(Rejection::reason);
    }
}
