package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a failover a payment's id can be corrected, but a lost send may have gone to either id, so operators must look. */
@Tag("service")
@Tag("slow")
class CorrectionAfterFailoverTest extends PaymentWithAPast {

    @BeforeEach
    void registerWronglyAndFailOver() {
        registrations.register(payment(key("wrong"), euros(10_000)));
        failOverTwoHoursAgo();
    }

    private void correct() {
        assertThat(registrations.correct(payment(id, euros(10_000))))
                .isInstanceOf(RegisterAnswer.AlreadyRegistered.class);
    }

    private void assertIsSentOnlyAfterAReview(long job) {
        work(job);
        work(job);
        assertThat(sentTo).isEmpty();
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.LOST_COMMITS);

        Proposal proposal = store.proposal(job, Resolution.SEND_AGAIN, Proposal.Details.NONE);
        if (books.resolutions.propose(proposal, DecisionMode.SINGLE) instanceof AwaitingApproval(long waiting)) {
            String effect = new Reviews(store.transactions)
                    .proposals(List.of(waiting))
                    .getFirst()
                    .effect();
            books.resolutions.approve(waiting, effect, "bob", DecisionMode.SINGLE);
        }

        assertThat(work(job)).isEqualTo("succeeded");
        assertThat(sentTo).containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_refund_whose_lost_send_may_have_paid_the_old_id_needs_operators(boolean readable) {
        isReadable = readable;
        correct();

        assertIsSentOnlyAfterAReview(accepted("repeated", 3_000));
    }

    @Test
    void a_look_up_under_the_old_id_ends_no_doubt_about_the_new_one() {
        long job = accepted("repeated", 3_000);
        isDown = true;
        work(job);
        work(job);
        assertThat(store.rows.job(job).getDoubtClearedEpoch()).isPositive();
        isDown = false;

        correct();

        assertIsSentOnlyAfterAReview(job);
    }
}
