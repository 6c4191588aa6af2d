package dev.refundfence.client.testkit;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.CredentialsRefusedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.OperationKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A refund service in memory. It has the real rules for repeats, conflicts, balances and stored refusals, and passes the same suite
 * as the real clients. It knows no approvals, daily limits or refunds made elsewhere, and takes any provider.
 *
 * <p>An accepted refund succeeds at once, unless the test has chosen another fate for its key or has paused sends. A control that
 * does not fit its refund's state throws {@link IllegalStateException}. Thread-safe.
 */
public final class FakeRefundClient implements RefundClient {

    private record Fate(State state, @Nullable String code) {}

    private static final Fate SUCCESS = new Fate(State.SUCCEEDED, null);

    private final Map<String, NewPayment> payments = new HashMap<>();
    private final Set<String> disputed = new HashSet<>();
    private final Map<String, Refund> refunds = new LinkedHashMap<>();
    private final Map<String, Acceptance> storedRefusals = new HashMap<>();
    private final Map<String, Fate> fates = new HashMap<>();
    private boolean sendsPaused;
    private boolean down;
    private boolean refusesCredentials;
    private boolean losesNextReply;

    /** The provider declines this refund with that code: when it is sent, or now if it is in review. */
    public synchronized void fail(String key, String code) {
        choose(key, new Fate(State.FAILED, code));
    }

    /** This refund goes to review when it is sent, and stays there until {@link #succeed} or {@link #fail}. */
    public synchronized void review(String key) {
        choose(key, new Fate(State.MANUAL_REVIEW, null));
    }

    /** This refund succeeds: when it is sent, or now if it is in review. */
    public synchronized void succeed(String key) {
        choose(key, SUCCESS);
    }

    /** The bank returns this succeeded refund, and its amount can be refunded again. */
    public synchronized void comeBack(String key) {
        move(inState(key, State.SUCCEEDED), new Fate(State.RETURNED, null));
    }

    /** Operators pay this failed, returned or reviewed refund by a bank transfer. */
    public synchronized void payAnotherWay(String key) {
        move(
                inState(key, State.FAILED, State.RETURNED, State.MANUAL_REVIEW),
                new Fate(State.PAID_ANOTHER_WAY, "paid_another_way"));
    }

    /** The customer disputes this payment, so that it accepts no further refund. */
    public synchronized void dispute(String paymentId) {
        disputed.add(paymentId);
    }

    /** While sends are paused, accepted refunds stay {@code READY} and can be cancelled. */
    public synchronized void pauseSends(boolean paused) {
        sendsPaused = paused;
        List.copyOf(refunds.values()).forEach(this::sendIfReady);
    }

    /** The next call takes effect, and then throws {@link NoAnswerException}. */
    public synchronized void loseNextReply() {
        losesNextReply = true;
    }

    /** While the service is down, every call throws {@link NoAnswerException} and has no effect. */
    public synchronized void goDown(boolean isDown) {
        down = isDown;
    }

    /** While this is set, every call throws {@link CredentialsRefusedException} and has no effect. */
    public synchronized void refuseCredentials(boolean refuses) {
        refusesCredentials = refuses;
    }

    /** The refunds that have succeeded and not come back, in the order of their requests. */
    public synchronized List<NewRefund> paid() {
        return refunds.values().stream()
                .filter(refund -> refund.state() == State.SUCCEEDED)
                .map(Refund::order)
                .toList();
    }

    @Override
    public Registration register(NewPayment payment) {
        return call(() -> {
            if (payment.equals(payments.get(payment.paymentId()))) {
                return new Registration.Same();
            }
            if (payments.containsKey(payment.paymentId())
                    || payments.values().stream().anyMatch(other -> isSameAtProvider(payment, other))) {
                return new Registration.Refused(
                        "payment_conflict", "payment_id names another payment, or this payment has another id");
            }
            payments.put(payment.paymentId(), payment);
            return new Registration.Registered();
        });
    }

    @Override
    public Acceptance request(NewRefund order) {
        return call(() -> {
            Refund stored = refunds.get(order.key());
            if (stored == null) {
                return accept(order);
            }
            return stored.order().hasTermsOf(order)
                    ? storedRefusals.getOrDefault(order.key(), new Acceptance.AlreadyAccepted())
                    : new Acceptance.Conflict("the key already names " + stored.order());
        });
    }

