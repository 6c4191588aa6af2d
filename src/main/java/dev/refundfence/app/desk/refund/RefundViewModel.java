package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.refund.Timeline.Event;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.engine.review.rules.ConfirmSucceededRules;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a refund's page shows: its {@link Situation}, and the stored details behind that. Templates call the public methods.
 *
 * @param queuePlace its place in the queue; null unless it is queued for its send
 * @param openRefunds the open refunds that are part of the external money
 * @param events the refund's timeline, oldest first
 */
public record RefundViewModel(
        RefundDetails details,
        Situation situation,
        Background background,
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
     * @param handled the audit entries in which operators say what was done after the refund ended unpaid
     * @param cancelled the audit entry in which an operator says why they cancelled the refund; null if there is none
     */
    public record Background(
            @Nullable String reason,
            Map<String, Object> sentFields,
            @Nullable String providerPaymentId,
            @Nullable String seller,
            List<AuditLog.Entry> handled,
            AuditLog.@Nullable Entry cancelled) {}

    public Refund refund() {
        return details.refund();
    }

    public ReviewState standing() {
        return situation.review();
    }

    public ProviderReports reports() {
        return new ProviderReports(details);
    }

    /** The time of the newest timeline event. An open page sends it back, so that later events can be marked as new. */
    public Instant newestEventAt() {
        return events.getLast().at();
    }

    public List<Event> eventsAfter(Instant seen) {
        return events.stream().filter(event -> event.at().isAfter(seen)).toList();
    }

    public boolean isInReview() {
        return refund().state() == RefundState.MANUAL_REVIEW;
    }

    /** Whether a worker may change the refund at any moment. */
    public boolean isInProgress() {
        return !refund().state().isClosed() && !isInReview();
    }

    public boolean isDeclared() {
        return situation.status() == MoneyStatus.REFUNDED_EARLIER;
    }

    /** Whether the decision that awaits approval is the next step, and takes the place of that step's card. */
    public boolean isDecisionShownAlone() {
        return situation.next() == NextStep.APPROVE_DECISION || situation.next() == NextStep.REJECT_OUTDATED;
    }

    public boolean offersCancel() {
        return situation.offers(Action.CANCEL);
    }

    /** Why the provider has refused the refund; null if it has not, or if that no longer matters. */
    public @Nullable Observation rejection() {
        boolean isOver = switch (situation.status().received()) {
            case YES, PART, ON_ITS_WAY -> true;
            case NO, UNKNOWN ->
                refund().state().isClosed()
                        && situation.cause() == null
                        && situation.owed().minor() == 0;
        };
        return isOver ? null : reports().latestError();
    }

    /** Whether the payment's other refunds, chargebacks and manual payouts matter for this refund. */
    public boolean listsOtherMoney() {
        return standing().hasExternalMoney()
                && switch (situation.status()) {
                    case ALREADY_PAID, PARTLY_PAID, MAYBE_PAID_OTHERWISE -> true;
                    default -> situation.warning() != null || situation.cause() != null;
                };
    }

    /** The largest come first, so that small ones cannot push them off the page. */
    public List<OutflowEntry> externalOutflows() {
        return standing().external().outflows().stream()
                .sorted(Comparator.comparingLong(OutflowEntry::countedMinor).reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** What the customer still lacks of a refund that other money has paid in part; null for any other refund. */
    public @Nullable Long missingMinor() {
        return situation.status() == MoneyStatus.PARTLY_PAID ? standing().shortfallMinor() : null;
    }

    /** Selects the message that takes the place of a missing bank reference. */
    public String noBankReference() {
        return switch (refund().state()) {
            case SUCCEEDED ->
                Labels.isPlaceholderId(refund().providerRefundId()) ? "refund.none_so_far" : "refund.no_reference_yet";
            case FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> "refund.none";
            case READY, RUNNING, MANUAL_REVIEW -> "refund.none_so_far";
        };
    }

    /** See {@link ConfirmSucceededRules#provenPayout}. */
    public @Nullable Outflow provenPayout() {
        return ConfirmSucceededRules.provenPayout(
                standing().outflows().stream().map(OutflowEntry::outflow).toList());
    }

    /** The decision that awaits approval, even an outdated one; null if none. */
    public @Nullable ResolutionRow proposal() {
        return details.resolutions().stream()
                .filter(proposal -> Objects.equals(situation.waitingProposal(), proposal.id()))
                .findFirst()
                .orElse(null);
    }

    /** The newest decision, if it was rejected and the refund still needs staff; else null. */
    public @Nullable ResolutionRow rejectedProposal() {
        List<ResolutionRow> all = details.resolutions();
        return situation.cause() == null || all.isEmpty() || all.getLast().rejectedBy() == null ? null : all.getLast();
    }

    public String queryString() {
        return "?caller=" + refund().caller() + "&key=" + CurrentUser.encode(refund().operationKey());
    }
}
