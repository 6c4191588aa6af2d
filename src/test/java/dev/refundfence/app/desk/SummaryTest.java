package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundQueries.Background;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What support is told to say in cases that are hard to bring about in a browser. */
class SummaryTest {

    private static final Instant NOW = Instant.EPOCH;
    private static final Reader READER = new Reader("ann", List.of(), ZoneOffset.UTC, NOW);

    @Test
    void after_a_lost_dispute_no_payment_is_invited() {
        Story declined = story("failed", "card_closed", false);
        Story lost = story("failed", "dispute_lost", false);

        assertThat(Summary.of(declined, READER).next()).contains("still owed");
        assertThat(declined.offered()).isNotEmpty();
        assertThat(Summary.of(lost, READER).next()).doesNotContain("still owed");
        assertThat(lost.offered()).isEmpty();
    }

    @Test
    void after_a_restore_of_the_database_nobody_is_told_that_it_is_unpaid() {
        assertThat(Summary.of(story("ready", null, false), READER).known()).contains("not been paid");
        assertThat(Summary.of(story("ready", null, true), READER).known()).doesNotContain("not been paid");
    }

    @Test
    void a_line_of_a_settlement_file_is_a_warning_but_not_what_the_provider_said() {
        Story story = story(
                "manual_review",
                null,
                false,
                observation("send", 1501, true),
                observation("event", 7, false),
                observation("settlement", 9, true));

        assertThat(story.report().amountMinor()).isEqualTo(1501);
        assertThat(story.differingLine().amountMinor()).isEqualTo(9);
    }

    private static Observation observation(String kind, long minor, boolean verified) {
        return new Observation(1, kind, null, "mismatch", null, "re_1", null, minor, "EUR", verified, false, NOW, "");
    }

    private static Story story(String state, String failure, boolean mayHaveLostSend, Observation... evidence) {
        var refund = new RefundDetails.Refund(
                "key", "shop", "pay", "stripe", 1500, null, null, "EUR", state, "send", 0, null, null, failure, "k",
                null, null, null, NOW, NOW, NOW, null);
        var details =
                new RefundDetails(refund, List.of(), List.of(evidence), List.of(), List.of(), null, null, List.of());
        return new Story(
                details,
                new Background(null, null, null, null, null),
                null,
                false,
                mayHaveLostSend,
                List.of(),
                List.of());
    }
}
