package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Booking;
import dev.refundfence.engine.books.rules.PaymentBooks.Case;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.books.rules.Payouts.Payout;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cases of one payment: the questions about its money that operators must decide. An outflow is money that went back to the
 * customer, such as a refund or a chargeback. Pure.
 */
record CaseRules(PaymentBooks books) {

    List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (Refund refund : books.refunds()) {
            CaseReason reason = closedRefundMismatch(refund);
            if (reason != null) {
                String fingerprint = refund.state() + " " + refund.booking() + " " + payoutsFingerprint(refund)
                        + reversalsFingerprint();
                cases.add(new Case(reason, refund.id(), null, refund.amountMinor(), fingerprint));
            }
        }
        for (Outflow outflow : books.outflows()) {
            boolean isUnapprovedTransfer =
                    outflow.kind() == OutflowKind.TRANSFER && outflow.state() == OutflowState.REPORTED;
            if (isUnapprovedTransfer || outflow.status().isOverdue()) {
                CaseReason reason = isUnapprovedTransfer ? CaseReason.TRANSFER_UNAPPROVED : CaseReason.HINT_UNPROVEN;
                cases.add(new Case(reason, outflow.paysRefundId(), outflow.id(), books.countedMinor(outflow), ""));
            }
        }
        if (books.readState() == PaymentBooks.ReadState.OVERDUE) {
            cases.add(new Case(
                    CaseReason.PAYMENT_UNREAD, null, null, books.captured().minor(), ""));
        }
        long excess = books.summedRefunds().refunded()
                + books.sumCountedMinor(Outflow::isConfirmed)
                - books.captured().minor();
        if (excess > 0) {
            cases.add(
                    new Case(CaseReason.EXCEEDS_CAPTURED, null, null, excess, excess + " " + payoutsFingerprint(null)));
        } else {
            new Payouts(books)
                    .findDoublePayments(payoutsToCheckForDoublePayment()).stream()
                            .collect(Collectors.groupingBy(
                                    CaseRules::newestRefundPaid, LinkedHashMap::new, Collectors.toList()))
                            .forEach((refund, doublePayments) ->
                                    cases.add(paidTwiceCase(refund.orElse(null), doublePayments)));
        }
        return cases;
    }

    /**
     * A text that changes with the confirmed outflows that may have paid this refund. A case that operators have closed by accepting it
     * opens again when this text changes. For example, they accept two payouts for one refund while one is pending, and that one arrives.
     */
    private String payoutsFingerprint(@Nullable Refund refund) {
        return Stream.of(
                        refund == null ? Stream.<Outflow>of() : confirmedOutflowsOf(refund).stream(),
                        books.outflowsForFingerprint(),
                        books.outflows().stream().filter(outflow -> sumOfRefundsPaidBy(outflow) > 0))
                .flatMap(Function.identity())
                .filter(Outflow::isConfirmed)
                .distinct()
                .sorted(Comparator.comparingLong(Outflow::id))
                .map(paid -> paid.id() + " " + paid.amount() + " " + paid.paysRefundId() + " " + paid.isPending() + " "
                        + sumOfRefundsPaidBy(paid))
                .toList()
                .toString();
    }

    /**
     * A text that changes whenever an outflow fails or comes back, or a refund that an operator requested ends unpaid. Operators may
     * have accepted a case because they counted on that money, so the case must then open again.
     */
    private String reversalsFingerprint() {
        return books.outflows().stream()
                        .filter(outflow -> !outflow.lowersBalance() && outflow.kind() != OutflowKind.UNEXPLAINED)
                        // Nobody can have counted on a report that was never confirmed, such as a file's false line.
                        .filter(outflow -> outflow.confirmedAt() != null)
                        .map(outflow -> outflow.id() + " " + outflow.status().proven())
                        .toList()
                + " "
                + books.refunds().stream()
                        .filter(refund -> refund.byOperator() && refund.endedUnpaid())
                        .map(Refund::id)
                        .toList();
    }

    /**
     * The confirmed outflows that are checked for double payment. Left out are an open dispute, which may still be won, the money of a
     * refund that is still open, and the refunds that the caller has declared as made earlier by another system.
     */
    private List<Payout> payoutsToCheckForDoublePayment() {
        Map<Long, List<Refund>> paid = new HashMap<>();
        for (Refund refund : books.refunds()) {
            confirmedOutflowsOf(refund)
                    .forEach(outflow -> paid.computeIfAbsent(outflow.id(), id -> new ArrayList<>())
                            .add(refund));
        }
        return books.outflows().stream()
                .filter(outflow -> outflow.isConfirmed() && !outflow.isHistory())
                .filter(outflow -> !(outflow.kind() == OutflowKind.DISPUTE && outflow.isPending()))
                .map(outflow -> new Payout(outflow, paid.getOrDefault(outflow.id(), List.of())))
                .filter(payout -> payout.refunds().stream()
                        .allMatch(refund -> refund.state().isClosed()))
                .toList();
    }

    private static Optional<Refund> newestRefundPaid(Payouts.DoublePayment doublePayment) {
        return doublePayment.others().stream()
                .flatMap(payout -> payout.refunds().stream())
                .max(Comparator.comparingLong(Refund::id));
    }

    /**
     * One case for all payouts that may repeat one refund or, with null, each other. For example, 130 dashboard refunds beside our refund
     * of 1.00 are one question. The case names the last of them. Its fingerprint lists all, so a further payout opens it again.
     */
    private Case paidTwiceCase(@Nullable Refund refund, List<Payouts.DoublePayment> doublePayments) {
        Outflow last = doublePayments.getLast().outflow();
        List<String> pairs = doublePayments.stream()
                .map(each -> each.outflow().id() + " "
                        + each.others().stream()
                                .map(other -> other.outflow().id())
                                .toList())
                .toList();
        return new Case(
                CaseReason.PAID_TWICE,
                refund == null ? null : refund.id(),
                last.id(),
                refund == null ? books.countedMinor(last) : refund.amountMinor(),
                pairs + " " + payoutsFingerprint(refund));
    }

    @Nullable
    CaseReason closedRefundMismatch(Refund refund) {
        if (!refund.state().isClosed()) {
            return null;
        }
        List<Outflow> paid = confirmedOutflowsOf(refund);
        if (paid.isEmpty()) {
            return refund.isReportedToCallerAsPaid() ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        if (paid.size() > 1) {
            return refund.paidAnotherWay() && amountLeftFor(refund, paid) < refund.amountMinor()
                    ? CaseReason.NOT_PAID_AFTER_ALL
                    : CaseReason.PAID_TWICE;
        }
        Outflow solePayout = paid.getFirst();
        Booking booking = refund.booking();
        if (booking != null) {
            boolean matchesBooking = books.isPayoutReportedToCaller(solePayout)
                    && (solePayout.amount() == null || booking.moved().equals(solePayout.amount()));
            if (!matchesBooking || mayRefundIdBeMistyped(solePayout)) {
                return CaseReason.BOOKING_DIFFERS;
            }
            return solePayout.isPending() && !solePayout.isHistory() ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        boolean own = Objects.equals(solePayout.paysRefundId(), refund.id());
        if (!refund.paidAnotherWay() || (own && solePayout.kind() == OutflowKind.REFUND)) {
            return CaseReason.SUCCEEDED_AFTER_FAILED;
        }
        return own || (coversItsRefunds(solePayout) && !solePayout.isPending()) ? null : CaseReason.NOT_PAID_AFTER_ALL;
    }

    long shortfall(Refund refund, List<Outflow> others) {
        if (!refund.isReportedToCallerAsPaid()) {
            return 0;
        }
        Booking booking = refund.booking();
        long reportedPaid = booking != null
                        && booking.moved().currency().equals(books.captured().currency())
                ? booking.moved().minor()
                : refund.amountMinor();
        long paid = Stream.concat(
                        confirmedOutflowsOf(refund).stream(),
                        others.stream().filter(other -> other.isConfirmed() && books.hasKnownAmount(other)))
                .distinct()
                .mapToLong(outflow -> Math.min(books.countedMinor(outflow), reportedPaid))
                .sum();
        return Math.max(0, reportedPaid - paid);
    }

    /**
     * Whether the refund id from an operator or a file may be mistyped: the provider never confirmed it, and names another id for the same
     * refund.
     */
    private boolean mayRefundIdBeMistyped(Outflow booked) {
        return booked.status().proven() == null
                && booked.source().isSettlementFileOrOperator()
                && books.outflows().stream()
                        .anyMatch(other -> other.hasProviderRefundId()
                                && Objects.equals(other.paysRefundId(), booked.paysRefundId())
                                && !other.source().isSettlementFileOrOperator());
    }

    private boolean coversItsRefunds(Outflow outflow) {
        return books.hasKnownAmount(outflow) && books.countedMinor(outflow) >= sumOfRefundsPaidBy(outflow);
    }

    /** How much of these outflows' money is left for this refund, after deducting the other refunds that the same outflows have paid. */
    private long amountLeftFor(Refund refund, List<Outflow> paid) {
        return paid.stream()
                .mapToLong(outflow ->
                        books.countedMinor(outflow) - Math.max(0, sumOfRefundsPaidBy(outflow) - refund.amountMinor()))
                .map(left -> Math.max(0, left))
                .sum();
    }

    private long sumOfRefundsPaidBy(Outflow outflow) {
        long declaredPaidMinor = books.sameDebtAnswers().stream()
                .filter(answer -> answer.isSameDebt() && Objects.equals(answer.outflowId(), outflow.id()))
                .map(answer -> books.refund(answer.refundId()))
                .filter(Refund::paidAnotherWay)
                .distinct()
                .mapToLong(Refund::amountMinor)
                .sum();
        Refund own = outflow.paysRefundId() == null ? null : books.findRefund(outflow.paysRefundId());
        if (own == null
                || !(outflow.kind() == OutflowKind.TRANSFER
                        ? own.isReportedToCallerAsPaid()
                        : books.isPayoutReportedToCaller(outflow))) {
            return declaredPaidMinor;
        }
        // The outflow has also paid the refund that it belongs to ("own"), so add that amount, unless operators have
        // said that "own" and the other refunds that they declared paid by this outflow ask for the same money.
        boolean isOwedSeparately =
                (outflow.kind() == OutflowKind.REFUND && !own.matchesWhatWeSent(outflow, books.countedMinor(outflow)))
                        || books.sameDebtAnswers().stream()
                                .anyMatch(answer -> answer.isSameDebt()
                                        && Objects.equals(answer.outflowId(), outflow.id())
                                        && answer.refundId() != own.id()
                                        && !answer.isAboutRefund(own));
        return isOwedSeparately ? declaredPaidMinor + own.amountMinor() : declaredPaidMinor;
    }

    /** The refund's own confirmed outflows, and those that two operators have named as having already paid the customer for it. */
    private List<Outflow> confirmedOutflowsOf(Refund refund) {
        Stream<Outflow> others = books.sameDebtAnswers().stream()
                .filter(answer ->
                        refund.isReportedToCallerAsPaid() && answer.isSameDebt() && answer.refundId() == refund.id())
                .flatMap(answer ->
                        books.outflows().stream().filter(outflow -> Objects.equals(answer.outflowId(), outflow.id())));
        return Stream.concat(books.unreversedOutflowsOf(refund).stream(), others)
                .filter(Outflow::isConfirmed)
                .distinct()
                .toList();
    }
}
