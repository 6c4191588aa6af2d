package dev.refundfence.engine.fence.rules;

import static dev.refundfence.provider.StopReason.BATCH_CANCELLED;
import static dev.refundfence.provider.StopReason.CAPTURED_LESS;
import static dev.refundfence.provider.StopReason.CAPTURE_ENDED;
import static dev.refundfence.provider.StopReason.DISPUTED;
import static dev.refundfence.provider.StopReason.DISPUTE_LOST;
import static dev.refundfence.provider.StopReason.EXCEEDS_REFUNDABLE;
import static dev.refundfence.provider.StopReason.KEY_TOO_OLD;
import static dev.refundfence.provider.StopReason.LOOK_UP_FIRST;
import static dev.refundfence.provider.StopReason.NOT_APPROVED;
import static dev.refundfence.provider.StopReason.NOT_CAPTURED;
import static dev.refundfence.provider.StopReason.OTHER_MONEY_UNCONFIRMED;
import static dev.refundfence.provider.StopReason.PAUSED;
import static dev.refundfence.provider.StopReason.PAYMENT_CURRENCY_DIFFERS;
import static dev.refundfence.provider.StopReason.PAYMENT_UNREAD;
import static dev.refundfence.provider.StopReason.PAYMENT_UNSUPPORTED;
import static dev.refundfence.provider.StopReason.REFUNDED_OUTSIDE;
import static dev.refundfence.provider.StopReason.REFUNDS_UNEXPLAINED;
import static dev.refundfence.provider.StopReason.STALLED;
import static dev.refundfence.provider.StopReason.TRANSFER_UNAPPROVED;
import static dev.refundfence.provider.StopReason.WRONG_ACCOUNT;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.SameDebt;
import dev.refundfence.engine.books.rules.SameDebt.Verdict;
import dev.refundfence.engine.types.BeginAnswer.Refused;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.Described;
import dev.refundfence.provider.PaymentRead.NoAnswer;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers "why was this refund not sent?". {@link #TABLE} has every reason to stop a call, in the order of checking, and
 * {@link #consequence} says what each leads to. A <em>send</em> asks the provider to pay, a <em>look-up</em> asks for its outcome, and a
 * <em>read</em> fetches the payment from the provider. A worker takes a leased <em>claim</em> on the refund for each call. A refund that
 * nothing here stops only waits for its due time, or for the rate limit.
 *
 * <p>For example, a caller asks for 30.00, and support has just refunded 30.00 in the provider's dashboard. While only a webhook says so,
 * the row {@code unconfirmedOutflowNote} makes the refund wait. Once the provider has confirmed that money, the row
 * {@code possibleDuplicateNote} sends the refund to review. The refund's {@code pending_reason} quotes the row's note.
 *
 * <p>The refund's column {@code waits_for} has the {@link StopReason} in lower case, or {@code held_} or {@code review_} plus the cause. It
 * says {@code provider} if no rule has stopped the refund; with {@code attempt} still 0, that refund only waits for the rate limit.
 *
 * <p>Pure. The {@link SendFacts} are read under the payment's lock, so no other transaction can change them before the send is recorded.
 */
public final class SendRules {

    /** Once a refund has waited this long, support may have paid the customer by hand, so we first fetch the payment from its provider. */
    public static final Duration READ_PAYMENT_AFTER = Duration.ofMinutes(10);

    // Measured HTTP requests: a payment's second refund takes five at Stripe. At our reference provider (the ledger), a
    // send after a long wait takes three, because the payment is fetched first.
    private static final int REQUESTS_AFTER_EARLIER_REFUNDS = 5;
    private static final int REQUESTS_AFTER_A_LONG_WAIT = 3;

    /**
     * The first row that applies stops the call. {@code onAnyCall} rows apply to sends and look-ups, and {@code onSend} and {@code onBooks} rows to sends.
     * {@code onRead} rows apply once the payment has been read at its provider.
     */
    // spotless:off
    private static final List<Row> TABLE = List.of(
        // Whether the provider can be called now.
        onAnyCall(LOOK_UP_FIRST,          SendRules::hasUnreadEvidence,       "new evidence has not been evaluated yet"),
        onAnyCall(WRONG_ACCOUNT,          SendRules::isAccountNotConfigured,  "this instance is not configured for the account"),
        onSend(PAUSED,                    SendRules::pauseNote),
        onSend(BATCH_CANCELLED,           SendRules::isSentButBatchCancelled, "its batch was cancelled"),
        onSend(LOOK_UP_FIRST,             SendRules::isResendAfterCancel,     "its batch was cancelled, so it is not sent again"),

        // Two findings of the payment's read come early, because they make the checks of our own records pointless.
        onRead(PAYMENT_CURRENCY_DIFFERS,  SendRules::currencyDiffersNote),
        onRead(LOOK_UP_FIRST,             SendRules::listsThisRefund,         "the provider already lists a refund with this key"),

        // Our own records of the payment.
        onSend(DISPUTE_LOST,              SendRules::hasLostDispute,          "a dispute was lost after the refund was accepted"),
        onSend(NOT_APPROVED,              SendRules::lacksApproval,           "the refund awaits its approval"),
        onSend(DISPUTED,                  SendRules::isDisputed,              "the payment is disputed"),
        onSend(TRANSFER_UNAPPROVED,       SendRules::hasUnapprovedTransfer,   "it may have been paid another way"),
        onBooks(NOT_CAPTURED,             SendRules::isReportedUncollected,   "the provider says that the payment was not collected"),
        onBooks(OTHER_MONEY_UNCONFIRMED,  SendRules::unconfirmedOutflowNote),
        onBooks(OTHER_MONEY_UNCONFIRMED,  SendRules::areRecordsContradicted,  "a report has put the payment's records in doubt"),
        onSend(OTHER_MONEY_UNCONFIRMED,   SendRules::awaitsUnmatchedRefund,   "a refund was reported whose payment is not known yet"),
        onSend(OTHER_MONEY_UNCONFIRMED,   SendRules::mayOtherSendArrive,      "another refund's unanswered send may still be paid"),
        onBooks(EXCEEDS_REFUNDABLE,       SendRules::exceedsRefundable,      "other money has left, and too little of the payment remains"),
        onBooks(REFUNDED_OUTSIDE,         SendRules::possibleDuplicateNote),
        onBooks(OTHER_MONEY_UNCONFIRMED,  SendRules::openReplacementNote),
        onSend(KEY_TOO_OLD,               SendRules::isKeyTooOld,             "the provider may have forgotten the key"),

        // The rest of what the read of the payment shows. If the read got no answer, the adapter names the reason.
        SendRules::stopIfReadFailed,
        onRead(DISPUTED,                  SendRules::showsOpenDispute,        "the provider shows an open dispute"),
        onRead(NOT_CAPTURED,              SendRules::awaitsCapture,           "the payment is not captured yet"),
        onRead(CAPTURE_ENDED,             SendRules::willNotBeCaptured,       "the provider shows the payment as unpaid, voided or failed"),
        onRead(CAPTURED_LESS,             SendRules::capturedLessNote),
        onRead(PAYMENT_UNSUPPORTED,       SendRules::unsupportedNote),
        onRead(REFUNDS_UNEXPLAINED,       SendRules::showsUnexplainedRefunds, "the provider has refunded more than we can account for"),

        // The claim's timing. Last, so that a slow worker does not hide a reason that would stop the next claim too.
        onAnyCall(STALLED,                SendRules::wouldOutlastLease,       "the lease would end during the call"),
        onAnyCall(STALLED,                SendRules::isClaimTooOld,           "the claim is too old for the rate limit that counted it"),
        onSend(PAYMENT_UNREAD,            SendRules::mustReadPaymentFirst,    "the payment must be read first"));
    // spotless:on

    /**
     * What {@link RefundPolicy} does about a call that was stopped for this reason. The reasons without a row in the
     * table come from the provider's adapter, or from building the request.
     */
    public static Consequence consequence(StopReason reason) {
        return switch (reason) {
            case LOOK_UP_FIRST, KEY_TOO_OLD, NO_LOOK_UP -> Effect.LOOK_UP.then(ReviewReason.PROVIDER_UNREACHABLE);

            case UNREACHABLE, CREDENTIALS_REFUSED -> Effect.RETRY.then(ReviewReason.PROVIDER_UNREACHABLE);
            case ASKED_TO_WAIT -> Effect.RETRY.then(ReviewReason.REFUSED_FOR_NOW);
            case STALLED, WRONG_ACCOUNT, PAUSED, NOT_APPROVED, PAYMENT_UNREAD, REQUEST_CANNOT_BE_RENDERED ->
                Effect.RETRY.then(ReviewReason.INTERNAL_ERROR);
            case DISPUTED -> Effect.RETRY.then(ReviewReason.PAYMENT_DISPUTED);
            case OTHER_MONEY_UNCONFIRMED, REFUNDS_UNEXPLAINED -> Effect.RETRY.then(ReviewReason.REFUNDED_OUTSIDE);

            case NOT_CAPTURED -> Effect.WAIT.then(ReviewReason.NOT_CAPTURED);
            case SELLER_DISCONNECTED -> Effect.WAIT.then(ReviewReason.SELLER_DISCONNECTED);

            case TRANSFER_UNAPPROVED -> Effect.REVIEW.then(ReviewReason.TRANSFER_UNAPPROVED);
            case REFUNDED_OUTSIDE -> Effect.REVIEW.then(ReviewReason.REFUNDED_OUTSIDE);
            case CAPTURED_LESS -> Effect.REVIEW.then(ReviewReason.CAPTURED_LESS);
            case CAPTURE_ENDED -> Effect.REVIEW.then(ReviewReason.NOT_CAPTURED);
            case PAYMENT_UNSUPPORTED -> Effect.REVIEW.then(ReviewReason.PAYMENT_UNSUPPORTED);
            case REQUEST_ALTERED -> Effect.REVIEW.then(ReviewReason.REQUEST_ALTERED);
            // Not FAIL: with a wrong API key the provider finds no payment at all, and every refund would fail.
            case PAYMENT_NOT_FOUND -> Effect.REVIEW.then(ReviewReason.REFUSED_FOR_NOW);
            case EXCEEDS_REFUNDABLE -> Effect.REVIEW_UNLESS_SENT.then(ReviewReason.EXCEEDS_REFUNDABLE);

            case DISPUTE_LOST -> Effect.FAIL.then(ReviewReason.PAYMENT_DISPUTED);
            case BATCH_CANCELLED -> Effect.FAIL.then(ReviewReason.REFUSED_FOR_NOW);
            case PAYMENT_CURRENCY_DIFFERS -> Effect.FAIL.then(ReviewReason.AMOUNT_MISMATCH);
        };
    }

    /** What to do about a stopped call, and the reason for the manual review that follows at once, or when the {@link Wait} runs out. */
    public record Consequence(Effect effect, ReviewReason review) {}

    public enum Effect {
        /** Treat the outcome as unknown, so that a look-up comes next. */
        LOOK_UP,
        /** Try again with backoff, until the provider's time limit for unknown outcomes: one day at the shipped providers. */
        RETRY,
        /** Wait longer: 25 days for a capture, and 7 days for a seller. */
        WAIT,
        REVIEW,
        /** Go to manual review now, but retry instead if an earlier send may have been executed. */
        REVIEW_UNLESS_SENT,
        /** Fail the refund, but retry while an earlier send may have been executed. */
        FAIL;

        /** Whether the cause may go away by itself. */
        public boolean isTemporary() {
            return this == RETRY || this == WAIT;
        }

        private Consequence then(ReviewReason review) {
            return new Consequence(this, review);
        }
    }

    private final SendFacts facts;
    private final RefundFacts history;
    private final PaymentBooks books;
    private final PaymentBooks.Refund refund;
    private final SameDebt sameDebt;

    private SendRules(SendFacts facts) {
        this.facts = facts;
        this.history = facts.refund().history();
        this.books = facts.payment().books();
        this.refund = books.refund(facts.refund().id());
        this.sameDebt = books.sameDebt(refund);
    }

    public static @Nullable Refused findReasonToStop(SendFacts facts) {
        SendRules rules = new SendRules(facts);
        return TABLE.stream()
                .map(row -> row.stop(rules))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The reasons of all {@code onBooks} rows that would stop a send of this refund now. */
    public static List<StopReason> stopsByBooks(SameDebt sameDebt) {
        return TABLE.stream()
                .filter(BooksRow.class::isInstance)
                .map(BooksRow.class::cast)
                .filter(row -> row.note().apply(sameDebt) != null)
                .map(BooksRow::reason)
                .toList();
    }

    /**
     * Why the refund must be held, which means that it has no due time and nothing polls it; null if it is not held. An
     * approval or a dispute can take weeks, so neither holds a refund whose send may have paid: its
     * time limits must keep running.
     */
    public static @Nullable HoldReason findHold(
            PaymentBooks books, long refundId, RefundFacts history, boolean lacksApproval, boolean disputed) {
        PaymentBooks.Refund refund = books.refund(refundId);

        if ((lacksApproval || disputed)
                && history.undeclinedSendsThatMayHaveArrived().isEmpty()
                && !books.sameDebt(refund).hasLostDisputeSinceAcceptance()) {
            return lacksApproval ? HoldReason.APPROVAL : HoldReason.DISPUTED;
        }
        return null;
    }

    /**
     * How many requests a send is expected to make, with the read of its payment. The rate limiter reserves that many, and corrects the
     * number when the requests are made.
     *
     * @param waited the time since the refund was accepted, or its batch was uploaded
     */
    public static int expectedRequests(ProviderContract contract, boolean hasEarlierRefunds, Duration waited) {
        if (contract.capabilities().readsPayment()) {
            return hasEarlierRefunds ? REQUESTS_AFTER_EARLIER_REFUNDS : contract.requestsPerSend();
        }
        return contract.canReadRefundsOfPayment() && waited.compareTo(READ_PAYMENT_AFTER) > 0
                ? REQUESTS_AFTER_A_LONG_WAIT
                : 1;
    }

    // The conditions of TABLE, in its order. A method named ...Note returns the note, or null if its row does not
    // apply.

    private boolean hasUnreadEvidence() {
        return facts.claim().hasUnreadEvidence();
    }

    private boolean isAccountNotConfigured() {
        return facts.contract() == null;
    }

    private @Nullable String pauseNote() {
        return facts.pause() == null ? null : "paused: " + facts.pause();
    }

    // The cancel of a batch makes only its unsent refunds "cancelled". After a send, a refund fails instead.
    private boolean isSentButBatchCancelled() {
        return facts.refund().cancelRequested() && refund.sent();
    }

    private boolean isResendAfterCancel() {
        return history.mustLookUpInsteadOfResending(contract());
    }

    private @Nullable String currencyDiffersNote() {
        return fetchedPayment().captured().currency().equals(books.captured().currency())
                ? null
                : capturedDiffersNote();
    }

    private boolean listsThisRefund() {
        return fetchedPayment().coverage() == RefundCoverage.CONTAINS_THIS_REFUND;
    }

    // A dispute that was lost after we accepted the refund stops it even if the rest of the payment would cover it,
    // because a customer who waits for a refund often disputes that very amount.
    private boolean hasLostDispute() {
        return sameDebt.hasLostDisputeSinceAcceptance();
    }

    private boolean lacksApproval() {
        return facts.refund().lacksApproval();
    }

    private boolean isDisputed() {
        return facts.payment().disputed();
    }

    private boolean hasUnapprovedTransfer() {
        return books.outflowsAwaitingConfirmation().stream()
                .anyMatch(other ->
                        other.kind() == OutflowKind.TRANSFER && Objects.equals(other.paysRefundId(), refund.id()));
    }

    // Example: Adyen says that the capture of 80.00 has failed, and often captures them again within ten days. So the
    // refund waits as for a bank debit. Once operators confirm the loss, it exceeds what is refundable, and goes to
    // review. It does not fail, because Adyen may still capture, and its caller would then think that nothing is owed.
    private static boolean isReportedUncollected(SameDebt sameDebt) {
        return sameDebt.books().outflowsAwaitingConfirmation().stream()
                .anyMatch(outflow -> outflow.source() == ReportSource.UNCOLLECTED);
    }

    // An unconfirmed report that money has left the payment may be false, or about one of our own refunds. So the send
    // waits for the provider to confirm it, instead of going to review.
    private static @Nullable String unconfirmedOutflowNote(SameDebt sameDebt) {
        List<Outflow> awaited = sameDebt.books().outflowsAwaitingConfirmation();
        return awaited.isEmpty()
                ? null
                : awaited.getLast().describe() + " was reported for this payment, and is not confirmed yet";
    }

    private static boolean areRecordsContradicted(SameDebt sameDebt) {
        return sameDebt.books().readState() != PaymentBooks.ReadState.NOT_NEEDED;
    }

    private boolean awaitsUnmatchedRefund() {
        return facts.payment().refundWithoutPayment() == SendFacts.RefundWithoutPayment.AWAITED;
    }

    private boolean mayOtherSendArrive() {
        return books.mayOtherUnpaidRefundStillBePaid(
                refund, contract(), facts.claim().claimedAt());
    }

    private static boolean exceedsRefundable(SameDebt sameDebt) {
        return sameDebt.books().balance().excess() > 0;
    }

    // In short (SameDebt has the exact rule): confirmed money that reached the customer in another way stops this
    // refund if it has the same amount, or if we learnt of it only after the request. Goodwill of 5.00 does not stop a
    // refund of 25.00 if we knew of it before, or if the provider dates it more than a day before the request. A lost
    // dispute stops the refund at any age, and so does all such money once a refund of the payment has ended unpaid.
    private static @Nullable String possibleDuplicateNote(SameDebt sameDebt) {
        return Stream.concat(
                        sameDebt.outflows(Verdict.LIKELY).reversed().stream().map(Outflow::describe),
                        sameDebt.refunds(Verdict.LIKELY).reversed().stream()
                                .map(other -> "refund " + other.operationKey()))
                .findFirst()
                .map(name -> name + " may have paid the same debt")
                .orElse(null);
    }

    private static @Nullable String openReplacementNote(SameDebt sameDebt) {
        return sameDebt.replacementsToWaitFor().stream()
                .findFirst()
                .map(other ->
                        "an operator has asked for refund " + other.operationKey() + ", which may pay the same debt")
                .orElse(null);
    }

    // RefundPolicy checks the key's age when it decides on a resend, but backoff, the queue and pauses can delay that
    // for any time.
    private boolean isKeyTooOld() {
        return history.isKeyTooOld(contract(), facts.now());
    }

    private @Nullable Refused stopIfReadFailed() {
        return facts.payment().read() instanceof NoAnswer none && !none.equals(PaymentRead.NOT_READ)
                ? new Refused(none.notSent().reason(), none.notSent().why())
                : null;
    }

    private boolean showsOpenDispute() {
        return fetchedPayment().disputeOpen();
    }

    private boolean awaitsCapture() {
        return fetchedPayment().capture() == Capture.AWAITED;
    }

    private boolean willNotBeCaptured() {
        return fetchedPayment().capture() == Capture.ENDED;
    }

    // Example: the caller registered 100.00, but the provider has captured 60.00. Operators may still have a refund of
    // 30.00 sent, but not one of 70.00.
    private @Nullable String capturedLessNote() {
        long captured = fetchedPayment().captured().minor();
        return captured < books.captured().minor()
                        && (captured < refund.amountMinor() || !isOverruledByOperators(CAPTURED_LESS))
                ? capturedDiffersNote()
                : null;
    }

    // Operators can have an unsupported payment refunded anyway, unless it is split with a seller: only the account's
    // settings or the refund's provider fields can say who bears such a refund.
    private @Nullable String unsupportedNote() {
        return fetchedPayment().split() != PaymentRead.Split.NONE || !isOverruledByOperators(PAYMENT_UNSUPPORTED)
                ? fetchedPayment().unsupportedReason()
                : null;
    }

    private boolean showsUnexplainedRefunds() {
        return fetchedPayment().coverage() == RefundCoverage.UNEXPLAINED
                && !isOverruledByOperators(REFUNDS_UNEXPLAINED);
    }

    private boolean wouldOutlastLease() {
        int requests = !isSend()
                ? contract().lookup().maxRequests()
                : mustReadPaymentFirst() ? contract().requestsPerSend() : 1;
        return facts.now()
                .plus(contract().exchangeTimeout(requests))
                .isAfter(facts.claim().leaseUntil());
    }

    private boolean isClaimTooOld() {
        Duration timeForRead =
                facts.payment().read() instanceof Described ? contract().exchangeTimeout(1) : Duration.ZERO;
        return facts.now().isAfter(facts.claim().beginBy().plus(timeForRead));
    }

    // At some providers we fetch the payment before every send; at others only if somebody may have refunded it by
    // hand.
    private boolean mustReadPaymentFirst() {
        return facts.payment().read().equals(PaymentRead.NOT_READ)
                && (contract().capabilities().readsPayment()
                        || (contract().canReadRefundsOfPayment() && needsCheckForRefundByHand()));
    }

    private boolean needsCheckForRefundByHand() {
        return !books.isPlain()
                || books.hasUnpaidRequestOrOutsideOutflow()
                || facts.refund().neededOperator()
                || facts.payment().refundWithoutPayment() != SendFacts.RefundWithoutPayment.NONE
                || facts.now().isAfter(refund.requestedAt().plus(READ_PAYMENT_AFTER));
    }

    private boolean isOverruledByOperators(StopReason reason) {
        return facts.refund().overruled().contains(reason);
    }

    private String capturedDiffersNote() {
        return "the provider has captured " + fetchedPayment().captured() + ", but the payment is registered with "
                + books.captured();
    }

    private boolean isSend() {
        return facts.claim().kind() == NextAction.SEND;
    }

    private ProviderContract contract() {
        return Objects.requireNonNull(facts.contract(), "an earlier row stops the call");
    }

    private Described fetchedPayment() {
        return (Described) facts.payment().read();
    }

    private interface Row {
        @Nullable
        Refused stop(SendRules rules);
    }

    /** A row for sends that needs nothing but the payment's books, and so can be asked again without a claim. */
    private record BooksRow(StopReason reason, Function<SameDebt, @Nullable String> note) implements Row {
        @Override
        public @Nullable Refused stop(SendRules rules) {
            return onSend(reason, send -> note.apply(send.sameDebt)).stop(rules);
        }
    }

    private interface NoteIfStopped {
        @Nullable
        String of(SendRules rules);
    }

    private static Row row(Predicate<SendRules> applies, StopReason reason, NoteIfStopped note) {
        return rules -> {
            String text = applies.test(rules) ? note.of(rules) : null;
            return text == null ? null : new Refused(reason, text);
        };
    }

    private static Row onAnyCall(StopReason reason, Predicate<SendRules> applies, String note) {
        return row(applies, reason, rules -> note);
    }

    private static Row onSend(StopReason reason, NoteIfStopped note) {
        return row(SendRules::isSend, reason, note);
    }

    private static Row onSend(StopReason reason, Predicate<SendRules> applies, String note) {
        return onSend(reason, rules -> applies.test(rules) ? note : null);
    }

    private static Row onBooks(StopReason reason, Function<SameDebt, @Nullable String> note) {
        return new BooksRow(reason, note);
    }

    private static Row onBooks(StopReason reason, Predicate<SameDebt> applies, String note) {
        return onBooks(reason, sameDebt -> applies.test(sameDebt) ? note : null);
    }

    private static Row onRead(StopReason reason, NoteIfStopped note) {
        return row(rules -> rules.facts.payment().read() instanceof Described, reason, note);
    }

    private static Row onRead(StopReason reason, Predicate<SendRules> applies, String note) {
        return onRead(reason, rules -> applies.test(rules) ? note : null);
    }
}
