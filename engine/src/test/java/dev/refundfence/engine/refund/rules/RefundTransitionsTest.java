package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.refund.rules.RefundTransitions.Row;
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

    /** These changes are the only ones that need a fence, so no other cause may end a claim. */
    @Test
    void only_a_worker_changes_a_running_refund() {
        assertThat(rows())
                .filteredOn(row -> row.from() == RefundState.RUNNING)
                .extracting(row -> row.cause().word() + " > " + row.to().word())
                .containsExactlyInAnyOrder(
                        "taken_over > running",
                        "completed > succeeded",
                        "rescheduled > ready",
                        "failed > failed",
                        "dispute_lost > paid_another_way",
                        "review > manual_review");
    }

    @ParameterizedTest
    @EnumSource(RefundState.class)
    void state_change_missing_from_transition_table_throws(RefundState from) {
        for (TransitionCause cause : TransitionCause.values()) {
            if (rows().stream().noneMatch(row -> row.from() == from && row.cause() == cause)) {
                assertThatThrownBy(() -> RefundTransitions.require(from, cause))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("no transition from " + from.word() + " by " + cause.word());
            }
        }
    }

    @Test
    void refund_cannot_be_created_directly_in_completed_state() {
        assertThatThrownBy(() -> RefundTransitions.require(null, TransitionCause.COMPLETED))
                .hasMessage("no transition from nothing by completed");
    }

    @Test
    void only_a_ready_refund_is_claimed() {
        assertThat(rows())
                .filteredOn(row -> row.to() == RefundState.RUNNING && row.from() != RefundState.RUNNING)
                .extracting(Row::from)
                .containsExactly(RefundState.READY);
    }

    @Test
    void finished_refund_never_reopens() {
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
    void every_cause_of_a_state_change_appears_in_the_transition_table() {
        assertThat(rows()).extracting(Row::cause).containsAll(Arrays.asList(TransitionCause.values()));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void each_state_change_publishes_the_expected_event(Row row) {
        boolean publishesEvent = row.to().isClosed() || row.to() == RefundState.MANUAL_REVIEW;
        String ofState = publishesEvent ? "refund." + row.to().word() : null;
        String expected = switch (row.cause()) {
            case ACCEPTED -> "refund.accepted";

            case DECLARED -> null;
            default -> ofState;
        };

        assertThat(row.event()).isEqualTo(expected);
    }
}
