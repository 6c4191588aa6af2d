package dev.refundfence.rules;

import dev.refundfence.core.Money;
import dev.refundfence.core.Worded;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money from a payment back to its customer, whoever caused it: a refund, a chargeback or a bank
 * transfer (docs/explanation/outflows.md). An outflow <em>counts</em> while it lowers the payment's balance. Times are
 * the database's.
 *
 * @param reference the provider's id of the refund or dispute, or our own name for a transfer
 * @param paysRefundId the row id of our refund that this money belongs to; null if none
 * @param assigned whether we did not send it, and an operator or the caller has said that it pays that refund
 * @param amount as reported; null if unknown
 * @param watched whether it is looked up again even after the provider has confirmed it. Set when operators have
 *     decided on it or relied on it, when a list of refunds has lacked it, or when it was booked at a provider without
 *     keys
 * @param createdNoLaterThan a time by which the provider had made it, rounded down to its precision; null if unknown
 * @param countedAt since when it counts, with this amount; null if it never did
 * @param confirmedAt when it was last confirmed, or {@linkplain #hasArrivedSince arrived}; null if never
 */
public record Outflow(
        long id,
        Kind kind,
        String reference,
        @Nullable Long paysRefundId,
        boolean assigned,
        @Nullable Money amount,
        OutflowStatus status,
        Source source,
        boolean watched,
        @Nullable Instant createdNoLaterThan,
        @Nullable Instant countedAt,
        @Nullable Instant confirmedAt) {

    /**
     * How much older than a request the provider's date of a refund must be. It allows for clock differences, and for a
     * customer who asks the shop and its support on the same day.
     */
    private static final Duration DATE_MARGIN = Duration.ofDays(1);

    /**
     * The reference of an {@link Kind#UNEXPLAINED} outflow. {@code cause}: a dispute's id, an event's type, or null.
     */
    public static String unexplainedReference(String providerPaymentId, @Nullable String cause) {
        return cause == null ? providerPaymentId : providerPaymentId + " " + cause;
    }

    /** The type of the event that reported an {@link Source#UNCOLLECTED} outflow; null for any other source. */
    public @Nullable String uncollectedEventType() {
        return source == Source.UNCOLLECTED ? reference.substring(reference.indexOf(' ') + 1) : null;
    }

    /** How the money left. */
    public enum Kind implements Worded {
        /** A refund at the provider, ours or not. */
        REFUND,
        /** A chargeback. */
        DISPUTE,
        /** A payout in another way, such as a bank transfer. */
        TRANSFER,
        /** Money that the provider says has left, without naming the refund or dispute. See {@code PaymentHint}. */
        UNEXPLAINED
    }

    /** What is known about the money. */
    public enum State implements Worded {
        /** Unconfirmed: only a webhook, a file or one operator says so. It already lowers the balance. */
        REPORTED,
        /** The provider or two operators have confirmed that the money is gone or on its way. It lowers the balance. */
        CONFIRMED,
        /** The money failed, came back, was refuted or was dismissed. It no longer lowers the balance. */
        REVERSED
    }

    /** How we learnt of the outflow. */
    public enum Source implements Worded {
        SEND,
        LOOKUP,
        /** Our send got no answer, and the payment's total has risen by its amount. */
        INFERRED,
        /** A rise of the payment's total at a provider without keys. It may be the sum of several refunds. */
        TOTAL,
        EVENT,
        /** A webhook that says that a bank has taken money, without the amount. A dispute must explain it. */
        BANK,
        /** A webhook that says that the payment was never collected. */
        UNCOLLECTED,
        SETTLEMENT,
        /** The caller has reported a lost dispute, or a refund that does not qualify as {@link #HISTORY}. */
        CALLER,
        /** The caller has declared it with the payment, as a refund by another system. See {@link #isHistory}. */
        HISTORY,
        OPERATOR;

        /** Whether the source is a settlement file or an operator, so that look-ups which find nothing refute it. */
        public boolean isRefutable() {
            return this == SETTLEMENT || this == OPERATOR;
        }
    }

    /**
     * Whether the caller has declared it as an earlier refund by another system. For example, a shop registers a ticket
     * with the 15.00 that its old system gave back, and then asks for 15.00 under a new key. The old refund lowers the
     * balance, but does not stop the new one as a possible duplicate.
     */
    public boolean isHistory() {
        return source == Source.HISTORY;
    }

    /** Whether it is a lost dispute that only the caller has reported. */
    public boolean isCallerReportedLoss() {
        return kind == Kind.DISPUTE && source == Source.CALLER;
    }

    /** Whether it is only known as a rise of the refunded total, large enough to hide a refund of this amount. */
    boolean mayContain(long minor) {
        return source == Source.TOTAL && amount != null && amount.minor() > minor;
    }

    /** How the reference of every transfer begins. */
    public static final String TRANSFER_PREFIX = "resolution-";

    /** The reference of the bank transfer that an operator's proposal with this id has recorded. */
    public static String transferReference(long proposal) {
        return TRANSFER_PREFIX + proposal;
    }

    public State state() {
        return status.state();
    }

    /** Whether it lowers the payment's balance. */
    public boolean counts() {
        return state() != State.REVERSED;
    }

    public boolean isConfirmed() {
        return state() == State.CONFIRMED;
    }

    /** Whether the provider has last shown it as on its way, or a dispute as open. */
    public boolean isPending() {
        return status.proven() == ReportedRefund.Status.PENDING;
    }

    /** When we learnt that this money is gone. For a confirmed dispute that is its loss, not its first report. */
    Instant learntAt() {
        return Objects.requireNonNull(kind == Kind.DISPUTE && isConfirmed() ? confirmedAt : countedAt);
    }

    /**
     * Whether this outflow is older than a request of that time: we knew of it by then, or the provider dates the
     * refund more than a day earlier. So last month's goodwill refund is older than today's request, even if we hear of
     * it only now.
     */
    boolean predates(Instant request) {
        return learntAt().isBefore(request)
                || (kind == Kind.REFUND && isBefore(createdNoLaterThan, request.minus(DATE_MARGIN)));
    }

    /** Whether we had heard of it, or the provider had made it, before that time. */
    public boolean leftBefore(Instant time) {
        return isBefore(countedAt, time) || isBefore(createdNoLaterThan, time);
    }

    /** Whether it has failed or was dismissed, but a webhook that no look-up has checked yet says otherwise. */
    public boolean isReversedButContradicted() {
        OutflowStatus.OpenHint doubt = status.openHint();
        return !counts() && doubt != null && !doubt.refutable() && status.hasContradictingHint();
    }

    /** Whether it is confirmed, but a report that no look-up has checked yet gives another status than "succeeded". */
    public boolean mayHaveComeBack() {
        OutflowStatus.OpenHint doubt = status.openHint();
        return isConfirmed() && doubt != null && doubt.reportedStatus() != ReportedRefund.Status.SUCCEEDED;
    }

    /** Whether it is a lost dispute, and a settlement file shows a further chargeback that is not checked yet. */
    boolean mayHaveGrown() {
        OutflowStatus.OpenHint doubt = status.openHint();
        return kind == Kind.DISPUTE
                && isConfirmed()
                && doubt != null
                && doubt.reportedStatus() == ReportedRefund.Status.UNKNOWN;
    }

    /**
     * Whether the provider now confirms success, and did not in the earlier version {@code before}: that was pending,
     * or was a refund that the provider had not confirmed or had contradicted by a webhook.
     */
    public boolean hasArrivedSince(Outflow before) {
        OutflowStatus.OpenHint doubt = before.status.openHint();
        boolean wasContradicted = doubt != null && !doubt.refutable() && before.mayHaveComeBack() && !mayHaveComeBack();
        return status.proven() == ReportedRefund.Status.SUCCEEDED
                && (before.isPending() || (kind == Kind.REFUND && (wasContradicted || before.status.proven() == null)));
    }

    /** Whether operators have dismissed it although the provider last showed it as paid or on its way. */
    boolean isDismissedAgainstProof() {
        return !counts()
                && !isCallerReportedLoss()
                && status.proven() != null
                && status.proven() != ReportedRefund.Status.FAILED;
    }

    /** Whether the outflow must be looked up: it is pending, has an unchecked report, or is {@code watched}. */
    public boolean needsLookUp() {
        boolean isDismissedUnproven = status.overruled() && status.proven() == null && !isCallerReportedLoss();
        return status.needsLookUp()
                || (kind != Kind.TRANSFER && watched && (counts() || isDismissedAgainstProof() || isDismissedUnproven));
    }

    /** A text that changes when the money or its unchecked reports change, so that an outdated decision is noticed. */
    public String fingerprint() {
        return moneyFingerprint() + " " + status.hasContradictingHint();
    }

    /** A text that changes when the outflow's state, amount, refund or proven status changes. */
    public String moneyFingerprint() {
        return id + " " + state() + " " + amount + " " + paysRefundId + " " + status.proven();
    }

    /** For people, such as {@code refund re_1 of 25.00 EUR}. */
    public String describe() {
        if (source == Source.UNCOLLECTED) {
            return "an uncollected amount (" + uncollectedEventType() + ")";
        }
        String of = amount == null ? "" : " of " + amount;
        return kind == Kind.UNEXPLAINED ? "an unexplained outflow" + of : kind.word() + " " + reference + of;
    }

    /** Adds two amounts up to a cap, so that a file with thousands of huge false amounts cannot overflow the sum. */
    static long cappedSum(long sum, long minor) {
        return Math.min(sum + minor, 1_000 * Money.MAX_MINOR);
    }

    static boolean isBefore(@Nullable Instant instant, Instant limit) {
        return instant != null && instant.isBefore(limit);
    }
}
