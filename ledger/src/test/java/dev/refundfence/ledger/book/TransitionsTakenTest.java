package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.StateTable.AllowedChange;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StateTable.DebitState;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exercises every row of both state tables on a real server. A row without a scenario fails. */
@Tag("service")
@SuppressWarnings("UnnecessaryLambda") // Named steps, so that the tables below read as tables.
class TransitionsTakenTest {

    private static final Consumer<Shop> NOTHING = shop -> {};
    private static final Consumer<Shop> SETTLE = shop -> shop.book(shop.settlement("settle-1", "pay-1"));
    private static final Consumer<Shop> PEND = shop -> shop.bookPending("x", "pay-1", 100);
    private static final Consumer<Shop> PEND_BESIDE_ANOTHER =
            PEND.andThen(shop -> shop.book(shop.refund("refund-1", "pay-1", 50)));
    private static final Consumer<Shop> REFUND = shop -> shop.book(shop.refund("x", "pay-1", 100));
    private static final Consumer<Shop> REFUND_BESIDE_ANOTHER =
            REFUND.andThen(shop -> shop.bookPending("refund-1", "pay-1", 50));
    private static final Consumer<Shop> ALL_REFUNDED = shop -> shop.book(shop.refund("refund-1", "pay-1", 500));

    /** The preparation, and the step that causes the transition. The wallet holds 500, after a debit of 500 under "pay-1". */
    private record Scenario(Consumer<Shop> before, Consumer<Shop> step) {}

    /** The entry is "x". */
    private static final Map<AllowedChange<Status>, Scenario> ENTRIES = Map.ofEntries(
            scenario(null, Cause.DEBIT, Status.OK, NOTHING, shop -> shop.book(shop.debit("x", 500))),
            scenario(null, Cause.DEBIT, Status.INSUFFICIENT_FUNDS, NOTHING, shop -> shop.book(shop.debit("x", 501))),
            scenario(
                    null,
                    Cause.TOMBSTONE,
                    Status.CANCELLED,
                    NOTHING,
                    shop -> shop.book(shop.refund("refund-1", "x", 1))),
            scenario(null, Cause.REFUND, Status.OK, NOTHING, REFUND),
            scenario(null, Cause.REFUND, Status.PENDING, NOTHING, PEND),
            scenario(null, Cause.REFUND, Status.NOTHING_TO_REFUND, ALL_REFUNDED, REFUND),
            scenario(
                    null,
                    Cause.REFUND,
                    Status.EXCEEDS_REFUNDABLE,
                    NOTHING,
                    shop -> shop.book(shop.refund("x", "pay-1", 501))),
            scenario(null, Cause.REFUND, Status.ALREADY_SETTLED, SETTLE, REFUND),
            scenario(null, Cause.SETTLE, Status.OK, NOTHING, settleX("pay-1")),
            scenario(
                    null,
                    Cause.SETTLE,
                    Status.NOTHING_TO_SETTLE,
                    shop -> shop.book(shop.debit("poor", 501)),
                    settleX("poor")),
            scenario(null, Cause.SETTLE, Status.ALREADY_REFUNDED, ALL_REFUNDED, settleX("pay-1")),
            scenario(null, Cause.SETTLE, Status.ALREADY_SETTLED, SETTLE, settleX("pay-1")),
            scenario(Status.PENDING, Cause.FINISH_OK, Status.OK, PEND, shop -> shop.finish("x", PendingOutcome.OK)),
            scenario(
                    Status.PENDING,
                    Cause.FINISH_FAILED,
                    Status.FAILED,
                    PEND,
                    shop -> shop.finish("x", PendingOutcome.FAILED)),
            scenario(Status.OK, Cause.RETURN, Status.RETURNED, REFUND, shop -> shop.returnRefund("x")));

