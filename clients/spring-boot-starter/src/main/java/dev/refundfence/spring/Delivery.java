package dev.refundfence.spring;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.CredentialsRefusedException;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.spring.Outbox.Claim;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Processes one row of the outbox table: sends its payment registration or refund request to Refund Fence (the refund service), reads the
 * refund's state, and passes a new outcome to the application's {@link RefundListener}s. No database lock is held during a call.
 * Thread-safe.
 */
final class Delivery {

    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    private final Outbox outbox;
    private final RefundClient client;
    private final TransactionOperations listenerTransactions;
    private final Consumer<Refund> listeners;
    private final Duration pollClosedRefundsFor;
    private volatile @Nullable String credentialsError;

    /** {@code pollClosedRefundsFor} is the age up to which a closed refund is still polled for a change of its outcome. */
    Delivery(
            Outbox outbox,
            RefundClient client,
            TransactionOperations listenerTransactions,
            Consumer<Refund> listeners,
            Duration pollClosedRefundsFor) {
        this.outbox = outbox;
        this.client = client;
        this.listenerTransactions = listenerTransactions;
        this.listeners = listeners;
        this.pollClosedRefundsFor = pollClosedRefundsFor;
    }

    /** The message with which Refund Fence last refused our signature; null if it never has, or a later call has succeeded. */
    @Nullable
    String credentialsError() {
        return credentialsError;
    }

    /**
     * Asks Refund Fence for a made-up refund, so that a wrong secret shows at start-up and not at the first refund. Returns whether our
     * signature was accepted.
     */
    boolean checkCredentials() {
        try {
            var unused = readStatus("refund-fence-credentials-check");
            return true;
        } catch (CredentialsRefusedException refused) {
            credentialsError = refused.getMessage();
            LOG.error("No refund can be requested: {}", refused.getMessage());
        } catch (NoAnswerException noAnswer) {
            LOG.warn("The refund service cannot be reached: {}", noAnswer.reason());
        }
        return false;
    }

    void processRow(Claim claim) {
        try {
            if (claim.kind().equals(Outbox.KIND_PAYMENT)) {
                sendRegistration(claim);
            } else {
                sendOrPollRefund(claim, OutboxJson.parseRefund(claim.body()));
            }
        } catch (CredentialsRefusedException refused) {
            if (credentialsError == null) {
                LOG.error("No refund can be requested: {}", refused.getMessage());
            }
            credentialsError = refused.getMessage();
            handleNoAnswer(claim, "the signature is refused");
        } catch (NoAnswerException noAnswer) {
            handleNoAnswer(claim, noAnswer.reason());
        } catch (RuntimeException | Error e) {
            LOG.error("{} failed, and is tried again", claim.label(), e);
            // Only the exception's type is stored, because the message of a listener's exception may hold personal
            // data.
            outbox.scheduleRetry(claim, e.getClass().getName() + "; see the log", false, retryDelay(claim));
        }
    }

