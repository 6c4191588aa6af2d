package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Requester;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One payment's refunds and outflows (the money that has gone back to the customer), and what follows from them: its balance, the questions
 * that operators must decide (cases), and possible duplicates ({@link DuplicateRule}). The <em>caller</em> is the service that
 * requests refunds, such as a shop. Pure and immutable. Amounts are minor units of the payment's currency.
 *
 * <p>To load fewer rows, a payment {@linkplain #isPlain() with only ordinary refunds} may have some of them only as a sum. For example, of
 * 2,000 succeeded refunds of 1.00 and one that is being sent, only that one is loaded, and 2,000.00 are {@link SummedRefunds}.
 */
public final class PaymentBooks {

    /**
     * One refund request of the payment, and what became of it.
     *
     * @param seenMinor how much external money its requester or operators have seen; see {@link DuplicateRule}
     * @param sent whether we have begun to send it to the provider
     * @param noSendExecuted whether the provider is known to have carried out none of our requests to pay it; false if we made none
     * @param lastUnansweredAt the start of our latest request to pay it that got no answer; null if there is no such request
     * @param rejected whether it was rejected at acceptance, so that it was never owed
     * @param endedUnpaid whether it was accepted, and we have ever told its caller that the provider did not pay it
     * @param booking the provider's refund that we reported to its caller; null unless it has succeeded
     * @param closedAt null while it is open
     */
    public record Refund(
            long id,
            String operationKey,
            long amountMinor,
            Requester requester,
            long seenMinor,
            RefundState state,
            boolean sent,
            boolean noSendExecuted,
            @Nullable Instant lastUnansweredAt,
            boolean rejected,
            boolean endedUnpaid,
            @Nullable Booking booking,
            Instant createdAt,
            @Nullable Instant closedAt) {

        public boolean isReportedToCallerAsPaid() {
            return state == RefundState.SUCCEEDED || state == RefundState.PAID_ANOTHER_WAY;
        }

        boolean isOfShop() {
            return requester instanceof Requester.Shop;
        }

        boolean matchesWhatWeSent(Outflow outflow, long countedMinor) {
            return sent
                    && !noSendExecuted
                    && outflow.kind() == OutflowKind.REFUND
                    && !outflow.assigned()
                    && countedMinor == amountMinor;
        }

        /**
         * Whether it has ended, and the provider has rejected every send: in its response, or later by failing the refund that it had taken.
         *
         * @param own all of this refund's outflows, the reversed ones too
         */
        boolean hasEndedRejectedByProvider(List<Outflow> own) {
            boolean haveAllFailed = own.stream()
                    .allMatch(outflow -> !outflow.lowersBalance()
                            && outflow.status().proven() == ReportedRefund.Status.FAILED
                            && !outflow.isReversedButContradicted());
            return (state == RefundState.FAILED || state == RefundState.CANCELLED)
                    && haveAllFailed
                    && (noSendExecuted || (!own.isEmpty() && lastUnansweredAt == null));
        }
    }

    /** The provider's id and amount under which a refund was recorded as paid. */
    public record Booking(String providerRefundId, Money moved) {}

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

    /** The most that the provider with this configured name refunds of the payment in total, in minor units. */
    public record ProviderLimit(String provider, long minor) {}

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
    private final @Nullable ProviderLimit providerLimit;
    private final ReadState readState;
    private final int duplicateThresholdPercent;
    private final Map<Long, Refund> refunds = new LinkedHashMap<>();
    private final List<Outflow> outflows;

    private final SummedRefunds summedRefunds;
    private final Map<Long, List<Outflow>> unreversedOutflowsByRefundId = new HashMap<>();

    /** The books of a payment without a {@link ProviderLimit}. */
    public PaymentBooks(
            Money captured,
            int duplicateThresholdPercent,
            Collection<Refund> refunds,
            List<Outflow> outflows,
            SummedRefunds summed,
            ReadState read) {
        this(captured, null, duplicateThresholdPercent, refunds, outflows, summed, read);
    }

    /**
     * Takes copies. Each list must have its oldest element first.
     *
     * @param duplicateThresholdPercent see {@link DuplicateRule}
     */
    public PaymentBooks(
            Money captured,
            @Nullable ProviderLimit providerLimit,
            int duplicateThresholdPercent,
            Collection<Refund> refunds,
            List<Outflow> outflows,
            SummedRefunds summed,
            ReadState read) {
        this.providerLimit = providerLimit;
        this.readState = read;
        this.summedRefunds = summed;
        this.captured = captured;
        this.duplicateThresholdPercent = duplicateThresholdPercent;
        this.outflows = List.copyOf(outflows);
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
                captured,
                providerLimit,
                duplicateThresholdPercent,
                changed.values(),
                outflows,
                summedRefunds,
                readState);
    }

    public PaymentBooks with(Outflow outflow) {
        List<Outflow> changed = Stream.concat(
                        outflows.stream().filter(other -> other.id() != outflow.id()), Stream.of(outflow))
                .sorted(Comparator.comparingLong(Outflow::id))
                .toList();
        return new PaymentBooks(
                captured, providerLimit, duplicateThresholdPercent, refunds(), changed, summedRefunds, readState);
    }

    /** A copy whose {@link SummedRefunds} are the payment row's {@code reserved} and {@code refunded}, less the refunds that are loaded. */
    public PaymentBooks withStoredBalance(long reserved, long refunded) {
        BalanceBreakdown own = balance();
        var rest = new SummedRefunds(reserved - own.reserved(), refunded - own.refunded());
        return new PaymentBooks(
                captured, providerLimit, duplicateThresholdPercent, refunds(), outflows, rest, readState);
    }

    /**
     * A copy in which the refund is an operator's new request to pay its amount by hand, so that the gate can decide on it as on a send.
     * The transfer that the operator's proposal has already recorded is left out. So is the provider's limit, which binds only the provider.
     */
    public PaymentBooks withManualPayoutOf(Refund refund, long seenMinor) {

        var payout = new Refund(
                refund.id(),
                refund.operationKey(),
                refund.amountMinor(),
                new Requester.Operator(""),
                seenMinor,
                RefundState.READY,
                false,
                false,
                null,
                false,
                false,
                null,
                refund.createdAt(),
                null);
        List<Outflow> others = outflows.stream()
                .filter(outflow -> !(outflow.isManualPayoutOfRefund() && paysRefund(outflow, refund::equals)))
                .toList();
        return new PaymentBooks(captured, duplicateThresholdPercent, refunds(), others, summedRefunds, readState)
                .with(payout);
    }

    public ReadState readState() {
        return readState;
    }

    public Money captured() {
        return captured;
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

    /** The minor units of all outflows that lower the balance. May exceed the captured amount. */
    public long givenBackMinor() {
        return sumCountedMinor(Outflow::lowersBalance);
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

    /** Whether the outflow is exactly what we sent for a refund, which has no other outflow. */
    boolean isSoleExpectedPayoutOfItsRefund(Outflow outflow) {
        return isSoleExpectedPayoutAmong(Outflow::lowersBalance, outflow);
    }

    private boolean isSoleExpectedPayoutAmong(Predicate<Outflow> counted, Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null
                && !refund.endedUnpaid()
                && refund.matchesWhatWeSent(outflow, countedMinor(outflow))
                && (refund.booking() == null || (isPayoutReportedToCaller(outflow) && !outflow.isPending()))
                && unreversedOutflowsOf(refund).stream().filter(counted).count() == 1;
    }

    /** Whether the outflow belongs to one of our refunds that passes the test. */
    boolean paysRefund(Outflow outflow, Predicate<Refund> test) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null && test.test(refund);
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

    public @Nullable ProviderLimit providerLimit() {
        return providerLimit;
    }

    /**
     * The part of the payment that the provider will not refund, and that operators have not paid in another way. For example, a voucher
     * paid 25.00 of 80.00. After a bank transfer of those 25.00 this is zero, and the provider can still refund 55.00.
     */
    public long unrefundableMinor() {
        return providerLimit == null ? 0 : Math.max(0, captured.minor() - providerLimit.minor() - transferredMinor());
    }

    /** Whether the open refunds need more than the provider can still refund. */
    public boolean exceedsProviderLimit() {
        if (providerLimit == null) {
            return false;
        }
        BalanceBreakdown balance = balance();
        return balance.reserved() + balance.refunded() + balance.outside() - transferredMinor() > providerLimit.minor();
    }

    private long transferredMinor() {
        return sumCountedMinor(outflow -> outflow.kind() == OutflowKind.TRANSFER && outflow.lowersBalance());
    }

    /**
     * Whether only the caller's single refunds have taken money from the payment, each as it was sent and confirmed by the provider, and
     * operators have nothing to decide. The refunds then need not be checked against each other for duplicates.
     */
    public boolean isPlain() {
        return readState == ReadState.NOT_NEEDED
                && providerLimit == null
                && openRefunds().allMatch(Refund::isOfShop)
                && refunds.values().stream().noneMatch(refund -> refund.state() == RefundState.PAID_ANOTHER_WAY)
                && outflows.stream()
                        .noneMatch(outflow -> outflow.lowersBalance()
                                ? !isSoleExpectedPayoutOfItsRefund(outflow)
                                        || !paysRefund(outflow, Refund::isOfShop)
                                        || isUnprovenOrContradicted(outflow)
                                : outflow.isReversedButContradicted())
                // A negative sum shows that the stored balance is wrong.
                && summedRefunds.reserved() >= 0
                && balance().excess() == 0
                && cases().isEmpty();
    }

    /** Whether nobody has asked us for a refund: the caller has at most declared refunds by another system. Needs all refunds loaded. */
    public boolean hasNoRefundRequestToUs() {
        return refunds.values().stream().allMatch(this::isDeclaredEarlierRefund);
    }

    /**
     * Whether we have begun a send that is open, has paid, or may have. False if the provider has rejected all sends, their refunds have
     * ended, and no report contradicts that. Needs all refunds loaded.
     */
    public boolean hasSendThatMayHavePaid() {
        return sentRefunds()
                .anyMatch(refund -> readState != ReadState.NOT_NEEDED
                        || !refund.hasEndedRejectedByProvider(outflows.stream()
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

    boolean isDeclaredEarlierRefund(Refund refund) {
        return unreversedOutflowsOf(refund).stream().anyMatch(Outflow::isHistory);
    }

    /** The amount that is reserved by open refunds which were never sent. Needs all refunds loaded. */
    public long reservedUnsentMinor() {
        return openRefunds()
                .filter(refund -> !refund.sent())
                .mapToLong(refund -> remainingReservation(refund, Outflow::lowersBalance))
                .sum();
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
     * an unchecked report is all that we know of it, because a webhook often overtakes the response to our send.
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
    long remainingReservation(Refund refund, Predicate<Outflow> which) {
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

    public DuplicateRule duplicateRule() {
        return new DuplicateRule(this, duplicateThresholdPercent);
    }

    /** Whether lost disputes have taken the whole payment. A dispute of unknown amount or in another currency may be partial. */
    public boolean isWhollyChargedBack() {
        return sumCountedMinor(outflow ->
                        outflow.kind() == OutflowKind.DISPUTE && outflow.hasLeft() && hasKnownAmount(outflow))
                >= captured.minor();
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
                                || !paysRefund(outflow, Refund::isOfShop)
                                || outflow.watched()));
    }

    /** The outflows that lower the balance and are not just our own sends, such as dashboard refunds. */
    public Stream<Outflow> unreversedUnexpectedOutflows() {
        return outflows.stream()
                .filter(outflow -> outflow.lowersBalance() && !isSoleExpectedPayoutOfItsRefund(outflow));
    }

    Stream<Refund> openRefunds() {
        return refunds.values().stream().filter(refund -> !refund.state().isClosed());
    }

    /** The sum of the {@link #countedMinor} of these outflows. */
    public long sumMinor(List<Outflow> which) {
        return which.stream().mapToLong(this::countedMinor).reduce(0, Outflow::cappedSum);
    }

    long sumCountedMinor(Predicate<Outflow> which) {
        return outflows.stream().filter(which).mapToLong(this::countedMinor).reduce(0, Outflow::cappedSum);
    }
}
