package dev.refundfence.engine.refund.rules;

import static dev.refundfence.provider.StopReason.CAPTURED_LESS;
import static dev.refundfence.provider.StopReason.CAPTURE_ENDED;
import static dev.refundfence.provider.StopReason.DECISION_UNAPPROVED;
import static dev.refundfence.provider.StopReason.DISPUTED;
import static dev.refundfence.provider.StopReason.DISPUTE_LOST;
import static dev.refundfence.provider.StopReason.EXCEEDS_REFUNDABLE;
import static dev.refundfence.provider.StopReason.EXTERNAL_MONEY_UNCONFIRMED;
import static dev.refundfence.provider.StopReason.LOOK_UP_FIRST;
import static dev.refundfence.provider.StopReason.NOT_APPROVED;
import static dev.refundfence.provider.StopReason.NOT_CAPTURED;
import static dev.refundfence.provider.StopReason.PAUSED;
import static dev.refundfence.provider.StopReason.PAYMENT_CURRENCY_MISMATCH;
import static dev.refundfence.provider.StopReason.PAYMENT_UNSUPPORTED;
import static dev.refundfence.provider.StopReason.POSSIBLE_DUPLICATE;
import static dev.refundfence.provider.StopReason.REFUNDS_UNEXPLAINED;
import static dev.refundfence.provider.StopReason.STALLED;
import static dev.refundfence.provider.StopReason.WRONG_ACCOUNT;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.Described;
import dev.refundfence.provider.PaymentRead.NoResponse;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The one place that decides whether money may be paid out. Every send and every manual payout is checked here. A refund that leaves a hold
 * or a review is checked again, so those exits need no checks of their own.
 *
 * <p>{@link #TABLE} lists every reason to stop, in the order of checking, and {@link #consequence} says what each reason leads to. A refund
 * that no rule stops only waits for its due time or for the rate limit.
 *
 * <p>For example, a caller requests 30.00, and support has just refunded 30.00 in the provider's dashboard. As long as only a webhook has
 * reported that, the rule {@code unconfirmedOutflowNote} makes our refund wait. Once the provider has confirmed the dashboard refund, the
 * rule {@code possibleDuplicateNote} moves our refund to review. The refund's {@code pending_reason} shows the rule's note.
 *
 * <p>The refund's {@code waits_for} column holds the {@link StopReason} in lower case, or a reason prefixed with {@code held_} or
 * {@code review_}. It holds {@code provider} if no rule has stopped the refund. If {@code attempt} is also still 0, the refund is
 * waiting for the rate limit, or for an instance that is configured with its provider account.
 *
 * <p>The rules are pure functions. Their facts are read while the payment is locked, so no other transaction can change them before the
 * send is recorded.
 */
public final class SendRules {

    /**
     * The rules. The first rule that applies stops the call.
     *
     * <ul>
     *   <li>{@code onAnyCall} rules apply to sends and lookups.
     *   <li>{@code onSend} rules apply only to sends.
     *   <li>{@code onPayout} rules apply to sends and manual payouts.
     *   <li>{@code onRead} rules also apply to both, and check the payment as it was just read from the provider.
     * </ul>
     */
    // spotless:off
    private static final List<Row> TABLE = List.of(
        // Whether the provider can be called now.
        onAnyCall(LOOK_UP_FIRST,          SendRules::hasUnreadEvidence,       "a new provider report has not been evaluated yet"),
        onAnyCall(WRONG_ACCOUNT,          SendRules::isAccountNotConfigured,  "this instance is not configured for the account"),
        onSend(PAUSED,                    SendRules::pauseNote),

        // These two checks of the provider's data come early, because they make later checks pointless.
        onRead(PAYMENT_CURRENCY_MISMATCH,  SendRules::currencyDiffersNote),
        onRead(LOOK_UP_FIRST,             SendRules::listsThisRefund,         "the provider already has a refund with this idempotency key"),

        // Our own records.
        onPayout(DISPUTE_LOST,            SendRules::isWhollyChargedBack,     "the whole payment was charged back"),
        onSend(NOT_APPROVED,              SendRules::lacksApproval,           "the refund is awaiting approval"),
        onSend(DECISION_UNAPPROVED,       SendRules::hasWaitingProposal,      "an operator's decision on the refund has not been approved"),
        onPayout(DISPUTED,                SendRules::isDisputed,              "the payment is disputed"),
        onPayout(NOT_CAPTURED,            SendRules::isReportedUncollected,   "the provider reports that the payment was not collected"),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, SendRules::unconfirmedOutflowNote),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, SendRules::areRecordsContradicted,  "a provider report contradicts our records of the payment"),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, PayoutFacts::mayOtherRefundBeInProgress, "another refund of the payment may be in progress"),
        onPayout(EXCEEDS_REFUNDABLE,      SendRules::exceedsRefundableNote),
        onPayout(POSSIBLE_DUPLICATE,      SendRules::possibleDuplicateNote),
        onSend(LOOK_UP_FIRST,             SendRules::isKeyTooOld,             "the idempotency key may have expired at the provider"),

        // The remaining checks of the provider's data. If reading the payment failed, the adapter supplies the reason.
        new PayoutRow(SendRules::stopIfReadFailed),
        onRead(NOT_CAPTURED,              SendRules::awaitsCapture,           "the payment is not captured yet"),
        onRead(CAPTURE_ENDED,             SendRules::willNotBeCaptured,       "the provider shows the payment as unpaid, voided or failed"),
        onRead(CAPTURED_LESS,             SendRules::capturedLessNote),
        onSend(PAYMENT_UNSUPPORTED,       SendRules::unsupportedNote),
        onRead(REFUNDS_UNEXPLAINED,       SendRules::showsUnexplainedRefunds, "the provider has refunded more than our records show"),

        // Timing comes last, so that a slow worker does not hide a reason that would also stop the next claim.
        onSend(STALLED,                   SendRules::hasNoCurrentRead,        "the payment has changed since it was read"),
        onAnyCall(STALLED,                SendRules::wouldOutlastLease,       "the worker's lease would expire during the call"),
        onAnyCall(STALLED,                SendRules::isClaimTooOld,           "the worker took too long to start the call"));
    // spotless:on

    /**
     * What {@link RefundPolicy} does about a call that was stopped for this reason. Reasons that are not in the table come from the
     * provider's adapter, or from building the request.
     */
    public static Consequence consequence(StopReason reason) {
        return switch (reason) {
            case LOOK_UP_FIRST, NO_LOOKUP -> Effect.LOOKUP.then(ReviewReason.FIX_AND_RESEND);

            case UNREACHABLE,
                    ASKED_TO_WAIT,
                    CREDENTIALS_REJECTED,
                    STALLED,
                    WRONG_ACCOUNT,
                    PAUSED,
                    NOT_APPROVED,
                    REQUEST_INVALID -> Effect.RETRY.then(ReviewReason.FIX_AND_RESEND);
            case DISPUTED -> Effect.RETRY.then(ReviewReason.PAYMENT_DISPUTED);
            case EXTERNAL_MONEY_UNCONFIRMED, REFUNDS_UNEXPLAINED -> Effect.RETRY.then(ReviewReason.POSSIBLE_DUPLICATE);

            case NOT_CAPTURED -> Effect.WAIT.then(ReviewReason.NOT_CAPTURED);
            case SELLER_DISCONNECTED -> Effect.WAIT.then(ReviewReason.SELLER_DISCONNECTED);

            case DECISION_UNAPPROVED -> Effect.REVIEW.then(ReviewReason.DECISION_UNAPPROVED);
            case POSSIBLE_DUPLICATE -> Effect.REVIEW.then(ReviewReason.POSSIBLE_DUPLICATE);
            case CAPTURED_LESS, PAYMENT_UNSUPPORTED -> Effect.REVIEW.then(ReviewReason.CHECK_PAYMENT);
            case CAPTURE_ENDED -> Effect.REVIEW.then(ReviewReason.NOT_CAPTURED);
            // Not FAIL: with a wrong API key, the provider finds no payment at all, and every refund would fail.
            case PAYMENT_NOT_FOUND -> Effect.REVIEW.then(ReviewReason.FIX_AND_RESEND);
            case EXCEEDS_REFUNDABLE -> Effect.REVIEW_UNLESS_SENT.then(ReviewReason.EXCEEDS_REFUNDABLE);

            case DISPUTE_LOST -> Effect.FAIL.then(ReviewReason.PAYMENT_DISPUTED);
            case PAYMENT_CURRENCY_MISMATCH -> Effect.FAIL.then(ReviewReason.AMOUNT_MISMATCH);
        };
    }

    /**
     * What to do about a stopped call. {@code review} is the reason for the review that follows immediately, or when the {@link Wait} ends.
     */
    public record Consequence(Effect effect, ReviewReason review) {}

    public enum Effect {
        /** Treat the outcome as unknown, so that a lookup comes next. */
        LOOKUP,
        /** Retry with backoff, until the time limit for unknown outcomes. That limit is one day for the built-in providers. */
        RETRY,
        /** Retry for longer: 25 days for a capture, and 7 days for a seller to reconnect. */
        WAIT,
        REVIEW,
        /** Start a manual review now. If an earlier send may have been paid, retry instead. */
        REVIEW_UNLESS_SENT,
        /** Finish the refund without sending it. If an earlier send may have been paid, retry instead. */
        FAIL;

        /** Whether the cause may go away without an operator's help. */
        public boolean isTemporary() {
            return this == RETRY || this == WAIT;
        }

        private Consequence then(ReviewReason review) {
            return new Consequence(this, review);
        }
    }

    private SendRules() {}

    /** Returns why this send or lookup must not be made, or null if it may be made. */
    public static @Nullable Rejected findReasonToStop(SendFacts facts) {
        return TABLE.stream()
                .map(row -> row.stop(facts))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns every reason from the payment's rules not to pay this refund, in the table's order. Empty if there is none. */
    public static List<Rejected> findReasonsToStop(PayoutFacts facts) {
        return TABLE.stream()
                .map(row -> row instanceof PayoutRow payout ? payout.rule().apply(facts) : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Returns why the refund must be put on hold, or null if it must not. A refund on hold has no due time, and nothing polls it.
     *
     * <p>An approval or a dispute can take weeks. So a refund is never put on hold if one of its sends may have been paid, because its time
     * limits must keep running.
     */
    public static @Nullable HoldReason findHold(
            PaymentBooks books, RefundFacts history, boolean lacksApproval, boolean disputed) {

        if ((lacksApproval || disputed)
                && history.undeclinedSendsThatMayHaveArrived().isEmpty()
                && !books.isWhollyChargedBack()) {
            return lacksApproval ? HoldReason.APPROVAL : HoldReason.DISPUTED;
        }
        return null;
    }

    /**
     * How many HTTP requests a send is expected to make, including the read of its payment. The rate limiter reserves that many, and
     * corrects the number when the requests are made.
     */
    public static int expectedRequests(ProviderContract contract, boolean hasEarlierRefunds) {
        return contract.capabilities().readsPayment() && !hasEarlierRefunds
                ? contract.requestsPerSend()
                : contract.requestsPerSendWithEarlierRefunds();
    }

    // The conditions of TABLE, in the same order. A method whose name ends in Note returns the rule's note, or null if
    // the rule does not apply.

    private static boolean hasUnreadEvidence(SendFacts facts) {
        return facts.claim().hasUnreadEvidence();
    }

    private static boolean isAccountNotConfigured(SendFacts facts) {
        return facts.contract() == null;
    }

    private static @Nullable String pauseNote(SendFacts facts) {
        return facts.pause() == null ? null : "paused: " + facts.pause();
    }

    private static @Nullable String currencyDiffersNote(PayoutFacts facts) {
        return shown(facts)
                        .captured()
                        .currency()
                        .equals(facts.books().captured().currency())
                ? null
                : capturedDiffersNote(facts);
    }

    private static boolean listsThisRefund(PayoutFacts facts) {
        return shown(facts).coverage() == RefundCoverage.CONTAINS_THIS_REFUND;
    }

    private static boolean isWhollyChargedBack(PayoutFacts facts) {
        return facts.books().isWhollyChargedBack();
    }

    private static boolean lacksApproval(SendFacts facts) {
        return facts.refund().lacksApproval();
    }

    private static boolean hasWaitingProposal(SendFacts facts) {
        return facts.refund().hasWaitingProposal();
    }

    private static boolean isDisputed(PayoutFacts facts) {
        return facts.disputed() || (facts.read() instanceof Described shown && shown.disputeOpen());
    }

    // Example: Adyen reports that the capture of 80.00 has failed, but often captures such a payment again within ten
    // days. So the refund waits, as it would for a direct debit. If operators confirm that the money is lost, the
    // refund exceeds the refundable balance and needs review. We do not fail it, because Adyen may still capture the
    // payment, and the caller would then believe that nothing is owed.
    private static boolean isReportedUncollected(PayoutFacts facts) {
        return facts.books().outflowsAwaitingConfirmation().stream()
                .anyMatch(outflow -> outflow.source() == ReportSource.UNCOLLECTED);
    }

    // An unconfirmed report that money has left the payment may be false, or may be about one of our own refunds. So
    // the send waits for the provider's confirmation, and needs no review yet.
    private static @Nullable String unconfirmedOutflowNote(PayoutFacts facts) {
        List<Outflow> awaited = facts.books().outflowsAwaitingConfirmation();
        return awaited.isEmpty()
                ? null
                : awaited.getLast().describe() + " was reported for this payment, and is not confirmed yet";
    }

    private static boolean areRecordsContradicted(PayoutFacts facts) {
        return facts.books().readState() != PaymentBooks.ReadState.NOT_NEEDED;
    }

    private static @Nullable String exceedsRefundableNote(PayoutFacts facts) {
        PaymentBooks books = facts.books();
        if (books.exceedsProviderLimit()) {
            PaymentBooks.ProviderLimit limit = Objects.requireNonNull(books.providerLimit());
            String provider = Character.toUpperCase(limit.provider().charAt(0))
                    + limit.provider().substring(1);
            return provider + " can refund only "
                    + new Money(limit.minor(), books.captured().currency()) + " of this payment"
                    + (books.totalOutflowsMinor() > 0 ? ", including what was refunded already" : "");
        }
        return books.balance().excess() > 0
                ? "other refunds, chargebacks or payouts have left too little of the payment to refund"
                : null;
    }

    private static @Nullable String possibleDuplicateNote(PayoutFacts facts) {

        // The caller has declared that its previous system already paid a refund with this operation key. That is a
        // duplicate even if the requester has seen the money.
        if (facts.books().unreversedOutflowsOf(facts.refund()).stream().anyMatch(Outflow::assigned)) {
            return "another system has already paid a refund with this operation key";
        }
        DuplicateRule rule = facts.books().duplicateRule();
        if (!rule.isPossibleDuplicate(facts.refund())) {
            return null;
        }
        var unseen = new Money(
                rule.unseenMinor(facts.refund()), facts.books().captured().currency());
        return unseen + " has left the payment or is about to, and the requester has not seen that amount";
    }

    // RefundPolicy checks the key's age when it decides to resend. We check again here, because backoff, the queue and
    // pauses can delay the resend for any length of time.
    private static boolean isKeyTooOld(SendFacts facts) {
        return facts.refund().history().isKeyTooOld(contract(facts), facts.now());
    }

    private static @Nullable Rejected stopIfReadFailed(PayoutFacts facts) {
        return facts.read() instanceof NoResponse none && !none.equals(PaymentRead.NOT_READ)
                ? new Rejected(none.notSent().reason(), none.notSent().why())
                : null;
    }

    private static boolean awaitsCapture(PayoutFacts facts) {
        return shown(facts).capture() == Capture.AWAITED;
    }

    private static boolean willNotBeCaptured(PayoutFacts facts) {
        return shown(facts).capture() == Capture.ENDED;
    }

    // Example: the caller registered 100.00, but the provider captured only 60.00. Operators may still decide to send a
    // refund of 30.00, but not one of 70.00.
    private static @Nullable String capturedLessNote(PayoutFacts facts) {
        long captured = shown(facts).captured().minor();
        return captured < facts.books().captured().minor()
                        && (captured < facts.refund().amountMinor()
                                || !facts.overruled().contains(CAPTURED_LESS))
                ? capturedDiffersNote(facts)
                : null;
    }

    // Operators may decide to refund an unsupported payment anyway, unless the payment is split with a seller. For a
    // split payment, only the account's settings or the refund's provider fields can specify who pays for the refund.
    private static @Nullable String unsupportedNote(SendFacts facts) {
        return facts.payout().read() instanceof Described shown
                        && (shown.split() != PaymentRead.Split.NONE
                                || !facts.payout().overruled().contains(PAYMENT_UNSUPPORTED))
                ? shown.unsupportedReason()
                : null;
    }

    private static boolean showsUnexplainedRefunds(PayoutFacts facts) {
        return shown(facts).coverage() == RefundCoverage.UNEXPLAINED
                && !facts.overruled().contains(REFUNDS_UNEXPLAINED);
    }

    private static boolean hasNoCurrentRead(SendFacts facts) {
        return contract(facts).canReadRefundsOfPayment()
                && facts.payout().read().equals(PaymentRead.NOT_READ);
    }

    private static boolean wouldOutlastLease(SendFacts facts) {
        int requests = isSend(facts) ? 1 : contract(facts).lookup().maxRequests();
        return facts.now()
                .plus(contract(facts).exchangeTimeout(requests))
                .isAfter(facts.claim().leaseUntil());
    }

    // If the worker has already read the payment, its call is in progress. Then only the lease limits it, however slow
    // the provider is.
    private static boolean isClaimTooOld(SendFacts facts) {
        return !(facts.payout().read() instanceof Described)
                && facts.now().isAfter(facts.claim().beginBy());
    }

    private static String capturedDiffersNote(PayoutFacts facts) {
        return "the provider has captured " + shown(facts).captured() + ", but the payment is registered with "
                + facts.books().captured();
    }

    private static boolean isSend(SendFacts facts) {
        return facts.claim().kind() == NextAction.SEND;
    }

    private static ProviderContract contract(SendFacts facts) {
        return Objects.requireNonNull(
                facts.contract(), "the rule isAccountNotConfigured stops the call before this one runs");
    }

    private static Described shown(PayoutFacts facts) {
        return (Described) facts.read();
    }

    private interface Row {
        @Nullable
        Rejected stop(SendFacts facts);
    }

    /** A rule about the payment. It needs no claim, so it can also check a manual payout. */
    private record PayoutRow(Function<PayoutFacts, @Nullable Rejected> rule) implements Row {
        @Override
        public @Nullable Rejected stop(SendFacts facts) {
            return isSend(facts) ? rule.apply(facts.payout()) : null;
        }
    }

    private static Row onAnyCall(StopReason reason, Predicate<SendFacts> applies, String note) {
        return facts -> applies.test(facts) ? new Rejected(reason, note) : null;
    }

    private static Row onSend(StopReason reason, Function<SendFacts, @Nullable String> note) {
        return facts -> isSend(facts) ? stopIfNoted(reason, note.apply(facts)) : null;
    }

    private static Row onSend(StopReason reason, Predicate<SendFacts> applies, String note) {
        return onSend(reason, facts -> applies.test(facts) ? note : null);
    }

    private static Row onPayout(StopReason reason, Function<PayoutFacts, @Nullable String> note) {
        return new PayoutRow(facts -> stopIfNoted(reason, note.apply(facts)));
    }

    private static Row onPayout(StopReason reason, Predicate<PayoutFacts> applies, String note) {
        return onPayout(reason, facts -> applies.test(facts) ? note : null);
    }

    private static Row onRead(StopReason reason, Function<PayoutFacts, @Nullable String> note) {
        return onPayout(reason, facts -> facts.read() instanceof Described ? note.apply(facts) : null);
    }

    private static Row onRead(StopReason reason, Predicate<PayoutFacts> applies, String note) {
        return onRead(reason, facts -> applies.test(facts) ? note : null);
    }

    private static @Nullable Rejected stopIfNoted(StopReason reason, @Nullable String note) {
        return note == null ? null : new Rejected(reason, note);
    }
}
