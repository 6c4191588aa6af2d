package dev.refundfence.client.testkit;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.RefundOutcome;
import dev.refundfence.client.Registration;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Takeover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory Refund Fence for tests. It handles repeated requests, reused keys and refundable balances like the real service, and passes
 * the same test suite as the real clients.
 *
 * <p>The fake has no approvals, daily limits or duplicate detection. It accepts any provider, seller and provider field. It does not verify
 * earlier refunds, and does not compare the metadata of repeated requests.
 *
 * <p>An accepted refund succeeds immediately, unless the test has chosen another outcome for its key or has paused sends. A method throws
 * {@link IllegalStateException} if the refund's state does not allow it. Thread-safe.
 */
public final class FakeRefundClient implements RefundClient {

    private record Outcome(State state, @Nullable String code) {}

    private static final Outcome SUCCESS = new Outcome(State.SUCCEEDED, null);

    /** A registered payment. {@code refundedElsewhereMinor} is what other systems have refunded of it, in minor units. */
    private record Payment(NewPayment registered, Money captured, long refundedElsewhereMinor) {}

    private final Map<String, Payment> payments = new HashMap<>();
    private final Map<String, String> storedIdsBySecondId = new HashMap<>();
    private final Map<String, Money> capturedAtProvider = new HashMap<>();
    private final Set<String> keysPaidByOtherSystems = new HashSet<>();
    private final Set<String> keysOfRequestsForAll = new HashSet<>();
    private final Set<String> keysCancelledInAdvance = new HashSet<>();
    private final Set<String> keysTakenOver = new HashSet<>();
    private final Set<String> disputedPaymentIds = new HashSet<>();
    private final Map<String, Refund> refunds = new LinkedHashMap<>();
    private final Map<String, Acceptance> storedRejections = new HashMap<>();
    private final Map<String, Outcome> plannedOutcomes = new HashMap<>();
    private final List<String> keysInOrderOfOutcome = new ArrayList<>();
    private String cursorPrefix = UUID.randomUUID() + ".";
    private boolean sendsPaused;
    private boolean serviceDown;
    private boolean providerDown;
    private boolean rejectsCredentials;
    private boolean losesNextResponse;

    /**
     * Clears all payments, refunds, planned outcomes and injected faults. Afterward, {@link #outcomes} reports a gap for any older cursor.
     */
    public synchronized void reset() {
        payments.clear();
        storedIdsBySecondId.clear();
        capturedAtProvider.clear();
        keysPaidByOtherSystems.clear();
        keysOfRequestsForAll.clear();
        keysCancelledInAdvance.clear();
        keysTakenOver.clear();
        disputedPaymentIds.clear();
        refunds.clear();
        storedRejections.clear();
        plannedOutcomes.clear();
        keysInOrderOfOutcome.clear();
        cursorPrefix = UUID.randomUUID() + ".";
        sendsPaused = false;
        serviceDown = false;
        providerDown = false;
        rejectsCredentials = false;
        losesNextResponse = false;
    }

    /** Sets the captured total at the fake provider, so that the payment can be registered without an amount. */
    public synchronized void setCapturedTotal(String providerPaymentId, Money total) {
        capturedAtProvider.put(providerPaymentId, total);
    }

    /**
     * Simulates a provider outage. During the outage, a payment cannot be registered if it has no amount or has earlier refunds. A request
     * for the whole remaining balance is deferred.
     */
    public synchronized void setProviderDown(boolean isDown) {
        providerDown = isDown;
    }

    /** Makes the refund with this key fail with {@code code} when it is sent. A refund in manual review fails immediately. */
    public synchronized void fail(String key, String code) {
        planOrApplyOutcome(key, new Outcome(State.FAILED, code));
    }

    /** Moves the refund with this key to manual review when it is sent. It stays there until you call {@link #succeed} or {@link #fail}. */
    public synchronized void sendToReview(String key) {
        planOrApplyOutcome(key, new Outcome(State.MANUAL_REVIEW, null));
    }

