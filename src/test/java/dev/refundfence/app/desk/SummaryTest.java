package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.Story.Background;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.rules.PaymentBooks.Entry;
import dev.refundfence.store.query.QueuePlaces.Place;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.review.OtherMoney;
import dev.refundfence.store.review.Standing;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What support is told to say in cases that are hard to bring about in a browser. */
class SummaryTest {

    private static final String KEY = "abcdefgh23456789";
    private static final Instant NOW = Instant.EPOCH;
    private static final Reader READER = new Reader("ann", List.of(), ZoneOffset.UTC, NOW);

    @Test
    void after_a_lost_dispute_no_payment_is_invited() {
        Summary lost = Summary.of(story("failed", "dispute_lost", false, List.of(lost(1500))), READER);
        Summary partly = Summary.of(story("failed", "card_closed", false, List.of(lost(1499))), READER);

        assertThat(Summary.of(story("failed", "card_closed", false), READER).next())
                .contains("still owed");
        assertThat(lost.known()).contains("probably has the money");
        assertThat(partly.known()).contains("may have paid it").doesNotContain("probably");
        assertThat(lost.next() + partly.next()).doesNotContain("still owed");
    }

    @Test
    void after_a_restore_of_the_database_nobody_is_told_that_it_is_unpaid() {
        assertThat(Summary.of(story("ready", null, false), READER).known()).contains("not been paid");
        assertThat(Summary.of(story("ready", null, true), READER).known()).doesNotContain("not been paid");
    }

    @Test
    void expected_time_of_a_queued_refund_is_called_an_estimate() {
        Story ready = story("ready", null, false);
        var place = new Place(3_000, NOW.plusSeconds(120));
        var queued = new Story(
                ready.details(), ready.standing(), ready.background(), null, false, place, false, List.of(), List.of());

        assertThat(Summary.of(queued, READER).next()).contains("around 1 Jan 1970, 00:02", "an estimate");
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

    @Test
    void while_the_provider_waits_for_bank_details_the_customer_is_told_so_with_the_date() {
        Observation waits = pending(new BankDetailsWait(Instant.parse("2027-02-06T04:26:40Z")).reason(), true);

        assertThat(known(waits)).endsWith("waits for the customer's bank details until 6 Feb 2027, 04:26.");
        assertThat(known(pending(new BankDetailsWait(null).reason(), true))).endsWith("bank details.");
        assertThat(known(waits, pending("pending", false))).as("a late webhook").contains("bank details");
        assertThat(known(waits, pending("processing", true))).doesNotContain("bank details");
    }

    @Test
    void a_refund_that_waits_for_the_capture_says_so() {
        String why = "not sent: the payment is not captured yet";

        Summary summary = Summary.of(story(refund("ready", why, null), null, List.of()), READER);

        assertThat(summary.known()).contains("has not collected this payment");
        assertThat(summary.next()).contains("once the payment is captured");
    }

    @Test
    void a_refund_that_waits_for_its_turn_says_so() {
        assertThat(Summary.of(story(refund("ready", null, null), Hold.TURN.word(), List.of()), READER)
                        .known())
                .contains("one at a time");
    }

    @Test
    void without_an_unclear_look_up_a_booking_still_needs_no_id_from_the_operator() {
        Story story = story(
                refund("manual_review", null, null),
                null,
                List.of(claim(1, "send", "unknown", 500), claim(2, "reconcile", "not_found", 500)));

        assertThat(story.reads().meaning()).contains("has not changed");
        assertThat(DecisionForm.first(story).providerRefundId()).isEqualTo("local:" + KEY);
        assertThat(DecisionForm.first(story).amount()).isEqualTo("15");
    }

    @Test
    void a_total_with_a_pending_refund_suggests_no_booking() {
        Story story = story(
                refund("manual_review", null, null),
                null,
                List.of(claim(1, "send", "pending", 0), claim(2, "reconcile", "pending", 1500)));

        assertThat(story.reads().meaning()).contains("can still be cancelled");
        assertThat(DecisionForm.first(story).providerRefundId()).isEmpty();
    }

    @Test
    void a_send_that_did_not_get_through_has_no_reads_to_compare() {
        assertThat(story(refund("manual_review", null, null), null, List.of(claim(1, "send", "not_sent", 0)))
                        .reads())
                .isNull();
    }

    private static RefundDetails.Claim claim(long attempt, String kind, String outcome, long total) {
        return new RefundDetails.Claim(attempt, kind, NOW, NOW, outcome, NOW, null, "worker", total, "");
    }

    private static RefundDetails.Refund refund(String state, String pendingReason, String failure) {
        return new RefundDetails.Refund(
                "key",
                "shop",
                "pay",
                "stripe",
                1500,
                null,
                null,
                "EUR",
                state,
                "send",
                0,
                pendingReason,
                null,
                failure,
                KEY,
                null,
                null,
                null,
                NOW,
                NOW,
                NOW,
                null,
                null);
    }

    private static Story story(RefundDetails.Refund refund, String hold, List<RefundDetails.Claim> claims) {
        return story(
                new RefundDetails(refund, claims, List.of(), List.of(), List.of(), hold, false, null),
                false,
                List.of());
    }

    private static String known(Observation... evidence) {
        return Summary.of(story("ready", null, false, evidence), READER).known();
    }

    private static Observation pending(String reason, boolean verified) {
        String kind = verified ? "reconcile" : "event";
        return new Observation(
                1, kind, null, "pending", reason, null, "re_1", null, 1500L, "EUR", verified, false, NOW, "");
    }

    private static Observation observation(String kind, long minor, boolean verified) {
        return new Observation(
                1, kind, null, "mismatch", null, null, "re_1", null, minor, "EUR", verified, false, NOW, "");
    }

    private static Entry lost(long minor) {
        var status = new OutflowStatus(Outflow.State.CONFIRMED, null, false, null);
        var loss = new Outflow(
                1,
                Outflow.Kind.DISPUTE,
                "dp_1",
                null,
                false,
                null,
                status,
                Outflow.Source.EVENT,
                false,
                null,
                NOW,
                NOW);
        return new Entry(loss, minor, null);
    }

    private static Story story(String state, String failure, boolean mayHaveLostSend, Observation... evidence) {
        return story(state, failure, mayHaveLostSend, List.of(), evidence);
    }

    private static Story story(
            String state, String failure, boolean mayHaveLostSend, List<Entry> suspects, Observation... evidence) {
        var details = new RefundDetails(
                refund(state, null, failure), List.of(), List.of(evidence), List.of(), List.of(), null, false, null);
        return story(details, mayHaveLostSend, suspects);
    }

    private static Story story(RefundDetails details, boolean mayHaveLostSend, List<Entry> suspects) {
        return new Story(
                details,
                new Standing(
                        "v",
                        List.of(),
                        List.of(),
                        suspects,
                        List.of(),
                        OtherMoney.NONE,
                        false,
                        List.of(),
                        List.of(),
                        null,
                        null),
                new Background(null, null, null),
                null,
                false,
                null,
                mayHaveLostSend,
                List.of(),
                List.of());
    }
}
