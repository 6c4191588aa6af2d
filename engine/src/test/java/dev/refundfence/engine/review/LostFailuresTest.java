package dev.refundfence.engine.review;

import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover may have lost that a refund failed, and its provider may pay it after all. A later refund may be its replacement. */
@Tag("service")
@Tag("slow")
class LostFailuresTest {

    /** The payment can be read, so a webhook gap does not stop all sends. No look-up comes before the gap's check. */
    private static final ProviderContract READABLE = StoreFixture.CONTRACT
            .with(new ProviderContract.Capabilities(false, true, Map.of(), true))
            .with(ProviderContract.LookupPromise.NONE);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture reviews = new ReviewFixture(store);
    private final FailoverMonitor watch = store.watch();
    private final String payment = store.payment();

    @BeforeEach
    void replicaStops() {
        watch.check();
    }

    @ParameterizedTest
    @CsvSource({"140, true", "70, true", "100, false"})
    void an_outside_refund_from_any_lost_period_stops_a_refund_of_another_amount(int daysAgo, boolean isStopped) {
        for (int loss = 0; loss < 2; loss++) {
            watch.check();
            failOver();
            store.acceptGaps();
            daysPass(70);
        }
        reviews.outside(payment, 2_000, Instant.now().minus(Duration.ofDays(daysAgo)));

        BeginAnswer answer = store.begin(store.claimed(store.accepted(payment)), SEND);

        if (isStopped) {
            assertThat(answer).satisfies(AnswerWord.stoppedBy(StopReason.REFUNDED_OUTSIDE));
        } else {
            assertThat(answer).isInstanceOf(BeginAnswer.Begun.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"70, true", "67, false"})
    void an_outside_refund_from_a_lost_period_that_shows_only_after_our_send_opens_a_case(int daysAgo, boolean opens) {
        failOver();
        store.acceptGaps();
        daysPass(70);
        pay(store.accepted(payment));

        reviews.outside(payment, 2_000, Instant.now().minus(Duration.ofDays(daysAgo)));

        assertThat(store.rows.openCases(payment)).isEqualTo(opens ? List.of("paid_twice") : List.of());
    }

    @Test
    void a_replacement_that_is_accepted_during_the_failover_waits_for_the_gap() {
        pay(store.accepted(payment));
        long replacement = store.accepted(payment);
        long ofAnotherPayment = store.accepted();

        failOver();

        assertThat(tryToSend(replacement)).satisfies(AnswerWord.stoppedBy(StopReason.WEBHOOK_GAP));
        assertThat(tryToSend(ofAnotherPayment)).satisfies(AnswerWord.stoppedBy(StopReason.OTHER_MONEY_UNCONFIRMED));
    }

    @ParameterizedTest
    @CsvSource({"false, WEBHOOK_GAP", "true, OTHER_MONEY_UNCONFIRMED"})
    void a_later_loss_does_not_end_the_wait_for_the_first_gap(boolean isFirstGapClosed, StopReason reason) {
        pay(store.accepted(payment));
        failOver();
        if (isFirstGapClosed) {
            store.acceptGaps();
        }
        daysPass(70);
        long replacement = store.accepted(payment);
        daysPass(1);
        watch.check();

        failOver();

        assertThat(tryToSend(replacement)).satisfies(AnswerWord.stoppedBy(reason));
    }

    @Test
    void a_bank_transfer_for_a_replacement_waits_for_the_gap() {
        pay(store.accepted(payment));
        Fence replacement = store.claimed(store.accepted(payment));
        store.begin(replacement, SEND);
        store.endedWithoutReply(replacement, new ProviderOutcome.Declined("card_gone"));
        store.write(replacement, new Decision.Fail("card_gone"));
        long ofAnotherPayment = store.closedAsFailed().jobId();
        failOver();
        daysPass(1);

        assertThat(obstacleToTransfer(replacement.jobId())).isEqualTo(Obstacle.WEBHOOK_GAP);
        assertThat(obstacleToTransfer(ofAnotherPayment)).as("a later check").isEqualTo(Obstacle.PAYMENT_UNREAD);
    }

    @Test
    void a_second_loss_leaves_the_stored_cases_right() {
        failOver();
        store.acceptGaps();
        daysPass(20);
        store.rows.execute("UPDATE database_identity SET doubt_until = lost_until");
        pay(store.accepted(payment));
        reviews.outside(payment, 2_000, Instant.now().minus(Duration.ofDays(10)));

        failOver();

        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    private void failOver() {
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.adopt(new AuditInfo("ann", "the replica was behind"), true);
    }

    private void daysPass(int days) {
        moveBack(days, "database_identity", "lost_from", "lost_until", "cancels_lost_until", "doubt_until");
        moveBack(days, "lost_periods", "lost_from", "lost_until");
        moveBack(days, "refund_jobs", "created_at");
    }

    private void moveBack(int days, String table, String... columns) {
        store.asOwner(Stream.of(columns)
                .map(column -> column + " = " + column + " - INTERVAL " + days + " DAY")
                .collect(Collectors.joining(", ", "UPDATE " + table + " SET ", "")));
    }

    private void pay(long job) {
        Fence fence = store.claimed(job);
        store.conclude(fence, SEND, StoreFixture.succeeded(fence));
    }

    private BeginAnswer tryToSend(long job) {
        return new FencedCalls(store.transactions, any -> READABLE, StoreFixture::account, StoreFixture.BEGIN_WITHIN)
                .begin(store.claimed(job), SEND, PaymentRead.NOT_READ, 0, send -> "request");
    }

    private Obstacle obstacleToTransfer(long job) {
        store.rows.sendsWereBegun(job, "25 HOUR");
        return ReviewFixture.obstacle(new Resolutions(
                        store.transactions,
                        any -> READABLE,
                        query -> PaymentRead.NOT_READ,
                        StoreFixture.STAFF,
                        new DailyLimits(Map.of()))
                .propose(
                        store.proposal(job, Resolution.PAID_ANOTHER_WAY, Proposal.Details.NONE),
                        Resolutions.DecisionMode.SINGLE));
    }
}
