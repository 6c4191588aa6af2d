package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.ACCEPT_DIFFERENCE;
import static dev.refundfence.engine.types.Resolution.CONFIRM_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static dev.refundfence.engine.types.Resolution.RECORD_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a {@link ReviewState} offers, and that a decision gets the answer that was announced. */
@Tag("service")
@Tag("slow")
class ChoicesTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    /** A star marks what needs two operators whatever its details, and a colon is followed by the obstacle. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        no answer         | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* paid_another_way*
        never sent        | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* paid_another_way*
        in flight         | look_up_again send_again:TOO_EARLY confirm_succeeded:TOO_EARLY \
        confirm_nothing_moved:TOO_EARLY paid_another_way:TOO_EARLY
        not looked up     | look_up_again send_again* confirm_succeeded:LOOK_UP_FIRST \
        confirm_nothing_moved:LOOK_UP_FIRST paid_another_way:LOOK_UP_FIRST
        lookup not begun | look_up_again send_again* confirm_succeeded:LOOK_UP_FIRST \
        confirm_nothing_moved:LOOK_UP_FIRST paid_another_way:LOOK_UP_FIRST
        lookup failed    | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* paid_another_way*
        flag cleared      | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* \
        paid_another_way:PAYMENT_DISPUTED
        old key           | look_up_again send_again:PROVIDER_KEY_EXPIRED confirm_succeeded* confirm_nothing_moved* paid_another_way*
        paid              | look_up_again send_again:PAYOUT_RECORDED both_owed:PAYOUT_RECORDED confirm_succeeded* \
        confirm_nothing_moved:PAYOUT_RECORDED paid_another_way:PAYOUT_RECORDED
        external          | look_up_again send_again* already_paid* both_owed* confirm_succeeded* \
        confirm_nothing_moved* paid_another_way:MAY_BE_PAID
        hinted external   | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* paid_another_way:MAY_BE_PAID
        later refund      | look_up_again send_again* both_owed* confirm_succeeded* confirm_nothing_moved* \
        paid_another_way:MAY_BE_PAID
        disputed          | look_up_again send_again* confirm_succeeded* confirm_nothing_moved* \
        paid_another_way:PAYMENT_DISPUTED
        transfer proposed | look_up_again send_again:PAYOUT_RECORDED confirm_succeeded* \
        confirm_nothing_moved:PAYOUT_RECORDED paid_another_way*
        ready             | ''
        succeeded         | ''
        failed            | paid_another_way*
        returned          | paid_another_way*
        failed but paid   | already_paid:PAYOUT_RECORDED both_owed:PAYOUT_RECORDED confirm_succeeded* \
        paid_another_way:PAYOUT_RECORDED
        failed, external  | already_paid* both_owed* paid_another_way:MAY_BE_PAID
        payment           | record_transfer move_payment*
        payment, hint     | confirm_outflow dismiss_outflow record_transfer move_payment*
        payment, exceeded | dismiss_outflow accept_difference* record_transfer move_payment*
        """)
    void operator_can_make_only_the_decisions_offered_for_refund(String scene, String expected) {
        Subject subject = subject(scene);
        ReviewState standing = store.resolutions.reviewState(Scope.ALL, subject);
        assertThat(standing.choices().stream().map(ChoicesTest::brief).collect(Collectors.joining(" ")))
                .isEqualTo(expected);

        for (Resolution resolution : Resolution.values()) {
            ReviewState.Choice choice = standing.choices().stream()
                    .filter(listed -> listed.resolution() == resolution)
                    .findAny()
                    .orElse(null);
            if (choice != null && choice.obstacle() == null) {
                accept(subject(scene), choice);
            } else if (resolution.isAboutPayment() == subject instanceof Subject.OfPayment) {
                assertThat(obstacle(propose(subject, resolution)))
                        .as(resolution.word())
                        .isEqualTo(
                                choice == null
                                        ? Obstacle.NOT_APPLICABLE
                                        : choice.obstacle().obstacle());
            }
        }

        assertThat(store.resolutions.reviewState(Scope.ALL, subject).version()).isEqualTo(standing.version());
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    private void accept(Subject subject, ReviewState.Choice choice) {
        ResolutionResult answer = propose(subject, choice.resolution());
        // The outflows and the transfer that these decisions about a payment name are above the limit for acting alone.
        if (choice.needsApproval() || subject instanceof Subject.OfPayment) {
            assertThat(answer).as(brief(choice)).isInstanceOf(AwaitingApproval.class);
            answer = store.approve(((AwaitingApproval) answer).id(), "bob");
        }
        assertThat(answer).as(brief(choice)).isInstanceOf(Applied.class);
    }

    private static String brief(ReviewState.Choice choice) {
        String word = choice.resolution().word();
        return choice.obstacle() == null
                ? word + (choice.needsApproval() ? "*" : "")
                : word + ":" + choice.obstacle().obstacle();
    }

    /** Names what the page would have filled in. */
    private ResolutionResult propose(Subject subject, Resolution resolution) {
        ReviewState standing = store.resolutions.reviewState(Scope.ALL, subject);
        List<PaymentBooks.OutflowEntry> shown = Stream.concat(
                        standing.outflows().stream(), standing.external().outflows().stream())
                .toList();
        Details details = switch (resolution) {
            case CONFIRM_SUCCEEDED ->
                Details.forConfirmSucceeded(
                        shown.stream()
                                .filter(entry -> entry.outflow().state() == OutflowState.CONFIRMED)
                                .map(entry -> entry.outflow().reference())
                                .findFirst()
                                .orElse("typed-" + UUID.randomUUID()),
                        null);
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW ->
                ProposalDetails.ofOutflow(shown.isEmpty() ? 0 : shown.getFirst().id());
            case ACCEPT_DIFFERENCE ->
                ProposalDetails.ofCase(
                        standing.cases().isEmpty()
                                ? 0
                                : standing.cases().getFirst().id());
            case CLOSE_DISPUTE -> ProposalDetails.ofDispute("none", null);
            case RECORD_TRANSFER -> new Details(null, 700L, null, null, null, null);
            case MOVE_PAYMENT -> Details.forMoveTo(new Caller("outlet"));
            default -> Details.NONE;
        };
        return desk.propose(desk.proposal(subject, resolution, details, "ann"));
    }

    private Subject subject(String scene) {
        if (!scene.startsWith("payment")) {
            return new Subject.OfRefund(store.rows.key(refund(scene)));
        }
        String payment = store.payment();
        if (!scene.equals("payment")) {
            desk.outside(payment, 10_001, scene.endsWith("exceeded"));
        }
        return new Subject.OfPayment(StoreFixture.SHOP, payment);
    }

    private long refund(String scene) {
        return switch (scene) {
            case "no answer" -> desk.inReview();
            case "never sent" -> store.moveToReview(store.newClaim()).jobId();
            case "in flight" -> after(desk.inReview(), job -> store.rows.backdateSends(job, "1 MINUTE"));
            case "not looked up" -> store.moveToReview(store.newStartedSend()).jobId();
            case "lookup not begun" ->
                store.moveToReview(store.takeOver(store.newStartedSend())).jobId();
            case "lookup failed" -> afterFailedLookup();
            case "flag cleared" -> after(desk.inReview(), job -> disputeWithoutFlag(desk.paymentOf(job)));
            case "old key" -> after(desk.inReview(), job -> store.rows.backdateSends(job, "23 HOUR"));
            case "paid" -> desk.paidInReview(1_500);
            case "external" -> after(desk.inReview(), job -> desk.outside(desk.paymentOf(job), 1_500, true));
            case "hinted external" -> after(desk.inReview(), job -> desk.outside(desk.paymentOf(job), 1_500, false));
            case "later refund" -> after(desk.inReview(), job -> store.accepted(desk.paymentOf(job)));
            case "disputed" -> after(desk.inReview(), job -> store.rows.dispute(desk.paymentOf(job)));
            case "transfer proposed" ->
                after(desk.inReview(), job -> desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY)));
            case "ready" -> store.accepted();
            case "succeeded" -> desk.succeeded();
            case "failed" -> desk.failed();
            case "returned" -> store.returned(desk.succeeded());
            case "failed but paid" ->
                after(desk.failed(), job -> store.storeWebhook(job, new Succeeded("pr-" + job), true));
            case "failed, external" -> after(desk.failed(), job -> desk.outside(desk.paymentOf(job), 900, true));
            default -> throw new IllegalArgumentException(scene);
        };
    }

    private long afterFailedLookup() {
        Fence asker = store.takeOver(store.newStartedSend());
        store.begin(asker, NextAction.RECONCILE);
        store.storeResponse(asker, NextAction.RECONCILE, new ProviderOutcome.Unknown("http_500"));
        return store.moveToReview(asker).jobId();
    }

    private void disputeWithoutFlag(String payment) {
        desk.dispute(payment, Dispute.Status.OPEN);
        store.disputes.setDisputed(StoreFixture.SHOP, payment, false);
    }

    private static long after(long job, LongConsumer step) {
        step.accept(job);
        return job;
    }
}
