package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.ProblemException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules for one decision about many reviews, at the service that the desk's form calls for each ticked refund. */
@Tag("service")
@Tag("slow")
class BulkTest {

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final ReviewService bulk = fixture.bean(ReviewService.class).forBulk();

    @Test
    void bulk_approval_covers_exactly_the_refunds_shown() {
        String key = fixture.lookedUp(250, "EUR");
        String later = fixture.lookedUp(900, "EUR");
        long proposal = propose(key, "send_again").id();
        propose(later, "send_again");

        assertThat(approve("ann", proposal, "send 2.50 EUR")).isEqualTo("self_approval");
        assertThat(approve("Bob", proposal, "send 9.00 EUR")).isEqualTo("review_changed");
        assertThat(fixture.state(key)).isEqualTo("manual_review");

        assertThat(approve("Bob", proposal, "send 2.50 EUR")).isEqualTo("applied");
        assertThat(approve("Bob", proposal, "send 2.50 EUR")).isEqualTo("applied");
        assertThat(fixture.state(key)).isEqualTo("ready");
        assertThat(fixture.lastActor(key)).isEqualTo("ann, approved by Bob");
        assertThat(fixture.state(later)).isEqualTo("manual_review");
    }

    @Test
    void bulk_approval_skips_refunds_that_changed_since_decision_was_proposed() {
        List<String> keys = List.of(1, 1, 2, 1).stream()
                .map(minor -> fixture.lookedUp(minor, "TWD"))
                .toList();
        List<ReviewService.Outcome> proposed =
                keys.stream().map(key -> propose(key, "confirm_nothing_moved")).toList();
        // A single decision about so small an amount takes effect at once.
        fixture.as("ann").resolve(keys.get(0), "send_again");
        fixture.sendsWereBegun(fixture.job(keys.get(1)), "1 SECOND");

        assertThat(proposed)
                .extracting(ReviewService.Outcome::status)
                .containsOnly(ReviewService.Status.AWAITING_APPROVAL);
        assertThat(proposed.stream().map(proposal -> approve("Bob", proposal.id(), "release 0.01 TWD")))
                .containsExactly("review_changed", "too_early", "review_changed", "applied");
        assertThat(keys)
                .extracting(fixture::state)
                .containsExactly("ready", "manual_review", "manual_review", "failed");
    }

    @Test
    void bulk_decision_is_rejected_if_refund_changed_since_it_was_viewed() {
        String key = fixture.lookedUp(1, "EUR");

        assertThat(result(() -> propose(key, "0".repeat(32), "confirm_nothing_moved")))
                .isEqualTo("review_changed");
        assertThat(result(() -> propose("nobody", "confirm_nothing_moved"))).isEqualTo("not_found");
        assertThat(propose(key, "confirm_nothing_moved").status()).isEqualTo(ReviewService.Status.AWAITING_APPROVAL);
    }

    @Test
    void manual_payout_cannot_be_proposed_or_approved_in_bulk() {
        String key = fixture.lookedUp(100, "EUR");

        assertThat(result(() -> propose(key, "paid_another_way"))).isEqualTo("bulk_not_supported");
        long transfer = fixture.as("ann").resolve(key, "paid_another_way").id();
        assertThat(approve("Bob", transfer, "close 1.00 EUR")).isEqualTo("bulk_not_supported");
    }

    private ReviewService.Outcome propose(String key, String resolution) {
        return propose(key, fixture.as("ann").version(key), resolution);
    }

    private ReviewService.Outcome propose(String key, String version, String resolution) {
        var refund = new Subject.OfRefund(ReviewController.parseRefundKey("desk-shop", key));
        return bulk.applyOrPropose(
                Scope.ALL, refund, ResolutionBody.withoutDetails(resolution, version, "ticket 7", "it is back"), "ann");
    }

    private String approve(String operator, long proposal, String effect) {
        return result(() -> bulk.approve(Scope.ALL, proposal, effect, operator));
    }

    /** The status, or the code of the rejection. */
    private static String result(Supplier<ReviewService.Outcome> decision) {
        try {
            return decision.get().status().word();
        } catch (ProblemException rejected) {
            return rejected.code();
        }
    }
}
