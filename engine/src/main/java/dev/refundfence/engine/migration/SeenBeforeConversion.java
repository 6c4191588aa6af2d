package dev.refundfence.engine.migration;

import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.DuplicateRule.ExternalMoney;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Works out how much external money each refund of a payment has seen (docs/explanation/duplicates.md), which schemas 1 and 2 did not
 * store. Too little only causes a review or a case, but too much could pay a customer twice.
 *
 * @param bothOwed operators' answers that a refund is owed besides an outflow or another refund
 */
record SeenBeforeConversion(CompleteBooks books, List<Answer> bothOwed, List<CasesRecord> oldCases) {

    record Answer(
            long refundId,
            @Nullable Long outflowId,
            @Nullable Long otherRefundId) {}

    static SeenBeforeConversion read(Tx tx, PaymentsRecord payment, CompleteBooks books, List<CasesRecord> oldCases) {
        List<Answer> answers = tx.fetch(
                        "SELECT job_id, outflow_id, other_job_id FROM suspect_answers WHERE caller = ? AND payment_id = ? AND NOT paid",
                        payment.getCaller(),
                        payment.getPaymentId())
                .map(row -> new Answer(row.get(0, long.class), row.get(1, Long.class), row.get(2, Long.class)));
        return new SeenBeforeConversion(books, answers, oldCases);
    }

    /** In minor units. {@code refund} holds as seen what its batch's approver has confirmed. */
    long by(Refund refund) {
        ExternalMoney external = books.duplicateRule().externalTo(refund);
        boolean mayBePaidTwice = hasCase(refund, CaseReason.PAID_TWICE, old -> !old.getAccepted());
        if (refund.state() == RefundState.PAID_ANOTHER_WAY) {
            long seen = mayBePaidTwice
                    ? Math.min(refund.amountMinor(), minorWhenClosed(refund, external))
                    : minorWhenClosed(refund, external);
            // The case stays open only while less money is there than the refund has seen.
            return hasCase(refund, CaseReason.NOT_PAID_AFTER_ALL, _ -> true) ? seen + refund.amountMinor() : seen;
        }
        if (refund.state() == RefundState.SUCCEEDED && !mayBePaidTwice) {
            return external.minor();
        }
        // An unpaid refund can still be sent, or paid by a manual payout.
        return Math.min(external.minor(), Math.max(refund.seenMinor(), knownMinor(refund, external)));
    }

    private boolean hasCase(Refund refund, CaseReason reason, Predicate<CasesRecord> which) {
        return oldCases.stream()
                .filter(old -> old.getReason() == reason && Objects.equals(old.getJobId(), refund.id()))
                .anyMatch(which);
    }

    /** The external money that operators saw when they closed the refund, with its own manual payout. */
    private long minorWhenClosed(Refund refund, ExternalMoney external) {
        Instant closedAt = Objects.requireNonNull(refund.closedAt());
        return books.sumMinor(external.outflows().stream()
                .filter(outflow -> Objects.equals(outflow.paysRefundId(), refund.id())
                        || !Objects.requireNonNull(outflow.countedAt()).isAfter(closedAt))
                .toList());
    }

    /** The earlier refunds that the caller has declared, and the money that operators have said was for something else. */
    private long knownMinor(Refund refund, ExternalMoney external) {
        // The old rule may have stopped the refund for that very history.
        boolean knowsHistory = refund.state() != RefundState.MANUAL_REVIEW;
        List<Outflow> known = external.outflows().stream()
                .filter(outflow -> (knowsHistory && isDeclaredBefore(outflow, refund))
                        || isAnswered(refund, outflow.id(), outflow.paysRefundId()))
                .toList();
        return books.sumMinor(known)
                + external.openRefunds().stream()
                        .filter(other -> isAnswered(refund, null, other.id())
                                && books.unreversedOutflowsOf(other).isEmpty())
                        .mapToLong(Refund::amountMinor)
                        .sum();
    }

    private static boolean isDeclaredBefore(Outflow outflow, Refund refund) {
        return outflow.source() == ReportSource.HISTORY
                && !Objects.requireNonNull(outflow.countedAt()).isAfter(refund.createdAt());
    }

    private boolean isAnswered(Refund refund, @Nullable Long outflowId, @Nullable Long otherRefundId) {
        return bothOwed.stream()
                .anyMatch(answer -> answer.refundId() == refund.id()
                        && ((outflowId != null && outflowId.equals(answer.outflowId()))
                                || (otherRefundId != null && otherRefundId.equals(answer.otherRefundId()))));
    }
}
