package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Words.say;

import dev.refundfence.app.desk.Timeline.Event;
import dev.refundfence.core.Money;
import dev.refundfence.core.Worded;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks.Entry;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.query.AuditLog;
import dev.refundfence.store.query.QueuePlaces.Place;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Reviews.OpenReview;
import dev.refundfence.store.review.Standing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the desk shows about one refund.
 *
 * @param standing what a decision rests on; read before the rest
 * @param work its entry in "Needs me"; null if it waits for nobody
 * @param isPaused whether its provider's sends are paused
 * @param place its place in the queue; null unless it is queued for its send
 * @param mayHaveLostSend whether it is open and a restored database may lack the record of a send
 * @param others the events about other refunds of the same payment
 */
record Story(
        RefundDetails details,
        Standing standing,
        Background background,
        @Nullable OpenReview work,
        boolean isPaused,
        @Nullable Place place,
        boolean mayHaveLostSend,
        List<Event> others,
        List<Event> events) {

    // Keeps the page small. The payment's page has more.
    private static final int MOST_LISTED = 20;
    private static final String STOPPED = "not sent: ";

    /**
     * What the desk shows beside a refund's {@link RefundDetails}.
     *
     * @param reason the caller's free text; null if none
     * @param providerPaymentId the provider's id of the payment; null if the payment is not registered
     * @param handled how an operator dealt with the refund's return; null if nobody has
     */
    public record Background(
            @Nullable String reason, @Nullable String providerPaymentId, AuditLog.@Nullable Entry handled) {}

    public Refund refund() {
        return details.refund();
    }

    /** The time of the newest event. A page carries it, to show what happened after the page was read. */
    public Instant seen() {
        return events.getLast().at();
    }

    List<Event> after(Instant seen) {
        return events.stream().filter(event -> event.at().isAfter(seen)).toList();
    }

    public boolean isHeld() {
        return work != null && work.reason().startsWith(WaitingRefunds.HELD);
    }

    public boolean waitsForTopUp() {
        return work != null && work.reason().equals(WorkList.LOW_BALANCE);
    }

    /** The provider's newest refusal, failure or explained error; null if there is none, or the refund has succeeded. */
    public @Nullable Observation refusal() {
        return RefundState.of(refund().state()) == RefundState.SUCCEEDED
                ? null
                : details.evidence().reversed().stream()
                        .filter(seen -> seen.reason() != null
                                || (seen.verified() && seen.outcome().matches("declined|failed")))
                        .findFirst()
                        .orElse(null);
    }

    /** Whether the reader may be about to pay a debt that other money has settled. */
    public boolean needsWarning() {
        return (!others.isEmpty() || !doubt().isEmpty()) && (isUnpaid() || work != null);
    }

    /** Why the customer may have the money in spite of this refund's state, as a sentence; empty if nothing suggests that. */
    public String doubt() {
        if (standing.disputed()) {
            return say("doubt.disputed");
        }
        long elsewhere = standing.suspects().stream()
                .filter(suspect -> suspect.operationKey() == null)
                .filter(suspect -> {
                    Money amount = suspect.outflow().amount();
                    return amount == null || amount.currency().equals(refund().currency());
                })
                .mapToLong(Entry::countedMinor)
                .sum();
        if (elsewhere >= refund().amountMinor()) {
            return say("doubt.probably");
        }
        if (isUnpaid()
                && standing.outflows().stream().anyMatch(own -> own.outflow().counts() && !isOnlyProposed(own))) {
            return say("doubt.reported");
        }
        if (ReviewReason.REFUSAL_UNCLEAR.word().equals(refund().reviewReason())) {
            return say("doubt.refusal");
        }
        if (standing.suspects().stream().anyMatch(suspect -> !suspect.outflow().counts())) {
            return say("doubt.dismissed");
        }
        return standing.suspects().isEmpty() && standing.laterRefunds().isEmpty() ? "" : say("doubt.possibly");
    }

    private boolean isOnlyProposed(Entry own) {
        Resolved proposal = proposal();
        return proposal != null
                && own.outflow().kind() == Outflow.Kind.TRANSFER
                && own.outflow().reference().equals(Outflow.transferOf(proposal.id()));
    }

    /** The largest first, so that small ones cannot push them off the page. */
    public List<Entry> suspects() {
        return standing.suspects().stream()
                .sorted(Comparator.comparingLong(Entry::countedMinor).reversed())
                .limit(MOST_LISTED)
                .toList();
    }

    public List<Entry> confirmedSuspects() {
        return suspects().stream()
                .filter(suspect -> suspect.outflow().isConfirmed())
                .toList();
    }

    public List<String> laterRefunds() {
        return standing.laterRefunds().stream().limit(MOST_LISTED).toList();
    }

    /** Whether an open case is the cause that the page names. */
    public boolean waitsForCase() {
        return standing.cases().stream().anyMatch(stored -> !stored.accepted() && isCause(stored));
    }

    /** The open cases besides that one. */
    public List<Standing.StoredCase> furtherCases() {
        return standing.cases().stream()
                .filter(stored -> !stored.accepted() && !isCause(stored))
                .toList();
    }

    private boolean isCause(Standing.StoredCase stored) {
        return work != null
                && proposal() == null
                && work.reason().equals(stored.reason().word());
    }

    /** Null unless it was sent to a provider without keys, and is open or was looked up since. */
    public @Nullable Reads reads() {
        Reads reads = Reads.of(details);
        return reads == null
                        || (reads.newest() == null
                                && RefundState.of(refund().state()).isClosed())
                ? null
                : reads;
    }

    /** In English: what stopped the last send of an open refund before it began; null if nothing did. */
    public @Nullable String stoppedBy() {
        String reason = refund().pendingReason();
        return reason != null
                        && reason.startsWith(STOPPED)
                        && !RefundState.of(refund().state()).isClosed()
                ? reason.substring(STOPPED.length())
                : null;
    }

    boolean awaitsCapture() {
        return String.valueOf(stoppedBy()).contains("not captured yet");
    }

    /** Whether a workflow has certainly run for it. One that was never claimed may have none, because it was only queued or held. */
    boolean hasHadWorkflow() {
        return refund().attempt() > 0;
    }

    public boolean isInReview() {
        return RefundState.of(refund().state()) == RefundState.MANUAL_REVIEW;
    }

    /** Whether another system has made it, and its caller has declared it as an earlier refund of the payment. */
    public boolean isDeclared() {
        return passed(Cause.DECLARED);
    }

    /** The state, as its badge shows it. */
    public String badge() {
        return isHeld() || (waitsForTopUp() && !isInReview()) ? "held" : Words.badge(refund());
    }

    /** The provider's newest answer; null if none, or if it names no amount. Any reviewer can write a settlement file. */
    public @Nullable Observation report() {
        return details.evidence().reversed().stream()
                .filter(seen -> seen.verified() && !seen.kind().equals("settlement"))
                .findFirst()
                .filter(Story::hasAmount)
                .orElse(null);
    }

    /** Whether the waiting proposal books what {@link #report} does not have, or denies a refund that it has. */
    public boolean contradictsReport() {
        Resolved proposal = proposal();
        Observation report = report();
        if (proposal == null) {
            return false;
        }
        boolean deniesPayment = List.of(
                        Resolution.CONFIRM_NOTHING_MOVED, Resolution.PAID_ANOTHER_WAY, Resolution.SEND_AGAIN)
                .contains(Worded.parse(Resolution.class, proposal.resolution()));
        Reads reads = reads();
        if (reads != null && reads.newest() != null && isInReview()) {
            return proposal.providerRefundId() != null
                    ? !reads.mayShowOurs()
                            || reads.isUnsettled()
                            || !proposal.effect().endsWith(" " + new Money(reads.sentMinor(), refund().currency()))
                    : deniesPayment && (reads.mayShowOurs() || reads.isUnsettled());
        }
        if (proposal.providerRefundId() == null) {
            return deniesPayment
                    && report != null
                    && !List.of("failed", "declined").contains(report.outcome());
        }
        return report == null
                || !proposal.providerRefundId().equals(report.providerRefundId())
                || !proposal.effect()
                        .endsWith(" "
                                + new Money(
                                        Objects.requireNonNull(report.amountMinor()),
                                        Objects.requireNonNull(report.currency())));
    }

    /** The newest line of a settlement file that has another amount than our records; null if there is none. */
    public @Nullable Observation differingLine() {
        Long minor = Objects.requireNonNullElse(refund().movedMinor(), refund().amountMinor());
        String currency = Objects.requireNonNullElse(refund().movedCurrency(), refund().currency());
        // A line in the payout's currency is no mismatch, and cannot be compared.
        return details.evidence().reversed().stream()
                .filter(Story::hasAmount)
                .filter(seen -> seen.kind().equals("settlement")
                        && (currency.equals(seen.currency())
                                ? !minor.equals(seen.amountMinor())
                                : seen.outcome().equals("mismatch")))
                .findFirst()
                .orElse(null);
    }

    private static boolean hasAmount(Observation seen) {
        return seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency());
    }

    /** The proposal that waits for approval, even if it is outdated; null if none. A send has a page of its own. */
    public @Nullable Resolved proposal() {
        Long id = standing.proposal() != null || work == null ? standing.proposal() : work.awaitingApproval();
        return details.resolutions().stream()
                .filter(proposal -> Objects.equals(id, proposal.id())
                        && !proposal.resolution().equals(Resolution.SEND_WORD))
                .findFirst()
                .orElse(null);
    }

    public boolean offersTransfer() {
        return standing.offered().stream().anyMatch(choice -> choice.resolution() == Resolution.PAID_ANOTHER_WAY);
    }

    /** Whether its caller last heard that it has ended without paying the customer. */
    public boolean isUnpaid() {
        RefundState state = RefundState.of(refund().state());
        return (state == RefundState.FAILED || state == RefundState.RETURNED)
                && !Cause.PAID_ANOTHER_WAY.word().equals(refund().failureCode());
    }

    /** Whether its state was ever changed for this cause. */
    boolean passed(Cause cause) {
        return details.transitions().stream().anyMatch(change -> change.cause().equals(cause.word()));
    }

    /** The query that names this refund. */
    public String query() {
        return "?scope=" + refund().scope() + "&key=" + Reader.encode(refund().operationKey());
    }
}
