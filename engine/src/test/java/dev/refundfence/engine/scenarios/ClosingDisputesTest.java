package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two operators close a dispute of 30.00 whose last event never came, while a refund of 20.00 is held. */
@Tag("service")
@Tag("slow")
class ClosingDisputesTest extends ReadablePayment {
    private static final Instant OPENED = Instant.parse("2026-01-01T00:00:00Z");

    private final Subject payment = new Subject.OfPayment(SHOP, provider.name);
    private final long job = books.accept(2_000);

    @BeforeEach
    void openDispute() {
        report(Dispute.Status.OPEN, 0);
    }

    @Test
    void waiting_refund_is_sent_after_operators_close_dispute_as_won() {
        var proposed = (ResolutionResult.AwaitingApproval)
                store.resolutions.propose(Scope.ALL, closing("dp", null), Resolutions.DecisionMode.SINGLE);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(new WaitsFor.Held(HoldReason.DISPUTED));

        store.approve(proposed.id(), "bob");

        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(WaitsFor.Simple.PROVIDER);
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void audit_log_shows_disputed_amount_for_both_proposer_and_approver() {
        store.decide(closing("dp", null));

        List<Long> amounts = store.transactions.read(sql -> sql.select(OPERATOR_ACTIONS.AMOUNT_MINOR)
                .from(OPERATOR_ACTIONS)
                .where(OPERATOR_ACTIONS.PAYMENT_ID.eq(provider.name))
                .fetch(OPERATOR_ACTIONS.AMOUNT_MINOR));
        assertThat(amounts).containsExactly(3_000L, 3_000L);
    }

    @Test
    void waiting_refund_needs_review_after_operators_close_dispute_as_lost() {
        store.decide(closing("dp", 3_000L));

        assertThat(turn(job)).isEqualTo("manual_review");
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void operators_can_close_a_dispute_that_a_webhook_reported_as_open() {
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));
        report(Dispute.Status.OPEN, 1);

        store.decide(closing("dp", 3_000L));

        assertThat(turn(job)).isEqualTo("manual_review");
    }

    @Test
    void chargeback_is_flagged_as_a_possible_duplicate_when_operators_close_a_dispute_as_lost() {
        store.disputes.reportSeparateLoss(SHOP, provider.name, "cb-1", 3_000L, false);

        store.decide(closing("dp", 3_000L));

        assertThat(store.resolutions.reviewState(Scope.ALL, payment).outflows())
                .filteredOn(entry -> entry.outflow().source() == ReportSource.CALLER)
                .extracting(entry -> entry.outflow().status().hasContradictingHint())
                .containsExactly(true);
    }

    /** Each event is dated long before the decision, as a replayed one is. Day 0 is a repeat of the event that operators saw. */
    @ParameterizedTest
    @CsvSource({
        "    , OPEN, 0, false, 0",
        "    , OPEN, 1, true,  0",
        "    , LOST, 0, false, 3000",
        "    , LOST, 1, false, 3000",
        "2500, LOST, 1, false, 3000",
        "3000, WON,  1, false, 0"
    })
    void new_dispute_webhook_overrides_result_entered_by_operators(
            Long lostMinor, Dispute.Status status, int day, boolean disputed, long externalMinor) {
        store.decide(closing("dp", lostMinor));

        report(status, day);

        assertThat(books.balance().disputed()).isEqualTo(disputed);
        assertThat(books.balance().externalMinor()).isEqualTo(externalMinor);
    }

    @Test
    void proposal_to_close_dispute_cannot_be_approved_after_new_webhook() {
        var proposed = (ResolutionResult.AwaitingApproval)
                store.resolutions.propose(Scope.ALL, closing("dp", null), Resolutions.DecisionMode.SINGLE);
        report(Dispute.Status.OPEN, 1);

        assertThat(store.approve(proposed.id(), "bob")).isInstanceOf(ResolutionResult.Rejected.class);
    }

    @Test
    void refund_keeps_waiting_while_the_caller_still_says_the_payment_is_disputed() {
        store.disputes.setDisputed(SHOP, provider.name, true);
        assertThat(store.resolutions.propose(Scope.ALL, closing("other", 3_000L), Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionResult.Rejected.class);

        store.decide(closing("dp", null));

        assertThat(store.resolutions.reviewState(Scope.ALL, payment).openDisputes())
                .isEmpty();
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(new WaitsFor.Held(HoldReason.DISPUTED));
    }

    private Proposal closing(String disputeId, Long lostMinor) {
        return new Proposal(
                payment,
                store.resolutions.reviewState(Scope.ALL, payment).version(),
                Resolution.CLOSE_DISPUTE,
                ProposalDetails.ofDispute(disputeId, lostMinor),
                new Proposal.Justification("the dashboard", "decided there"),
                "ann");
    }

    private void report(Dispute.Status status, int day) {
        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), status, THIRTY, OPENED.plus(Duration.ofDays(day))));
    }
}