    /** Makes the refund with this key succeed when it is sent. A refund in manual review succeeds immediately. */
    public synchronized void succeed(String key) {
        planOrApplyOutcome(key, SUCCESS);
    }

    /** Simulates the bank returning a succeeded refund. Its amount becomes refundable again. */
    public synchronized void returnRefund(String key) {
        setOutcome(requireState(key, State.SUCCEEDED), new Outcome(State.RETURNED, null));
    }

    /** Simulates a manual payout by operators, such as a bank transfer. The refund must be failed, returned or in review. */
    public synchronized void payAnotherWay(String key) {
        setOutcome(
                requireState(key, State.FAILED, State.RETURNED, State.MANUAL_REVIEW),
                new Outcome(State.PAID_ANOTHER_WAY, "manual_payout"));
    }

    /** Simulates operators {@linkplain Takeover taking over} a deferred or rejected request. Its key must have no refund. */
    public synchronized void takeOver(String key) {
        if (refunds.containsKey(key) || !keysCancelledInAdvance.add(key)) {
            throw new IllegalStateException("request " + key + " is already accepted or cancelled");
        }
        keysTakenOver.add(key);
    }

    /** Simulates a dispute of this payment. Its refunds stay {@code READY} until the dispute ends. */
    public synchronized void dispute(String paymentId) {
        disputedPaymentIds.add(paymentId);
    }

    /** Simulates the merchant winning this payment's dispute. The refunds that were on hold are sent. */
    public synchronized void winDispute(String paymentId) {
        disputedPaymentIds.remove(paymentId);
        List.copyOf(refunds.values()).forEach(this::sendIfReady);
    }

    /** Simulates the merchant losing the whole payment in a dispute. The refunds that were on hold become {@code PAID_ANOTHER_WAY}. */
    public synchronized void loseDispute(String paymentId) {
        disputedPaymentIds.remove(paymentId);
        payments.computeIfPresent(
                paymentId,
                (id, lost) -> new Payment(
                        lost.registered(), lost.captured(), lost.captured().minor()));
        for (Refund refund : List.copyOf(refunds.values())) {
            if (refund.state() == State.READY && refund.request().paymentId().equals(paymentId)) {
                setOutcome(refund, new Outcome(State.PAID_ANOTHER_WAY, "dispute_lost"));
            }
        }
    }

    /** While sends are paused, accepted refunds stay {@code READY} and can be cancelled. */
    public synchronized void pauseSends(boolean paused) {
        sendsPaused = paused;
        List.copyOf(refunds.values()).forEach(this::sendIfReady);
    }

    /** Simulates a lost response: the next call takes effect, and then throws {@link NoResponseException}. */
    public synchronized void loseNextResponse() {
        losesNextResponse = true;
    }

    /** While the service is down, every call throws {@link NoResponseException} and has no effect. */
    public synchronized void setServiceDown(boolean isDown) {
        serviceDown = isDown;
    }

    /** While {@code rejects} is true, every call throws {@link CredentialsRejectedException} and has no effect. */
    public synchronized void rejectCredentials(boolean rejects) {
        rejectsCredentials = rejects;
    }

    /**
     * Returns the requests of the refunds that succeeded and were not returned, oldest first. Earlier refunds by other systems are
     * excluded.
     */
    public synchronized List<NewRefund> paidRefunds() {
        return refunds.values().stream()
                .filter(refund -> refund.state() == State.SUCCEEDED && !keysPaidByOtherSystems.contains(refund.key()))
                .map(Refund::request)
                .toList();
    }

    @Override
    public Registration register(NewPayment payment) {
        Registration result = callWithInjectedFaults(() -> storeUnderEitherId(payment));
        return result instanceof Registration.Rejected rejected
                ? Registration.fromErrorCode(rejected.code(), rejected.message())
                : result;
    }

