package dev.refundfence.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Requests the refunds of one caller (docs/how-to/java-client.md).
 *
 * <p><b>The key</b> is the idempotency key of one decision to refund. Create it when the refund is decided, commit it with that decision,
 * and only then call this client. A retry after a crash then requests the same refund, where a new key would request another.
 *
 * <p><b>Every method may be repeated.</b> Each throws {@link NoResponseException} if it cannot learn the result, and
 * {@link CredentialsRejectedException} if the caller's name or secret is wrong. After either, call it again with the same arguments. A
 * malformed key throws {@link IllegalArgumentException}. Implementations are thread-safe.
 */
public interface RefundClient {

    /**
     * Registers a captured payment, so that it can be refunded. A repeat with a higher amount registers a further capture, and a repeat
     * that lists more refunds made by other systems adds those. A repeat never lowers the amount and never removes a refund. Throws
     * {@link NoResponseException} also if the service needs data from the payment provider, which does not answer.
     */
    Registration register(NewPayment payment);

    /** Registers {@link NewRefund#payment}, if set, and requests the refund. Waits until it is stored or rejected, not until it is paid. */
    Acceptance request(NewRefund refund);

    /**
     * As {@link #request}, and then waits for the provider's first answer, so that the result has the refund's state and the provider's id.
     * A repeat waits too. Once the refund is accepted, a timeout or a failure only ends the wait, and throws nothing.
     *
     * <p>This default, which the client through Temporal uses, returns at once for a refund that is held, in review or answered already.
     * Otherwise it waits as {@link #await} does, and so for the whole time if sends are paused or the provider leaves the refund pending.
     * An interrupt ends that wait, and stays set.
     *
     * @param atMost how long to wait, in addition to the client's own timeout for each call
     */
    default RefundOutcome requestAndWait(NewRefund refund, Duration atMost) {
        Acceptance acceptance = request(refund);
        if (!acceptance.isAccepted()) {
            return new RefundOutcome(acceptance, null);
        }
        Refund seen = null;
        try {
            seen = status(refund.key()).orElseThrow();
            if (seen.state().isClosed() || seen.providerRefundId() != null || seen.waitReason() != null) {
                return new RefundOutcome(acceptance, seen);
            }
            try {
                return new RefundOutcome(acceptance, await(refund.key(), atMost));
            } catch (TimeoutException stillOpen) {
                return new RefundOutcome(acceptance, status(refund.key()).orElseThrow());
            }
        } catch (NoResponseException | CredentialsRejectedException | NoSuchElementException unreadable) {
            return new RefundOutcome(acceptance, seen);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new RefundOutcome(acceptance, seen);
        }
    }

    /** The refund as the service's database has it now; empty if this caller has none with that key. */
    Optional<Refund> status(String key);

    /**
     * The caller's refunds that have ended, or got another outcome, since {@code cursor}. An outcome is listed from a minute after it has
     * happened (docs/how-to/events.md).
     *
     * @param cursor the {@link OutcomePage#nextCursor} of the page before; null to begin an hour ago, with a {@link OutcomePage#gap}
     */
    OutcomePage outcomes(@Nullable String cursor);

    /**
     * Cancels a refund that cannot have been paid. If its request has not arrived yet, the key is cancelled in advance, and {@link #status}
     * stays empty until the request is stored as cancelled. A request that cannot be stored gets the code {@code operation_key_cancelled}.
     */
    Cancellation cancel(String key);

    /**
     * Waits until the refund has an outcome. The outcome can still change afterwards, for example when the bank returns the money.
     *
     * @param atMost how long to wait; a request that is under way by then is finished first
     * @throws TimeoutException if there is no outcome yet. The refund may still be paid, so do not request the same money under another key
     * @throws NoSuchElementException if this caller has no refund with that key
     */
    default Refund await(String key, Duration atMost) throws TimeoutException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Refund refund = status(key).orElseThrow(() -> new NoSuchElementException("there is no refund " + key));
            if (refund.state().isClosed()) {
                return refund;
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(atMost) >= 0) {
                throw new TimeoutException("refund " + key + " is still open, and goes on: " + refund.state());
            }
            // Polls after a quarter of the time waited so far, and at least once a minute.
            Duration pause = Collections.min(List.of(waited.dividedBy(4), atMost.minus(waited), Duration.ofMinutes(1)));
            TimeUnit.MILLISECONDS.sleep(Math.max(50, pause.toMillis()));
        }
    }
}
