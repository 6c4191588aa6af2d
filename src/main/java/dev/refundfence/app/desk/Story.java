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
import java.util.function.Predicate;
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

    /** The newest report of the provider that names an amount; null if there is none. */
    public @Nullable Observation report() {
        return newest(seen -> !seen.kind().equals("resolution"));
    }

    /** The newest line of a settlement file that has another amount; null if there is none. */
    public @Nullable Observation differingLine() {
        return newest(seen -> seen.kind().equals("settlement") && seen.outcome().equals("mismatch"));
    }

    private @Nullable Observation newest(Predicate<Observation> which) {
        return details.evidence().reversed().stream()
                .filter(seen ->
                        seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency()))
                .filter(which)
                .findFirst()
                .orElse(null);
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
