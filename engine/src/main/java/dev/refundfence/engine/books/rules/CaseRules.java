package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Case;
import dev.refundfence.engine.books.rules.PaymentBooks.RecordedPayout;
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

/** Computes a payment's cases: the problems with its money that operators must resolve, such as a refund that was paid twice. */
record CaseRules(PaymentBooks books) {

    List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (Refund refund : books.loadedRefunds()) {
            CaseReason reason = closedRefundMismatch(refund);
            if (reason != null && reason != CaseReason.PAID_TWICE) {
                // A stored digest is computed from this string, so changing its format reopens accepted cases.
                String fingerprint = stateFingerprint(refund) + payoutsFingerprint(refund) + reversalsFingerprint();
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

        // If more money has left than was captured, the exceeds_captured case already covers the external money.
        books.loadedRefunds().stream()
                .filter(refund -> closedRefundMismatch(refund) == CaseReason.PAID_TWICE
                        || (excess <= 0 && mayBePaidTwice(refund)))
                .max(Comparator.comparingLong(Refund::id))
                .ifPresent(newest -> cases.add(paidTwiceCase(newest)));
        return cases;
    }

    private static String stateFingerprint(Refund refund) {
        RecordedPayout payout = refund.recordedPayout();
        return refund.state() + (payout == null ? "" : " " + payout.providerRefundId() + " " + payout.moved());
    }

    /**
     * Returns a string that changes whenever the confirmed outflows that may have paid this refund change. An accepted case reopens when
     * the string changes. For example, operators accept two payouts for one refund while one is still pending, and the pending payout then
     * succeeds.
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
     * Returns a string that changes whenever an outflow fails or is returned, or another requester's refund finishes unpaid. Operators may
     * have accepted a case because they were relying on that money, so the case must reopen.
     */
    private String reversalsFingerprint() {
        return books.outflows().stream()
                        .filter(outflow -> !outflow.lowersBalance() && outflow.kind() != OutflowKind.UNEXPLAINED)
                        // Nobody can have relied on a report that was never confirmed, such as an incorrect settlement
                        // line.
                        .filter(outflow -> outflow.confirmedAt() != null)
                        .map(outflow -> outflow.id() + " " + outflow.status().proven())
                        .toList()
                + " "
                + books.loadedRefunds().stream()
                        .filter(refund -> !refund.isOfShop() && refund.endedUnpaid())
                        .map(Refund::id)
                        .toList();
    }

    private boolean mayBePaidTwice(Refund refund) {
        return refund.isReportedToCallerAsPaid()
                && !books.isDeclaredEarlierRefund(refund)
                && books.duplicateRule().mayBePaidTwice(refund);
    }

    /** Builds the payment's only {@code paid_twice} case. If operators accept it, any further money that we did not send reopens it. */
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
        RecordedPayout recordedPayout = refund.recordedPayout();
        if (recordedPayout != null) {
            boolean matchesRecordedPayout = books.isPayoutReportedToCaller(solePayout)
                    && (solePayout.amount() == null || recordedPayout.moved().equals(solePayout.amount()));
            if (!matchesRecordedPayout || mayRefundIdBeMistyped(solePayout)) {
                return CaseReason.RECORDED_REFUND_MISMATCH;
            }
            return solePayout.isPending() && !solePayout.isHistory() ? CaseReason.NOT_PAID_AFTER_ALL : null;
        }
        return CaseReason.SUCCEEDED_AFTER_FAILED;
    }

    /**
     * Whether the external money that justified closing a refund as "paid another way" is still there. For example, operators choose
     * "already paid" because of a dashboard refund of 30.00. If that dashboard refund later fails, the customer is unpaid after all.
     *
     * <p>Money that left after the refund was closed does not count, because it may be for something else. A chargeback of the whole
     * payment always covers the refund.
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
        RecordedPayout recordedPayout = refund.recordedPayout();
        long reportedPaid = recordedPayout != null
                        && recordedPayout
                                .moved()
                                .currency()
                                .equals(books.captured().currency())
                ? recordedPayout.moved().minor()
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
     * Whether the refund ID from an operator or a file may be mistyped: the provider never confirmed it, and reports a different ID for the
     * same refund.
     */
    private boolean mayRefundIdBeMistyped(Outflow payout) {
        return payout.status().proven() == null
                && payout.source().isSettlementFileOrOperator()
                && books.outflows().stream()
                        .anyMatch(other -> other.hasProviderRefundId()
                                && Objects.equals(other.paysRefundId(), payout.paysRefundId())
                                && !other.source().isSettlementFileOrOperator());
    }

    private List<Outflow> confirmedOutflowsOf(Refund refund) {
        return books.unreversedOutflowsOf(refund).stream()
                .filter(Outflow::isConfirmed)
                .toList();
    }
}