    @Override
    public Acceptance request(NewRefund request) {
        return callWithInjectedFaults(() -> {
            Acceptance result = request.payment() == null
                    ? acceptUnlessKeyIsUsed(withPaymentId(request, storedId(request.paymentId())))
                    : registerAndAccept(request.payment(), request);
            return keysCancelledInAdvance.contains(request.key()) && !refunds.containsKey(request.key())
                    ? Acceptance.fromErrorCode(
                            "operation_key_cancelled",
                            "operation_key: this key was cancelled"
                                    + (keysTakenOver.contains(request.key()) ? " (" + Takeover.CODE + ")" : ""))
                    : result;
        });
    }

    /** Never waits, because the fake provider responds either immediately or not at all. */
    @Override
    public synchronized RefundOutcome requestAndWait(NewRefund request, Duration atMost) {
        Acceptance acceptance = request(request);
        return new RefundOutcome(acceptance, acceptance.isAccepted() ? refunds.get(request.key()) : null);
    }

    @Override
    public Optional<Refund> status(String key) {
        String valid = new OperationKey(key).value();
        return callWithInjectedFaults(() -> Optional.ofNullable(refunds.get(valid)));
    }

    /** Lists outcomes immediately, unlike the real service, which waits a minute. Reports a gap for a cursor from another fake. */
    @Override
    public OutcomePage outcomes(@Nullable String cursor) {
        return callWithInjectedFaults(() -> {
            int end = keysInOrderOfOutcome.size();
            if (cursor == null || !cursor.startsWith(cursorPrefix)) {
                return new OutcomePage(List.of(), cursorPrefix + end, false, true);
            }
            List<Refund> ended = keysInOrderOfOutcome.stream()
                    .skip(Long.parseLong(cursor.substring(cursorPrefix.length())))
                    .distinct()
                    .map(key -> Objects.requireNonNull(refunds.get(key)))
                    .toList();
            return new OutcomePage(ended, cursorPrefix + end, false, false);
        });
    }

    /** Cancels the refund. To simulate an operator dismissing a rejected request, call {@link #takeOver}. */
    @Override
    public Cancellation cancel(String key) {
        String valid = new OperationKey(key).value();
        return callWithInjectedFaults(() -> {
            Refund refund = refunds.get(valid);
            if (refund == null) {
                keysCancelledInAdvance.add(valid);
                return Cancellation.CANCELLED;
            }
            if (refund.state() == State.READY || refund.state() == State.CANCELLED) {
                setOutcome(refund, cancelled(valid));
                return Cancellation.CANCELLED;
            }
            return refund.state().isClosed() ? Cancellation.ALREADY_CLOSED : Cancellation.ALREADY_SENT;
        });
    }

    private synchronized <T> T callWithInjectedFaults(Supplier<T> work) {
        if (serviceDown) {
            throw new NoResponseException("the fake service is down", null);
        }
        if (rejectsCredentials) {
            throw new CredentialsRejectedException("fake", "simulated by the test");
        }
        T result = work.get();
        if (losesNextResponse) {
            losesNextResponse = false;
            throw new NoResponseException("simulated a lost response", null);
        }
        return result;
    }

    private String storedId(String paymentId) {
        return storedIdsBySecondId.getOrDefault(paymentId, paymentId);
    }

    /** Registers a payment. If it is already stored under the provider's ID, the caller's ID becomes an alias. */
    private Registration storeUnderEitherId(NewPayment payment) {
        String id = storedId(payment.paymentId());
        String providersId = payment.providerPaymentId();
        boolean getsSecondId = !payments.containsKey(id)
                && providersId.equals(registeredIdOf(payment))
                && !storedIdsBySecondId.containsValue(providersId);
        Registration result = storePayment(getsSecondId ? providersId : id, payment);
        if (getsSecondId && !(result instanceof Registration.Rejected)) {
            storedIdsBySecondId.put(id, providersId);
        }
        return result;
    }

