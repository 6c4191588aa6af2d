package dev.refundfence.engine.fence.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.fence.rules.RefundTransitions.Row;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class RefundTransitionsTest {

    static List<Row> rows() {
        return RefundTransitions.rows();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void every_row_leads_where_it_says(Row row) {
        assertThat(RefundTransitions.require(row.from(), row.cause())).isEqualTo(row);
    }

    @ParameterizedTest
    @EnumSource(RefundState.class)
    void whatever_has_no_row_is_rejected_by_state_and_cause(RefundState from) {
        for (TransitionCause cause : TransitionCause.values()) {
            if (rows().stream().noneMatch(row -> row.from() == from && row.cause() == cause)) {
                assertThatThrownBy(() -> RefundTransitions.require(from, cause))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("no transition from " + from.word() + " by " + cause.word());
            }
        }
    }

    @Test
    void new_refund_cannot_be_completed() {
        assertThatThrownBy(() -> RefundTransitions.require(null, TransitionCause.COMPLETED))
                .hasMessage("no transition from nothing by completed");
    }

    @Test
    void the_table_is_immutable() {
        Row row = new Row(RefundState.FAILED, TransitionCause.CLAIMED, RefundState.RUNNING, null);

        assertThatThrownBy(() -> RefundTransitions.rows().add(row)).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void a_closed_refund_never_opens_again_and_changes_only_by_a_return_or_an_operator() {
        assertThat(rows())
                .filteredOn(row -> row.from() != null && row.from().isClosed())
                .allMatch(row -> row.to().isClosed())
                .extracting(Row::cause)
                .containsOnly(
                        TransitionCause.RETURNED,
                        TransitionCause.CONFIRM_SUCCEEDED,
                        TransitionCause.CONFIRM_NOTHING_MOVED,
                        TransitionCause.MANUAL_PAYOUT,
                        TransitionCause.ALREADY_PAID);
    }

    @Test
    void every_cause_has_its_row() {
        assertThat(rows()).extracting(Row::cause).containsAll(Arrays.asList(TransitionCause.values()));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void acceptance_review_and_every_end_have_an_event(Row row) {
        boolean told = row.to().isClosed() || row.to() == RefundState.MANUAL_REVIEW;
        String ofState = told ? "refund." + row.to().word() : null;
        String expected = switch (row.cause()) {
            case ACCEPTED -> "refund.accepted";

            case DECLARED -> null;
            default -> ofState;
        };

        assertThat(row.event()).isEqualTo(expected);
    }
}
