package dev.refundfence.spring;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Takeover;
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
 * Processes one row of the outbox table. For a payment or a refund, it sends the request to Refund Fence, reads the refund's state, and
 * passes any new outcome to the application's {@link RefundListener}s. For the row that tracks the outcome feed, it finds the refunds that
 * have a new outcome. No database lock is held during a call. Thread-safe.
 */
final class Delivery {

    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);
    private static final Duration FEED_INTERVAL = Duration.ofMinutes(1);

    private final Outbox outbox;
    private final RefundClient client;
    private final TransactionOperations listenerTransactions;
    private final Supplier<Stream<RefundListener>> listeners;
    private final Duration watchClosedRefundsFor;

    /** {@code watchClosedRefundsFor} is the age at which a finished refund's status is read for the last time. */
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
            handleNoResponse(claim, String.valueOf(rejected.getMessage()));
        } catch (NoResponseException noResponse) {
            handleNoResponse(claim, noResponse.reason());
        } catch (RuntimeException | Error e) {
            LOG.error("{} failed, and will be retried", claim.label(), e);
            // Store only the exception's type, because the message of a listener's exception may contain personal data.
            outbox.scheduleRetry(claim, e.getClass().getName() + "; see the log", false, retryDelay(claim));
        }
    }

    /**
     * Reads one page of the outcome feed. The cursor is stored last, so the page is read again after a crash. Polling the feed also reveals
     * a wrong secret or clock before the first refund is requested.
     */
    private void readFeed(Claim claim) {
        OutcomePage page = client.outcomes(claim.body().isEmpty() ? null : claim.body());
        if (page.gap()) {
            outbox.makeWatchedRefundsDue(claim);
        }
        for (Refund refund : page.refunds()) {
            // outcomeText is null for a state that this version does not know.
            outbox.makeDueUnlessNotified(refund.key(), Objects.requireNonNullElse(outcomeText(refund), ""));
        }
        outbox.advanceFeed(claim, page.nextCursor(), page.hasMore() ? Duration.ZERO : FEED_INTERVAL);
    }

    private void sendRegistration(Claim claim) {
        Registration result = client.register(OutboxJson.parsePayment(claim.body()));
        if (result instanceof Registration.Rejected rejected) {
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
            // The request was rejected and its key was then cancelled, so no refund will ever exist for it.
            outbox.inRelayTransaction(() -> outbox.markDelivered(claim, claim.lastNotifiedOutcome(), null));
        } else if (claim.lastNotifiedOutcome() == null) {
            // Refund Fence lost the refund in a database restore. The refund may have been cancelled before that,
            // without the outbox knowing. So only record the problem, and let an operator decide whether to request the
            // refund again.
            recordProblemAndRetryLater(
                    claim,
                    "Refund Fence no longer has this refund; unless it was cancelled, set delivered to false in its outbox row");
        } else {
            // Refund Fence lost the refund after the listeners received its outcome. Do not request it again: if that
            // outcome was FAILED, the listeners may have refunded the customer with a new key.
            recordProblemAndRetryLater(
                    claim,
                    "Refund Fence no longer has this refund, although it reported " + claim.lastNotifiedOutcome());
        }
    }

    // A stored refund's outcome comes only from client.status(), never from the result of client.request(). Anyone who
    // can write to Temporal's namespace can forge a rejection, which could make the application pay the customer again.
    private void sendRefundRequest(Claim claim, NewRefund request) {
        Acceptance result;
        try {
            result = client.request(request);
        } catch (CredentialsRejectedException rejected) {
            recordProblemAndBackOff(claim, String.valueOf(rejected.getMessage()));
            return;
        }
        Optional<Refund> stored;
        try {
            stored = client.status(request.key());
        } catch (NoResponseException | CredentialsRejectedException unreadable) {
            // For example, Temporal is reachable but refund-fence.url is wrong.
            recordProblemAndBackOff(claim, "cannot read the refund's status: " + unreadable.getMessage());
            return;
        }
        handleResponse(claim, request, result, stored);
    }

    private void handleResponse(Claim claim, NewRefund request, Acceptance result, Optional<Refund> stored) {
        if (stored.isPresent() && isSameRefund(request, result, stored.get())) {
            markDeliveredAndNotifyIfNewOutcome(claim, stored.get());
        } else if (result instanceof Acceptance.Conflict conflict) {
            handleRejection(claim, new Rejection(request, "operation_key_conflict", conflict.message()), true);
        } else if (result instanceof Acceptance.Rejected rejected
                && rejected.code().equals("operation_key_cancelled")) {
            // TemporalRefundClient has already confirmed this code over HTTP.
            notifyOfOutcome(claim, cancelledRefund(request, rejected.wasTakenOver() ? Takeover.CODE : null), null);
        } else if (result instanceof Acceptance.Rejected rejected) {
            handleRejection(claim, new Rejection(request, rejected.code(), rejected.message()), true);
        } else if (result instanceof Acceptance.Deferred deferred) {
            if (request.payment() == null && deferred.code().equals("payment_unknown")) {
                outbox.markRegistrationsUndelivered(request.paymentId());
            }
            // The payment in the request may be wrong. Marking the row as rejected lets the application replace the
            // request, using the same key. Until then, the row is still retried.
            boolean mayBeWrong = request.payment() != null
                    && Set.of("payment_unknown", "provider_unknown").contains(deferred.code());
            handleRejection(claim, new Rejection(request, deferred.code(), deferred.message()), mayBeWrong);
        } else {
            recordProblemAndBackOff(claim, "Refund Fence accepted the request, but has no refund with its key");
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

    /** Builds the outcome of a request that was never stored. The amount is zero if the request was for the whole remaining balance. */
    private static Refund cancelledRefund(NewRefund request, @Nullable String code) {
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
        return new Refund(withoutPayment, Refund.State.CANCELLED, null, null, code, null);
    }

    /**
     * Whether the refund that is stored under the request's key matches this request. Normally the payment ID and the amount must be equal.
     *
     * <p>Refund Fence may store the payment under a different ID, such as the provider's ID if support refunded the payment before it was
     * registered. In that case the amounts must be equal, and the response must confirm that this request is stored. A request for the
     * whole remaining balance has no amount to compare, so the response alone decides.
     *
     * <p>Only Refund Fence knows which fields must match for a key. Different provider fields or metadata therefore count as a mismatch
     * only if Refund Fence also reports a conflict. A conflict alone is not enough, because it can be forged through Temporal, and might
     * lead someone to request the refund again with a new key.
     */
    private static boolean isSameRefund(NewRefund request, Acceptance result, Refund stored) {
        boolean hasSameFields = stored.request().providerFields().equals(request.providerFields())
                && stored.request().metadata().equals(request.metadata());
        if (result instanceof Acceptance.Conflict && !hasSameFields) {
            return false;
        }
        boolean isStored = result instanceof Acceptance.Accepted
                || result instanceof Acceptance.AlreadyAccepted
                || (result instanceof Acceptance.Rejected rejected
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
     * Returns the delay until the refund's status is polled again, or null to stop polling.
     *
     * <p>The feed reports every outcome, but up to two minutes late. A customer may be waiting, so a new non-bulk refund is also polled
     * after about 0.5, 2 and 8 seconds, and then every ten seconds for a minute. Later polls are a safety net. An unfinished refund is
     * polled after 1, 4, 16 and 64 days, and a finished refund is polled once more at the end of its watch period.
     */
    private @Nullable Duration delayUntilNextRead(Claim claim, Refund refund) {
        Duration age = claim.age();
        if (refund.state().isClosed()) {
            return age.compareTo(watchClosedRefundsFor) >= 0 ? null : watchClosedRefundsFor.minus(age);
        }
        boolean isAwaited = !refund.request().bulk() && age.compareTo(FEED_INTERVAL) < 0;
        return isAwaited
                ? clamp(Duration.ofMillis(500), age.multipliedBy(3), Duration.ofSeconds(10))
                : clamp(Duration.ofDays(1), age.multipliedBy(3), Duration.ofDays(64));
    }

    /**
     * Schedules a retry after a call that got no response. If the refund already has an outcome, the error is not stored, because the
     * health check reports every row with an error as undelivered.
     */
    private void handleNoResponse(Claim claim, String problem) {
        if (claim.lastNotifiedOutcome() == null) {
            recordProblemAndRetryLater(claim, problem);
        } else {
            outbox.postpone(claim, Duration.ofMinutes(1));
        }
    }

    private void recordProblemAndRetryLater(Claim claim, String problem) {
        LOG.warn("{} will be retried: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, false, retryDelay(claim));
    }

    private void recordProblemAndBackOff(Claim claim, String problem) {
        LOG.warn("{} will be retried: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, false, backoff(claim));
    }

    private void markRejectedAndBackOff(Claim claim, String problem) {
        LOG.error("{} was rejected; correct it and submit it with the same key or ID: {}", claim.label(), problem);
        outbox.scheduleRetry(claim, problem, true, backoff(claim));
    }

    /** The delay after a problem other than a rejection: one second at first, and at most five minutes. */
    private static Duration retryDelay(Claim claim) {
        return clamp(Duration.ofSeconds(1), claim.waitingFor().dividedBy(4), Duration.ofMinutes(5));
    }

    /**
     * The delay before retrying a request that already got a response. A retry will probably get the same response, and each retry through
     * Temporal is a new workflow run. So the request is retried 1, 2, 4, 8, 16, 32 and 64 minutes after it was added, and then hourly.
     */
    private static Duration backoff(Claim claim) {
        return clamp(Duration.ofMinutes(1), claim.waitingFor(), Duration.ofHours(1));
    }

    private static Duration clamp(Duration min, Duration wanted, Duration max) {
        return Collections.min(List.of(max, Collections.max(List.of(min, wanted))));
    }
}
