package dev.refundfence.app.desk;

import dev.refundfence.app.desk.Timeline.Event;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.RefundState;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.query.RefundQueries.Background;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.query.WorkList.Item;
import dev.refundfence.store.review.Resolution;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the desk shows about one refund.
 *
 * @param work its entry in "Needs me"; null if it waits for nobody
 * @param isPaused whether its provider's sends are paused
 */
record Story(
        RefundDetails details,
        Background background,
        @Nullable Item work,
        boolean isPaused,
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

    /** The state, as its badge shows it. */
    public String badge() {
        boolean transferred = Cause.PAID_ANOTHER_WAY.word().equals(refund().failureCode());
        return isHeld() ? "held" : transferred ? "transferred" : refund().state();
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
            return Choice.offeredFor(work.reason());
        }
        return isUnpaid() && !passed(Cause.REFUSED) ? List.of(Resolution.PAID_ANOTHER_WAY) : List.of();
    }

    /** Whether it has ended without the customer getting the money from it. */
    public boolean isUnpaid() {
        RefundState state = RefundState.of(refund().state());
        return (state == RefundState.FAILED || state == RefundState.RETURNED) && !passed(Cause.PAID_ANOTHER_WAY);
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
