package dev.refundfence.refund;

import dev.refundfence.refund.Outflow.Kind;
import dev.refundfence.refund.PaymentBooks.Answer;
import dev.refundfence.refund.PaymentBooks.Booking;
import dev.refundfence.refund.PaymentBooks.Case;
import dev.refundfence.refund.PaymentBooks.Refund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the cases of one payment. Pure. */
record CaseRules(
        PaymentBooks books,
        Money captured,
        @Nullable Instant firstRefusedAt,
        List<Refund> refunds,
        List<Answer> answers) {

    List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (Refund refund : refunds) {
            CaseReason reason = difference(refund);
            if (reason != null) {
                String facts = refund.state() + " " + refund.booking() + " " + money(refund) + unpaid();
                cases.add(new Case(reason, refund.id(), null, refund.amountMinor(), facts));
            }
        }
        long excess = books.sum(Outflow::isConfirmed) - captured.minor();
        for (Outflow outflow : books.outflows()) {
            boolean proposed = outflow.kind() == Kind.TRANSFER && outflow.state() == Outflow.State.REPORTED;
            if (proposed || outflow.status().isOverdue()) {
                CaseReason reason = proposed ? CaseReason.TRANSFER_UNAPPROVED : CaseReason.HINT_UNPROVEN;
                cases.add(new Case(reason, outflow.pays(), outflow.id(), books.counted(outflow), ""));
            } else if (excess <= 0 && outflow.isConfirmed() && !isOpenDispute(outflow)) {
                overlap(outflow).ifPresent(cases::add);
            }
        }
        if (excess > 0) {
            cases.add(new Case(CaseReason.EXCEEDS_CAPTURED, null, null, excess, excess + " " + money(null)));
        }
        return cases;
    }

    /**
     * What operators accept with a case: all the money that may have paid the refund's debt. They may have accepted it because other
     * money stood in for the missing one, or because one of two payouts had not arrived.
     */
    private String money(@Nullable Refund refund) {
        return Stream.of(
                        refund == null ? Stream.<Outflow>of() : confirmedFor(refund).stream(),
                        books.unusual(),
                        books.outflows().stream().filter(outflow -> debtsClosedBy(outflow) > 0))
                .flatMap(Function.identity())
                .filter(Outflow::isConfirmed)
                .distinct()
                .sorted(Comparator.comparingLong(Outflow::id))
                .map(paid -> paid.id() + " " + paid.amount() + " " + isPending(paid) + " " + debtsClosedBy(paid))
                .toList()
                .toString();
    }

    /** What has failed or come back. Operators may have accepted a difference for money that only they had seen, or that was still to come. */
    private String unpaid() {
        return books.outflows().stream()
                        .filter(outflow -> !outflow.counts() && outflow.kind() != Kind.UNEXPLAINED)
                        .map(outflow -> outflow.id() + " " + outflow.status().proven())
                        .toList()
                + " "
                + refunds.stream()
                        .filter(refund -> refund.byOperator() && refund.endedUnpaid())
                        .map(Refund::id)
                        .toList();
    }

    private static boolean isOpenDispute(Outflow outflow) {
        return outflow.kind() == Kind.DISPUTE && isPending(outflow);
    }

    /** The case of an outflow that would have stopped a send or a transfer, but came too late for that, or that may repeat other money outside. */
    private Optional<Case> overlap(Outflow outflow) {
        List<Refund> overtaken = Stream.concat(
                        mayShareADebtWith(outflow).stream()
                                .filter(refund -> !outflow.learntAt().isBefore(refund.acceptedAt())),
                        refunds.stream().filter(refund -> wasPaidInSpiteOf(outflow, refund)))
                .filter(refund -> refund.isToldPaid()
                        || (refund.state().isClosed() && !confirmedFor(refund).isEmpty()))
                .filter(refund -> !areBothOwed(outflow, refund) && hasOvertaken(outflow, refund))
                .distinct()
                .sorted(Comparator.comparing(this::paidAt).thenComparingLong(Refund::id))
                .toList();
        if (!overtaken.isEmpty()) {
            // What operators accept for some refunds says nothing about one that is paid later.
            Refund last = overtaken.getLast();
            String facts = overtaken.stream().map(Refund::id).toList() + " " + money(last);
            return Optional.of(new Case(CaseReason.PAID_TWICE, last.id(), outflow.id(), last.amountMinor(), facts));
        }
        boolean isRepeated = (outflow.pays() == null || mayBeMadeByHand(outflow))
                && books.outflows().stream().anyMatch(other -> mayRepeat(outflow, other));
        return isRepeated
                ? Optional.of(new Case(CaseReason.PAID_TWICE, null, outflow.id(), books.counted(outflow), money(null)))
                : Optional.empty();
    }

    /** Whether money that we did not send may be for the same debt as {@code other}, which names none. Only one of a pair is the repeat. */
    private boolean mayRepeat(Outflow outflow, Outflow other) {
        if (!other.isConfirmed()
                || other.pays() != null
                || answers.stream()
                        .anyMatch(answer -> !answer.paid()
                                && Objects.equals(outflow.pays(), answer.refundId())
                                && answer.knew(other))) {
            return false;
        }
        // A transfer may be recorded long after it was made.
        if (other.kind() == Kind.TRANSFER) {
            return outflow.kind() != Kind.TRANSFER || other.id() < outflow.id();
        }
        // A customer may ask support and the bank at once, and one who is left unpaid may ask either twice.
        return other.id() < outflow.id()
                && isRefundOrLoss(other)
                && isRefundOrLoss(outflow)
                && (other.kind() != outflow.kind() || hasUnpaidRequest());
    }

    private boolean hasUnpaidRequest() {
        return firstRefusedAt != null
                || refunds.stream().anyMatch(refund -> refund.endedUnpaid() && !refund.isToldPaid());
    }

    private static boolean isRefundOrLoss(Outflow outflow) {
        return outflow.pays() == null
                && (outflow.kind() == Kind.REFUND || (outflow.kind() == Kind.DISPUTE && !isPending(outflow)));
    }

    /** When it was booked or closed with other money; else when it was accepted. */
    private Instant paidAt(Refund refund) {
        Booking booking = refund.booking();
        return booking != null
                ? booking.at()
                : answers.stream()
                        .filter(answer -> answer.paid() && answer.refundId() == refund.id())
                        .map(Answer::at)
                        .reduce(refund.acceptedAt(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /** Whether the outflow would have stopped the refund's send, and the refund was paid without one. */
    private boolean wasPaidInSpiteOf(Outflow outflow, Refund refund) {
        return outflow.learntAt().isBefore(paidAt(refund))
                && !confirmedFor(refund).contains(outflow)
                && isPaidWithoutSend(refund)
                && books.suspects(refund).wouldStopSend(outflow);
    }

    /** Whether its money may not be that of a send of ours, so that no rule has judged it. */
    private boolean isPaidWithoutSend(Refund refund) {
        return confirmedFor(refund).stream()
                .anyMatch(money -> !Objects.equals(money.pays(), refund.id()) || mayBeMadeByHand(money));
    }

    /** Money under the key of a send that has failed may be somebody else's too. */
    private boolean mayBeMadeByHand(Outflow outflow) {
        Refund own = outflow.pays() == null ? null : books.find(outflow.pays());
        return own != null && outflow.kind() == Kind.REFUND && !own.explains(outflow, books.counted(outflow));
    }

    /** Whether it is a provider's refund that pays one of ours, but is not what we sent. */
    private boolean isMadeByHand(Outflow outflow) {
        Refund own = outflow.pays() == null ? null : books.find(outflow.pays());
        return own != null && outflow.kind() == Kind.REFUND && !own.wasSentAs(outflow, books.counted(outflow));
    }

    /** The money of a refund that has ended unpaid can be confirmed late, when another request for its debt has been paid. Money that we did not send may be for any debt. */
    private List<Refund> mayShareADebtWith(Outflow outflow) {
        Long pays = outflow.pays();
        if (pays == null) {
            return refunds;
        }
        // The audit also counts books whose refund is missing.
        Refund own = books.find(pays);
        if (own == null) {
            return List.of();
        }
        Stream<Refund> others = own.explains(outflow, books.counted(outflow))
                ? closedInSpiteOf(own)
                : refunds.stream()
                        .filter(other -> books.mayRepeat(own, other)
                                || other.endedUnpaid()
                                || leftBeforeArrival(outflow, other));
        return others.filter(other -> other.id() != own.id()).toList();
    }

    /** Whether operators have said that the outflow's own order and this refund are two debts. That does not cover more than that order. */
    private boolean areBothOwed(Outflow outflow, Refund refund) {
        Refund own = outflow.pays() == null ? null : books.find(outflow.pays());
        return own != null
                && books.counted(outflow) <= own.amountMinor()
                && (isAlsoOwed(own, refund) || isAlsoOwed(refund, own));
    }

    /** The refunds that operators have closed with some money, when {@code retry} may have been asked for in their place already. */
    private Stream<Refund> closedInSpiteOf(Refund retry) {
        return answers.stream()
                .filter(answer -> answer.paid() && retry.acceptedAt().isBefore(answer.at()))
                .map(answer -> books.refund(answer.refundId()))
                .filter(closed -> closed.paidAnotherWay() && closed.id() != retry.id())
                .filter(closed -> looksLikeARetry(retry, closed));
    }

    private static boolean looksLikeARetry(Refund retry, Refund of) {
        return retry.byOperator() || (of.id() < retry.id() && retry.amountMinor() == of.amountMinor());
    }

    /** Whether two operators have said that the refund is owed beside the other one, or beside money that has paid that. */
    private boolean isAlsoOwed(Refund refund, Refund other) {
        return answers.stream()
                .filter(answer -> !answer.paid() && answer.refundId() == refund.id())
                .anyMatch(answer -> Objects.equals(answer.laterRefundId(), other.id())
                        || confirmedFor(other).stream().anyMatch(answer::knew));
    }

    private boolean hasOvertaken(Outflow outflow, Refund refund) {
        Booking booking = refund.booking();
        // A dispute takes weeks, and a transfer may be recorded long after it was made.
        // The provider's dashboard shows a refund that was paid another way as unpaid for ever.
        // Money that we hear of after a refund by hand may be older than that.
        // Support may have heard of a failure, but not of the operator's refund that replaced it.
        boolean overlaps = outflow.kind() == Kind.DISPUTE
                || outflow.kind() == Kind.TRANSFER
                || booking == null
                || outflow.pays() != null
                || isPaidWithoutSend(refund)
                || books.mayReplaceAnother(refund)
                || leftBeforeArrival(outflow, refund);
        // Money that has closed other refunds is accounted for up to their sum, unless it has also paid or closed a
        // retry of this one.
        Refund retry = outflow.pays() == null ? null : books.find(outflow.pays());
        boolean mayBeForAnother = booking == null
                && books.counted(outflow) <= Math.max(debtsClosedBy(outflow), retry == null ? 0 : retry.amountMinor())
                && books.paying(refund).isEmpty()
                && (retry == null || closedInSpiteOf(retry).noneMatch(refund::equals));
        return overlaps
                && answers.stream()
                        .filter(answer -> Objects.equals(answer.outflowId(), outflow.id()))
                        .filter(answer -> answer.paid() || answer.knew(outflow))
                        .noneMatch(answer -> answer.refundId() == refund.id()
                                || (answer.paid()
                                        && mayBeForAnother
                                        && isAnotherDebt(books.refund(answer.refundId()), refund)));
    }

    private boolean isAnotherDebt(Refund other, Refund refund) {
        return !looksLikeARetry(other, refund) || isAlsoOwed(other, refund) || isAlsoOwed(refund, other);
    }

    /** Whether the outflow left before the customer had the money of that succeeded refund. */
    private boolean leftBeforeArrival(Outflow outflow, Refund refund) {
        Booking booking = refund.booking();
        return booking != null
                && (outflow.leftBefore(booking.at())
                        || books.paying(refund).stream()
                                .anyMatch(own -> own.isConfirmed()
                                        && (isPending(own)
                                                || outflow.leftBefore(Objects.requireNonNull(own.confirmedAt())))));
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
            if (!asTold || mayBeMistyped(only)) {
                return CaseReason.BOOKING_DIFFERS;
            }
            return isPending(only) ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        boolean own = Objects.equals(only.pays(), refund.id());
        if (!refund.paidAnotherWay() || (own && only.kind() == Kind.REFUND)) {
            return CaseReason.SUCCEEDED_AFTER_FAILED;
        }
        return own || (covers(only) && !isPending(only)) ? null : CaseReason.NOT_PAID_AFTER_ALL;
    }

    long shortfall(Refund refund, List<Outflow> others) {
        if (!refund.isToldPaid()) {
            return 0;
        }
        Booking booking = refund.booking();
        long told = booking != null && booking.moved().currency().equals(captured.currency())
                ? booking.moved().minor()
                : refund.amountMinor();
        long paid = Stream.concat(
                        confirmedFor(refund).stream(),
                        others.stream().filter(other -> other.isConfirmed() && hasKnownAmount(other)))
                .distinct()
                .mapToLong(outflow -> Math.min(books.counted(outflow), told))
                .sum();
        return Math.max(0, told - paid);
    }

    private static boolean isPending(Outflow paid) {
        return paid.status().proven() == ReportedRefund.Status.PENDING;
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

    /** Whether it is known to be enough for all the refunds that it is said to have paid. */
    private boolean covers(Outflow outflow) {
        return hasKnownAmount(outflow) && books.counted(outflow) >= debtsClosedBy(outflow);
    }

    private boolean hasKnownAmount(Outflow outflow) {
        Money amount = outflow.amount();
        return amount != null && amount.currency().equals(captured.currency());
    }

    private long debtsClosedBy(Outflow outflow) {
        long debts = answers.stream()
                .filter(answer -> answer.paid() && Objects.equals(answer.outflowId(), outflow.id()))
                .map(answer -> books.refund(answer.refundId()))
                .filter(Refund::paidAnotherWay)
                .distinct()
                .mapToLong(Refund::amountMinor)
                .sum();
        // Operators who close a refund with the money of another say that the two are one debt, but only if they knew
        // whose it is.
        boolean hasNewOwner = answers.stream()
                .anyMatch(answer -> answer.paid()
                        && Objects.equals(answer.outflowId(), outflow.id())
                        && !Objects.equals(outflow.pays(), answer.refundId())
                        && !Objects.equals(outflow.pays(), answer.laterRefundId()));
        long booked = books.isBooked(outflow) && (isMadeByHand(outflow) || hasNewOwner)
                ? books.refund(Objects.requireNonNull(outflow.pays())).amountMinor()
                : 0;
        return debts + booked;
    }

    /** Its own confirmed outflows, and those that have paid its debt according to two operators. */
    private List<Outflow> confirmedFor(Refund refund) {
        Stream<Outflow> others = answers.stream()
                .filter(answer -> refund.isToldPaid() && answer.paid() && answer.refundId() == refund.id())
                .flatMap(answer ->
                        books.outflows().stream().filter(outflow -> Objects.equals(answer.outflowId(), outflow.id())));
        return Stream.concat(books.paying(refund).stream(), others)
                .filter(Outflow::isConfirmed)
                .distinct()
                .toList();
    }
}
