package dev.refundfence.rules;

import dev.refundfence.core.Money;
import dev.refundfence.core.Worded;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money from a payment to its customer, whoever caused it (docs/explanation/outflows.md). Times are the database's.
 *
 * @param reference the provider's id of the refund or dispute, or our own name for a transfer
 * @param pays the row id of the refund that it pays; null if none
 * @param assigned whether it was made outside, and an operator or the caller has said that it pays that refund
 * @param amount as reported; null if unknown
 * @param watched whether operators have ever decided on it, closed a refund with it, or accepted a shortfall beside it, or
 *     a list that did not explain the total has lacked it, or it was booked at a provider without keys
 * @param madeBy a time by which the provider had made it, rounded down to its precision; null if unknown
 * @param countedAt since when it counts, with this amount; null if it never did
 * @param confirmedAt when it was last confirmed, or {@linkplain #hasArrivedSince arrived}; null if never
 */
public record Outflow(
        long id,
        Kind kind,
        String reference,
        @Nullable Long pays,
        boolean assigned,
        @Nullable Money amount,
        OutflowStatus status,
        Source source,
        boolean watched,
        @Nullable Instant madeBy,
        @Nullable Instant countedAt,
        @Nullable Instant confirmedAt) {

    /** Covers two clocks, and a customer who asks the shop and its support on the same day. */
    private static final Duration DATE_MARGIN = Duration.ofDays(1);

    /** The reference of a payment's unexplained money. {@code cause}: the dispute's id or the event's type; null if none is named. */
    public static String unexplainedReference(String providerPaymentId, @Nullable String cause) {
        return cause == null ? providerPaymentId : providerPaymentId + " " + cause;
    }

    /** For people: the type of the event that an {@link Source#UNCOLLECTED} outflow stands for; null for any other source. */
    public @Nullable String uncollectedBy() {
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
        /** Only a hint or a proposal shows it. It counts. */
        REPORTED,
        /** The provider or two operators have confirmed that it is gone or on its way. It counts. */
        CONFIRMED,
        /** It failed, came back, was refuted or was dismissed. */
        REVERSED
    }

    /** Who told us of it. */
    public enum Source implements Worded {
        SEND,
        LOOKUP,
        /** Our send got no answer, and the payment's total has risen by its amount. */
        INFERRED,
        /** A rise of the payment's total at a provider without keys. It may be the sum of several refunds. */
        TOTAL,
        EVENT,
        /** An event that says that a bank has taken money, without the amount. Only a dispute explains it. */
        BANK,
        /** An event that says that the payment was never collected. */
        UNCOLLECTED,
        SETTLEMENT,
        /** The caller has reported a lost dispute, or a refund that is no {@link #HISTORY}. */
        CALLER,
        /** The caller has declared it as an earlier refund, and it is still as declared. See {@link Outflow#isHistory}. */
        HISTORY,
        OPERATOR;

        /** Whether a person wrote it, so that the provider's denials refute it. */
        public boolean isRefutable() {
            return this == SETTLEMENT || this == OPERATOR;
        }
    }

    /**
     * Whether the caller has said that it paid another debt than any of its requests. For example, a shop registers a ticket with the 15.00
     * that its old system gave back, and then asks for 15.00 under a new key. The old refund counts, but is no suspect of the new one.
     */
    public boolean isHistory() {
        return source == Source.HISTORY;
    }

    /** Whether it is a lost dispute that only the caller has reported. */
    public boolean isCallersLoss() {
        return kind == Kind.DISPUTE && source == Source.CALLER;
    }

    /** Whether it is a rise of the payment's total by more than this amount, so that a refund of this amount may be a part of it. */
    boolean mayContain(long minor) {
        return source == Source.TOTAL && amount != null && amount.minor() > minor;
    }

    /** How the reference of every transfer begins. */
    public static final String TRANSFER_PREFIX = "resolution-";

    /** The reference of the transfer that the proposal with this id has recorded. */
    public static String transferOf(long proposal) {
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

    /** When we learnt that this money is gone. A dispute that a file shows while it is open is news again when it is lost. */
    Instant learntAt() {
        return Objects.requireNonNull(kind == Kind.DISPUTE && isConfirmed() ? confirmedAt : countedAt);
    }

    /**
     * Whether it is older than a request of that time. A refund's date at the provider counts, if it is earlier by more than a day. For
     * example, goodwill of a month ago is older than today's request even if its webhook was lost.
     */
    boolean predates(Instant request) {
        return learntAt().isBefore(request) || (kind == Kind.REFUND && isBefore(madeBy, request.minus(DATE_MARGIN)));
    }

    /** Whether we had heard of it, or the provider had made it, before that time. */
    public boolean leftBefore(Instant time) {
        return isBefore(countedAt, time) || isBefore(madeBy, time);
    }

    /** Whether it has failed or was dismissed, and the provider has since said something else that no look-up has answered. */
    public boolean isReversedButInDoubt() {
        OutflowStatus.Doubt doubt = status.doubt();
        return !counts() && doubt != null && !doubt.refutable() && status.isInDoubt();
    }

    /** Whether it is confirmed, and a hint that no look-up has answered says something else than "succeeded". */
    public boolean mayHaveComeBack() {
        OutflowStatus.Doubt doubt = status.doubt();
        return isConfirmed() && doubt != null && doubt.says() != ReportedRefund.Status.SUCCEEDED;
    }

    /** Whether it is a confirmed loss, and a file has a further chargeback that no read has answered. */
    boolean mayHaveGrown() {
        OutflowStatus.Doubt doubt = status.doubt();
        return kind == Kind.DISPUTE && isConfirmed() && doubt != null && doubt.says() == ReportedRefund.Status.UNKNOWN;
    }

    /** Whether it has succeeded, and {@code before} was pending, or was a refund that was unproven or that the provider had put in doubt. */
    public boolean hasArrivedSince(Outflow before) {
        OutflowStatus.Doubt doubt = before.status.doubt();
        boolean wasContradicted = doubt != null && !doubt.refutable() && before.mayHaveComeBack() && !mayHaveComeBack();
        return status.proven() == ReportedRefund.Status.SUCCEEDED
                && (before.isPending() || (kind == Kind.REFUND && (wasContradicted || before.status.proven() == null)));
    }

    /** Whether operators have dismissed it although the provider last showed it as paid or on its way. */
    boolean isDismissedAgainstProof() {
        return !counts()
                && !isCallersLoss()
                && status.proven() != null
                && status.proven() != ReportedRefund.Status.FAILED;
    }

    /** Whether the provider has more to tell. What operators have decided or relied on is polled, because it may have changed unreported. */
    public boolean needsLookUp() {
        boolean isDismissedUnproven = status.overruled() && status.proven() == null && !isCallersLoss();
        return status.needsLookUp()
                || (kind != Kind.TRANSFER && watched && (counts() || isDismissedAgainstProof() || isDismissedUnproven));
    }

    /** What a decision about it rests on. */
    public String facts() {
        return money() + " " + status.isInDoubt();
    }

    /** What is known about the money, leaving hints aside. */
    public String money() {
        return id + " " + state() + " " + amount + " " + pays + " " + status.proven();
    }

    /** For people, such as {@code refund re_1 of 25.00 EUR}. */
    public String describe() {
        if (source == Source.UNCOLLECTED) {
            return "an uncollected amount (" + uncollectedBy() + ")";
        }
        String of = amount == null ? "" : " of " + amount;
        return kind == Kind.UNEXPLAINED ? "an unexplained outflow" + of : kind.word() + " " + reference + of;
    }

    /** Adds two amounts. Thousands of false lines must not overflow a sum. */
    static long plus(long sum, long minor) {
        return Math.min(sum + minor, 1_000 * Money.MAX_MINOR);
    }

    static boolean isBefore(@Nullable Instant time, Instant than) {
        return time != null && time.isBefore(than);
    }
}
