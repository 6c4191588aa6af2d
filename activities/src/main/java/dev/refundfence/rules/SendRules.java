package dev.refundfence.rules;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.NoAnswer;
import dev.refundfence.provider.PaymentRead.Refunds;
import dev.refundfence.provider.PaymentRead.Shown;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.StopReason;
import dev.refundfence.rules.BeginAnswer.Refused;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a refund's money may leave now. It is a pure function of facts that begin-call reads under the refund's lock, and the
 * first rule that applies decides. The {@link StopReason} then says whether the refund waits, goes to review or fails. All times are
 * database time.
 */
public final class SendRules {

    /** After this wait for its refund, a customer may have been paid by hand. */
    public static final Duration LONG_WAIT = Duration.ofMinutes(10);

    // Measured: a payment's second refund takes five requests at Stripe. At the ledger, a send after a long wait takes
    // three, because the payment is read first.
    private static final int REQUESTS_AFTER_EARLIER_REFUNDS = 5;
    private static final int REQUESTS_AFTER_A_LONG_WAIT = 3;

    private SendRules() {}

    /**
     * What stands between us and the provider.
     *
     * @param pause an operator's words for why sends are paused; null if they are not
     * @param database why the state of the database stops the send; null if it does not
     * @param sendMayBeLost whether the database may have lost a send, although the key allows another
     * @param keyTooOld whether an earlier send is in doubt and the provider may have forgotten its key
     */
    public record Route(
            @Nullable String pause, @Nullable StopReason database, boolean sendMayBeLost, boolean keyTooOld) {}

    /** The refund that would be sent. {@code lacksApproval}: whether it needs an approval and has none. */
    public record Refund(long id, long amountMinor, boolean lacksApproval) {}

    /**
     * Its payment.
     *
     * @param exceeded whether its open refunds and its outflows add up to more than was captured
     * @param unseen what may pay its debt although neither its books nor a read show it; null if nothing
     * @param books may be null if all its outflows are plain, because no rule reads those
     */
    public record Payment(
            boolean disputed,
            boolean exceeded,
            @Nullable Unseen unseen,
            @Nullable PaymentBooks books) {}

    /** Money that is in no payment's books yet. Sends and transfers wait until it would be. */
    public enum Unseen {
        /** Only its look-up can name the payment of a refund that may have paid the debt. */
        UNPLACED_REFUND(StopReason.OUTSIDE_REPORTED, "a refund was reported whose payment is not known yet"),
        /** A request that is still on its way may pay the debt. */
        UNANSWERED_SEND(
                StopReason.EARLIER_SEND_IN_FLIGHT,
                "a send of another refund of this payment got no answer, and may still be carried out");

        private final StopReason reason;
        private final String text;

        Unseen(StopReason reason, String text) {
            this.reason = reason;
            this.text = text;
        }

        /** The cause, for people. */
        public String text() {
            return text;
        }
    }

    /**
     * The provider's word on the payment, where the send {@linkplain #needsRead needs it}.
     *
     * @param registered what the caller says was captured
     * @param overruled the reasons of this refund's reviews that operators answered with a send
     * @param bookedMinor what a {@link RefundedTotal} must be
     * @param justDeclined as in {@link DifferenceRules#refusal}
     */
    public record Read(
            PaymentRead answer, Money registered, Set<StopReason> overruled, long bookedMinor, boolean justDeclined) {

        /** Takes a copy. */
        public Read {
            overruled = Set.copyOf(overruled);
        }
    }

    /**
     * Whether the payment must be read before the send. Where the contract does not ask for that, the usual refund is spared the cost.
     *
     * @param mayBePaidUnseen whether there is a reason to think that somebody has refunded the same debt at the provider
     */
    public static boolean needsRead(ProviderContract contract, boolean mayBePaidUnseen) {
        return contract.terms().readsPayment() || (mayBePaidUnseen && contract.showsOutflows());
    }