    private void sendRegistration(Claim claim) {
        Registration answer = client.register(OutboxJson.parsePayment(claim.body()));
        credentialsError = null;
        if (answer instanceof Registration.Refused refused) {
            markRefusedAndRetryLater(claim, refused.code() + ": " + refused.message());
        } else {
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, null, null));
        }
    }

    private void sendOrPollRefund(Claim claim, NewRefund request) {
        Optional<Refund> stored = claim.delivered() ? readStatus(request.key()) : Optional.empty();
        if (stored.isPresent()) {
            markDeliveredAndNotifyIfNewOutcome(claim, stored.get());
        } else if (!claim.delivered()) {
            sendRefundRequest(claim, request);
        } else if (claim.lastNotifiedOutcome() == null) {
            // Refund Fence has lost the refund in a database failover. It may have been cancelled before that, which
            // the outbox would not know, so the row only records the problem, and a person decides whether to request
            // it again.
            recordProblemAndRetryLater(
                    claim,
                    "the refund service no longer knows it; unless it was cancelled, set its column delivered to false");
        } else {
            // Refund Fence has lost the refund after the listeners received its outcome. It is not requested again: if
            // that outcome was FAILED, the listeners may have paid the customer under a new key.
            recordProblemAndRetryLater(
                    claim,
                    "the refund service no longer knows it, although it had reported " + claim.lastNotifiedOutcome());
        }
    }

    // The listeners get only what client.status() returns, never the result of client.request(). If the client uses
    // Temporal, only status replies are signed, and a forged refusal of the request could make the application pay the
    // customer again.
    private void sendRefundRequest(Claim claim, NewRefund request) {
        Acceptance answer = client.request(request);
        Optional<Refund> stored = readStatus(request.key());
        if (stored.isPresent() && isSameRefund(request, answer, stored.get())) {
            markDeliveredAndNotifyIfNewOutcome(claim, stored.get());
        } else if (answer instanceof Acceptance.Conflict conflict) {
            markRefusedAndRetryLater(claim, "operation_key_conflict: " + conflict.message());
        } else if (answer instanceof Acceptance.Refused refused) {
            markRefusedAndRetryLater(claim, refused.code() + ": " + refused.message());
        } else if (answer instanceof Acceptance.Deferred deferred
                && request.payment() != null
                && Set.of("payment_unknown", "provider_unknown").contains(deferred.code())) {
            // The payment in the request may be wrong. Marking the row as refused lets the application replace it under
            // the same key. Until then the row is still retried.
            markRefusedAndRetryLater(claim, deferred.code() + ": " + deferred.message());
        } else if (answer instanceof Acceptance.Deferred deferred) {
            if (deferred.code().equals("payment_unknown")) {
                outbox.markRegistrationsUndelivered(request.paymentId());
            }
            recordProblemAndRetryLater(claim, deferred.code() + ": " + deferred.message());
        } else {
            recordProblemAndRetryLater(claim, "the refund service has accepted it, and does not know it");
        }
    }

    /**
     * Whether the refund that Refund Fence has under the request's key is this request. Normally payment id and amount must be equal. But
     * if the request carries its payment, Refund Fence may store that under another id (Stripe's charge ch_1 as its payment intent pi_1).
     * Then the amounts must be equal, and Refund Fence's answer must say that it has stored this request. A request for all that is
     * left has no amount to compare, so that answer decides.
     */
    private static boolean isSameRefund(NewRefund request, Acceptance answer, Refund stored) {
        boolean isStored = answer instanceof Acceptance.Accepted
                || answer instanceof Acceptance.AlreadyAccepted
                || (answer instanceof Acceptance.Refused refused
                        && refused.code().equals(stored.failureCode()));
        if (request.all()) {
            return isStored
                    && (request.payment() != null
                            || stored.request().paymentId().equals(request.paymentId()));
        }
        return stored.request().hasSamePaymentAndAmount(request)
                || (request.payment() != null
                        && isStored
                        && stored.request().amount().equals(request.amount()));
    }

    private Optional<Refund> readStatus(String key) {
        Optional<Refund> refund = client.status(key);
        credentialsError = null;
        return refund;
    }

    private void markDeliveredAndNotifyIfNewOutcome(Claim claim, Refund refund) {
        String outcome = outcomeText(refund);
        Duration next = delayUntilNextRead(claim, outcome != null);
        if (outcome == null || outcome.equals(claim.lastNotifiedOutcome())) {
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, claim.lastNotifiedOutcome(), next));
            return;
        }
        listenerTransactions.executeWithoutResult(transaction -> {
            outbox.requireTransactionOnRelayTable();
            if (outbox.markDelivered(claim, outcome, next)) {
                listeners.accept(refund);
            }
        });
    }

    /** The refund's outcome as text, such as "SUCCEEDED 30.00 EUR"; null while the refund is open. */
    private static @Nullable String outcomeText(Refund refund) {
        if (!refund.state().isClosed()) {
            return null;
        }
        return refund.state() + (refund.paidAmount() == null ? "" : " " + refund.paidAmount());
    }

    /** The polling interval, which grows with the refund's age. Null once a closed refund is too old to be polled. */
    private @Nullable Duration delayUntilNextRead(Claim claim, boolean closed) {
        if (!closed) {
            return clamp(Duration.ofMillis(250), claim.age().dividedBy(4), Duration.ofMinutes(5));
        }
        return claim.age().compareTo(pollClosedRefundsFor) >= 0
                ? null
                : clamp(Duration.ofSeconds(30), claim.age(), Duration.ofDays(1));
    }

    /**
     * Schedules a retry after a call without an answer. If the refund already has an outcome, the error text is not stored, because the
     * health check reports every row with an error as undelivered.
     */
    private void handleNoAnswer(Claim claim, String problem) {
        if (claim.lastNotifiedOutcome() == null) {
            recordProblemAndRetryLater(claim, problem);
        } else {
            outbox.inRelayTransaction(
                    () -> outbox.markDelivered(claim, claim.lastNotifiedOutcome(), Duration.ofMinutes(1)));
        }
    }

    private void recordProblemAndRetryLater(Claim claim, String problem) {
        LOG.warn("{} waits: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, false, retryDelay(claim));
    }

    private void markRefusedAndRetryLater(Claim claim, String problem) {
        LOG.error("{} is refused; correct it under the same key or id: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, true, retryDelay(claim));
    }

    private static Duration retryDelay(Claim claim) {
        return clamp(Duration.ofSeconds(1), claim.waitingFor().dividedBy(4), Duration.ofMinutes(5));
    }

    private static Duration clamp(Duration min, Duration wanted, Duration max) {
        return Collections.min(List.of(max, Collections.max(List.of(min, wanted))));
    }
}
