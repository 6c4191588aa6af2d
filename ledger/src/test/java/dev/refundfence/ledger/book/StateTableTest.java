package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StateTable.DebitState;
import org.junit.jupiter.api.Test;

class StateTableTest {

    @Test
    void rejects_a_transition_that_is_not_listed() {
        assertThatThrownBy(() -> StateTable.ENTRIES.requireAllowed(null, Cause.RETURN, Status.RETURNED))
                .hasMessage("no transition of an entry from nothing by RETURN to RETURNED");
        assertThatThrownBy(() -> StateTable.DEBITS.requireAllowed(DebitState.OPEN, Cause.REFUND, DebitState.SETTLED))
                .hasMessage("no transition of a debit from OPEN by REFUND to SETTLED");
    }
}
