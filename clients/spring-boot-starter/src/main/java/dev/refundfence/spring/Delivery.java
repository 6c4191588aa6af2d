package dev.refundfence.spring;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.spring.Outbox.Claim;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Processes one row of the outbox table: sends its payment registration or refund request to Refund Fence (the refund service), reads the
 * refund's state, and passes a new outcome to the application's {@link RefundListener}s. For the feed's row, it finds the refunds
 * that have a new outcome. No database lock is held during a call. Thread-safe.
 */
final class Delivery {

    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);
    private static final Duration FEED_INTERVAL = Duration.ofMinutes(1);

    private final Outbox outbox;
    private final RefundClient client;
    private final TransactionOperations listenerTransactions;
    private final Supplier<Stream<RefundListener>> listeners;
    private final Duration watchClosedRefundsFor;

    /** {@code watchClosedRefundsFor} is the age at which a closed refund's status is read a last time. */
    Delivery(
            Outbox outbox,
            RefundClient client,
            TransactionOperations listenerTransactions,
            Supplier<Stream<RefundListener>> listeners,
            Duration watchClosedRefundsFor) {
        this.outbox = outbox;
        this.client = client;
        this.listenerTransactions = listenerTransactions;
        this.listeners = listeners;
        this.watchClosedRefundsFor = watchClosedRefundsFor;
    }

    void processRow(Claim claim) {
        try {
            switch (claim.kind()) {
                case Outbox.KIND_PAYMENT -> sendRegistration(claim);
                case Outbox.KIND_FEED -> readFeed(claim);
                default -> sendOrPollRefund(claim, OutboxJson.parseRefund(claim.body()));
            }
        } catch (CredentialsRejectedException rejected) {
            handleNoAnswer(claim, String.valueOf(rejected.getMessage()));
        } catch (NoResponseException noAnswer) {
            handleNoAnswer(claim, noAnswer.reason());
        } catch (RuntimeException | Error e) {
            LOG.error("{} failed, and is tried again", claim.label(), e);
            // Only the exception's type is stored, because the message of a listener's exception may hold personal
            // data.
            outbox.scheduleRetry(claim, e.getClass().getName() + "; see the log", false, retryDelay(claim));
        }
    }

    /** The cursor is stored last, so a crash repeats the page. This read also shows a wrong secret or clock before the first refund. */
    private void readFeed(Claim claim) {
        OutcomePage page = client.outcomes(claim.body().isEmpty() ? null : claim.body());
        if (page.gap()) {
            outbox.makeWatchedRefundsDue(claim);
        }
        for (Refund refund : page.refunds()) {
            // A state that this version does not know has no text.
            outbox.makeDueUnlessNotified(refund.key(), Objects.requireNonNullElse(outcomeText(refund), ""));
        }
        outbox.advanceFeed(claim, page.nextCursor(), page.hasMore() ? Duration.ZERO : FEED_INTERVAL);
    }

    private void sendRegistration(Claim claim) {
        Registration answer = client.register(OutboxJson.parsePayment(claim.body()));
        if (answer instanceof Registration.Rejected rejected) {
            markRejectedAndBackOff(claim, rejected.code() + ": " + rejected.message());
            // These requests are not sent until the registration is corrected.
            for (Outbox.WaitingRefund waiting : outbox.waitingRefunds(claim.paymentId())) {
                notifyIfNewRejection(
                        waiting.attempt(),
                        new Rejection(
                                OutboxJson.parseRefund(waiting.body()),
                                rejected.code(),
                                "payment: " + rejected.message()));
            }
        } else {
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, null, null));
        }
    }

    private void sendOrPollRefund(Claim claim, NewRefund request) {
        Optional<Refund> stored = claim.delivered() ? client.status(request.key()) : Optional.empty();
        if (stored.isPresent()) {
            markDeliveredAndNotifyIfNewOutcome(claim, stored.get());
        } else if (!claim.delivered()) {
            sendRefundRequest(claim, request);
        } else if (Refund.State.CANCELLED.name().equals(claim.lastNotifiedOutcome())) {
            // A key that was cancelled while its request was rejected never gets a refund.
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, claim.lastNotifiedOutcome(), null));
        } else if (claim.lastNotifiedOutcome() == null) {
            // Refund Fence has lost the refund in a database restore. It may have been cancelled before that, which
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

    // A stored refund's outcome comes only from client.status(), never from the result of client.request(). Anyone who
    // can write to Temporal's namespace can forge a rejection, which could make the application pay the customer again.
    private void sendRefundRequest(Claim claim, NewRefund request) {
        Acceptance answer;
        try {
            answer = client.request(request);
        } catch (CredentialsRejectedException rejected) {
            recordProblemAndBackOff(claim, String.valueOf(rejected.getMessage()));
            return;
        }
        Optional<Refund> stored;
        try {
            stored = client.status(request.key());
        } catch (NoResponseException | CredentialsRejectedException unreadable) {
            // For example, Temporal is reachable but refund-fence.url is wrong.
            recordProblemAndBackOff(claim, "cannot read its status: " + unreadable.getMessage());
            return;
        }
        handleResponse(claim, request, answer, stored);
    }

    private void handleResponse(Claim claim, NewRefund request, Acceptance answer, Optional<Refund> stored) {
        if (stored.isPresent() && isSameRefund(request, answer, stored.get())) {
            markDeliveredAndNotifyIfNewOutcome(claim, stored.get());
        } else if (answer instanceof Acceptance.Conflict conflict) {
            handleRejection(claim, new Rejection(request, "operation_key_conflict", conflict.message()), true);
        } else if (answer instanceof Acceptance.Rejected rejected
                && rejected.code().equals("operation_key_cancelled")) {
            // The client through Temporal has confirmed this code over HTTP.
            notifyOfOutcome(claim, cancelledRefund(request), null);
        } else if (answer instanceof Acceptance.Rejected rejected) {
            handleRejection(claim, new Rejection(request, rejected.code(), rejected.message()), true);
        } else if (answer instanceof Acceptance.Deferred deferred) {
            if (request.payment() == null && deferred.code().equals("payment_unknown")) {
                outbox.markRegistrationsUndelivered(request.paymentId());
            }
            // The payment in the request may be wrong. Marking the row as rejected lets the application replace it
            // under
            // the same key. Until then the row is still retried.
            boolean mayBeWrong = request.payment() != null
                    && Set.of("payment_unknown", "provider_unknown").contains(deferred.code());
            handleRejection(claim, new Rejection(request, deferred.code(), deferred.message()), mayBeWrong);
        } else {
            recordProblemAndBackOff(claim, "the refund service has accepted it, and does not know it");
        }
    }

    /** The retry is scheduled first, so that a listener can replace the request without waiting for the backoff. */
    private void handleRejection(Claim claim, Rejection rejection, boolean mayBeReplaced) {
        String problem = rejection.code() + ": " + rejection.message();
        if (mayBeReplaced) {
            markRejectedAndBackOff(claim, problem);
        } else {
            recordProblemAndBackOff(claim, problem);
        }
        if (!rejection.code().equals("provider_unavailable")) {
            notifyIfNewRejection(claim.attempt(), rejection);
        }
    }

    private void notifyIfNewRejection(long attempt, Rejection rejection) {
        listenerTransactions.executeWithoutResult(transaction -> {
            outbox.requireTransactionOnRelayTable();
            if (outbox.markRejectionNotified(rejection.key(), attempt, rejection.code())) {
                listeners.get().forEach(listener -> listener.onRejection(rejection));
            }
        });
    }

    /** The outcome of a request that was never stored. If it was for all that is left, its amount is zero. */
    private static Refund cancelledRefund(NewRefund request) {
        var withoutPayment = new NewRefund(
                request.key(),
                request.paymentId(),
                request.amount(),
                request.reason(),
                request.metadata(),
                request.bulk(),
                null,
                request.all(),
                null,
                request.providerFields());
        return new Refund(withoutPayment, Refund.State.CANCELLED, null, null, null, null);
    }

    /**
     * Whether the refund that Refund Fence has under the request's key is this request. Normally payment id and amount must be equal. But
     * Refund Fence may store the payment under another id, such as the provider's id if support has refunded it before its registration.
     * Then the amounts must be equal, and Refund Fence's answer must say that it has stored this request. A request for all that is
     * left has no amount to compare, so that answer decides.
     *
     * <p>Only Refund Fence knows which fields for the provider belong to a key, so other fields count only if it answers with a conflict. A
     * conflict alone does not count, because it can be forged through Temporal, and somebody might then ask again under a new key.
     */
    private static boolean isSameRefund(NewRefund request, Acceptance answer, Refund stored) {
        boolean hasSameFields = stored.request().providerFields().equals(request.providerFields())
                && stored.request().metadata().equals(request.metadata());
        if (answer instanceof Acceptance.Conflict && !hasSameFields) {
            return false;
        }
        boolean isStored = answer instanceof Acceptance.Accepted
                || answer instanceof Acceptance.AlreadyAccepted
                || (answer instanceof Acceptance.Rejected rejected
                        && rejected.code().equals(stored.failureCode()));
        if (request.all()) {
            return isStored;
        }
        return stored.request().hasSamePaymentAndAmount(request)
                || (isStored && stored.request().amount().equals(request.amount()));
    }

    private void markDeliveredAndNotifyIfNewOutcome(Claim claim, Refund refund) {
        String outcome = outcomeText(refund);
        Duration next = delayUntilNextRead(claim, refund);
        if (outcome == null || outcome.equals(claim.lastNotifiedOutcome())) {
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, claim.lastNotifiedOutcome(), next));
            return;
        }
        if (!claim.delivered()) {
            // If a listener throws, the retry then only reads the status, and does not repeat the request.
            outbox.markStored(claim);
        }
        notifyOfOutcome(claim, refund, next);
    }

    private void notifyOfOutcome(Claim claim, Refund refund, @Nullable Duration nextRead) {
        listenerTransactions.executeWithoutResult(transaction -> {
            outbox.requireTransactionOnRelayTable();
            if (outbox.markDelivered(claim, outcomeText(refund), nextRead)) {
                listeners.get().forEach(listener -> listener.onOutcome(refund));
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

    /**
     * When to read the refund's own status again; null if never. The feed reports every outcome, but up to two minutes late. So a new single
     * refund is also read after about 0.5, 2, 8, 32 and 128 seconds, because a customer may be waiting. The later reads are a safety net: of
     * an open refund after 1, 4, 16 and 64 days, and of a closed one when its watch ends.
     */
    private @Nullable Duration delayUntilNextRead(Claim claim, Refund refund) {
        Duration age = claim.age();
        if (refund.state().isClosed()) {
            return age.compareTo(watchClosedRefundsFor) >= 0 ? null : watchClosedRefundsFor.minus(age);
        }
        boolean isAwaited = !refund.request().bulk() && age.compareTo(FEED_INTERVAL) < 0;
        return clamp(isAwaited ? Duration.ofMillis(500) : Duration.ofDays(1), age.multipliedBy(3), Duration.ofDays(64));
    }

    /**
     * Schedules a retry after a call without an answer. If the refund already has an outcome, the error text is not stored, because the
     * health check reports every row with an error as undelivered.
     */
    private void handleNoAnswer(Claim claim, String problem) {
        if (claim.lastNotifiedOutcome() == null) {
            recordProblemAndRetryLater(claim, problem);
        } else {
            outbox.postpone(claim, Duration.ofMinutes(1));
        }
    }

    private void recordProblemAndRetryLater(Claim claim, String problem) {
        LOG.warn("{} waits: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, false, retryDelay(claim));
    }

    private void recordProblemAndBackOff(Claim claim, String problem) {
        LOG.warn("{} waits: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, false, backoff(claim));
    }

    private void markRejectedAndBackOff(Claim claim, String problem) {
        LOG.error("{} is rejected; correct it under the same key or id: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, true, backoff(claim));
    }

    /** The delay after a problem other than a rejection: one second at first, and at most five minutes. */
    private static Duration retryDelay(Claim claim) {
        return clamp(Duration.ofSeconds(1), claim.waitingFor().dividedBy(4), Duration.ofMinutes(5));
    }

    /**
     * The delay before repeating a request that already got a response. A repeat will probably get the same one, and through Temporal
     * each repeat is a new workflow run. So it is repeated 1, 2, 4, 8, 16, 32 and 64 minutes after it was added, and then every hour.
     */
    private static Duration backoff(Claim claim) {
        return clamp(Duration.ofMinutes(1), claim.waitingFor(), Duration.ofHours(1));
    }

    private static Duration clamp(Duration min, Duration wanted, Duration max) {
        return Collections.min(List.of(max, Collections.max(List.of(min, wanted))));
    }
}
