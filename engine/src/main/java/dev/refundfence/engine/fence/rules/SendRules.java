package dev.refundfence.engine.fence.rules;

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
 * The gate: the one place that decides whether money may leave. Every send and every manual payout passes it. Leaving a hold or a review
 * only puts a refund back in front of it. {@link #TABLE} has every reason to stop, in the order of checking, and {@link #consequence} says
 * what each leads to. A refund that nothing here stops only waits for its due time, or for the rate limit.
 *
 * <p>For example, a caller asks for 30.00, and support has just refunded 30.00 in the provider's dashboard. While only a webhook says so,
 * the row {@code unconfirmedOutflowNote} makes the refund wait. Once the provider has confirmed that money, the row
 * {@code possibleDuplicateNote} sends the refund to review. The refund's {@code pending_reason} quotes the row's note.
 *
 * <p>The refund's column {@code waits_for} has the {@link StopReason} in lower case, or {@code held_} or {@code review_} plus the cause. It
 * says {@code provider} if no rule has stopped the refund; with {@code attempt} still 0, that refund only waits for the rate limit.
 *
 * <p>Pure. The facts are read under the payment's lock, so no other transaction can change them before the send is recorded.
 */
public final class SendRules {

    /**
     * The first row that applies stops the call. {@code onAnyCall} rows apply to sends and lookups, and {@code onSend} rows to sends.
     * {@code onPayout} rows apply to sends and manual payouts. So do {@code onRead} rows, which check what the provider has just shown.
     */
    // spotless:off
    private static final List<Row> TABLE = List.of(
        // Whether the provider can be called now.
        onAnyCall(LOOK_UP_FIRST,          SendRules::hasUnreadEvidence,       "new evidence has not been evaluated yet"),
        onAnyCall(WRONG_ACCOUNT,          SendRules::isAccountNotConfigured,  "this instance is not configured for the account"),
        onSend(PAUSED,                    SendRules::pauseNote),

        // Two findings of the payment's read come early, because they make the checks of our own records pointless.
        onRead(PAYMENT_CURRENCY_MISMATCH,  SendRules::currencyDiffersNote),
        onRead(LOOK_UP_FIRST,             SendRules::listsThisRefund,         "the provider already lists a refund with this key"),

        // Our own records.
        onPayout(DISPUTE_LOST,            SendRules::isWhollyChargedBack,     "a lost dispute has taken the whole payment"),
        onSend(NOT_APPROVED,              SendRules::lacksApproval,           "the refund awaits its approval"),
        onSend(DECISION_UNAPPROVED,       SendRules::hasWaitingProposal,      "an operator's decision about it was not approved"),
        onPayout(DISPUTED,                SendRules::isDisputed,              "the payment is disputed"),
        onPayout(NOT_CAPTURED,            SendRules::isReportedUncollected,   "the provider says that the payment was not collected"),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, SendRules::unconfirmedOutflowNote),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, SendRules::areRecordsContradicted,  "a report has put the payment's records in doubt"),
        onPayout(EXTERNAL_MONEY_UNCONFIRMED, PayoutFacts::mayOtherRefundBeUnderWay, "another refund of the payment may be under way"),
        onPayout(EXCEEDS_REFUNDABLE,      SendRules::exceedsRefundableNote),
        onPayout(POSSIBLE_DUPLICATE,      SendRules::possibleDuplicateNote),
        onSend(LOOK_UP_FIRST,             SendRules::isKeyTooOld,             "the provider may have forgotten the key"),

        // The rest of what the read of the payment shows. If the read got no response, the adapter names the reason.
        new PayoutRow(SendRules::stopIfReadFailed),
        onRead(NOT_CAPTURED,              SendRules::awaitsCapture,           "the payment is not captured yet"),
        onRead(CAPTURE_ENDED,             SendRules::willNotBeCaptured,       "the provider shows the payment as unpaid, voided or failed"),
        onRead(CAPTURED_LESS,             SendRules::capturedLessNote),
        onSend(PAYMENT_UNSUPPORTED,       SendRules::unsupportedNote),
        onRead(REFUNDS_UNEXPLAINED,       SendRules::showsUnexplainedRefunds, "the provider has refunded more than we can account for"),

        // The claim's timing. Last, so that a slow worker does not hide a reason that would stop the next claim too.
        onSend(STALLED,                   SendRules::lacksCurrentRead,        "the payment has changed since it was read"),
        onAnyCall(STALLED,                SendRules::wouldOutlastLease,       "the lease would end during the call"),
        onAnyCall(STALLED,                SendRules::isClaimTooOld,           "the claim is too old for the rate limit that counted it"));
    // spotless:on

    /**
     * What {@link RefundPolicy} does about a call that was stopped for this reason. The reasons without a row in the
     * table come from the provider's adapter, or from building the request.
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
            // Not FAIL: with a wrong API key the provider finds no payment at all, and every refund would fail.
            case PAYMENT_NOT_FOUND -> Effect.REVIEW.then(ReviewReason.FIX_AND_RESEND);
            case EXCEEDS_REFUNDABLE -> Effect.REVIEW_UNLESS_SENT.then(ReviewReason.EXCEEDS_REFUNDABLE);

            case DISPUTE_LOST -> Effect.FAIL.then(ReviewReason.PAYMENT_DISPUTED);
            case PAYMENT_CURRENCY_MISMATCH -> Effect.FAIL.then(ReviewReason.AMOUNT_MISMATCH);
        };
    }

    /** What to do about a stopped call, and the reason for the manual review that follows at once, or when the {@link Wait} runs out. */
    public record Consequence(Effect effect, ReviewReason review) {}

    public enum Effect {
        /** Treat the outcome as unknown, so that a lookup comes next. */
        LOOKUP,
        /** Try again with backoff, until the provider's time limit for unknown outcomes: one day at the shipped providers. */
        RETRY,
        /** Wait longer: 25 days for a capture, and 7 days for a seller. */
        WAIT,
        REVIEW,
        /** Go to manual review now, but retry instead if an earlier send may have been executed. */
        REVIEW_UNLESS_SENT,
        /** End the refund unsent, but retry while an earlier send may have been executed. */
        FAIL;

        /** Whether the cause may go away by itself. */
        public boolean isTemporary() {
            return this == RETRY || this == WAIT;
        }

        private Consequence then(ReviewReason review) {
            return new Consequence(this, review);
        }
    }

    private SendRules() {}

    /** Why this send or lookup must not be made; null if it may. */
    public static @Nullable Rejected findReasonToStop(SendFacts facts) {
        return TABLE.stream()
                .map(row -> row.stop(facts))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** What the rows about the payment have against paying this refund, in the table's order; empty if nothing. */
    public static List<Rejected> findReasonsToStop(PayoutFacts facts) {
        return TABLE.stream()
                .map(row -> row instanceof PayoutRow payout ? payout.rule().apply(facts) : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Why the refund must be held, which means that it has no due time and nothing polls it; null if it is not held. An
     * approval or a dispute can take weeks, so neither holds a refund whose send may have paid: its
     * time limits must keep running.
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
     * How many requests a send is expected to make, with the read of its payment. The rate limiter reserves that many, and corrects the
     * number when the requests are made.
     */
    public static int expectedRequests(ProviderContract contract, boolean hasEarlierRefunds) {
        return contract.capabilities().readsPayment() && !hasEarlierRefunds
                ? contract.requestsPerSend()
                : contract.requestsPerSendWithEarlierRefunds();
    }

    // The conditions of TABLE, in its order. A method named ...Note returns the note, or null if its row does not
    // apply.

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

    // Example: Adyen says that the capture of 80.00 has failed, and often captures them again within ten days. So the
    // refund waits as for a bank debit. Once operators confirm the loss, it exceeds what is refundable, and goes to
    // review. It does not fail, because Adyen may still capture, and its caller would then think that nothing is owed.
    private static boolean isReportedUncollected(PayoutFacts facts) {
        return facts.books().outflowsAwaitingConfirmation().stream()
                .anyMatch(outflow -> outflow.source() == ReportSource.UNCOLLECTED);
    }

    // An unconfirmed report that money has left the payment may be false, or about one of our own refunds. So the send
    // waits for the provider to confirm it, instead of going to review.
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
                    + (books.givenBackMinor() > 0 ? ", including what is refunded already" : "");
        }
        return books.balance().excess() > 0 ? "other money has left, and too little of the payment remains" : null;
    }

    private static @Nullable String possibleDuplicateNote(PayoutFacts facts) {

        // The shop has declared that its old system paid this very key. Having seen that money makes no difference.
        if (facts.books().unreversedOutflowsOf(facts.refund()).stream().anyMatch(Outflow::assigned)) {
            return "another system has already paid a refund under this key";
        }
        DuplicateRule rule = facts.books().duplicateRule();
        if (!rule.isPossibleDuplicate(facts.refund())) {
            return null;
        }
        var unseen = new Money(
                rule.unseenMinor(facts.refund()), facts.books().captured().currency());
        return unseen + " that the requester has not seen has left the payment, or is about to";
    }

    // RefundPolicy checks the key's age when it decides on a resend, but backoff, the queue and pauses can delay that
    // for any time.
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

    // Example: the caller registered 100.00, but the provider has captured 60.00. Operators may still have a refund of
    // 30.00 sent, but not one of 70.00.
    private static @Nullable String capturedLessNote(PayoutFacts facts) {
        long captured = shown(facts).captured().minor();
        return captured < facts.books().captured().minor()
                        && (captured < facts.refund().amountMinor()
                                || !facts.overruled().contains(CAPTURED_LESS))
                ? capturedDiffersNote(facts)
                : null;
    }

    // Operators can have an unsupported payment refunded anyway, unless it is split with a seller: only the account's
    // settings or the refund's provider fields can say who bears such a refund.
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

    private static boolean lacksCurrentRead(SendFacts facts) {
        return contract(facts).canReadRefundsOfPayment()
                && facts.payout().read().equals(PaymentRead.NOT_READ);
    }

    private static boolean wouldOutlastLease(SendFacts facts) {
        int requests = isSend(facts) ? 1 : contract(facts).lookup().maxRequests();
        return facts.now()
                .plus(contract(facts).exchangeTimeout(requests))
                .isAfter(facts.claim().leaseUntil());
    }

    // A call that began with a read is already under way. However slow the provider is, only the lease limits it.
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
        return Objects.requireNonNull(facts.contract(), "an earlier row stops the call");
    }

    private static Described shown(PayoutFacts facts) {
        return (Described) facts.read();
    }

    private interface Row {
        @Nullable
        Rejected stop(SendFacts facts);
    }

    /** A row about the payment. It needs no claim, so it can also decide on a manual payout. */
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