    private Registration storePayment(String id, NewPayment payment) {
        Payment stored = payments.get(id);
        if (stored == null
                ? registeredIdOf(payment) != null
                : !stored.registered().isSameAtProviderAs(payment)) {
            return new Registration.Rejected(
                    "payment_conflict",
                    "payment_id is already used for a different payment, or this payment has a different ID");
        }
        if (providerDown
                && (payment.captured() == null || !payment.earlierRefunds().isEmpty())) {
            return new Registration.Rejected("provider_unavailable", "the fake provider is down");
        }
        Money given =
                payment.captured() == null ? capturedAtProvider.get(payment.providerPaymentId()) : payment.captured();
        if (given == null) {
            return new Registration.Rejected(
                    "payment_unknown",
                    "provider_payment_id: unknown to the fake provider; call setCapturedTotal first");
        }
        Money captured = stored == null ? given : larger(stored.captured(), given);
        List<Refund> keyed = payment.earlierRefunds().stream()
                .filter(earlier -> earlier.operationKey() != null)
                .map(earlier -> toSucceededRefund(id, earlier, captured.currency()))
                .toList();
        long refundedElsewhereMinor = Math.max(
                stored == null ? 0 : stored.refundedElsewhereMinor(),
                payment.earlierRefunds().stream()
                        .mapToLong(EarlierRefund::amountMinor)
                        .sum());
        if (refundedElsewhereMinor > captured.minor() || keyed.stream().anyMatch(this::hasConflictingKey)) {
            return new Registration.Rejected(
                    "history_invalid",
                    "earlier_refunds: the total exceeds the captured amount, or a key belongs to a different refund");
        }
        var registered = new NewPayment(
                id,
                payment.provider(),
                payment.providerAccount(),
                payment.providerPaymentId(),
                captured,
                List.of(),
                payment.seller());
        payments.put(id, new Payment(registered, captured, refundedElsewhereMinor));
        keyed.forEach(this::storeEarlierRefund);
        return stored == null ? new Registration.Registered() : new Registration.AlreadyRegistered();
    }

    private static Refund toSucceededRefund(String paymentId, EarlierRefund earlier, String currency) {
        var request = new NewRefund(
                Objects.requireNonNull(earlier.operationKey()), paymentId, new Money(earlier.amountMinor(), currency));
        return new Refund(request, State.SUCCEEDED, request.amount(), earlier.knownRefundId(), null, null);
    }

    private boolean hasConflictingKey(Refund earlier) {
        return !refunds.getOrDefault(earlier.key(), earlier).request().hasSamePaymentAndAmount(earlier.request());
    }

    /** Stores another system's refund under its key. If an unsent refund has that key, it goes to manual review instead of paying again. */
    private void storeEarlierRefund(Refund earlier) {
        Refund existing = refunds.putIfAbsent(earlier.key(), earlier);
        if (existing == null) {
            keysPaidByOtherSystems.add(earlier.key());
        } else if (existing.state() == State.READY) {
            setOutcome(existing, new Outcome(State.MANUAL_REVIEW, null));
        }
    }

    /**
     * Registers the payment that the request includes, and accepts the refund. The provider's payment may already be registered under a
     * different payment ID. That ID is then used if either of the two IDs equals {@code providerPaymentId}. Otherwise the request is
     * rejected as {@code payment_conflict}.
     */
    private Acceptance registerAndAccept(NewPayment payment, NewRefund request) {
        String registeredId = registeredIdOf(payment);
        String id = registeredId != null
                        && List.of(registeredId, payment.paymentId()).contains(payment.providerPaymentId())
                ? registeredId
                : payment.paymentId();
        if (!isRepeat(request, id) && listsItselfWithoutProof(payment, request)) {
            return Acceptance.fromErrorCode(
                    "history_invalid",
                    "payment: earlier_refunds contains this request's own key; remove the entry, or set its provider_refund_id");
        }
        boolean hasOwnId = !payment.paymentId().equals(payment.providerPaymentId());
        Registration registration = hasOwnId ? storeUnderEitherId(payment) : storePayment(id, payment);
        if (registration instanceof Registration.Rejected rejected && !isRepeat(request, id)) {
            return Acceptance.fromErrorCode(rejected.code(), "payment: " + rejected.message());
        }
        Payment stored = payments.get(id);
        if (stored != null
                && payment.seller() != null
                && !payment.seller().equals(stored.registered().seller())) {
            return Acceptance.fromErrorCode(
                    "operation_key_conflict", "this key was already used for a different seller's payment");
        }
        return acceptUnlessKeyIsUsed(withPaymentId(request, id));
    }

