package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.book.RefundChange.Transition;
import dev.refundfence.ledger.book.StateTable.AllowedChange;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StateTable.DebitState;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateTableTest {

    @ParameterizedTest
    @EnumSource(Cause.class)
    void rejects_undefined_status_change_of_ledger_entry(Cause cause) {
        assertRejectsAllOthers(StateTable.ENTRIES, Status.values(), cause);
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void rejects_undefined_debit_transition(Cause cause) {
        assertRejectsAllOthers(StateTable.DEBITS, DebitState.values(), cause);
    }

    private static <S> void assertRejectsAllOthers(StateTable<S> table, S[] states, Cause cause) {
        for (S from : states) {
            for (S to : states) {
                if (table.allowedChanges().contains(new AllowedChange<>(from, cause, to))) {
                    table.requireAllowed(from, cause, to);
                } else {
                    assertThatThrownBy(() -> table.requireAllowed(from, cause, to))
                            .isInstanceOf(IllegalStateException.class)
                            .hasMessageEndingWith("from " + from + " by " + cause + " to " + to);
                }
            }
        }
    }

    @Test
    void new_ledger_entry_cannot_start_as_already_reversed() {
        assertThatThrownBy(() -> StateTable.ENTRIES.requireAllowed(null, Cause.RETURN, Status.RETURNED))
                .hasMessage("no transition of an entry from nothing by RETURN to RETURNED");
    }

    @Test
    void state_table_cannot_list_a_transition_twice() {
        AllowedChange<DebitState> row = new AllowedChange<>(DebitState.OPEN, Cause.SETTLE, DebitState.SETTLED);
        assertThatThrownBy(() -> new StateTable<>("a debit", List.of(row, row)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("is listed twice");
    }

    @Test
    void list_of_allowed_transitions_cannot_be_modified() {
        AllowedChange<DebitState> row = new AllowedChange<>(DebitState.SETTLED, Cause.REFUND, DebitState.REFUNDED);
        assertThatThrownBy(() -> StateTable.DEBITS.allowedChanges().add(row))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void state_table_covers_every_status_and_every_trigger() {
        assertThat(StateTable.ENTRIES.allowedChanges())
                .extracting(AllowedChange::to)
                .containsAll(EnumSet.allOf(Status.class));
        assertThat(StateTable.ENTRIES.allowedChanges())
                .extracting(AllowedChange::cause)
                .containsAll(EnumSet.allOf(Cause.class));
    }

    /** Rejections and settlements are final. */
    @Test
    void only_pending_or_successful_entries_change_status() {
        assertThat(left(StateTable.ENTRIES)).containsExactlyInAnyOrder(Status.PENDING, Status.OK);
        assertThat(left(StateTable.DEBITS)).containsExactlyInAnyOrder(DebitState.OPEN, DebitState.REFUNDED);
    }

    private static <S> Set<S> left(StateTable<S> table) {
        return table.allowedChanges().stream()
                .map(AllowedChange::from)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    @Test
    void every_status_change_of_refund_is_allowed_by_state_table() {
        assertThat(Stream.of(Transition.values())
                        .map(transition -> new AllowedChange<>(transition.from, transition.cause, transition.to)))
                .isSubsetOf(StateTable.ENTRIES.allowedChanges());
    }
}
