package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.refund.Timeline.Event;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Claim;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.ConfirmSucceededRules;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view model of one refund. Templates call the public methods. An outflow is a refund, chargeback or bank transfer from the payment
 * to its customer. A send is our call that asks the provider to pay.
 *
 * @param standing what an operator decides on: the refund's outflows, disputes, open questions and choices, with a version of them
 * @param inboxItem the refund's entry in the inbox; null if it waits for no operator
 * @param isPaused whether sends to its provider are paused
 * @param batchState null unless the refund belongs to a batch
 * @param queuePlace its place in the queue; null unless it is queued for its send
 * @param openRefunds the open refunds that are part of the external money
 * @param events the refund's timeline, oldest first
 */
public record RefundViewModel(
        RefundDetails details,
        ReviewState standing,
        Background background,
        @Nullable OpenReview inboxItem,
        boolean isPaused,
        @Nullable BatchState batchState,
        @Nullable QueuePosition queuePlace,

        List<Refund> openRefunds,
        List<Event> events) {

    // Caps the lists of the payment's other outflows and refunds, to keep the page small. The payment's page lists
    // more.
    static final int MAX_LISTED = 20;

    /**
     * What the desk shows beside a refund's {@link RefundDetails}.
     *
     * @param reason the requester's free text; null if none
     * @param sentFields the provider fields and metadata that its request has for the provider
     * @param providerPaymentId the provider's id of the payment; null if the payment is not registered
     * @param seller the seller's account that holds the payment; null if there is none
     * @param handled the audit entry in which an operator says what was done after the refund ended unpaid; null if there is none
     */
    public record Background(
            @Nullable String reason,
            Map<String, Object> sentFields,
            @Nullable String providerPaymentId,
            @Nullable String seller,
            AuditLog.@Nullable Entry handled) {

        public boolean hasProviderFields() {
            return sentFields.keySet().stream().anyMatch(name -> !name.startsWith("metadata."));
        }
    }

    public Refund refund() {
        return details.refund();
    }

    /** The time of the newest timeline event. An open page sends it back, so that later events can be marked as new. */
    public Instant newestEventAt() {
        return events.getLast().at();
    }

    public List<Event> eventsAfter(Instant seen) {
        return events.stream().filter(event -> event.at().isAfter(seen)).toList();
    }

    RefundState state() {
        return RefundState.of(refund().state());
    }

    /** Why the refund waits, as the inbox names it, such as {@code paid_twice} or {@code held_approval}; null if there is no reason. */
    public @Nullable String cause() {
        if (inboxItem != null) {
            return inboxItem.reason();
        }
        return details.hold() == null ? null : WaitsFor.Held.PREFIX + details.hold();
    }

    /** Whether the refund has closed unpaid, and stays in the inbox until an operator marks it as handled. */
    public boolean needsFollowUp() {
        return inboxItem != null && OpenReview.FOLLOW_UPS.contains(inboxItem.reason());
    }

    public boolean waitsForTopUp() {
        return inboxItem != null
                && List.of(WorkList.LOW_BALANCE, WorkList.SELLER_BALANCE_LOW).contains(inboxItem.reason());
    }

    /** The provider's newest report of a rejection, failure or error; null if there is none, or if the refund is paid or pending. */
    public @Nullable Observation rejection() {
        return state() == RefundState.SUCCEEDED || (isPending() && !state().isClosed())
                ? null
                : details.evidence().reversed().stream()
                        .filter(seen -> seen.reason() != null
                                || (seen.isProof() && seen.outcome().matches("declined|failed")))
                        .findFirst()
                        .orElse(null);
    }

    /** Whether to warn that the customer may already have the money, before the user pays or decides this refund. */
    public boolean needsWarning() {
        return paidOtherwiseWarning() != null && (isUnpaid() || inboxItem != null);
    }

    public boolean hasExternalMoney() {
        return !standing.external().outflows().isEmpty()
                || !standing.external().openRefunds().isEmpty();
    }

    /**
     * Whether external money is a reason to doubt that this refund is still owed. Not all of it is: a lost dispute of 20.00 does not stop
     * a refund of 150.00.
     */
    boolean mayBePaidByExternalMoney() {
        boolean stopsManualPayout =
                standing.choices().stream().anyMatch(choice -> choice.resolution() == Resolution.BOTH_OWED)
                        || standing.external().outflows().stream()
                                .anyMatch(entry -> !entry.outflow().isConfirmed());
        return standing.possibleDuplicate()
                || isInReviewFor(ReviewReason.POSSIBLE_DUPLICATE, ReviewReason.DECLINE_UNCLEAR)
                || (isInReviewFor(ReviewReason.EXCEEDS_REFUNDABLE) && hasExternalMoney())
                || (isUnpaid() && stopsManualPayout);
    }

    /**
     * The message key of the strongest sign that the customer may already have the money, such as a dispute or a refund
     * in the provider's dashboard; null if there is no such sign.
     */
    public @Nullable String paidOtherwiseWarning() {
        if (standing.disputed()) {
            return "paid_otherwise.disputed";
        }
        if (isUnpaid()
                && !hasCompletedProviderPayout()
                && standing.outflows().stream()
                        .anyMatch(own -> own.outflow().lowersBalance() && !isTransferAwaitingApproval(own))) {
            return "paid_otherwise.reported";
        }
        if (isInReviewFor(ReviewReason.DECLINE_UNCLEAR)) {
            return "paid_otherwise.rejection";
        }
        return hasExternalMoney() ? "paid_otherwise.possibly" : null;
    }

    /** Whether the cause's own explanation says what {@link #paidOtherwiseWarning} would. */
    public boolean causeExplainsWarning() {
        String cause = Objects.requireNonNullElse(cause(), "");
        return proposal() == null
                && cause.matches(
                        standing.disputed()
                                ? "payment_disputed|held_disputed"
                                : "possible_duplicate|exceeds_refundable");
    }

    /** See {@link ConfirmSucceededRules#provenPayout}. */
    public @Nullable Outflow provenPayout() {
        return ConfirmSucceededRules.provenPayout(
                unreversedOutflows(OutflowKind.REFUND).toList());
    }

    /** Whether the refund is a possible duplicate only because of money that is not confirmed, so that it is too early to answer. */
    boolean awaitsConfirmationOfOtherMoney() {
        return isInReviewFor(ReviewReason.POSSIBLE_DUPLICATE) && !standing.possibleDuplicate();
    }

    /** Whether the next step is taken on the payment's page. */
    public boolean continuesOnPaymentPage() {
        return waitsForCase() || awaitsConfirmationOfOtherMoney();
    }

    private boolean isTransferAwaitingApproval(OutflowEntry own) {
        ResolutionRow proposal = proposal();
        return proposal != null
                && own.outflow().kind() == OutflowKind.TRANSFER
                && own.outflow().reference().equals(Outflow.transferReference(proposal.id()));
    }

    /** The largest come first, so that small ones cannot push them off the page. */
    public List<OutflowEntry> externalOutflows() {
        return standing.external().outflows().stream()
                .sorted(Comparator.comparingLong(OutflowEntry::countedMinor).reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** Whether operators have ended the refund because external money has paid the customer. */
    public boolean isAlreadyPaid() {
        return TransitionCause.ALREADY_PAID.word().equals(refund().failureCode());
    }

    /** Whether the refund is in the inbox because of an open question about its money, which is decided on the payment's page. */
    private boolean waitsForCase() {
        return standing.cases().stream().anyMatch(stored -> !stored.accepted() && isReasonForInboxEntry(stored));
    }

    /** The open questions about the refund's money, except the one under which the inbox lists the refund. */
    public List<ReviewState.StoredCase> furtherCases() {
        return standing.cases().stream()
                .filter(stored -> !stored.accepted() && !isReasonForInboxEntry(stored))
                .toList();
    }

    private boolean isReasonForInboxEntry(ReviewState.StoredCase stored) {
        return inboxItem != null
                && proposal() == null
                && inboxItem.reason().equals(stored.reason().word());
    }

    public boolean isInReview() {
        return state() == RefundState.MANUAL_REVIEW;
    }

    boolean isInReviewFor(ReviewReason... reasons) {
        return Stream.of(reasons).anyMatch(reason -> reason.word().equals(refund().reviewReason()));
    }

    boolean hasOpenCase(CaseReason reason) {
        return standing.cases().stream().anyMatch(stored -> !stored.accepted() && stored.reason() == reason);
    }

    /** Whether this refund has an outflow of this kind, even an unverified one, that has not failed or been dismissed. */
    boolean hasUnreversedOutflow(OutflowKind kind) {
        return unreversedOutflows(kind).findAny().isPresent();
    }

    private Stream<Outflow> unreversedOutflows(OutflowKind kind) {
        return standing.outflows().stream()
                .map(OutflowEntry::outflow)
                .filter(own -> own.kind() == kind && own.lowersBalance());
    }

    /** This refund's payouts that the provider or two operators have confirmed as paid or pending, and that no later report contradicts. */
    private Stream<Outflow> uncontradictedConfirmedPayouts() {
        return unreversedOutflows(OutflowKind.REFUND)
                .filter(own -> own.isConfirmed() && !own.status().hasContradictingHint());
    }

    boolean hasCompletedProviderPayout() {
        return uncontradictedConfirmedPayouts().anyMatch(own -> !own.isPending());
    }

    /** The amount of the refund's verified payout, or else the amount that we recorded as paid, or else the requested amount. */
    Money paidAmount() {
        return uncontradictedConfirmedPayouts()
                .flatMap(own -> Stream.ofNullable(own.amount()))
                .findFirst()
                .orElseGet(this::recordedAmount);
    }

    private Money recordedAmount() {
        return new Money(
                Objects.requireNonNullElse(refund().movedMinor(), refund().amountMinor()),
                Objects.requireNonNullElse(refund().movedCurrency(), refund().currency()));
    }

    /** Whether the provider has accepted this refund, still knows it, and has not finished it. */
    boolean isPending() {
        if (isInReviewFor(ReviewReason.OUTCOME_UNKNOWN)) {
            return false;
        }
        return uncontradictedConfirmedPayouts().anyMatch(Outflow::isPending)
                || latestProofIfPending().isPresent();
    }

    /** Null unless the provider's newest response says that it waits for the customer's bank details. */
    @Nullable
    BankDetailsWait bankDetailsWait() {
        return latestProofIfPending()
                .map(Observation::detail)
                .map(BankDetailsWait::parse)
                .orElse(null);
    }

    // The provider's newest response, if it says "pending". Unverified webhooks are skipped, because they may arrive
    // late,
    // and so are failed calls, which say nothing new.
    private Optional<Observation> latestProofIfPending() {
        return details.evidence().reversed().stream()
                .filter(seen -> seen.isProof() && !seen.outcome().matches("unknown|not_sent"))
                .findFirst()
                .filter(seen -> seen.outcome().equals("pending"));
    }

    /** False only if it is certain that the provider has carried out no send, and has reported no refund. */
    boolean mayBePaid() {
        return hasUnreversedOutflow(OutflowKind.REFUND)
                || (!isInReview() && refund().nextAction().equals(NextAction.RECONCILE.word()))
                || isInReviewFor(ReviewReason.DATA_LOSS, ReviewReason.OUTCOME_UNKNOWN)
                || sends().anyMatch(send -> !"not_sent".equals(send.outcome()) && !"declined".equals(send.outcome()))
                || details.evidence().stream()
                        .anyMatch(seen -> seen.outcome().matches("succeeded|pending|mismatch|ambiguous"));
    }

    /** Whether the provider has rejected the refund, which is sent again once its payment is captured. */
    boolean isRejectedUntilCapture() {
        return state() == RefundState.READY
                && StopReason.NOT_CAPTURED.word().equals(details.stopReason())
                && rejection() != null
                && !hasUnreversedOutflow(OutflowKind.REFUND);
    }

    private Stream<Claim> sends() {
        return details.claims().stream().filter(claim -> claim.kind().equals("send") && claim.calledAt() != null);
    }

    /** Whether another system made this refund, and the calling service only told us of it when it registered the payment. */
    public boolean isDeclared() {
        return hadTransition(TransitionCause.DECLARED);
    }

    /**
     * The provider's newest verified answer; null if there is none, or if it names no amount. Lines of settlement files are left out,
     * because any reviewer could upload a forged file.
     */
    public @Nullable Observation providerReport() {
        return details.evidence().reversed().stream()
                .filter(seen -> seen.isProof() && !seen.kind().equals("settlement"))
                .findFirst()
                .filter(RefundViewModel::hasAmount)
                .orElse(null);
    }

    /**
     * Whether the decision that awaits approval disagrees with the provider: it records the refund as paid with an id or an amount that
     * the provider has not reported, or treats the refund as unpaid although the provider's answer suggests otherwise.
     */
    public boolean contradictsReport() {
        ResolutionRow proposal = proposal();
        if (proposal == null) {
            return false;
        }
        return providerSpeaksAgainst(LowerCaseEnum.parse(Resolution.class, proposal.resolution()))
                || (proposal.providerRefundId() != null && !booksWhatWasReported(proposal));
    }

    /** Whether the provider's last answer disagrees with this decision, whatever its details are. */
    public boolean providerSpeaksAgainst(Resolution resolution) {
        Observation report = providerReport();
        return switch (resolution) {
            case CONFIRM_SUCCEEDED -> report == null;
            case CONFIRM_NOTHING_MOVED, PAID_ANOTHER_WAY, SEND_AGAIN, SEND_WITHOUT_REVERSAL ->
                report != null && !List.of("failed", "declined").contains(report.outcome());
            default -> false;
        };
    }

    private boolean booksWhatWasReported(ResolutionRow booking) {
        Observation report = providerReport();
        return report != null
                && Objects.equals(booking.providerRefundId(), report.providerRefundId())
                && hasAmount(booking, report.amountMinor(), report.currency());
    }

    private static boolean hasAmount(ResolutionRow proposal, @Nullable Long minor, @Nullable String currency) {
        return Objects.equals(proposal.effectMinor(), minor) && Objects.equals(proposal.effectCurrency(), currency);
    }

    /** The newest line of a settlement file that has another amount than our records; null if there is none. */
    public @Nullable Observation differingLine() {
        Money recorded = recordedAmount();
        // A line in another currency may be a converted payout, so it is shown only if it was stored as a mismatch.
        return details.evidence().reversed().stream()
                .filter(RefundViewModel::hasAmount)
                .filter(seen -> seen.kind().equals("settlement")
                        && (recorded.currency().equals(seen.currency())
                                ? !Objects.equals(seen.amountMinor(), recorded.minor())
                                : seen.outcome().equals("mismatch")))
                .findFirst()
                .orElse(null);
    }

    private static boolean hasAmount(Observation seen) {
        return seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency());
    }

    /** An operator's decision that awaits approval, even an outdated one; null if none. A proposal to send a new refund does not count. */
    public @Nullable ResolutionRow proposal() {
        Long id = standing.proposal() != null || inboxItem == null ? standing.proposal() : inboxItem.awaitingApproval();
        return details.resolutions().stream()
                .filter(proposal -> Objects.equals(id, proposal.id())
                        && !proposal.resolution().equals(Resolution.SEND.word()))
                .findFirst()
                .orElse(null);
    }

    public boolean offersTransfer() {
        return standing.offered().stream().anyMatch(choice -> choice.resolution() == Resolution.PAID_ANOTHER_WAY);
    }

    /** Whether the refund has failed, or its money came back to us. */
    public boolean isUnpaid() {
        return state() == RefundState.FAILED || state() == RefundState.RETURNED;
    }

    boolean hadTransition(TransitionCause cause) {
        return details.transitions().stream().anyMatch(change -> change.cause().equals(cause.word()));
    }

    public String queryString() {
        return "?caller=" + refund().caller() + "&key=" + CurrentUser.encode(refund().operationKey());
    }
}