    private static NewRefund withPaymentId(NewRefund request, String id) {
        return new NewRefund(
                request.key(),
                id,
                request.amount(),
                request.reason(),
                request.metadata(),
                request.bulk(),
                null,
                request.all(),
                request.seenRefundableMinor(),
                request.providerFields());
    }

    /**
     * Whether the request lists its own key as an earlier refund that cannot be verified. Like Adyen, the fake provider cannot list
     * refunds.
     */
    private static boolean listsItselfWithoutProof(NewPayment payment, NewRefund request) {
        return payment.earlierRefunds().stream()
                .anyMatch(earlier -> request.key().equals(earlier.operationKey())
                        && earlier.knownRefundId() == null
                        && !earlier.wasPaidAnotherWay());
    }

    private boolean isRepeat(NewRefund request, String paymentId) {
        Refund stored = refunds.get(request.key());
        return stored != null
                && stored.request().paymentId().equals(paymentId)
                && (keysPaidByOtherSystems.contains(request.key())
                        || stored.request().providerFields().equals(request.providerFields()))
                && stored.request().amount().currency().equals(request.amount().currency())
                && (request.all()
                        ? keysOfRequestsForAll.contains(request.key())
                        : stored.request().amount().equals(request.amount()));
    }

    private Acceptance acceptUnlessKeyIsUsed(NewRefund request) {
        Refund stored = refunds.get(request.key());
        if (stored == null) {
            return acceptOrRejectNew(request);
        }
        return isRepeat(request, request.paymentId())
                ? storedRejections.getOrDefault(request.key(), new Acceptance.AlreadyAccepted())
                : new Acceptance.Conflict("the key was already used for a refund of "
                        + stored.request().amount() + " for payment "
                        + stored.request().paymentId() + ", in the state " + stored.state()
                        + ". A new key would request a second refund");
    }

    private Acceptance acceptOrRejectNew(NewRefund request) {
        Payment payment = payments.get(request.paymentId());
        if (payment == null) {
            return Acceptance.fromErrorCode("payment_unknown", "payment_id: register the payment first");
        }
        if (!payment.captured().currency().equals(request.amount().currency())) {
            return Acceptance.fromErrorCode(
                    "currency_mismatch",
                    "currency: the payment is in " + payment.captured().currency());
        }

        Money captured = larger(
                payment.captured(),
                capturedAtProvider.getOrDefault(payment.registered().providerPaymentId(), payment.captured()));
        long left = Math.max(
                0, captured.minor() - payment.refundedElsewhereMinor() - refundedOrReservedMinor(request.paymentId()));
        if (keysCancelledInAdvance.contains(request.key())) {
            return storeCancelled(withAmount(request, left > 0 ? left : captured.minor()));
        }
        Long seen = request.seenRefundableMinor();
        if (seen != null && seen != left) {
            long meant = seen > 0 && seen < captured.minor() ? seen : captured.minor();
            return storeRejection(
                    withAmount(request, meant),
                    "balance_changed",
                    "seen_refundable_minor: " + new Money(left, captured.currency()) + " is refundable now",
                    null);
        }
        if (request.all() && providerDown) {
            return Acceptance.fromErrorCode("provider_unavailable", "the fake provider is down");
        }
        if (request.all() && hasOpenRefund(request.paymentId())) {
            return Acceptance.fromErrorCode("balance_reserved", "all: another refund of the payment is not finished");
        }
        if (left == 0 || request.amount().minor() > left) {
            return storeRejection(
                    withAmount(request, captured.minor()),
                    "exceeds_refundable",
                    "amount_minor: only " + new Money(left, captured.currency()) + " of the payment is refundable",
                    new Money(left, captured.currency()));
        }
        Refund ready = new Refund(withAmount(request, left), State.READY, null, null, null, null);
        refunds.put(request.key(), ready);
        sendIfReady(ready);
        return new Acceptance.Accepted();
    }