    /**
     * How many requests a send is expected to make, with the read of its payment. Only the rate limit uses this, and it charges the
     * difference when the requests are made.
     *
     * @param waited since the refund was accepted
     */
    public static int expectedRequests(ProviderContract contract, boolean hasEarlierRefunds, Duration waited) {
        if (contract.terms().readsPayment()) {
            return hasEarlierRefunds ? REQUESTS_AFTER_EARLIER_REFUNDS : contract.requestsPerSend();
        }
        return needsRead(contract, waited.compareTo(LONG_WAIT) > 0) ? REQUESTS_AFTER_A_LONG_WAIT : 1;
    }

    /** Why a send that needs a read of its payment may not begin; null if it may. */
    public static @Nullable Refused refusal(Route route, Refund refund, Payment payment, Read read) {
        Refused refusal = refusal(route, refund, payment);
        if (route.pause() != null || route.database() != null) {
            return refusal;
        }
        return switch (read.answer()) {
            // Before the other rules: their amounts and limits mean nothing in the wrong currency.
            case Shown shown
            when !shown.captured().currency().equals(read.registered().currency()) ->
                new Refused(StopReason.PAYMENT_CURRENCY_DIFFERS, difference(shown, read));
            // Before any rule that would end the refund or call it unsent.
            case Shown shown
            when shown.refunds() == Refunds.INCLUDE_THIS_ONE ->
                new Refused(StopReason.UNREAD_EVIDENCE, "the provider already lists a refund with this key");
            case Shown shown -> refusal == null ? refusalByRead(shown, refund, read) : refusal;
            case NoAnswer none ->
                refusal == null
                        ? new Refused(none.notSent().reason(), none.notSent().why())
                        : refusal;
        };
    }

    private static @Nullable Refused refusalByRead(Shown shown, Refund refund, Read read) {
        // The caller can clear the payment's flag, but not what the provider says now.
        if (shown.disputeOpen()) {
            return new Refused(StopReason.DISPUTED);
        }
        long captured = shown.captured().minor();
        // A registration never changes, so operators may send a refund that the true amount covers.
        if (captured < read.registered().minor()
                && (captured < refund.amountMinor() || !read.overruled().contains(StopReason.CAPTURED_LESS))) {
            return new Refused(StopReason.CAPTURED_LESS, difference(shown, read));
        }
        String unsupported = shown.unsupported();
        // Operators can vouch for a payment, but only the account's settings say whether a seller bears the refund.
        if (unsupported != null
                && (shown.split() != PaymentRead.Split.NONE
                        || !read.overruled().contains(StopReason.PAYMENT_UNSUPPORTED))) {
            return new Refused(StopReason.PAYMENT_UNSUPPORTED, unsupported);
        }
        RefundedTotal total = shown.total();
        if (total != null
                && captured > read.registered().minor()
                && !read.overruled().contains(StopReason.CAPTURED_MORE)) {
            return new Refused(StopReason.CAPTURED_MORE, difference(shown, read));
        }
        if (total != null) {
            return DifferenceRules.refusal(
                    total, new Money(read.bookedMinor(), read.registered().currency()), read.justDeclined());
        }
        return shown.refunds() == Refunds.UNEXPLAINED && !read.overruled().contains(StopReason.REFUNDS_UNEXPLAINED)
                ? new Refused(
                        StopReason.REFUNDS_UNEXPLAINED,
                        "the provider has refunded more of this payment than we can account for")
                : null;
    }

    private static String difference(Shown shown, Read read) {
        return "the provider has captured " + shown.captured() + ", but the payment is registered with "
                + read.registered();
    }