    @Override
    public Optional<Refund> status(String key) {
        String valid = new OperationKey(key).value();
        return call(() -> Optional.ofNullable(refunds.get(valid)));
    }

    @Override
    public Cancellation cancel(String key) {
        String valid = new OperationKey(key).value();
        return call(() -> {
            Refund refund = refunds.get(valid);
            if (refund == null) {
                return Cancellation.NOT_FOUND;
            }
            if (refund.state() == State.READY || refund.state() == State.CANCELLED) {
                move(refund, new Fate(State.CANCELLED, null));
                return Cancellation.CANCELLED;
            }
            return refund.state().isClosed() ? Cancellation.ALREADY_CLOSED : Cancellation.ALREADY_BEGUN;
        });
    }

    private synchronized <T> T call(Supplier<T> work) {
        if (down) {
            throw new NoAnswerException("the fake service is down", null);
        }
        if (refusesCredentials) {
            throw new CredentialsRefusedException("fake", "the test says so");
        }
        T result = work.get();
        if (losesNextReply) {
            losesNextReply = false;
            throw new NoAnswerException("the fake service has lost its reply", null);
        }
        return result;
    }

    private Acceptance accept(NewRefund order) {
        NewPayment payment = payments.get(order.paymentId());
        if (payment == null) {
            return Acceptance.ofRefusal("payment_unknown", "payment_id: register the payment first");
        }
        if (!payment.captured().currency().equals(order.amount().currency())) {
            return Acceptance.ofRefusal(
                    "currency_mismatch",
                    "currency: the payment is in " + payment.captured().currency());
        }
        if (disputed.contains(order.paymentId())) {
            return storeRefusal(order, "payment_disputed", "payment_id: the payment is disputed");
        }
        if (order.amount().minor() > payment.captured().minor() - taken(order.paymentId())) {
            return storeRefusal(order, "exceeds_refundable", "amount_minor: more than is left of the payment");
        }
        Refund ready = new Refund(order, State.READY, null, null, null, null);
        refunds.put(order.key(), ready);
        sendIfReady(ready);
        return new Acceptance.Accepted();
    }

    private Acceptance storeRefusal(NewRefund order, String code, String message) {
        Acceptance refusal = Acceptance.ofRefusal(code, message);
        refunds.put(order.key(), new Refund(order, State.FAILED, null, null, code, null));
        storedRefusals.put(order.key(), refusal);
        return refusal;
    }

    private long taken(String paymentId) {
        Set<State> released = Set.of(State.FAILED, State.RETURNED, State.CANCELLED);
        return refunds.values().stream()
                .filter(refund -> refund.order().paymentId().equals(paymentId) && !released.contains(refund.state()))
                .mapToLong(refund -> refund.order().amount().minor())
                .sum();
    }

    private void sendIfReady(Refund refund) {
        if (!sendsPaused && refund.state() == State.READY) {
            move(refund, fates.getOrDefault(refund.key(), SUCCESS));
        }
    }

    private void choose(String key, Fate fate) {
        Refund refund = refunds.get(key);
        if (refund == null || refund.state() == State.READY) {
            fates.put(key, fate);
        } else {
            move(inState(key, State.MANUAL_REVIEW), fate);
        }
    }

    private void move(Refund refund, Fate fate) {
        boolean paid = fate.state() == State.SUCCEEDED;
        refunds.put(
                refund.key(),
                new Refund(
                        refund.order(),
                        fate.state(),
                        paid ? refund.order().amount() : null,
                        paid ? "fake-" + refund.key() : refund.providerRefundId(),
                        fate.code(),
                        fate.state() == State.MANUAL_REVIEW ? "outcome_unknown" : null));
    }

    private Refund inState(String key, State... allowed) {
        Refund refund = refunds.get(key);
        if (refund == null || !List.of(allowed).contains(refund.state())) {
            throw new IllegalStateException("refund " + key + " must be one of " + List.of(allowed) + ", but is "
                    + (refund == null ? "not requested yet" : refund.state()));
        }
        return refund;
    }

    private static boolean isSameAtProvider(NewPayment one, NewPayment other) {
        return one.provider().equals(other.provider())
                && Objects.equals(one.providerAccount(), other.providerAccount())
                && one.providerPaymentId().equals(other.providerPaymentId());
    }
}
