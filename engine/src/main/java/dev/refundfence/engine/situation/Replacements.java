package dev.refundfence.engine.situation;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.UnpaidItems;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.situation.rules.SituationFacts.Replacement;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that were made in the place of refunds that ended unpaid.
 *
 * @param madeFrom their IDs, oldest first, by the item that they were made from
 */
record Replacements(Map<Item, List<Long>> madeFrom) {

    record Item(String caller, String paymentId, String operationKey) {}

    static Replacements read(Tx tx, List<Refund> refunds) {
        List<Condition> payments = refunds.stream()
                .filter(Replacements::hasEndedUnpaid)
                .map(refund ->
                        REFUND_JOBS.CALLER.eq(refund.caller()).and(REFUND_JOBS.PAYMENT_ID.eq(refund.paymentId())))
                .distinct()
                .toList();
        return new Replacements(
                payments.isEmpty()
                        ? Map.of()
                        : tx.select(
                                        REFUND_JOBS.CALLER,
                                        REFUND_JOBS.PAYMENT_ID,
                                        REFUND_JOBS.MADE_FROM_KEY,
                                        REFUND_JOBS.ID)
                                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                                .where(DSL.or(payments), REFUND_JOBS.MADE_FROM_KEY.isNotNull())
                                .orderBy(REFUND_JOBS.ID)
                                .fetchGroups(
                                        row -> new Item(row.value1(), row.value2(), row.value3()),
                                        row -> row.value4()));
    }

    private static boolean hasEndedUnpaid(Refund refund) {
        return refund.state().isClosed() && refund.state() != RefundState.SUCCEEDED;
    }

    /** Null if nothing was made in this refund's place. */
    @Nullable
    Replacement of(Refund refund, CompleteBooks books) {
        if (!hasEndedUnpaid(refund)) {
            return null;
        }
        List<PaymentBooks.Refund> direct = madeFrom(refund, books.refund(refund.id()), books);
        if (direct.isEmpty() && refund.batchId() != null) {
            // A batch's refund has no inbox item, so only its key shows that a later file has retried it.
            String successor = UnpaidItems.successorOf(refund.operationKey());
            direct = books.refunds().stream()
                    .filter(other ->
                            other.operationKey().equals(successor) && other.amountMinor() >= refund.amountMinor())
                    .toList();
        }
        if (direct.isEmpty()) {
            return null;
        }

        List<PaymentBooks.Refund> all = new ArrayList<>(direct);
        for (int i = 0; i < all.size(); i++) {
            all.addAll(madeFrom(refund, all.get(i), books));
        }
        return new Replacement(
                direct.getLast().operationKey(),
                paidByAll(direct, books),
                direct.stream().mapToLong(PaymentBooks.Refund::amountMinor).sum(),
                all.stream()
                        .mapToLong(other -> paidOrReservedMinor(other, books))
                        .sum());
    }

    private List<PaymentBooks.Refund> madeFrom(Refund ofPayment, PaymentBooks.Refund item, CompleteBooks books) {
        // The books were read first, and so may lack a refund that has just been made.
        return madeFrom
                .getOrDefault(new Item(ofPayment.caller(), ofPayment.paymentId(), item.operationKey()), List.of())
                .stream()
                .filter(id -> id > item.id())
                .flatMap(id -> Stream.ofNullable(books.findRefund(id)))
                .toList();
    }

    private static long paidOrReservedMinor(PaymentBooks.Refund refund, CompleteBooks books) {
        return refund.state().isClosed()
                ? books.sumMinor(books.unreversedOutflowsOf(refund).stream()
                        .filter(Outflow::hasLeft)
                        .toList())
                : refund.amountMinor();
    }

    private static @Nullable Money paidByAll(List<PaymentBooks.Refund> refunds, CompleteBooks books) {
        List<Money> paid = refunds.stream()
                .filter(refund -> isPaidBeyondDoubt(refund, books))
                .map(refund -> Objects.requireNonNull(refund.recordedPayout()).moved())
                .toList();
        return paid.size() < refunds.size()
                        || paid.stream().map(Money::currency).distinct().count() > 1
                ? null
                : new Money(
                        paid.stream().mapToLong(Money::minor).sum(),
                        paid.getFirst().currency());
    }

    private static boolean isPaidBeyondDoubt(PaymentBooks.Refund refund, CompleteBooks books) {
        return refund.state() == RefundState.SUCCEEDED
                && refund.recordedPayout() != null
                && books.closedRefundMismatch(refund) == null
                && books.unreversedOutflowsOf(refund).stream().noneMatch(Outflow::mayHaveBeenReturned);
    }
}
