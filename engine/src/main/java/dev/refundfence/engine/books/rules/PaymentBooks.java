package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One payment's refunds and outflows (the money that has gone back to the customer), and what follows from them: its balance, the questions
 * that operators must decide (cases), and possible duplicates (docs/explanation/outflows.md). The <em>caller</em> is the service that
 * requests refunds, such as a shop. Pure and immutable. Amounts are minor units of the payment's currency.
 *
 * <p>To load fewer rows, a payment {@linkplain #isPlain() with only ordinary refunds} may have some of them only as a sum. For example, of
 * 2,000 succeeded refunds of 1.00 and one that is being sent, only that one is loaded, and 2,000.00 are {@link SummedRefunds}.
 */
public final class PaymentBooks {

    /**
     * One refund request of the payment, and what became of it.
     *
     * @param newestIdShownToApprover the id of the payment's newest other refund that its approver was shown, or 0; null if nobody has
     *     approved it
     * @param asksForAll whether it was requested as all that is left of the payment
     * @param byOperator whether an operator asked for it, so that its caller may not know of it
     * @param sent whether we have begun to send it to the provider
     * @param noSendExecuted whether the provider is known to have carried out none of our requests to pay it; false if we made none
     * @param lastUnansweredAt the start of our latest request to pay it that got no answer; null if there is no such request
     * @param refused whether it was refused at acceptance, so that it was never owed
     * @param hasSeenOtherBalance whether it was refused because its sender had seen another balance. It is then probably the repeat of a
     *     refund that is paid, and its sender is sent to look at the payment, so nobody is expected to pay it in another way
     * @param endedUnpaid whether it was accepted, and we have ever told its caller that the provider did not pay it
     * @param paidAnotherWay whether operators have closed it because the customer got the money in another way, such as a bank transfer
     * @param booking the provider's refund that we reported to its caller; null unless it has succeeded
     * @param batch null unless it is a line of a batch
     */
    public record Refund(
            long id,
            String operationKey,
            long amountMinor,
            Instant acceptedAt,
            @Nullable Long newestIdShownToApprover,
            RefundState state,
            boolean byOperator,
            boolean sent,
            boolean noSendExecuted,
            @Nullable Instant lastUnansweredAt,
            boolean refused,
            boolean endedUnpaid,
            boolean paidAnotherWay,
            @Nullable Booking booking,
            @Nullable InBatch batch,
            boolean asksForAll,
            boolean hasSeenOtherBalance) {
        /** When the refund was requested. For a batch's line that is the upload of the file. */
        public Instant requestedAt() {
            return batch == null ? acceptedAt : batch.uploadedAt();
        }

        /** Whether both are lines of one uploaded file. Its uploader and approver saw both, so neither is a duplicate of the other. */
        boolean isOfSameBatchAs(Refund other) {
            return batch != null
                    && other.batch() != null
                    && batch.id() == other.batch().id();
        }

        public boolean isReportedToCallerAsPaid() {
            return state == RefundState.SUCCEEDED || paidAnotherWay;
        }

        /** Whether the outflow is exactly what we sent for this refund, and the refund never ended unpaid. */
        boolean matchesSendAndNeverEndedUnpaid(Outflow outflow, long countedMinor) {
            return !endedUnpaid && matchesWhatWeSent(outflow, countedMinor);
        }

        boolean matchesWhatWeSent(Outflow outflow, long countedMinor) {
            return sent
                    && !noSendExecuted
                    && outflow.kind() == OutflowKind.REFUND
                    && !outflow.assigned()
                    && countedMinor == amountMinor;
        }

        /** Whether {@code other} may request this refund's money again: it is newer, or an operator requested either of them. */
        boolean mayBeRepeatedBy(Refund other) {
            return other.id() != id && (other.id() > id || byOperator || other.byOperator());
        }

        /**
         * Whether the request was refused or ended unpaid, so that somebody may request the same money under a new operation key. False for
         * an operator's request that was refused or cancelled.
         */
        boolean mayBeReplacedByNewRequest() {
            return (endedUnpaid || isRefusedButMayBeOwed())
                    && !(byOperator && (refused || state == RefundState.CANCELLED));
        }

        boolean isRefusedButMayBeOwed() {
            return refused && !hasSeenOtherBalance;
        }

        /**
         * Whether it has ended, and the provider has refused every send: in its reply, or later by failing the refund that it had taken.
         *
         * @param own all of this refund's outflows, the reversed ones too
         */
        boolean hasEndedRefusedByProvider(List<Outflow> own) {
            boolean haveAllFailed = own.stream()
                    .allMatch(outflow -> !outflow.lowersBalance()
                            && outflow.status().proven() == ReportedRefund.Status.FAILED
                            && !outflow.isReversedButContradicted());
            return (state == RefundState.FAILED || state == RefundState.CANCELLED)
                    && !paidAnotherWay
                    && haveAllFailed
                    && (noSendExecuted || (!own.isEmpty() && lastUnansweredAt == null));
        }
    }

    /**
     * The uploaded file that a refund is a line of. The upload may be days before the refund was accepted.
     *
     * @param firstAskedAt when an earlier file was uploaded that has left a line of this payment unpaid; null if there is none
     * @param confirmedOutsideMinor null unless the line was confirmed in spite of other money; see {@link ConfirmedMoney}
     */
    public record InBatch(
            long id,
            Instant uploadedAt,
            @Nullable Instant firstAskedAt,
            @Nullable Long confirmedOutsideMinor) {}

    /** The provider's id and amount under which a refund was recorded as paid, and when. */
    public record Booking(String providerRefundId, Money moved, Instant at) {}

    /**
     * Two operators' answer to whether an outflow, or another refund, is for the same thing as this refund, such as one returned item.
     *
     * @param otherRefundId the other refund that the answer is about, or that the operators took for the same thing; null if the answer
     *     concerns no other refund
     * @param isSameDebt true for "that outflow has paid this refund"; false for "the customer is owed both"
     */
    public record SameDebtAnswer(
            long refundId,
            @Nullable Long outflowId,
            @Nullable Long otherRefundId,
            boolean isSameDebt,
            Instant at) {
        /** Whether the answer is about this outflow, and was given after we last learnt that its money is gone. */
        boolean isCurrentForOutflow(Outflow outflow) {
            return Objects.equals(outflowId, outflow.id()) && !at.isBefore(outflow.learntAt());
        }

        boolean isAboutRefund(Refund other) {
            return Objects.equals(otherRefundId, other.id());
        }
    }

    /**
     * The payment's balance.
     *
     * @param reserved the requested amounts of its open refunds
     * @param refunded what its succeeded refunds have paid, as confirmed by the provider or by operators
     * @param outside all other money that lowers the balance, such as dashboard refunds and chargebacks
     * @param reported the part of {@code outside} for which we have only the word of a webhook, a file or one operator
     * @param excess by how much reserved, refunded and outside together exceed the captured amount
     */
    public record BalanceBreakdown(long reserved, long refunded, long outside, long reported, long excess) {}

    /** The sums of the refunds that were not loaded: those that await their first send, and the succeeded ones. */
    public record SummedRefunds(long reserved, long refunded) {

        public static final SummedRefunds NONE = new SummedRefunds(0, 0);
    }

    /** A question for operators. If they accept the situation, it is raised again only when {@code fingerprint} changes. */
    public record Case(
            CaseReason reason,
            @Nullable Long refundId,
            @Nullable Long outflowId,
            long amountMinor,
            String fingerprint) {}

    /**
     * An outflow with the details that the operators' pages and the APIs show beside it.
     *
     * @param countedMinor by how much it lowers the balance, unless its refund has already reserved that; zero if it is reversed
     * @param operationKey the key of the refund that it pays; null if it pays none of ours
     */
    public record OutflowEntry(
            Outflow outflow, long countedMinor, @Nullable String operationKey) {

        public long id() {
            return outflow.id();
        }
    }

    /** Whether a webhook or other report contradicts our records, so that nothing is paid until we have fetched the payment. */
    public enum ReadState {
        NOT_NEEDED,
        AWAITED,
        /** The payment cannot be fetched, or the provider has not answered in time, so operators must check it. */
        OVERDUE
    }

    private final Money captured;
    private final ReadState readState;
    private final @Nullable Instant firstRefusedAt;
    private final Map<Long, Refund> refunds = new LinkedHashMap<>();
    private final List<Outflow> outflows;
    private final List<SameDebtAnswer> sameDebtAnswers;
    private final SummedRefunds summedRefunds;
    private final Map<Long, List<Outflow>> unreversedOutflowsByRefundId = new HashMap<>();

    /**
     * Takes copies. Each list must have its oldest element first.
     *
     * @param firstRefusedAt when we first refused one of the caller's requests for this payment, even one that we did not store; null if we
     *     have refused none
     */
    public PaymentBooks(
            Money captured,
            @Nullable Instant firstRefusedAt,
            Collection<Refund> refunds,
            List<Outflow> outflows,
            List<SameDebtAnswer> answers,
            SummedRefunds summed,
            ReadState read) {
        this.readState = read;
        this.summedRefunds = summed;
        this.captured = captured;
        this.firstRefusedAt = firstRefusedAt;
        this.outflows = List.copyOf(outflows);
        this.sameDebtAnswers = List.copyOf(answers);
        refunds.forEach(refund -> this.refunds.put(refund.id(), refund));
        for (Outflow outflow : outflows) {
            if (outflow.lowersBalance() && outflow.paysRefundId() != null) {
                unreversedOutflowsByRefundId
                        .computeIfAbsent(outflow.paysRefundId(), id -> new ArrayList<>())
                        .add(outflow);
            }
        }
    }

    public PaymentBooks with(Refund refund) {
        Map<Long, Refund> changed = new LinkedHashMap<>(refunds);
        changed.put(refund.id(), refund);
        return new PaymentBooks(
                captured, firstRefusedAt, changed.values(), outflows, sameDebtAnswers, summedRefunds, readState);
    }

    public PaymentBooks with(Outflow outflow) {
        List<Outflow> changed = Stream.concat(
                        outflows.stream().filter(other -> other.id() != outflow.id()), Stream.of(outflow))
                .sorted(Comparator.comparingLong(Outflow::id))
                .toList();
        return new PaymentBooks(
                captured, firstRefusedAt, refunds(), changed, sameDebtAnswers, summedRefunds, readState);
    }

    /** A copy whose {@link SummedRefunds} are the payment row's {@code reserved} and {@code refunded}, less the refunds that are loaded. */
    public PaymentBooks withStoredBalance(long reserved, long refunded) {
        BalanceBreakdown own = balance();
        var rest = new SummedRefunds(reserved - own.reserved(), refunded - own.refunded());
        return new PaymentBooks(captured, firstRefusedAt, refunds(), outflows, sameDebtAnswers, rest, readState);
    }

    public ReadState readState() {
        return readState;
    }

    public Money captured() {
        return captured;
    }

    @Nullable
    Instant firstRefusedAt() {
        return firstRefusedAt;
    }

    SummedRefunds summedRefunds() {
        return summedRefunds;
    }

    public List<Outflow> outflows() {
        return outflows;
    }

    /** The payment's refund with this row id, which must exist. */
    public Refund refund(long id) {
        return Objects.requireNonNull(findRefund(id), "the refund is not of this payment");
    }

    public Collection<Refund> refunds() {
        return refunds.values();
    }

    List<SameDebtAnswer> sameDebtAnswers() {
        return sameDebtAnswers;
    }

    /** When this refund's money may first have been requested: by this refund, or by an earlier refused or unpaid request. */
    Instant firstRequestedAt(Refund refund) {
        Instant firstUploadedAt = refund.batch() == null ? null : refund.batch().firstAskedAt();
        return Stream.concat(
                        Stream.concat(Stream.ofNullable(firstRefusedAt), Stream.ofNullable(firstUploadedAt)),
                        refunds.values().stream()
                                .filter(other -> other.mayBeReplacedByNewRequest() || other.isRefusedButMayBeOwed())
                                .map(Refund::acceptedAt))
                .reduce(refund.requestedAt(), BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** The minor units of all outflows that lower the balance. May exceed the captured amount. */
    public long givenBackMinor() {
        return sumCountedMinor(Outflow::lowersBalance);
    }

    /** Whether two operators, or whoever has started the refund's batch, have said that it is owed in addition to this outflow. */
    boolean isAlsoOwed(Refund refund, Outflow outflow) {
        return operatorsSaidAlsoOwed(refund, answer -> answer.isCurrentForOutflow(outflow))
                || new ConfirmedMoney(this).separates(refund, outflow);
    }

    /** The same for another refund. */
    boolean isAlsoOwed(Refund refund, Refund other) {
        return operatorsSaidAlsoOwed(refund, answer -> answer.isAboutRefund(other))
                || new ConfirmedMoney(this).separates(refund, other);
    }

    private boolean operatorsSaidAlsoOwed(Refund refund, Predicate<SameDebtAnswer> about) {
        return sameDebtAnswers.stream()
                .anyMatch(answer -> !answer.isSameDebt() && answer.refundId() == refund.id() && about.test(answer));
    }

    public @Nullable Refund findRefund(long id) {
        return refunds.get(id);
    }

    public List<Outflow> unreversedOutflowsOf(Refund refund) {
        return List.copyOf(unreversedOutflowsByRefundId.getOrDefault(refund.id(), List.of()));
    }

    /**
     * The amount by which the outflow lowers the balance. If its amount is unknown or in another currency, that is the
     * amount of the refund that it pays, or else the whole payment.
     */
    public long countedMinor(Outflow outflow) {
        if (hasKnownAmount(outflow)) {
            return Objects.requireNonNull(outflow.amount()).minor();
        }
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund == null ? captured.minor() : refund.amountMinor();
    }

    boolean hasKnownAmount(Outflow outflow) {
        return outflow.amount() != null && outflow.amount().currency().equals(captured.currency());
    }

    /** Whether the outflow is exactly what we sent for a refund, which has no other outflow and cannot be replacing an unpaid request. */
    boolean isSoleExpectedPayoutOfItsRefund(Outflow outflow) {
        return isSoleExpectedPayoutAmong(Outflow::lowersBalance, outflow);
    }

    private boolean isSoleExpectedPayoutAmong(Predicate<Outflow> counted, Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null
                && refund.matchesSendAndNeverEndedUnpaid(outflow, countedMinor(outflow))
                && (refund.booking() == null || (isPayoutReportedToCaller(outflow) && !outflow.isPending()))
                && !mayReplaceUnpaidRequest(refund)
                && unreversedOutflowsOf(refund).stream().filter(counted).count() == 1;
    }

    /**
     * Whether an operator requested the refund while the payment has an unpaid request. The operator may have meant to replace that
     * request, which the caller may repeat too.
     */
    boolean mayReplaceUnpaidRequest(Refund refund) {
        return refund.byOperator()
                && (firstRefusedAt != null
                        || refunds.values().stream()
                                .anyMatch(other -> other.id() != refund.id() && other.mayBeReplacedByNewRequest()));
    }

    /** Whether any refund request for the payment was refused or ended unpaid, so that somebody may pay the customer in another way. */
    public boolean hasUnpaidRequest() {
        return firstRefusedAt != null || refunds.values().stream().anyMatch(Refund::mayBeReplacedByNewRequest);
    }

    /** Whether an earlier request for the payment was refused or ended unpaid, so that this refund may be its retry. */
    boolean followsUnpaidRequest(Refund refund) {
        return Outflow.isBefore(firstRefusedAt, refund.acceptedAt())
                || refunds.values().stream()
                        .anyMatch(first -> first.id() < refund.id() && first.mayBeReplacedByNewRequest());
    }

    private boolean paysOperatorsRefund(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null && refund.byOperator();
    }

    /** Whether one of our refunds already represents the outflow, so that it is not listed separately for callers. */
    public boolean isRepresentedByRefund(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return isPayoutReportedToCaller(outflow)
                || (refund != null
                        && outflow.kind() == OutflowKind.REFUND
                        && (!outflow.lowersBalance() || !refund.state().isClosed()));
    }

    /** Whether a refund has succeeded by this outflow: the provider's refund, or a transfer that the caller declared with its key. */
    boolean isPayoutReportedToCaller(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null
                && refund.booking() != null
                && refund.booking().providerRefundId().equals(outflow.reference());
    }

    public OutflowEntry entry(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return new OutflowEntry(
                outflow,
                outflow.lowersBalance() ? countedMinor(outflow) : 0,
                refund == null ? null : refund.operationKey());
    }

    /** The payment's balance. Each refund lowers it by the sum of its outflows, and by at least its own amount while it is open. */
    public BalanceBreakdown balance() {
        long reserved = openRefunds().mapToLong(Refund::amountMinor).sum();
        long refunded = sumCountedMinor(outflow -> outflow.isConfirmed() && isPayoutReportedToCaller(outflow));
        long taken = sumOutflowsAndReservations(Outflow::lowersBalance);
        return new BalanceBreakdown(
                reserved + summedRefunds.reserved(),
                refunded + summedRefunds.refunded(),
                taken - reserved - refunded,
                taken - sumOutflowsAndReservations(Outflow::isConfirmed),
                Math.max(0, taken + summedRefunds.reserved() + summedRefunds.refunded() - captured.minor()));
    }

    /**
     * Whether only the caller's own refunds have taken money from the payment, each as it was sent and confirmed by the provider, and
     * operators have nothing to decide. The refunds then need not be checked against each other for duplicates.
     */
    public boolean isPlain() {
        return readState == ReadState.NOT_NEEDED
                && openRefunds().noneMatch(Refund::byOperator)
                && refunds.values().stream().noneMatch(Refund::paidAnotherWay)
                && outflows.stream()
                        .noneMatch(outflow -> outflow.lowersBalance()
                                ? !isSoleExpectedPayoutOfItsRefund(outflow)
                                        || paysOperatorsRefund(outflow)
                                        || isUnprovenOrContradicted(outflow)
                                : outflow.isDismissedButShownPaid() || outflow.isReversedButContradicted())
                // A negative sum shows that the stored balance is wrong.
                && summedRefunds.reserved() >= 0
                && balance().excess() == 0
                && cases().isEmpty();
    }

    /** Whether nobody has asked us for a refund: the caller has at most declared refunds by another system. Needs all refunds loaded. */
    public boolean hasNoRefundRequestToUs() {
        return firstRefusedAt == null && refunds.values().stream().allMatch(this::isDeclaredEarlierRefund);
    }

    /**
     * Whether we have begun a send that is open, has paid, or may have. False if the provider has refused all sends, their refunds have
     * ended, and no report contradicts that. Needs all refunds loaded.
     */
    public boolean hasSendThatMayHavePaid() {
        return sentRefunds()
                .anyMatch(refund -> readState != ReadState.NOT_NEEDED
                        || !refund.hasEndedRefusedByProvider(outflows.stream()
                                .filter(outflow -> Objects.equals(outflow.paysRefundId(), refund.id()))
                                .toList()));
    }

    /** Whether the provider may have taken any of our sends, even if it has failed that refund since. Needs all refunds loaded. */
    public boolean mayProviderHaveTakenAnySend() {
        return sentRefunds().anyMatch(refund -> !refund.noSendExecuted());
    }

    /** Whether the outflow belongs to a refund that we have sent. */
    public boolean isOfSentRefund(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null && refund.sent();
    }

    private Stream<Refund> sentRefunds() {
        return refunds.values().stream().filter(refund -> refund.sent() && !isDeclaredEarlierRefund(refund));
    }

    private boolean isDeclaredEarlierRefund(Refund refund) {
        return unreversedOutflowsOf(refund).stream().anyMatch(Outflow::isHistory);
    }

    /** The amount that is reserved by open refunds which were never sent. Needs all refunds loaded. */
    public long reservedUnsentMinor() {
        return openRefunds()
                .filter(refund -> !refund.sent())
                .mapToLong(refund -> remainingReservation(refund, Outflow::lowersBalance))
                .sum();
    }

    /** Whether a request was refused or ended unpaid, or any outflow, even a reversed one, belongs to no refund. */
    public boolean hasUnpaidRequestOrOutsideOutflow() {
        return firstRefusedAt != null
                || refunds.values().stream().anyMatch(refund -> refund.endedUnpaid() || refund.isRefusedButMayBeOwed())
                || outflows.stream().anyMatch(outflow -> outflow.paysRefundId() == null);
    }

    /**
     * Whether another refund, which we closed as unpaid, has an unanswered request that the provider may still pay, and need not show yet.
     * The failure for which we closed it is no guarantee: it may have been that of a refund made by hand under our idempotency key.
     *
     * @param askedAt a database time before we fetched the payment from its provider
     */
    public boolean mayOtherUnpaidRefundStillBePaid(Refund refund, ProviderContract contract, Instant askedAt) {
        Instant visibleIfSentBy = askedAt.minus(contract.sendVisibleWithin());
        return refunds.values().stream()
                .filter(other -> other.endedUnpaid() && other.id() != refund.id())
                .flatMap(other -> Stream.ofNullable(other.lastUnansweredAt()))
                .anyMatch(visibleIfSentBy::isBefore);
    }

    /**
     * Whether we treat the outflow as paid although the provider has not confirmed it, or an unchecked report contradicts it. False while
     * an unchecked report is all that we know of it, because a webhook often overtakes the reply to our send.
     */
    private boolean isUnprovenOrContradicted(Outflow outflow) {
        OutflowStatus status = outflow.status();
        return (outflow.isConfirmed() || isPayoutReportedToCaller(outflow))
                && (status.hasContradictingHint() || status.proven() == null);
    }

    private long sumOutflowsAndReservations(Predicate<Outflow> which) {
        return sumCountedMinor(which)
                + openRefunds()
                        .mapToLong(refund -> remainingReservation(refund, which))
                        .sum();
    }

    // The part of the refund's amount that its own outflows do not cover. Money that was paid elsewhere and then
    // assigned to the refund frees no reservation, because our own request may have been executed too.
    private long remainingReservation(Refund refund, Predicate<Outflow> which) {
        return Math.max(
                0,
                refund.amountMinor()
                        - unreversedOutflowsOf(refund).stream()
                                .filter(which.and(outflow -> !outflow.assigned()))
                                .mapToLong(this::countedMinor)
                                .reduce(0, Outflow::cappedSum));
    }

    /** The sum of the refunds that we know to be paid or on their way, whoever made them. */
    public long paidOrPendingRefundsMinor() {
        return summedRefunds.refunded()
                + sumCountedMinor(outflow -> outflow.kind() == OutflowKind.REFUND && outflow.isConfirmed());
    }

    /**
     * The sum of the refunds that the provider has confirmed and that no report contradicts, for comparison with the provider's refunded
     * total. Unconfirmed refunds are left out, because a false one could hide an unknown real one of the same amount.
     */
    public long confirmedRefundedMinor() {
        return summedRefunds.refunded()
                + sumCountedMinor(outflow -> outflow.kind() == OutflowKind.REFUND
                        && outflow.isConfirmed()
                        && outflow.status().proven() != null
                        && !outflow.status().hasContradictingHint());
    }

    /** Whether the provider's refunded total may be about to change: we have an unverified report of a refund, or one of ours is open. */
    public boolean mayRefundedTotalChange() {
        return outflows.stream()
                        .anyMatch(outflow ->
                                outflow.kind() == OutflowKind.REFUND && outflow.state() == OutflowState.REPORTED)
                || balance().reserved() > 0;
    }

    /** The part of the provider's refunded total that neither a known refund nor one that we are sending explains. */
    public long unexplainedMinor(long totalMinor) {
        long sends = openRefunds()
                .filter(Refund::sent)
                .mapToLong(refund -> remainingReservation(refund, Outflow::lowersBalance))
                .sum();
        return Math.max(
                0,
                totalMinor
                        - sends
                        - summedRefunds.refunded()
                        - sumCountedMinor(outflow -> outflow.kind() == OutflowKind.REFUND && outflow.lowersBalance()));
    }

    /** Whether a provider's refunded total has money that our records lack, and that operators have not decided on. False for null. */
    public boolean hasUndecidedUnexplainedAmount(@Nullable Money total) {
        return total != null && unexplainedMinor(total.minor()) > 0 && !isUnexplainedAmountDecided(total);
    }

    /** Whether operators have confirmed or dismissed all that is unexplained in a provider's refunded total. False for null. */
    public boolean isUnexplainedAmountDecided(@Nullable Money total) {
        return total != null
                && outflows.stream()
                        .anyMatch(outflow -> outflow.kind() == OutflowKind.UNEXPLAINED
                                && outflow.status().overruled()
                                && outflow.amount() != null
                                && outflow.amount().minor() >= unexplainedMinor(total.minor()));
    }

    /**
     * The outflows that the provider must confirm or refute before more money may leave. They include a failed refund that may have been
     * paid after all, a succeeded refund that may have come back, and a chargeback that may have grown.
     */
    public List<Outflow> outflowsAwaitingConfirmation() {
        return Stream.concat(
                        outflows.stream()
                                .filter(outflow -> outflow.isReversedButContradicted()
                                        || outflow.mayHaveFurtherChargeback()
                                        || (isPayoutReportedToCaller(outflow) && outflow.mayHaveComeBack())),
                        unreversedUnexpectedOutflows().filter(outflow -> !outflow.isConfirmed()))
                .toList();
    }

    /** The payment's other outflows and refunds that may have paid the customer what this refund asks for, or may be about to. */
    public SameDebt sameDebt(Refund refund) {
        return new SameDebt(this, refund);
    }

    /** The payment's cases: all that operators must decide about it, except for refunds in manual review. */
    public List<Case> cases() {
        return new CaseRules(this).cases();
    }

    /** How the money really paid for a closed refund differs from what we told its caller; null if it agrees, or the refund is open. */
    public @Nullable CaseReason closedRefundMismatch(Refund refund) {
        return new CaseRules(this).closedRefundMismatch(refund);
    }

    /** How much of the amount that we told the caller was paid is not covered by confirmed money: the refund's own, and {@code others}. */
    public long shortfall(Refund refund, List<Outflow> others) {
        return new CaseRules(this).shortfall(refund, others);
    }

    /**
     * The outflows whose change reopens a case that operators have closed by accepting the situation: all that are confirmed, except
     * what we sent for the caller's own refunds and no longer poll.
     */
    Stream<Outflow> outflowsForFingerprint() {
        return outflows.stream()
                .filter(outflow -> outflow.isConfirmed()
                        && (!isSoleExpectedPayoutAmong(Outflow::isConfirmed, outflow)
                                || paysOperatorsRefund(outflow)
                                || outflow.watched()));
    }

    /** The outflows that lower the balance and are not just our own sends, such as dashboard refunds. */
    public Stream<Outflow> unreversedUnexpectedOutflows() {
        return outflows.stream()
                .filter(outflow -> outflow.lowersBalance() && !isSoleExpectedPayoutOfItsRefund(outflow));
    }

    private Stream<Refund> openRefunds() {
        return refunds.values().stream().filter(refund -> !refund.state().isClosed());
    }

    long sumCountedMinor(Predicate<Outflow> which) {
        return outflows.stream().filter(which).mapToLong(this::countedMinor).reduce(0, Outflow::cappedSum);
    }
}
