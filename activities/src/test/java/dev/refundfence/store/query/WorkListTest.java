package dev.refundfence.store.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BacklogCounts;
import dev.refundfence.store.query.WorkList.Item;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the desk lists as waiting for a person. */
@Tag("service")
class WorkListTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final WorkList work = new WorkList(store.transactions);

    @Test
    void reviews_proposals_and_returns_are_listed_and_summed_by_cause() {
        store.closedAsSucceeded();
        long review = store.inReview().jobId();
        ExpectedVersion proposed = store.inReview();
        store.resolutions.propose(proposal(proposed, Resolution.LOOK_UP_AGAIN));
        long returned = store.returned(store.closedAsSucceeded().jobId());

        assertThat(work.page(null, WorkList.Order.MONEY, 0, 10))
                .extracting(Item::id)
                .containsExactly(review, proposed.jobId(), returned);
        assertThat(work.page(WorkList.PROPOSED, WorkList.Order.AGE, 0, 10))
                .extracting(Item::id)
                .containsExactly(proposed.jobId());
        assertThat(work.totals())
                .hasSize(3)
                .allSatisfy(total -> assertThat(total.minor()).isEqualByComparingTo("1500"));
        assertThat(new BacklogCounts(store.transactions).recentCalls())
                .singleElement()
                .satisfies(calls -> assertThat(calls.lastHour()).isPositive());
    }

    @Test
    void a_return_is_handled_once_and_no_other_refund_is() {
        long returned = store.returned(store.closedAsSucceeded().jobId());
        List<Long> ids = List.of(returned, store.closedAsSucceeded().jobId());

        assertThat(work.markHandled(ids, "ann", "wrote to her")).isOne();
        assertThat(work.markHandled(ids, "bob", "me too")).isZero();
        assertThat(work.totals()).isEmpty();
        assertThat(new RefundQueries(store.transactions)
                        .background(store.rows.key(returned))
                        .handledBy())
                .isEqualTo("ann");
    }

    @Test
    void a_proposal_that_an_applied_one_replaced_waits_for_nobody() {
        ExpectedVersion failed = store.closedAsFailed();
        store.rows.sendsWereBegun(failed.jobId(), "2 HOUR");
        store.resolutions.propose(proposal(failed, Resolution.PAID_ANOTHER_WAY));
        var newer = (ResolutionAnswer.AwaitingApproval) store.resolutions.propose(new Proposal(
                failed, Resolution.PAID_ANOTHER_WAY, new Proposal.Grounds("transfer 2", "closed"), null, "bob"));
        store.resolutions.approve(newer.id(), "ann");

        store.evidenceArrived(failed.jobId(), new ProviderOutcome.Succeeded("pr-late"), false);

        assertThat(work.totals()).extracting(WorkList.Total::cause).containsExactly("paid_both_ways");
    }

    @Test
    void item_says_who_proposed_it_and_whether_other_money_left_its_payment() {
        ExpectedVersion proposed = store.inReview();
        store.resolutions.propose(proposal(proposed, Resolution.LOOK_UP_AGAIN));
        long withSibling = store.inReview().jobId();
        store.accepted(store.rows.job(withSibling).getPaymentId());
        List<Item> items = work.page(null, WorkList.Order.CAUSE, 0, 10);

        assertThat(work.find(store.rows.key(proposed.jobId())).cause()).isEqualTo(WorkList.PROPOSED);
        assertThat(work.begunBy("ann", items)).containsExactly(proposed.jobId());
        assertThat(work.begunBy("bob", items)).isEmpty();
        assertThat(work.withOtherMoney(items)).containsExactly(withSibling);
    }

    private static Proposal proposal(ExpectedVersion seen, Resolution resolution) {
        return new Proposal(seen, resolution, new Proposal.Grounds("ticket", "why"), null, "ann");
    }
}
