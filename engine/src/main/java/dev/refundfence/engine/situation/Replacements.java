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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that were made in the place of refunds that ended unpaid.
 *
 * @param madeFrom their IDs, oldest first, by the item that they were made from
 * @param parents the key of the item that each was made from
 */
record Replacements(Map<Item, List<Long>> madeFrom, Map<Item, String> parents) {

    record Item(String caller, String paymentId, String operationKey) {}

    static Replacements read(Tx tx, List<Refund> refunds) {
        List<Condition> payments = refunds.stream()
                .filter(Replacements::hasEndedUnpaid)
                .map(refund ->
                        REFUND_JOBS.CALLER.eq(refund.caller()).and(REFUND_JOBS.PAYMENT_ID.eq(refund.paymentId())))
                .distinct()
                .toList();
        if (payments.isEmpty()) {
            return new Replacements(Map.of(), Map.of());
        }
        var links = tx.select(
                        REFUND_JOBS.CALLER,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.MADE_FROM_KEY,
                        REFUND_JOBS.ID,
                        REFUND_JOBS.OPERATION_KEY)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(DSL.or(payments), REFUND_JOBS.MADE_FROM_KEY.isNotNull())
                .orderBy(REFUND_JOBS.ID)
                .fetch();
        return new Replacements(
                links.intoGroups(row -> new Item(row.value1(), row.value2(), row.value3()), row -> row.value4()),
                links.intoMap(row -> new Item(row.value1(), row.value2(), row.value5()), row -> row.value3()));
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
        List<PaymentBooks.Refund> direct = madeFrom(refund, refund.operationKey(), books);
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

        List<PaymentBooks.Refund> latest =
                direct.stream().flatMap(other -> latest(refund, other, books)).toList();
        return new Replacement(
                latest.getLast().operationKey(),
                paidByAll(latest, books),
                sumMinor(direct),
                descendants(refund, refund.operationKey(), books).stream()
                        .mapToLong(other -> paidOrReservedMinor(other, books))
                        .sum());
    }

    /**
     * The IDs of the refunds that pay other parts of the same debt: this refund's own parts, and those made from the same item. Empty if
     * the parts add up to more than the debt, because some of that money is then for this refund.
     */
    Set<Long> otherParts(Refund refund, CompleteBooks books) {
        List<String> ancestors = Stream.iterate(refund.operationKey(), Objects::nonNull, key -> parentOf(refund, key))
                .limit(books.refunds().size() + 1L)
                .toList();
        if (!hasEndedUnpaid(refund)
                || sumMinor(madeFrom(refund, refund.operationKey(), books)) >= refund.amountMinor()) {
            return Set.of();
        }
        boolean isOverpaid = books.refunds().stream()
                .filter(item -> ancestors.contains(item.operationKey()))
                .map(item -> Map.entry(item, madeFrom(refund, item.operationKey(), books)))
                .anyMatch(item -> item.getValue().size() > 1
                        && sumMinor(item.getValue()) > item.getKey().amountMinor());
        return isOverpaid
                ? Set.of()
                : descendants(refund, ancestors.getLast(), books).stream()
                        .filter(other -> !ancestors.contains(other.operationKey()))
                        .map(PaymentBooks.Refund::id)
                        .collect(Collectors.toSet());
    }

    /** The refund itself, or else what was made in its place after it failed too. */
    private Stream<PaymentBooks.Refund> latest(Refund ofPayment, PaymentBooks.Refund refund, CompleteBooks books) {
        List<PaymentBooks.Refund> next = madeFrom(ofPayment, refund.operationKey(), books).stream()
                .filter(later -> later.id() > refund.id())
                .toList();
        return refund.isReportedToCallerAsPaid() || sumMinor(next) < refund.amountMinor()
                ? Stream.of(refund)
                : next.stream().flatMap(later -> latest(ofPayment, later, books));
    }

    private static long sumMinor(List<PaymentBooks.Refund> refunds) {
        return refunds.stream().mapToLong(PaymentBooks.Refund::amountMinor).sum();
    }

    private @Nullable String parentOf(Refund ofPayment, String key) {
        return parents.get(new Item(ofPayment.caller(), ofPayment.paymentId(), key));
    }

    private List<PaymentBooks.Refund> descendants(Refund ofPayment, String key, CompleteBooks books) {
        List<PaymentBooks.Refund> all = new ArrayList<>(madeFrom(ofPayment, key, books));
        for (int i = 0; i < all.size(); i++) {
            madeFrom(ofPayment, all.get(i).operationKey(), books).stream()
                    .filter(part -> !all.contains(part))
                    .forEach(all::add);
        }
        return all;
    }

    private List<PaymentBooks.Refund> madeFrom(Refund ofPayment, String key, CompleteBooks books) {
        // The books were read first, and so may lack a refund that has just been made.
        return madeFrom.getOrDefault(new Item(ofPayment.caller(), ofPayment.paymentId(), key), List.of()).stream()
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
