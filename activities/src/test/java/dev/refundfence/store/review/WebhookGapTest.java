package dev.refundfence.store.review;

import static dev.refundfence.store.StoreFixture.ACCOUNT;
import static dev.refundfence.store.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.rules.BeginAnswer;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.operations.DatabaseWatch;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.Standstills;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an adoption, money leaves a provider that cannot be read only when its webhook gap is closed. Its keys live for a day. */
@Tag("service")
class WebhookGapTest {

    private static final ProviderContract UNREADABLE = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.NONE);
    private static final Proposal.Grounds GROUNDS = new Proposal.Grounds("ticket", "sent again");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final Transactions transactions = store.transactions;
    private final DatabaseWatch watch = store.watch();
    private final WebhookGaps gaps = new WebhookGaps(transactions, StoreFixture.STAFF);
    private final Holds holds = new Holds(transactions);
    private ProviderContract contract = UNREADABLE;

    @Test
    void refunds_are_held_loudly_until_two_operators_accept_the_gap_once() {
        failOver("3 HOUR");
        long first = heldRefund();
        long second = heldRefund();

        assertThat(holds.liftLeftOver(10)).isEmpty();
        assertThat(new BookAudit(transactions).webhookGaps()).containsExactly(LEDGER);
        assertThat(new Standstills(transactions, StoreFixture::account, () -> null)
                        .check()
                        .standstills())
                .extracting(Standstills.Standstill::cause)
                .containsExactly(Standstills.Cause.WEBHOOK_GAP);
        WebhookGaps.Proposed proposal = propose();
        assertThat(obstacle(approve(proposal, "ann"))).isEqualTo(Obstacle.OWN_RESOLUTION);
        assertThat(holds.liftLeftOver(10)).isEmpty();

        assertThat(approve(proposal, "bob")).isInstanceOf(ResolutionAnswer.Applied.class);
        assertThat(holds.liftLeftOver(10)).containsExactly(first, second);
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
        WebhookGaps.Proposed aboutTheFirst = propose();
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
        WebhookGaps.Proposed proposal = propose();
        store.resolutions.reject(proposal.id(), "not sent again yet", "bob");

        assertThat(obstacle(approve(proposal, "cleo"))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(gaps.open()).hasSize(1);
    }

    /** The loss was 240 hours ago, and a refund shows in a report within 48 hours. A period is given in hours before now. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            270-180         | format = 'adyen'      | true
            270-230 220-180 | format = 'adyen'      | true
            270-230 200-180 | format = 'adyen'      | false
            250-180         | format = 'adyen'      | false
            270-200         | format = 'adyen'      | false
            270-180         | format = 'plain'      | false
            270-180         | compared_at = NULL    | false
            270-180         | overruled = 'cut off' | false
            270-180         | passed_over = 'rows'  | false
            """)
    void only_compared_reports_without_a_missing_day_close_the_gap(String periods, String change, boolean closes) {
        store.payment();
        failOver("240 HOUR");
        Stream.of(periods.split(" ")).forEach(this::report);
        store.asOwner("UPDATE settlement_files SET " + change);

        closeIfCovered();

        assertThat(gaps.open().isEmpty()).isEqualTo(closes);
    }

    @Test
    void reports_about_a_later_loss_do_not_close_the_gap_of_an_earlier_one() {
        store.payment();
        failOver("40 DAY");
        failOver("240 HOUR");
        report("270-180");

        closeIfCovered();

        assertThat(gaps.open()).hasSize(1);
    }

    @Test
    void only_reports_spare_a_new_refund_its_review_once_the_lost_keys_have_expired() {
        store.payment();
        failOver("240 HOUR");
        store.acceptGaps();
        assertThat(send(store.accepted())).isEqualTo("lost_commits");

        report("270-180");
        closeIfCovered();

        assertThat(send(store.accepted())).isEqualTo("begun");
    }

    @Test
    void a_remembered_cancel_is_carried_out_when_reports_show_no_lost_send() {
        failOver("240 HOUR");
        long job = heldRefund();
        store.cancels.cancel(store.rows.key(job));
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.HELD);

        report("270-180");
        closeIfCovered();
        holds.liftLeftOver(10);
        store.claim(job);

        assertThat(store.rows.job(job).getState()).isEqualTo("cancelled");
    }

    @Test
    void a_provider_that_can_be_read_is_read_before_each_send_while_its_gap_is_open() {
        contract = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.by(ProviderContract.Way.LIST_BY_PAYMENT));
        failOver("31 DAY");

        assertThat(send(store.accepted())).isEqualTo("read first");
        store.acceptGaps();
        assertThat(send(store.accepted())).isEqualTo("begun");
    }

    private void failOver(String ago) {
        watch.check();
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.adopt(new By("ann", "the replica was behind"), true);
        store.rows.execute(Stream.of("lost_from", "lost_until", "old_before", "doubt_until")
                .map(column -> column + " = " + column + " - INTERVAL " + ago)
                .collect(Collectors.joining(", ", "UPDATE database_identity SET ", "")));
    }

    private void report(String period) {
        String[] hours = period.split("-");
        store.rows.execute("""
                INSERT INTO settlement_files (provider, provider_account, sha256, format, name, refund_lines, period_from,
                    period_until, brought_by, brought_at, progress_at, stored_at, compared_at)
                SELECT 'ledger', 'default', UUID(), 'adyen', 'report', 0, t - INTERVAL %s HOUR, t - INTERVAL %s HOUR, 'ann', t, t, t, t
                FROM (SELECT UTC_TIMESTAMP(6) AS t) clock""".formatted(hours[0], hours[1]));
    }

    private void closeIfCovered() {
        gaps.closeIfCovered(LEDGER, ACCOUNT, contract, Duration.ofHours(48));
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
                .begin(fence, NextAction.SEND, order -> "request");
        if (answer instanceof BeginAnswer.Refused refused) {
            new FencedWrites(transactions, "worker", any -> contract).write(fence);
            return refused.reason().word();
        }
        return answer instanceof BeginAnswer.ReadFirst
                ? "read first"
                : answer instanceof BeginAnswer.Begun ? "begun" : answer.toString();
    }

    private WebhookGaps.Proposed propose() {
        gaps.propose(LEDGER, gaps.open().getFirst().version(), GROUNDS, "ann");
        return gaps.open().getFirst().proposal();
    }

    private ResolutionAnswer approve(WebhookGaps.Proposed proposal, String approver) {
        return store.resolutions.approve(proposal.id(), proposal.effect(), approver, Resolutions.Manner.SINGLY);
    }

    private static Obstacle obstacle(ResolutionAnswer answer) {
        return ((ResolutionAnswer.Refused) answer).obstacle();
    }
}
