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
 * One payment's refunds and {@linkplain Outflow outflows}, and everything computed from them: the balance, the cases for operators and
 * possible duplicates ({@link DuplicateRule}). Immutable. Amounts are minor units of the payment's currency.
 *
 * <p>To load fewer rows, the books {@linkplain #canSumRefunds() may hold} some of the refunds only as a sum. For example, if 2,000 refunds
 * of 1.00 have succeeded and one more is being sent, only the last one is loaded. The other 2,000.00 is
 * in {@link SummedRefunds}. Questions that need every refund are on {@link CompleteBooks}.
 */
public sealed class PaymentBooks permits CompleteBooks {

    /**
     * One refund request for the payment, and its outcome.
     *
     * @param seenMinor how much external money the requester or operators have seen; see {@link DuplicateRule}
     * @param sent whether we have started sending the refund to the provider
     * @param noSendExecuted whether we know that the provider executed none of our sends; false if there were no sends
     * @param lastUnansweredAt when the latest send without a response started; null if there is no such send
     * @param rejected whether the request was rejected at intake, so that the money was never owed
     * @param endedUnpaid whether the refund was accepted, and we have at some point reported to the caller that the provider did not pay it
     * @param recordedPayout the provider refund that we reported to the caller; null unless the refund has succeeded
     * @param closedAt null while the refund is open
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
            @Nullable RecordedPayout recordedPayout,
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
         * Whether the refund has finished and the provider has declined every send, either in its response or by failing the refund later.
         *
         * @param own all of this refund's outflows, including reversed ones
         */
        boolean hasFinishedAsDeclined(List<Outflow> own) {
            boolean haveAllFailed = own.stream()
                    .allMatch(outflow -> !outflow.lowersBalance()
                            && outflow.status().proven() == ReportedRefund.Status.FAILED
                            && !outflow.isReversedButContradicted());
            return (state == RefundState.FAILED || state == RefundState.CANCELLED)
                    && haveAllFailed
                    && (noSendExecuted || (!own.isEmpty() && lastUnansweredAt == null));
        }
    }

    /** The provider's ID and amount under which a refund was recorded as paid. */
    public record RecordedPayout(String providerRefundId, Money moved) {}

    /**
     * The parts of a payment's balance.
     *
     * @param reserved the requested amounts of the open refunds
     * @param refunded the amount paid by succeeded refunds, as confirmed by the provider or by operators
     * @param external all other money that lowers the balance, such as dashboard refunds and chargebacks
     * @param reported the unconfirmed part of {@code external}, known only from a webhook, a file or a single operator
     * @param excess the amount by which the reserved, refunded and external amounts together exceed the captured amount
     */
    public record BalanceBreakdown(long reserved, long refunded, long external, long reported, long excess) {}

    /** The maximum total that the provider will refund for this payment, in minor units. {@code provider} is its configured name. */
    public record ProviderLimit(String provider, long minor) {}

    /** The sums of the refunds that were not loaded: those that await their first send, and the succeeded ones. */
    public record SummedRefunds(long reserved, long refunded) {

        public static final SummedRefunds NONE = new SummedRefunds(0, 0);
    }

    /** A problem that operators must resolve. If they accept it, it reopens only when {@code fingerprint} changes. */
    public record Case(
            CaseReason reason,
            @Nullable Long refundId,
            @Nullable Long outflowId,
            long amountMinor,
            String fingerprint) {}

    /**
     * An outflow with the details that the operators' pages and the APIs show beside it.
     *
     * @param countedMinor the amount by which the outflow lowers the balance, unless its refund has already reserved that; zero if it is
     *     reversed
     * @param operationKey the key of the refund that it pays; null if it pays none of ours
     */
    public record OutflowEntry(
            Outflow outflow, long countedMinor, @Nullable String operationKey) {

        public long id() {
            return outflow.id();
        }
    }

    /** Whether we must fetch the payment from its provider because a report contradicts our records. Nothing is paid until we have. */
    public enum ReadState {
        NOT_NEEDED,
        AWAITED,
        /** The payment cannot be fetched, or the provider has not responded in time, so operators must check it. */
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
     * Copies the collections, which must be ordered oldest first.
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
                captured, providerLimit, duplicateThresholdPercent, loadedRefunds(), changed, summedRefunds, readState);
    }

    /** A copy whose {@link SummedRefunds} are the payment row's {@code reserved} and {@code refunded}, minus the loaded refunds. */
    public PaymentBooks withStoredBalance(long reserved, long refunded) {
        BalanceBreakdown own = balance();
        var rest = new SummedRefunds(reserved - own.reserved(), refunded - own.refunded());
        return new PaymentBooks(
                captured, providerLimit, duplicateThresholdPercent, loadedRefunds(), outflows, rest, readState);
    }

    /**
     * Returns a copy in which the refund is replaced by an operator's new request for the same amount, so that the send rules can check a
     * manual payout as if it were a send. The copy omits the manual payout that the operator's proposal has already recorded. It also omits
     * the provider's limit, which does not apply to manual payouts.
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
        return new PaymentBooks(captured, duplicateThresholdPercent, loadedRefunds(), others, summedRefunds, readState)
                .with(payout);
    }

    /**
     * For code that accepts partly loaded books, but has a branch that only a payment with complete books can reach. For example, a payment
     * with a {@link ProviderLimit} is always loaded completely. Elsewhere, declare a {@link CompleteBooks} parameter.
     *
     * @throws IllegalStateException unless these books were loaded as {@link CompleteBooks}
     */
    public CompleteBooks requireComplete() {
        if (this instanceof CompleteBooks complete) {
            return complete;
        }
        throw new IllegalStateException("expected all of the payment's refunds to be loaded");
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

    /** The loaded outflows. Those of the {@link SummedRefunds} are not among them. */
    public List<Outflow> outflows() {
        return outflows;
    }

    /** The payment's refund with this row ID, which must exist. */
    public Refund refund(long id) {
        return Objects.requireNonNull(findRefund(id), "the refund does not belong to this payment");
    }

    Collection<Refund> loadedRefunds() {
        return refunds.values();
    }

    /** The sum of the {@linkplain #outflows loaded outflows} that lower the balance. May exceed the captured amount. */
    public long totalOutflowsMinor() {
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
                && (refund.recordedPayout() == null || (isPayoutReportedToCaller(outflow) && !outflow.isPending()))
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

    /**
     * Whether this is the outflow through which a refund succeeded: a provider refund, or a manual payout that the caller declared under
     * the refund's key.
     */
    boolean isPayoutReportedToCaller(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null
                && refund.recordedPayout() != null
                && refund.recordedPayout().providerRefundId().equals(outflow.reference());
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
        long deducted = sumOutflowsAndReservations(Outflow::lowersBalance);
        return new BalanceBreakdown(
                reserved + summedRefunds.reserved(),
                refunded + summedRefunds.refunded(),
                deducted - reserved - refunded,
                deducted - sumOutflowsAndReservations(Outflow::isConfirmed),
                Math.max(0, deducted + summedRefunds.reserved() + summedRefunds.refunded() - captured.minor()));
    }

    public @Nullable ProviderLimit providerLimit() {
        return providerLimit;
    }

    /**
     * The part of the payment that the provider will not refund, minus any manual payouts. For example, a customer paid 25.00 of 80.00 with
     * a voucher, so 25.00 is unrefundable. After a manual payout of that 25.00 the result is zero, and the provider can still refund 55.00.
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
        return balance.reserved() + balance.refunded() + balance.external() - transferredMinor()
                > providerLimit.minor();
    }

    private long transferredMinor() {
        return sumCountedMinor(outflow -> outflow.kind() == OutflowKind.TRANSFER && outflow.lowersBalance());
    }

    /**
     * Whether the payment has only ordinary refunds: all are the shop's own single requests, each was paid exactly as it was sent, and
     * operators have nothing to resolve. The refunds of such a payment need not be checked against each other for duplicates.
     */
    public boolean hasOnlyOrdinaryRefunds() {
        return isOrdinaryApartFrom(_ -> false);
    }

    /**
     * Whether the rules may load the refunds that have succeeded or were never sent as one sum. The payment must have
     * {@linkplain #hasOnlyOrdinaryRefunds only ordinary refunds}, apart from confirmed refunds that were made elsewhere.
     *
     * <p>For example, 5.00 was refunded in the dashboard, and the shop has since refunded 20.00 a thousand times. Whether one of those
     * looks paid twice depends only on its own amounts and on the 5.00. The 5.00 is always loaded, and any change to it recounts the
     * payment from all rows.
     */
    public boolean canSumRefunds() {
        if (!isOrdinaryApartFrom(this::isConfirmedExternalRefund)) {
            return false;
        }
        // If a refund has seen more external money than is left, the next recount must load it to lower that amount.
        long externalMinor = sumCountedMinor(this::isConfirmedExternalRefund);
        return externalMinor == 0 || refunds.values().stream().allMatch(refund -> refund.seenMinor() <= externalMinor);
    }

    private boolean isConfirmedExternalRefund(Outflow outflow) {
        return outflow.kind() == OutflowKind.REFUND
                && outflow.paysRefundId() == null
                && outflow.isConfirmed()
                && !isUnprovenOrContradicted(outflow);
    }

    private boolean isOrdinaryApartFrom(Predicate<Outflow> isIgnored) {
        return readState == ReadState.NOT_NEEDED
                && providerLimit == null
                && openRefunds().allMatch(Refund::isOfShop)
                && refunds.values().stream().noneMatch(refund -> refund.state() == RefundState.PAID_ANOTHER_WAY)
                && outflows.stream()
                        .filter(isIgnored.negate())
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

    public boolean isOfSentRefund(Outflow outflow) {
        Refund refund = refunds.get(outflow.paysRefundId());
        return refund != null && refund.sent();
    }

    public boolean isDeclaredEarlierRefund(Refund refund) {
        return unreversedOutflowsOf(refund).stream().anyMatch(Outflow::isHistory);
    }

    /**
     * Whether another refund that we closed as unpaid has a send without a response, which the provider may still pay and may not list yet.
     * The failure that closed that refund is no guarantee, because it may belong to a refund that somebody made manually under our
     * idempotency key.
     *
     * @param fetchedAt a database time before we fetched the payment from its provider
     */
    public boolean mayOtherUnpaidRefundStillBePaid(Refund refund, ProviderContract contract, Instant fetchedAt) {
        Instant visibleIfSentBy = fetchedAt.minus(contract.sendVisibleWithin());
        return refunds.values().stream()
                .filter(other -> other.endedUnpaid() && other.id() != refund.id())
                .flatMap(other -> Stream.ofNullable(other.lastUnansweredAt()))
                .anyMatch(visibleIfSentBy::isBefore);
    }

    /**
     * Whether we treat the outflow as paid even though the provider has not confirmed it, or a hint contradicts it. False while a hint is
     * all that we have, because a webhook often arrives before the response to our send.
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
    // assigned to the refund frees no reservation, because our own send may have been executed too.
    public long remainingReservation(Refund refund, Predicate<Outflow> which) {
        return Math.max(
                0,
                refund.amountMinor()
                        - unreversedOutflowsOf(refund).stream()
                                .filter(which.and(outflow -> !outflow.assigned()))
                                .mapToLong(this::countedMinor)
                                .reduce(0, Outflow::cappedSum));
    }

    /** The sum of the refunds that we know to be paid or pending, whoever made them. */
    public long paidOrPendingRefundsMinor() {
        return summedRefunds.refunded()
                + sumCountedMinor(outflow -> outflow.kind() == OutflowKind.REFUND && outflow.isConfirmed());
    }

    /**
     * The sum of the refunds that the provider has confirmed and that no report contradicts, for comparison with the provider's refunded
     * total. Unconfirmed refunds are left out, because an incorrect report could hide a real, unknown refund of the same amount.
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

    /**
     * Whether the provider's refunded total includes money that is missing from our records, and that operators have not decided on. False
     * if {@code total} is null.
     */
    public boolean hasUndecidedUnexplainedAmount(@Nullable Money total) {
        return total != null && unexplainedMinor(total.minor()) > 0 && !isUnexplainedAmountDecided(total);
    }

    /**
     * Whether operators have confirmed or dismissed the whole unexplained part of the provider's refunded total. False if {@code total} is
     * null.
     */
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
     * paid after all, a succeeded refund that may have been returned, and a chargeback that may have grown.
     */
    public List<Outflow> outflowsAwaitingConfirmation() {
        return Stream.concat(
                        outflows.stream()
                                .filter(outflow -> outflow.isReversedButContradicted()
                                        || outflow.mayHaveFurtherChargeback()
                                        || (isPayoutReportedToCaller(outflow) && outflow.mayHaveBeenReturned())),
                        unreversedUnexpectedOutflows().filter(outflow -> !outflow.isConfirmed()))
                .toList();
    }

    /** Whether the payout was recorded after this unpaid refund's request, and all money since then, paid or reserved, fits in its amount. */
    public boolean explainsAllLaterMoney(Refund unpaid, Outflow payout) {
        Predicate<Outflow> isLater = outflow -> outflow.lowersBalance()
                && Objects.requireNonNull(outflow.countedAt()).isAfter(unpaid.createdAt());
        return isLater.test(payout) && sumOutflowsAndReservations(isLater) <= unpaid.amountMinor();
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

    /** Returns the problems that operators must resolve for this payment. Refunds in manual review are not included. */
    public List<Case> cases() {
        return new CaseRules(this).cases();
    }

    /**
     * Returns how the money actually paid for a finished refund differs from what we reported to the caller. Null if they agree, or if the
     * refund is still open.
     */
    public @Nullable CaseReason closedRefundMismatch(Refund refund) {
        return new CaseRules(this).closedRefundMismatch(refund);
    }

    /**
     * Returns how much of the amount that we reported as paid is not covered by the refund's own confirmed outflows and those in
     * {@code others}.
     */
    public long shortfall(Refund refund, List<Outflow> others) {
        return new CaseRules(this).shortfall(refund, others);
    }

    /**
     * Returns the outflows that reopen an accepted case when they change. These are all confirmed outflows, except those that we sent for
     * the shop's own refunds and no longer poll.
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
