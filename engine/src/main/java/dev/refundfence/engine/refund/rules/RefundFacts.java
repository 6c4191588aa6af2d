package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claims and provider calls of one refund, as {@link RefundPolicy} needs them. Each claim allows one call, which is a send or a lookup.
 * All times come from the database's clock.
 *
 * @param action the call that the current claim allows
 * @param firstSentAt when the first send with the current idempotency key started; null if there was none
 * @param calls all claims under that key, oldest first. The last is the current claim, and its outcome is already recorded
 * @param pauseChangedAt when sends to the provider were last paused or resumed; null if never. For a send that is being retried, a probe by
 *     the provider's circuit breaker counts too
 * @param waitBefore why and since when the refund's calls had not been reaching the provider when the current claim started; null if the
 *     refund was not waiting
 * @param firstSentUnderAnyKeyAt like {@code firstSentAt}, but a new idempotency key does not reset it
 */
public record RefundFacts(
        NextAction action,
        @Nullable Instant firstSentAt,
        List<Call> calls,
        @Nullable Instant pauseChangedAt,
        @Nullable Wait waitBefore,
        @Nullable Instant firstSentUnderAnyKeyAt) {

    public RefundFacts {
        calls = List.copyOf(calls);
    }

    /** Why and since when the refund's calls have not reached the provider, including the current claim; null if it is not waiting. */
    public @Nullable Wait currentWait() {
        return calls.isEmpty()
                ? waitBefore
                : Wait.afterCall(
                        waitBefore, calls.getLast(), !sendsThatMayHaveArrived().isEmpty());
    }

    /** The claims that have not reached the provider since {@link #currentWait} started, oldest first. */
    List<Call> unsentCallsOfCurrentWait() {
        Wait wait = currentWait();
        return calls.stream()
                .filter(call ->
                        wait != null && call.isUnsent() && !call.claimedAt().isBefore(wait.since()))
                .toList();
    }

    /** Whether any call was stopped because the payment was still awaiting its capture. */
    boolean hasWaitedForCapture() {
        return calls.stream().anyMatch(call -> call.stopReason() == StopReason.NOT_CAPTURED);
    }

    /** The sends that may have reached the provider, oldest first. */
    public List<Call> sendsThatMayHaveArrived() {
        return calls.stream().filter(Call::isSendThatMayHaveArrived).toList();
    }

    /** The sends that may have reached the provider, and that it has not declined, oldest first. */
    public List<Call> undeclinedSendsThatMayHaveArrived() {
        return calls.stream().filter(Call::isUndeclinedSendThatMayHaveArrived).toList();
    }

    /** When the latest send started; empty if there was none. */
    public Optional<Instant> lastSendBegunAt() {
        return latestStart(begunSends());
    }

    /** When the latest send that got no response started; empty if there was none. */
    public Optional<Instant> lastUnansweredSendAt() {
        return latestStart(sendsThatMayHaveArrived().stream()
                .filter(send -> send.outcome() == null || send.outcome() == OutcomeKind.UNKNOWN));
    }

    private static Optional<Instant> latestStart(Stream<Call> sends) {
        return sends.map(Call::begunAt).max(Comparator.naturalOrder());
    }

    /** The time from which a lookup is guaranteed to show every send that has reached the provider. */
    public Instant sendsVisibleFrom(ProviderContract contract) {
        return lastSendBegunAt().orElse(Instant.EPOCH).plus(contract.lookup().visibilityDelay());
    }

    /** Whether the current claim is a lookup, although every send was declined or never reached the provider. */
    public boolean isLookupOfSurelyUnpaidRefund() {
        return action == NextAction.RECONCILE
                && undeclinedSendsThatMayHaveArrived().isEmpty();
    }

    public RefundFacts withAction(NextAction next) {
        return new RefundFacts(next, firstSentAt, calls, pauseChangedAt, waitBefore, firstSentUnderAnyKeyAt);
    }

    /** Whether the current claim's lookup was not made, because the provider offers none for this payment. */
    boolean isLookupUnsupported() {
        return isLatestCallStoppedBy(StopReason.NO_LOOKUP);
    }

    boolean isLatestCallStoppedBy(StopReason reason) {
        return !calls.isEmpty() && calls.getLast().stopReason() == reason;
    }

    /**
     * Whether a send got no response, and no lookup has started since the latest time at which that send can have arrived.
     * {@code arrivesBy} computes that time from the start of the send.
     */
    public boolean needsLookupAfterUnansweredSend(UnaryOperator<Instant> arrivesBy) {
        return lastUnansweredSendAt()
                .map(arrivesBy)
                .filter(arrived -> calls.stream()
                        .noneMatch(call -> call.kind() == NextAction.RECONCILE
                                && call.calledAt() != null
                                && !call.begunAt().isBefore(arrived)))
                .isPresent();
    }

    /** Whether the current claim is a lookup that started after {@code time} and reported a failure. */
    public boolean isFailureReportedAfter(Instant time) {
        return !calls.isEmpty()
                && calls.getLast().isLookupWithOutcome(OutcomeKind.FAILED)
                && calls.getLast().begunAt().isAfter(time);
    }

    /** The start times of the lookups that started after {@code time} and found nothing, oldest first. */
    List<Instant> notFoundLookupStartsAfter(Instant time) {
        return calls.stream()
                .filter(call -> call.isLookupWithOutcome(OutcomeKind.NOT_FOUND))
                .map(Call::begunAt)
                .filter(time::isBefore)
                .sorted()
                .toList();
    }

    /** Whether the refund was sent exactly once, under its first idempotency key, and no further send was tried. */
    boolean isFirstSendTheLatest() {
        List<Call> sends = sendsThatMayHaveArrived();
        return sends.size() == 1
                && calls.getFirst().attempt().number() == 1
                && calls.stream()
                        .filter(call -> call.kind() == NextAction.SEND)
                        .toList()
                        .getLast()
                        .equals(sends.getFirst());
    }

    /** Whether the latest send that may have arrived has no result at all, because its worker died or froze. A timeout is a result. */
    boolean wasLastSendAbandoned() {
        List<Call> sends = sendsThatMayHaveArrived();
        return !sends.isEmpty() && sends.getLast().outcome() == null;
    }

    public boolean isLatestCallNotFound() {
        return !calls.isEmpty() && calls.getLast().isLookupWithOutcome(OutcomeKind.NOT_FOUND);
    }

    public boolean hasDeclinedSend() {
        return begunSends().anyMatch(Call::isDeclined);
    }

    /** How many of the latest sends the provider has declined in a row. Sends that never reached the provider are ignored. */
    long declinedSendsInARow() {
        return sendsThatMayHaveArrived().reversed().stream()
                .takeWhile(Call::isDeclined)
                .count();
    }

    /** Whether the provider has created a refund in response to any send, whatever that refund's status. */
    boolean hasAcceptedSend() {
        return begunSends().anyMatch(Call::hasCreatedRefund);
    }

    /** Whether the provider declined at least one send, and every send that may have reached it. If so, nothing was paid or will be. */
    public boolean everySendWasDeclined() {
        return hasDeclinedSend() && undeclinedSendsThatMayHaveArrived().isEmpty();
    }

    /**
     * Whether a send may have paid the customer. If the provider stores its declines under the idempotency key, a declined send counts too,
     * so that a declined refund is not sent again after its key has expired.
     */
    public boolean maySendHaveMovedMoney(ProviderContract contract) {
        return !(contract.key().resend().storesRejections()
                        ? sendsThatMayHaveArrived()
                        : undeclinedSendsThatMayHaveArrived())
                .isEmpty();
    }

    /**
     * Whether a reported success may be out of date. For example, the provider replays its stored response to an earlier send, although the
     * refund has failed since.
     */
    public boolean maySuccessBeReplayed() {
        return undeclinedSendsThatMayHaveArrived().size() > 1
                && !calls.getLast().isLookupWithOutcome(OutcomeKind.SUCCEEDED);
    }

    /** Whether a send at {@code now} could pay twice, because the provider may have forgotten the idempotency key when the send arrives. */
    public boolean isKeyTooOld(ProviderContract contract, Instant now) {
        return maySendHaveMovedMoney(contract)
                && firstSentAt != null
                && !firstSentAt.plus(contract.resendWindow()).isAfter(now);
    }

    /** The latest consecutive lookups that returned no refund, oldest first. */
    public List<Call> latestInconclusiveLookups() {
        return latestCallsWhile(call -> call.kind() == NextAction.RECONCILE && call.isInconclusive());
    }

    /**
     * When the refund's time limits start: at its first send, or at its first claim if nothing was sent. A declined send may be weeks old,
     * so after a decline the limits start at the first send that was not declined, if there is one.
     */
    public Optional<Instant> timeLimitsStart() {
        return undeclinedSendsThatMayHaveArrived().stream()
                .filter(send -> hasDeclinedSend())
                .findFirst()
                .map(Call::begunAt)
                .or(() -> Optional.ofNullable(firstSentAt))
                .or(() -> calls.stream().map(Call::claimedAt).findFirst());
    }

    /**
     * Since when the refund's outcome has been unknown. This is normally {@link #timeLimitsStart}. If no send can have reached the
     * provider, it is the start of the latest series of lookups.
     *
     * <p>For example, a refund has waited three days for a dispute to end when a worker crashes. If the next lookup times out, the time
     * limit starts now, not three days ago.
     */
    Optional<Instant> outcomeUnknownSince() {
        return !sendsThatMayHaveArrived().isEmpty()
                ? timeLimitsStart()
                : latestCallsWhile(call -> call.kind() == NextAction.RECONCILE).stream()
                        .map(Call::claimedAt)
                        .findFirst();
    }

    private Stream<Call> begunSends() {
        return calls.stream().filter(call -> call.kind() == NextAction.SEND && call.calledAt() != null);
    }

    private List<Call> latestCallsWhile(Predicate<Call> matches) {
        int from = calls.size();
        while (from > 0 && matches.test(calls.get(from - 1))) {
            from--;
        }
        return calls.subList(from, calls.size());
    }

    /**
     * One claim and its provider call.
     *
     * @param calledAt when the call started; null if it never did
     * @param outcome null if no result was stored
     * @param stopReason why the call did not reach the provider; null if it did, or if that is unknown
     */
    public record Call(
            Attempt attempt,
            NextAction kind,
            Instant claimedAt,
            @Nullable Instant calledAt,
            @Nullable OutcomeKind outcome,
            @Nullable StopReason stopReason) {

        private static final Set<OutcomeKind> INCONCLUSIVE =
                Set.of(OutcomeKind.UNKNOWN, OutcomeKind.NOT_FOUND, OutcomeKind.NOT_SENT);

        public boolean isUndeclinedSendThatMayHaveArrived() {
            return isSendThatMayHaveArrived() && !isDeclined();
        }

        public boolean isSendThatMayHaveArrived() {
            return kind == NextAction.SEND && !isUnsent();
        }

        /** Whether this claim certainly did not reach the provider: no call started, or its outcome is {@code not_sent}. */
        public boolean isUnsent() {
            return calledAt == null || outcome == OutcomeKind.NOT_SENT;
        }

        public boolean isDeclined() {
            return outcome == OutcomeKind.DECLINED;
        }

        private boolean isLookupWithOutcome(OutcomeKind wanted) {
            return kind == NextAction.RECONCILE && outcome == wanted;
        }

        private boolean hasCreatedRefund() {
            return outcome == OutcomeKind.PENDING || outcome == OutcomeKind.SUCCEEDED || outcome == OutcomeKind.FAILED;
        }

        private boolean isInconclusive() {
            return outcome == null || INCONCLUSIVE.contains(outcome);
        }

        /** When the call started. If no call started, when the claim was granted. */
        public Instant begunAt() {
            return calledAt == null ? claimedAt : calledAt;
        }
    }
}
