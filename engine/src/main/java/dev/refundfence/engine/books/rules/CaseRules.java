package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Booking;
import dev.refundfence.engine.books.rules.PaymentBooks.Case;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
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
            if (reason != null && reason != CaseReason.PAID_TWICE) {
                String fingerprint = refund.state() + " " + refund.booking() + " " + payoutsFingerprint(refund)
                        + reversalsFingerprint();
                cases.add(new Case(reason, refund.id(), null, refund.amountMinor(), fingerprint));
            }
        }
        for (Outflow outflow : books.outflows()) {
            boolean isUnapprovedTransfer =
                    outflow.kind() == OutflowKind.TRANSFER && outflow.state() == OutflowState.REPORTED;
            if (isUnapprovedTransfer || outflow.status().isOverdue()) {
                CaseReason reason =
                        isUnapprovedTransfer ? CaseReason.TRANSFER_UNAPPROVED : CaseReason.REPORT_UNCONFIRMED;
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
        }

        // If more than the payment has left, that case already shows the external money.
        books.refunds().stream()
                .filter(refund -> closedRefundMismatch(refund) == CaseReason.PAID_TWICE
                        || (excess <= 0 && mayBePaidTwice(refund)))
                .max(Comparator.comparingLong(Refund::id))
                .ifPresent(newest -> cases.add(paidTwiceCase(newest)));
        return cases;
    }

    /**
     * A text that changes with the confirmed outflows that may have paid this refund. A case that operators have closed by accepting it
     * opens again when this text changes. For example, they accept two payouts for one refund while one is pending, and that one arrives.
     */
    private String payoutsFingerprint(@Nullable Refund refund) {
        return Stream.concat(
                        refund == null ? Stream.<Outflow>of() : confirmedOutflowsOf(refund).stream(),
                        books.outflowsForFingerprint())
                .distinct()
                .sorted(Comparator.comparingLong(Outflow::id))
                .map(paid -> paid.id() + " " + paid.amount() + " " + paid.paysRefundId() + " " + paid.isPending())
                .toList()
                .toString();
    }

    /**
     * A text that changes whenever an outflow fails or comes back, or another requester's refund ends unpaid. Operators may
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
                        .filter(refund -> !refund.isOfShop() && refund.endedUnpaid())
                        .map(Refund::id)
                        .toList();
    }

    private boolean mayBePaidTwice(Refund refund) {
        return refund.isReportedToCallerAsPaid()
                && !books.isDeclaredEarlierRefund(refund)
                && books.duplicateRule().mayBePaidTwice(refund);
    }

    /** The payment's one case of this kind. If operators accept it, further money that we did not pay opens it again. */
    private Case paidTwiceCase(Refund refund) {

        List<Outflow> payouts = Stream.concat(
                        confirmedOutflowsOf(refund).stream(), books.duplicateRule().notPaidByUs(refund).stream())
                .toList();
        List<String> fingerprint =
                payouts.stream().map(paid -> paid.id() + " " + paid.amount()).toList();
        return new Case(
                CaseReason.PAID_TWICE,
                refund.id(),
                payouts.getLast().id(),
                refund.amountMinor(),
                fingerprint.toString());
    }

    @Nullable
    CaseReason closedRefundMismatch(Refund refund) {
        if (!refund.state().isClosed()) {
            return null;
        }
        List<Outflow> paid = confirmedOutflowsOf(refund);
        if (paid.size() > 1) {
            return CaseReason.PAID_TWICE;
        }
        if (refund.state() == RefundState.PAID_ANOTHER_WAY) {
            if (paid.isEmpty()) {
                return isStillPaidByExternalMoney(refund) ? null : CaseReason.NOT_PAID_AFTER_ALL;
            }
            return paid.getFirst().isManualPayoutOfRefund() ? null : CaseReason.PAID_TWICE;
        }
        if (paid.isEmpty()) {
            return refund.state() == RefundState.SUCCEEDED ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }

        Outflow solePayout = paid.getFirst();
        Booking booking = refund.booking();
        if (booking != null) {
            boolean matchesBooking = books.isPayoutReportedToCaller(solePayout)
                    && (solePayout.amount() == null || booking.moved().equals(solePayout.amount()));
            if (!matchesBooking || mayRefundIdBeMistyped(solePayout)) {
                return CaseReason.RECORDED_REFUND_MISMATCH;
            }
            return solePayout.isPending() && !solePayout.isHistory() ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        return CaseReason.SUCCEEDED_AFTER_FAILED;
    }

    /**
     * A refund that ends as paid another way has seen all external money of that moment. For example, operators answer "already paid"
     * because of a dashboard refund of 30.00. If that refund fails, less of that money is left than they saw. Later money may be for
     * anything, so it does not count. A chargeback of the whole payment covers the refund in any case.
     */
    private boolean isStillPaidByExternalMoney(Refund refund) {

        if (refund.state() != RefundState.PAID_ANOTHER_WAY) {
            return false;
        }

        Instant closedAt = Objects.requireNonNull(refund.closedAt());
        Predicate<Refund> existedThen = other -> !other.createdAt().isAfter(closedAt);
        DuplicateRule.ExternalMoney external = books.duplicateRule().externalTo(refund);
        long paidMinor = books.sumMinor(external.outflows().stream()
                .filter(outflow -> !Objects.requireNonNull(outflow.countedAt()).isAfter(closedAt)
                        || books.paysRefund(outflow, existedThen))
                .toList());
        long reservedMinor = external.openRefunds().stream()
                .filter(existedThen)
                .mapToLong(other -> books.remainingReservation(other, Outflow::hasLeft))
                .sum();
        return paidMinor + reservedMinor >= refund.seenMinor() || books.isWhollyChargedBack();
    }

    long shortfall(Refund refund, List<Outflow> others) {
        if (!refund.isReportedToCallerAsPaid() || isStillPaidByExternalMoney(refund)) {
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

    private List<Outflow> confirmedOutflowsOf(Refund refund) {
        return books.unreversedOutflowsOf(refund).stream()
                .filter(Outflow::isConfirmed)
                .toList();
    }
}