    /** The debit is "pay-1". */
    private static final Map<AllowedChange<DebitState>, Scenario> DEBITS = Map.ofEntries(
            scenario(DebitState.OPEN, Cause.REFUND, DebitState.REFUNDED, NOTHING, PEND),
            scenario(DebitState.REFUNDED, Cause.REFUND, DebitState.REFUNDED, REFUND, REFUND_BESIDE_ANOTHER),
            scenario(
                    DebitState.REFUNDED,
                    Cause.FINISH_OK,
                    DebitState.REFUNDED,
                    PEND,
                    shop -> shop.finish("x", PendingOutcome.OK)),
            scenario(
                    DebitState.REFUNDED,
                    Cause.FINISH_FAILED,
                    DebitState.REFUNDED,
                    PEND_BESIDE_ANOTHER,
                    shop -> shop.finish("x", PendingOutcome.FAILED)),
            scenario(
                    DebitState.REFUNDED,
                    Cause.FINISH_FAILED,
                    DebitState.OPEN,
                    PEND,
                    shop -> shop.finish("x", PendingOutcome.FAILED)),
            scenario(
                    DebitState.REFUNDED,
                    Cause.RETURN,
                    DebitState.REFUNDED,
                    REFUND_BESIDE_ANOTHER,
                    shop -> shop.returnRefund("x")),
            scenario(DebitState.REFUNDED, Cause.RETURN, DebitState.OPEN, REFUND, shop -> shop.returnRefund("x")),
            scenario(DebitState.OPEN, Cause.SETTLE, DebitState.SETTLED, NOTHING, SETTLE));

    private static <S> Map.Entry<AllowedChange<S>, Scenario> scenario(
            S from, Cause cause, S to, Consumer<Shop> before, Consumer<Shop> step) {
        return Map.entry(new AllowedChange<>(from, cause, to), new Scenario(before, step));
    }

    private static Consumer<Shop> settleX(String debit) {
        return shop -> shop.book(shop.settlement("x", debit));
    }

    static Stream<AllowedChange<Status>> entries() {
        return ENTRIES.keySet().stream();
    }

    static Stream<AllowedChange<DebitState>> debits() {
        return DEBITS.keySet().stream();
    }

    private final TestLedger ledger = TestLedger.shared();
    private final Shop shop = Shop.with(ledger, 1000);

    @Test
    void every_state_transition_is_covered_by_a_test() {
        assertThat(ENTRIES.keySet()).containsExactlyInAnyOrderElementsOf(StateTable.ENTRIES.allowedChanges());
        assertThat(DEBITS.keySet()).containsExactlyInAnyOrderElementsOf(StateTable.DEBITS.allowedChanges());
    }

    @ParameterizedTest
    @MethodSource("entries")
    void ledger_entry_changes_status_as_state_table_specifies(AllowedChange<Status> row) {
        prepare(ENTRIES.get(row));
        assertThat(stored("x").map(StoredEntry::status)).isEqualTo(Optional.ofNullable(row.from()));
        ENTRIES.get(row).step().accept(shop);
        assertThat(stored("x").map(StoredEntry::status)).contains(row.to());
        assertThat(shop.lookUp("x").status()).isEqualTo(row.to());
        shop.assertConsistent();
    }

    @ParameterizedTest
    @MethodSource("debits")
    void debit_changes_state_as_state_table_specifies(AllowedChange<DebitState> row) {
        prepare(DEBITS.get(row));
        assertThat(stateOfDebit()).isEqualTo(row.from());
        DEBITS.get(row).step().accept(shop);
        assertThat(stateOfDebit()).isEqualTo(row.to());
        shop.assertConsistent();
    }

    private void prepare(Scenario scenario) {
        shop.book(shop.debit("pay-1", 500));
        scenario.before().accept(shop);
    }

    private DebitState stateOfDebit() {
        return stored("pay-1").orElseThrow().totals().state();
    }

    private Optional<StoredEntry> stored(String txId) {
        return ledger.transactions().read(sql -> new EntryRows(sql).find(shop.key(txId)));
    }
}