    /** Why a send that needs no read may not begin; null if it may. */
    public static @Nullable Refused refusal(Route route, Refund refund, Payment payment) {
        if (route.pause() != null) {
            return new Refused(StopReason.PAUSED, "paused: " + route.pause());
        }
        // Before anything that ends the refund: its send may be among the lost commits.
        if (route.database() != null) {
            return new Refused(route.database());
        }
        Refused refusal = refusalByBooks(refund, payment);
        // Only the reply to a send could tell whether it is paid, so it can neither fail nor be held for a rejection.
        if (refusal != null
                && route.sendMayBeLost()
                && (refusal.reason().effect() == StopReason.Effect.FAIL || hold(refund, payment) != null)) {
            return new Refused(
                    StopReason.LOST_COMMITS, "a send may be lost, and another is stopped: " + refusal.note());
        }
        return refusal == null && route.keyTooOld() ? new Refused(StopReason.KEY_TOO_OLD) : refusal;
    }

    /** Whether {@link #hold} can find one. Every claim asks, and is spared reading all of the payment's refunds if not. */
    public static boolean mayBeHeld(Refund refund, boolean disputed) {
        return refund.lacksApproval() || disputed;
    }

    /** The hold of a refund whose send is stopped by something that will pass; else null. */
    public static @Nullable Hold hold(Refund refund, Payment payment) {
        Refused refusal = refusalByBooks(refund, payment);
        StopReason reason = refusal == null ? null : refusal.reason();
        if (reason == StopReason.NOT_APPROVED) {
            return Hold.APPROVAL;
        }
        return reason == StopReason.DISPUTED ? Hold.DISPUTED : null;
    }

    private static @Nullable Refused refusalByBooks(Refund refund, Payment payment) {
        PaymentBooks books = payment.books();
        // Even if the rest would cover it: a customer who waits for a refund often disputes that very amount.
        if (books != null && books.suspects(books.refund(refund.id())).hasLostDispute()) {
            return new Refused(StopReason.DISPUTE_LOST);
        }
        if (refund.lacksApproval()) {
            return new Refused(StopReason.NOT_APPROVED);
        }
        if (payment.disputed()) {
            return new Refused(StopReason.DISPUTED);
        }
        List<Outflow> awaited = books == null ? List.of() : books.awaited();
        if (awaited.stream()
                .anyMatch(
                        other -> other.kind() == Outflow.Kind.TRANSFER && Objects.equals(other.pays(), refund.id()))) {
            return new Refused(StopReason.TRANSFER_UNAPPROVED, "it may have been paid another way");
        }
        // A hint may be about one of our own refunds, or false. That must not cost an operator's time.
        if (!awaited.isEmpty()) {
            return new Refused(
                    StopReason.OUTSIDE_REPORTED,
                    awaited.getLast().describe() + " was reported for this payment, and is not confirmed yet");
        }
        if (payment.unseen() != null) {
            return new Refused(payment.unseen().reason, payment.unseen().text);
        }
        // Which of the payment's refunds is the one that was already given back is for a person to say.
        if (payment.exceeded()) {
            return new Refused(
                    StopReason.EXCEEDS_REFUNDABLE,
                    "money was given back in another way meanwhile, and too little of the payment is left");
        }
        return books == null ? null : sameDebt(books, books.refund(refund.id()));
    }

    private static @Nullable Refused sameDebt(PaymentBooks books, PaymentBooks.Refund refund) {
        List<Outflow> suspects = books.suspects(refund).ofSend();
        if (!suspects.isEmpty()) {
            return new Refused(
                    StopReason.REFUNDED_OUTSIDE, suspects.getLast().describe() + " may have paid the same debt");
        }
        List<PaymentBooks.Refund> overlooked = books.suspects(refund).overlooked();
        if (!overlooked.isEmpty()) {
            return new Refused(
                    StopReason.REFUNDED_OUTSIDE,
                    "refund " + overlooked.getLast().operationKey() + " may have paid the same debt");
        }
        List<PaymentBooks.Refund> replacements = books.suspects(refund).openReplacements();
        return replacements.isEmpty()
                ? null
                : new Refused(
                        StopReason.REPLACEMENT_OPEN,
                        "an operator has asked for refund "
                                + replacements.getFirst().operationKey() + ", which may pay the same debt");
    }
}
