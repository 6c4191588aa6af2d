package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jooq.Field;
import org.junit.jupiter.api.Test;

class RenamedWordsTest {

    // The constants of the enums of 0.1.0 and 0.2.0 that 0.3.0 lacks.
    private static final String REVIEW_REASONS = """
            declined_after_unknown no_resend_guarantee ambiguous_lookup difference_unclear total_differs provider_unreachable
            internal_error refunded_outside captured_less captured_more payment_unsupported transfer_unapproved refused_for_now
            reversal_refused refusal_unclear lost_commits request_altered""";

    private static final String STOP_REASONS = """
            locked_out daily_batch turn_taken database_in_doubt lost_commits webhook_gap batch_cancelled transfer_unapproved
            other_money_unconfirmed refunded_outside key_too_old payment_unread payment_currency_differs captured_more
            other_refund_pending total_differs refusal_unexplained request_cannot_be_rendered request_altered no_look_up
            credentials_refused""";

    private static final Map<Field<?>, String> REMOVED = Map.of(
            REFUND_JOBS.REVIEW_REASON, REVIEW_REASONS,
            REFUND_JOBS.WAITS_FOR, STOP_REASONS + " " + REVIEW_REASONS.replaceAll("\\w+", "review_$0"),
            REFUND_JOBS.LANE, "look_up",
            REFUND_ATTEMPTS.STOP_REASON, STOP_REASONS,
            REFUND_TRANSITIONS.CAUSE, "refused paid_another_way",
            OUTFLOWS.SOURCE, "inferred total",
            CASES.REASON, "booking_differs hint_unproven",
            BATCHES.PAUSE, "failover early_failures",
            BATCH_VERDICTS.VERDICT, "looks_repeated refused");

    @Test
    void every_removed_word_has_a_successor_that_can_be_read() {
        REMOVED.forEach((column, words) -> assertThat(List.of(words.split("\\s+")))
                .as(column.getName())
                .allMatch(word -> RenamedWords.isKnown(column, word)));
        assertThat(RenamedWords.isKnown(REFUND_JOBS.WAITS_FOR, "review_nonsense"))
                .isFalse();
    }
}
