package dev.refundfence.app.desk;

import dev.refundfence.app.desk.Timeline.Event;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.query.RefundQueries.Background;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.query.WorkList.Item;
import dev.refundfence.store.review.Resolution;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the desk shows about one refund.
 *
 * @param work its entry in "Needs me"; null if it waits for nobody
 * @param isPaused whether its provider's sends are paused
 * @param mayHaveLostSend whether it is open and a restored database may lack the record of a send
 * @param others the events about other money from the same payment
 */
record Story(
        RefundDetails details,
        Background background,
        @Nullable Item work,
        boolean isPaused,
        boolean mayHaveLostSend,
        List<Event> others,
        List<Event> events) {

    public Refund refund() {
        return details.refund();
    }

    /** The time of the newest event. A form carries it, to notice what happened after the page was read. */
    public Instant seen() {
        return events.getLast().at();
    }

    List<Event> after(Instant seen) {
        return events.stream().filter(event -> event.at().isAfter(seen)).toList();
    }

    public boolean isHeld() {
        return work != null && work.reason().startsWith(WorkList.HELD);
    }

    /** Whether the reader may be about to pay a debt that other money has settled. */
    public boolean needsWarning() {
        return !others.isEmpty() && (isUnpaid() || work != null);
    }

    /** Whether its newest resolution is the reader's, says this, and is newer than their page, as after a double click. */
    boolean hasDecision(Reader reader, Instant seen, String resolution, String evidence, String reason) {
        return details.resolutions().reversed().stream()
                .limit(1)
                .filter(last -> last.proposedAt().isAfter(seen))
                .anyMatch(last -> List.of(last.proposedBy(), last.resolution(), last.evidence(), last.reason())
                        .equals(List.of(reader.name(), resolution, evidence, reason)));
    }

    boolean isApprovedBy(Reader reader, long proposal) {
        return details.resolutions().stream()
                .anyMatch(decided -> decided.id() == proposal && reader.name().equals(decided.approvedBy()));
    }

    /** The state, as its badge shows it. */
    public String badge() {
        return isHeld() ? "held" : Words.badge(refund());
    }

    /** The provider's newest answer; null if none, or if it names no amount. Any reviewer can write a settlement file. */
    public @Nullable Observation report() {
        return details.evidence().reversed().stream()
                .filter(seen -> seen.verified() && !seen.kind().matches("resolution|settlement"))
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
        if (proposal.providerRefundId() == null) {
            return List.of(Resolution.CONFIRM_NOTHING_MOVED, Resolution.PAID_ANOTHER_WAY, Resolution.SEND_AGAIN)
                            .contains(Resolution.of(proposal.resolution()))
                    && report != null
                    && !report.outcome().equals("failed");
        }
        return report == null
                || !proposal.providerRefundId().equals(report.providerRefundId())
                || !proposal.effect()
                        .endsWith(" "
                                + new Money(
                                        Objects.requireNonNull(report.amountMinor()),
                                        Objects.requireNonNull(report.currency())));
    }

    /** The newest line of a settlement file that has another amount than the books; null if there is none. */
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

    /** The proposal that waits for approval; null if none. */
    public @Nullable Resolved proposal() {
        Long id = work == null ? null : work.proposal();
        return details.resolutions().stream()
                .filter(proposal -> Objects.equals(id, proposal.id()))
                .findFirst()
                .orElse(null);
    }

    public List<Resolution> offered() {
        if (work != null && !work.reason().equals(WorkList.RETURNED)) {
            List<Resolution> offered = Choice.offeredFor(work.reason());
            // A review outlasts its dismissed transfer, and a look-up continues it.
            return RefundState.of(refund().state()) == RefundState.MANUAL_REVIEW
                    ? Stream.concat(Stream.of(Resolution.LOOK_UP_AGAIN), offered.stream())
                            .distinct()
                            .toList()
                    : offered;
        }
        return isUnpaid() && !passed(Cause.REFUSED) ? List.of(Resolution.PAID_ANOTHER_WAY) : List.of();
    }

    /** Whether it has ended without the customer getting the money, from it or by a dispute. */
    public boolean isUnpaid() {
        RefundState state = RefundState.of(refund().state());
        return (state == RefundState.FAILED || state == RefundState.RETURNED)
                && !passed(Cause.PAID_ANOTHER_WAY)
                && !"dispute_lost".equals(refund().failureCode());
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
