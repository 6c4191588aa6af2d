package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money from a payment back to its customer, whoever caused it: a refund, a chargeback or a manual payout
 * (docs/explanation/outflows.md). A manual payout has the kind {@code TRANSFER}. Times come from the database's clock.
 *
 * @param reference the provider's ID of the refund or dispute, or an ID that we generated for a manual payout
 * @param paysRefundId the row ID of our refund that this money pays; null if there is none
 * @param assigned true if we did not send this money, but an operator or the caller has said that it pays that refund
 * @param amount the reported amount; null if unknown
 * @param watched whether we keep polling the provider even after the outflow is confirmed. Set when an operator's decision concerned or
 *     relied on the outflow, or when it was missing from the provider's list of refunds
 * @param createdNoLaterThan a time by which the provider had created the outflow, rounded down to the provider's precision; null if unknown
 * @param countedAt when the outflow was deducted from the refundable balance; null if it never was
 * @param confirmedAt when the outflow last became {@code CONFIRMED}; null if it never did
 */
public record Outflow(
        long id,
        OutflowKind kind,
        String reference,
        @Nullable Long paysRefundId,
        boolean assigned,
        @Nullable Money amount,
        OutflowStatus status,
        ReportSource source,
        boolean watched,
        @Nullable Instant createdNoLaterThan,
        @Nullable Instant countedAt,
        @Nullable Instant confirmedAt) {

    /**
     * The reference of an {@link OutflowKind#UNEXPLAINED} outflow. {@code cause}: a dispute's ID, an event's type, or null.
     */
    public static String unexplainedReference(String providerPaymentId, @Nullable String cause) {
        return cause == null ? providerPaymentId : providerPaymentId + " " + cause;
    }

    /** The type of the event that reported an {@link ReportSource#UNCOLLECTED} outflow; null for any other source. */
    public @Nullable String uncollectedEventType() {
        return source == ReportSource.UNCOLLECTED ? reference.substring(reference.indexOf(' ') + 1) : null;
    }

    /**
     * Whether the caller declared this outflow as an earlier refund made by another system. For example, a caller registers a ticket
     * together with the 15.00 that its old system refunded, and then requests 15.00 under a new key. The old refund lowers the balance. The
     * shop already knows about it, so the new request is not a possible duplicate.
     */
    public boolean isHistory() {
        return source == ReportSource.HISTORY;
    }

    /** Whether {@code reference} is the provider's ID of this refund, and not an ID that we generated. */
    public boolean hasProviderRefundId() {
        return kind == OutflowKind.REFUND && !reference.startsWith(ParsedRefund.LOCAL_ID_PREFIX);
    }

    /** Whether it is a lost dispute that only the caller has reported. */
    public boolean isCallerReportedChargeback() {
        return kind == OutflowKind.DISPUTE && source == ReportSource.CALLER;
    }

    /** The prefix of the {@code reference} of every manual payout that operators record. */
    private static final String TRANSFER_PREFIX = "resolution-";

    /** The prefix of the {@code reference} of every manual payout that a caller declares as an earlier refund. */
    public static final String DECLARED_TRANSFER_PREFIX = ParsedRefund.LOCAL_ID_PREFIX + "transfer-";

    /** The {@code reference} of a manual payout. {@code proposalId}: the ID of the operator's decision that recorded it. */
    public static String transferReference(long proposalId) {
        return TRANSFER_PREFIX + proposalId;
    }

    public OutflowState state() {
        return status.state();
    }

    public boolean lowersBalance() {
        return state() != OutflowState.REVERSED;
    }

    public boolean isConfirmed() {
        return state() == OutflowState.CONFIRMED;
    }

    /** Whether it is confirmed, and is not an open dispute, which may still be won. */
    public boolean hasLeft() {
        return isConfirmed() && !(kind == OutflowKind.DISPUTE && isPending());
    }

    boolean isManualPayoutOfRefund() {
        return kind == OutflowKind.TRANSFER && paysRefundId != null;
    }

    /** Whether the provider last reported the refund as pending, or the dispute as open. */
    public boolean isPending() {
        return status.proven() == ReportedRefund.Status.PENDING;
    }

    /** Whether this outflow was reported to us, or created at the provider, before the given time. */
    public boolean wasPaidOrKnownBefore(Instant time) {
        return isBefore(countedAt, time) || isBefore(createdNoLaterThan, time);
    }

    /** Whether the outflow failed or was dismissed by operators, but an unverified webhook says otherwise. */
    public boolean isReversedButContradicted() {
        OutflowStatus.OpenHint hint = status.openHint();
        return !lowersBalance() && hint != null && !hint.refutable() && status.hasContradictingHint();
    }

    /** Whether the outflow is recorded as paid, but an unverified report gives a status other than "succeeded". */
    public boolean mayHaveBeenReturned() {
        OutflowStatus.OpenHint hint = status.openHint();
        return isConfirmed() && hint != null && hint.reportedStatus() != ReportedRefund.Status.SUCCEEDED;
    }

    /** Whether it is a lost dispute, and a settlement file shows a further chargeback that is not checked yet. */
    boolean mayHaveFurtherChargeback() {
        OutflowStatus.OpenHint hint = status.openHint();
        return kind == OutflowKind.DISPUTE
                && isConfirmed()
                && hint != null
                && hint.reportedStatus() == ReportedRefund.Status.UNKNOWN;
    }

    /** Whether operators dismissed the outflow even though the provider last reported it as paid or pending. */
    private boolean isDismissedButShownPaid() {
        return !lowersBalance()
                && !isCallerReportedChargeback()
                && status.proven() != null
                && status.proven() != ReportedRefund.Status.FAILED;
    }

    /** Whether the outflow must be looked up: it is pending, has an unverified report, or is {@code watched}. */
    public boolean needsLookup() {
        boolean isDismissedUnproven = status.overruled() && status.proven() == null && !isCallerReportedChargeback();
        return status.needsLookup()
                || (kind != OutflowKind.TRANSFER
                        && watched
                        && (lowersBalance() || isDismissedButShownPaid() || isDismissedUnproven));
    }

    /**
     * Returns a string that changes when the outflow or its unverified reports change. Used to detect that an operator decided on stale
     * data.
     */
    public String fingerprint() {
        return moneyFingerprint() + " " + status.hasContradictingHint();
    }

    public String moneyFingerprint() {
        return id + " " + state() + " " + amount + " " + paysRefundId + " " + status.proven();
    }

    /** Describes the outflow for use in messages, such as {@code refund re_1 of 25.00 EUR}. */
    public String describe() {
        if (source == ReportSource.UNCOLLECTED) {
            return "an uncollected amount (" + uncollectedEventType() + ")";
        }
        String of = amount == null ? "" : " of " + amount;
        return kind == OutflowKind.UNEXPLAINED
                ? "an unidentified refund or chargeback" + of
                : kind.word() + " " + reference + of;
    }

    /** Adds two amounts up to a cap, so that a file with thousands of huge, incorrect amounts cannot overflow the sum. */
    static long cappedSum(long sum, long minor) {
        return Math.min(sum + minor, 1_000 * Money.MAX_MINOR);
    }

    private static boolean isBefore(@Nullable Instant instant, Instant limit) {
        return instant != null && instant.isBefore(limit);
    }
}
