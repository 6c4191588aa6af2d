package dev.refundfence.refund;

import dev.refundfence.refund.Outflow.Kind;
import dev.refundfence.refund.PaymentBooks.Answer;
import dev.refundfence.refund.PaymentBooks.Booking;
import dev.refundfence.refund.PaymentBooks.Case;
import dev.refundfence.refund.PaymentBooks.Refund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the cases of one payment. Pure. */
record CaseRules(PaymentBooks books, Money captured, List<Refund> refunds, List<Answer> answers) {

    List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (Refund refund : refunds) {
            CaseReason reason = difference(refund);
            if (reason != null) {
                List<String> paid = confirmedFor(refund).stream()
                        .map(outflow -> outflow.id() + " " + outflow.amount())
                        .toList();
                String facts = refund.state() + " " + refund.booking() + " " + paid;
                cases.add(new Case(reason, refund.id(), null, refund.amountMinor(), facts));
            }
        }
        long excess = books.sum(Outflow::isConfirmed) - captured.minor();
        for (Outflow outflow : books.outflows()) {
            boolean proposed = outflow.kind() == Kind.TRANSFER && outflow.state() == Outflow.State.REPORTED;
            if (proposed || outflow.status().isOverdue()) {
                CaseReason reason = proposed ? CaseReason.TRANSFER_UNAPPROVED : CaseReason.HINT_UNPROVEN;
                cases.add(new Case(reason, outflow.pays(), outflow.id(), books.counted(outflow), ""));
            } else if (excess <= 0 && outflow.isConfirmed() && outflow.pays() == null) {
                refunds.reversed().stream()
                        .filter(refund -> hasOvertaken(outflow, refund))
                        .findFirst()
                        .ifPresent(refund -> cases.add(
                                new Case(CaseReason.PAID_TWICE, refund.id(), outflow.id(), refund.amountMinor(), "")));
            }
        }
        if (excess > 0) {
            cases.add(new Case(CaseReason.EXCEEDS_CAPTURED, null, null, excess, Long.toString(excess)));
        }
        return cases;
    }

    /** Whether it would have stopped the send or the transfer of this paid refund, but came too late for that. */
    private boolean hasOvertaken(Outflow outflow, Refund refund) {
        Instant learnt = Objects.requireNonNull(outflow.countedAt());
        if (!refund.isToldPaid() || learnt.isBefore(refund.acceptedAt())) {
            return false;
        }
        Booking booking = refund.booking();
        boolean overlaps;
        if (outflow.kind() == Kind.DISPUTE) {
            // A dispute takes weeks, and a customer who waits for a refund often disputes that very amount.
            overlaps = outflow.status().proven() != ReportedRefund.Status.PENDING;
        } else {
            // The provider's dashboard shows a refund that was paid another way as unpaid for ever.
            overlaps = booking == null ? books.counted(outflow) == refund.amountMinor() : learnt.isBefore(booking.at());
        }
        return overlaps
                && answers.stream()
                        .filter(answer -> Objects.equals(answer.outflowId(), outflow.id()))
                        .noneMatch(answer -> answer.refundId() == refund.id() || (answer.paid() && booking == null));
    }

    @Nullable
    CaseReason difference(Refund refund) {
        if (!refund.state().isClosed()) {
            return null;
        }
        List<Outflow> paid = confirmedFor(refund);
        if (paid.size() != 1) {
            return !paid.isEmpty() ? CaseReason.PAID_TWICE : refund.isToldPaid() ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        Outflow only = paid.getFirst();
        Booking booking = refund.booking();
        if (booking != null) {
            boolean asTold = books.isBooked(only)
                    && (only.amount() == null || booking.moved().equals(only.amount()));
            return asTold && !mayBeMistyped(only) ? null : CaseReason.BOOKING_DIFFERS;
        }
        boolean own = Objects.equals(only.pays(), refund.id());
        if (!refund.paidAnotherWay() || (own && only.kind() == Kind.REFUND)) {
            return CaseReason.SUCCEEDED_AFTER_FAILED;
        }
        return own || covers(only) ? null : CaseReason.NOT_PAID_AFTER_ALL;
    }

    /** Whether only operators have named it, while the provider names another id for the same refund. */
    private boolean mayBeMistyped(Outflow booked) {
        return booked.status().proven() == null
                && booked.source().isRefutable()
                && books.outflows().stream()
                        .anyMatch(other -> other.kind() == Kind.REFUND
                                && Objects.equals(other.pays(), booked.pays())
                                && !other.source().isRefutable());
    }

    /** Whether it is enough for all the refunds that it is said to have paid. */
    private boolean covers(Outflow outflow) {
        long debts = answers.stream()
                .filter(answer -> answer.paid() && Objects.equals(answer.outflowId(), outflow.id()))
                .map(answer -> books.refund(answer.refundId()))
                .filter(Refund::paidAnotherWay)
                .distinct()
                .mapToLong(Refund::amountMinor)
                .sum();
        long booked = outflow.assigned()
                ? books.refund(Objects.requireNonNull(outflow.pays())).amountMinor()
                : 0;
        return books.counted(outflow) >= debts + booked;
    }

    /** Its own confirmed outflows, and those that have paid its debt according to two operators. */
    private List<Outflow> confirmedFor(Refund refund) {
        Stream<Outflow> others = answers.stream()
                .filter(answer -> refund.paidAnotherWay() && answer.paid() && answer.refundId() == refund.id())
                .flatMap(answer ->
                        books.outflows().stream().filter(outflow -> Objects.equals(answer.outflowId(), outflow.id())));
        return Stream.concat(books.paying(refund).stream(), others)
                .filter(Outflow::isConfirmed)
                .distinct()
                .toList();
    }
}
