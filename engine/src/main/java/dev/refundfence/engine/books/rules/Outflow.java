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
 * One movement of money from a payment back to its customer, whoever caused it: a refund, a chargeback or a bank transfer
 * (docs/explanation/outflows.md). The <em>caller</em> is the service that requests refunds, such as a shop. Times are the database's.
 *
 * @param reference the provider's id of the refund or dispute, or our own name for a transfer
 * @param paysRefundId the row id of our refund that this money belongs to; null if none
 * @param assigned whether we did not send it, and an operator or the caller has said that it pays that refund
 * @param amount as reported; null if unknown
 * @param watched whether we keep polling the provider for it even after its confirmation. Set when an operator's decision was about it or
 *     counted on its money, or when the provider's list of refunds has lacked it
 * @param createdNoLaterThan a time by which the provider had made it, rounded down to its precision; null if unknown
 * @param countedAt since when it is deducted from what is refundable; null if it never was
 * @param confirmedAt when it last became {@code CONFIRMED}; null if never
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
     * The reference of an {@link OutflowKind#UNEXPLAINED} outflow. {@code cause}: a dispute's id, an event's type, or null.
     */
    public static String unexplainedReference(String providerPaymentId, @Nullable String cause) {
        return cause == null ? providerPaymentId : providerPaymentId + " " + cause;
    }

    /** The type of the event that reported an {@link ReportSource#UNCOLLECTED} outflow; null for any other source. */
    public @Nullable String uncollectedEventType() {
        return source == ReportSource.UNCOLLECTED ? reference.substring(reference.indexOf(' ') + 1) : null;
    }

    /**
     * Whether the caller has declared it as an earlier refund by another system. For example, a caller registers a ticket
     * with the 15.00 that its old system gave back, and then asks for 15.00 under a new key. The old refund lowers the
     * balance, but the shop's new request has seen it, and so is no possible duplicate.
     */
    public boolean isHistory() {
        return source == ReportSource.HISTORY;
    }

    /** Whether {@code reference} is the provider's id of this refund, and not a name that we made up because we were given none. */
    public boolean hasProviderRefundId() {
        return kind == OutflowKind.REFUND && !reference.startsWith(ParsedRefund.LOCAL_ID_PREFIX);
    }

    /** Whether it is a lost dispute that only the caller has reported. */
    public boolean isCallerReportedChargeback() {
        return kind == OutflowKind.DISPUTE && source == ReportSource.CALLER;
    }

    /** The start of the {@code reference} of every bank transfer that operators record. */
    private static final String TRANSFER_PREFIX = "resolution-";

    /** The start of the {@code reference} of every transfer that a caller declares as an earlier refund. */
    public static final String DECLARED_TRANSFER_PREFIX = ParsedRefund.LOCAL_ID_PREFIX + "transfer-";

    /** The {@code reference} of a bank transfer. {@code proposalId}: the id of the operator's decision that recorded it. */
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
    boolean hasLeft() {
        return isConfirmed() && !(kind == OutflowKind.DISPUTE && isPending());
    }

    boolean isManualPayoutOfRefund() {
        return kind == OutflowKind.TRANSFER && paysRefundId != null;
    }

    /** Whether the provider has last shown it as on its way, or a dispute as open. */
    public boolean isPending() {
        return status.proven() == ReportedRefund.Status.PENDING;
    }

    /** Whether we had heard of this money, or the provider had paid it, before that time. */
    public boolean wasPaidOrKnownBefore(Instant time) {
        return isBefore(countedAt, time) || isBefore(createdNoLaterThan, time);
    }

    /** Whether it has failed or operators dismissed it, but a webhook that no lookup has checked yet says otherwise. */
    public boolean isReversedButContradicted() {
        OutflowStatus.OpenHint hint = status.openHint();
        return !lowersBalance() && hint != null && !hint.refutable() && status.hasContradictingHint();
    }

    /** Whether we took it as paid, but an unchecked webhook or other report gives another status than "succeeded". */
    public boolean mayHaveComeBack() {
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

    /** Whether operators have dismissed it although the provider last showed it as paid or on its way. */
    private boolean isDismissedButShownPaid() {
        return !lowersBalance()
                && !isCallerReportedChargeback()
                && status.proven() != null
                && status.proven() != ReportedRefund.Status.FAILED;
    }

    /** Whether the outflow must be looked up: it is pending, has an unchecked report, or is {@code watched}. */
    public boolean needsLookup() {
        boolean isDismissedUnproven = status.overruled() && status.proven() == null && !isCallerReportedChargeback();
        return status.needsLookup()
                || (kind != OutflowKind.TRANSFER
                        && watched
                        && (lowersBalance() || isDismissedButShownPaid() || isDismissedUnproven));
    }

    /** A text that changes when the money or its unchecked reports change, to detect that an operator decided on outdated data. */
    public String fingerprint() {
        return moneyFingerprint() + " " + status.hasContradictingHint();
    }

    public String moneyFingerprint() {
        return id + " " + state() + " " + amount + " " + paysRefundId + " " + status.proven();
    }

    /** For people, such as {@code refund re_1 of 25.00 EUR}. */
    public String describe() {
        if (source == ReportSource.UNCOLLECTED) {
            return "an uncollected amount (" + uncollectedEventType() + ")";
        }
        String of = amount == null ? "" : " of " + amount;
        return kind == OutflowKind.UNEXPLAINED ? "an unexplained outflow" + of : kind.word() + " " + reference + of;
    }

    /** Adds two amounts up to a cap, so that a file with thousands of huge false amounts cannot overflow the sum. */
    static long cappedSum(long sum, long minor) {
        return Math.min(sum + minor, 1_000 * Money.MAX_MINOR);
    }

    private static boolean isBefore(@Nullable Instant instant, Instant limit) {
        return instant != null && instant.isBefore(limit);
    }
}