    /**
     * Returns the request as it is stored, with a specific amount and no seen balance. Remembers if it was for the whole remaining balance.
     */
    private NewRefund withAmount(NewRefund request, long minorOfAll) {
        Money amount = request.amount();
        if (request.all()) {
            keysOfRequestsForAll.add(request.key());
            amount = new Money(minorOfAll, amount.currency());
        }
        return new NewRefund(
                        request.key(),
                        request.paymentId(),
                        amount,
                        request.reason(),
                        request.metadata(),
                        request.bulk(),
                        null)
                .withProviderFields(request.providerFields());
    }

    private boolean hasOpenRefund(String paymentId) {
        return refunds.values().stream()
                .anyMatch(refund -> refund.request().paymentId().equals(paymentId)
                        && !refund.state().isClosed());
    }

    private Acceptance storeCancelled(NewRefund request) {
        setOutcome(new Refund(request, State.READY, null, null, null, null), cancelled(request.key()));
        return new Acceptance.AlreadyAccepted();
    }

    private Outcome cancelled(String key) {
        return new Outcome(State.CANCELLED, keysTakenOver.contains(key) ? Takeover.CODE : null);
    }

    private Acceptance storeRejection(NewRefund request, String code, String message, @Nullable Money refundable) {
        Acceptance rejection = Acceptance.fromErrorCode(code, message, refundable);
        refunds.put(request.key(), new Refund(request, State.FAILED, null, null, code, null, false, refundable));
        storedRejections.put(request.key(), rejection);
        return rejection;
    }

    private long refundedOrReservedMinor(String paymentId) {
        Set<State> released = Set.of(State.FAILED, State.RETURNED, State.CANCELLED);
        return refunds.values().stream()
                .filter(refund -> refund.request().paymentId().equals(paymentId) && !released.contains(refund.state()))
                .filter(refund -> !keysPaidByOtherSystems.contains(refund.key()))
                .mapToLong(refund -> refund.request().amount().minor())
                .sum();
    }

    private void sendIfReady(Refund refund) {
        if (!sendsPaused
                && refund.state() == State.READY
                && !disputedPaymentIds.contains(refund.request().paymentId())) {
            setOutcome(refund, plannedOutcomes.getOrDefault(refund.key(), SUCCESS));
        }
    }

    private void planOrApplyOutcome(String key, Outcome outcome) {
        Refund refund = refunds.get(key);
        if (refund == null || refund.state() == State.READY) {
            plannedOutcomes.put(key, outcome);
        } else {
            setOutcome(requireState(key, State.MANUAL_REVIEW), outcome);
        }
    }

    private void setOutcome(Refund refund, Outcome outcome) {
        boolean paid = outcome.state() == State.SUCCEEDED;
        if (outcome.state().isClosed()) {
            keysInOrderOfOutcome.add(refund.key());
        }
        refunds.put(
                refund.key(),
                new Refund(
                        refund.request(),
                        outcome.state(),
                        paid ? refund.request().amount() : null,
                        paid ? "fake-" + refund.key() : refund.providerRefundId(),
                        outcome.code(),
                        outcome.state() == State.MANUAL_REVIEW ? "outcome_unknown" : null));
    }

    private Refund requireState(String key, State... allowed) {
        Refund refund = refunds.get(key);
        if (refund == null || !List.of(allowed).contains(refund.state())) {
            throw new IllegalStateException("refund " + key + " must be one of " + List.of(allowed) + ", but is "
                    + (refund == null ? "not requested yet" : refund.state()));
        }
        return refund;
    }

    /** Returns the ID under which the provider's payment is registered, or null if it is not registered. */
    private @Nullable String registeredIdOf(NewPayment payment) {
        return payments.values().stream()
                .map(Payment::registered)
                .filter(other -> other.provider().equals(payment.provider())
                        && other.providerPaymentId().equals(payment.providerPaymentId()))
                .map(NewPayment::paymentId)
                .findAny()
                .orElse(null);
    }

    private static Money larger(Money one, Money other) {
        return other.minor() > one.minor() ? other : one;
    }
}
