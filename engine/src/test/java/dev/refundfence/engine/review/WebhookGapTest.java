package dev.refundfence.engine.review;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.report.Standstills;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After an adoption, money leaves a provider that cannot be read only when its webhook gap is closed. Its keys live for a day. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class WebhookGapTest {

    private static final ProviderContract UNREADABLE = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.NONE);
    private static final Proposal.Justification GROUNDS = new Proposal.Justification("ticket", "sent again");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final Transactions transactions = store.transactions;
    private final FailoverMonitor watch = store.watch();
    private final WebhookGaps gaps = new WebhookGaps(transactions, StoreFixture.STAFF);
    private final Holds holds = new Holds(transactions);
    private ProviderContract contract = UNREADABLE;

    @Test
    void refunds_are_held_loudly_until_two_operators_accept_the_gap_once() {
        failOver("3 HOUR");
        long first = heldRefund();
        long second = heldRefund();

        assertThat(holds.reevaluateAfterFailover(10)).isEmpty();
        assertThat(new ConsistencyCheck(transactions).providersWithWebhookGaps())
                .containsExactly(LEDGER);
        assertThat(new Standstills(transactions, StoreFixture::account, () -> null)
                        .check()
                        .standstills())
                .extracting(Standstills.Standstill::cause)
                .containsExactly(StandstillCause.WEBHOOK_GAP);
        WebhookGaps.WaitingProposal proposal = propose();
        assertThat(obstacle(approve(proposal, "ann"))).isEqualTo(Obstacle.OWN_RESOLUTION);
        assertThat(holds.reevaluateAfterFailover(10)).isEmpty();

        assertThat(approve(proposal, "bob")).isInstanceOf(ResolutionAnswer.Applied.class);
        assertThat(holds.reevaluateAfterFailover(10)).containsExactly(first, second);
        assertThat(List.of(send(first), send(second))).containsOnly("begun");
    }

    @Test
    void a_transfer_waits_too() {
        long job = store.closedAsFailed().jobId();
        failOver("3 HOUR");
        store.rows.sendsWereBegun(job, "4 HOUR");
        Proposal transfer = store.proposal(job, Resolution.PAID_ANOTHER_WAY, Proposal.Details.NONE);

        assertThat(obstacle(store.decide(transfer))).isEqualTo(Obstacle.WEBHOOK_GAP);
        store.acceptGaps();
        assertThat(store.decide(transfer)).isInstanceOf(ResolutionAnswer.Applied.class);
    }

    @Test
    void a_second_loss_opens_the_gap_again_and_voids_a_proposal_about_the_first() {
        store.payment();
        failOver("3 HOUR");
        WebhookGaps.WaitingProposal aboutTheFirst = propose();
        failOver("3 HOUR");
        assertThat(obstacle(approve(aboutTheFirst, "bob"))).isEqualTo(Obstacle.REVIEW_CHANGED);

        store.acceptGaps();
        failOver("3 HOUR");
        assertThat(send(store.accepted())).isEqualTo("webhook_gap");
    }

    @Test
    void a_rejected_proposal_closes_nothing() {
        store.payment();
        failOver("3 HOUR");
        WebhookGaps.WaitingProposal proposal = propose();
        store.resolutions.reject(proposal.id(), "not sent again yet", "bob");

        assertThat(obstacle(approve(proposal, "cleo"))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(gaps.listOpen()).hasSize(1);
    }

    @Test
    void once_the_lost_keys_have_expired_only_refunds_from_after_the_closing_of_the_gap_are_spared_the_review() {
        failOver("240 HOUR");
        long mayRepeatLostRequest = store.accepted();

        store.acceptGaps();

        assertThat(send(mayRepeatLostRequest)).isEqualTo("lost_commits");
        assertThat(send(store.accepted())).isEqualTo("begun");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE refund_jobs SET uploaded_at = created_at - INTERVAL 1 HOUR",
                "UPDATE refund_jobs SET first_asked_at = created_at - INTERVAL 1 HOUR",
                "UPDATE payments SET id_corrected_at = UTC_TIMESTAMP(6)"
            })
    void review_stays_for_a_line_from_before_the_closing_and_a_corrected_payment(String fact) {
        store.payment();
        failOver("240 HOUR");
        store.acceptGaps();
        long job = store.accepted();

        store.asOwner(fact);

        assertThat(send(job)).isEqualTo("lost_commits");
    }

    @Test
    void closing_the_first_gap_vouches_for_no_request_of_a_second_loss() {
        store.payment();
        failOver("240 HOUR");
        store.acceptGaps();
        failOver("3 HOUR");
        long mayRepeatLostRequest = store.accepted();

        store.acceptGaps();

        assertThat(send(mayRepeatLostRequest)).isEqualTo("lost_commits");
    }

    @Test
    void a_provider_that_lists_only_refunds_waits_because_its_callers_reports_of_disputes_may_be_lost() {
        contract = StoreFixture.CONTRACT.with(
                ProviderContract.LookupPromise.by(ProviderContract.LookupWay.LIST_BY_PAYMENT));
        failOver("31 DAY");

        assertThat(send(store.accepted())).isEqualTo("webhook_gap");
        store.acceptGaps();
        assertThat(send(store.accepted())).isEqualTo("begun");
    }

    private void failOver(String ago) {
        watch.check();
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.adopt(new AuditInfo("ann", "the replica was behind"), true);
        store.rows.execute(Stream.of("lost_from", "lost_until", "cancels_lost_until", "doubt_until")
                .map(column -> column + " = " + column + " - INTERVAL " + ago)
                .collect(Collectors.joining(", ", "UPDATE database_identity SET ", "")));
    }

    private long heldRefund() {
        long job = store.accepted();
        assertThat(send(job)).isEqualTo("webhook_gap");
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.HELD);
        return job;
    }

    private String send(long job) {
        store.rows.isDue(job);
        Fence fence = store.claimed(job);
        BeginAnswer answer = new FencedCalls(
                        transactions, any -> contract, StoreFixture::account, StoreFixture.BEGIN_WITHIN)
                .begin(fence, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request");
        if (answer instanceof BeginAnswer.Refused refused) {
            new FencedWrites(transactions, "worker", any -> contract).write(fence);
            return refused.reason().word();
        }
        return answer instanceof BeginAnswer.ReadFirst
                ? "read first"
                : answer instanceof BeginAnswer.Begun ? "begun" : answer.toString();
    }

    private WebhookGaps.WaitingProposal propose() {
        gaps.propose(LEDGER, gaps.listOpen().getFirst().version(), GROUNDS, "ann");
        return gaps.listOpen().getFirst().proposal();
    }

    private ResolutionAnswer approve(WebhookGaps.WaitingProposal proposal, String approver) {
        return store.resolutions.approve(proposal.id(), proposal.effect(), approver, Resolutions.DecisionMode.SINGLE);
    }

    private static Obstacle obstacle(ResolutionAnswer answer) {
        return ((ResolutionAnswer.Refused) answer).obstacle();
    }
}
