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
 * Requests refunds from Refund Fence on behalf of one caller (docs/how-to/java-client.md).
 *
 * <p><b>The key</b> is the idempotency key for one decision to refund. Create the key when you decide to refund, commit it together with
 * that decision, and only then call this client. A retry after a crash then requests the same refund. A new key would request a second
 * refund.
 *
 * <p><b>Every method is safe to retry.</b> Each throws {@link NoResponseException} if the result is unknown, and
 * {@link CredentialsRejectedException} if the caller's name or secret is wrong. After either exception, call the method again with the same
 * arguments. A malformed key throws {@link IllegalArgumentException}. Implementations are thread-safe.
 */
public interface RefundClient {

    /**
     * Registers a captured payment, so that it can be refunded. Register the payment again to raise its captured amount, or to add refunds
     * that other systems have made. Registering again never lowers the amount or removes a refund.
     *
     * <p>Also throws {@link NoResponseException} if Refund Fence needs data from the payment provider and the provider does not respond.
     */
    Registration register(NewPayment payment);

    /**
     * Registers {@link NewRefund#payment}, if set, and requests the refund. Returns once the refund is stored or rejected, without waiting
     * until it is paid.
     */
    Acceptance request(NewRefund refund);

    /**
     * Like {@link #request}, but also waits for the provider's first response, so that the result includes the refund's state and the
     * provider's refund ID. A repeated request waits too. Once the refund is accepted, a timeout or failure ends the wait without throwing.
     *
     * <p>{@code TemporalRefundClient} uses this default implementation. It returns immediately if the refund is on hold or in review, or if
     * the provider has already responded. Otherwise it waits like {@link #await}, so it waits the full time if sends are paused or the
     * provider leaves the refund pending. An interrupt ends the wait, and the thread stays interrupted.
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

    /** Returns the refund's current state, or empty if this caller has no refund with that key. */
    Optional<Refund> status(String key);

    /**
     * Lists the caller's refunds that finished, or whose outcome changed, since {@code cursor}. An outcome appears in the list one minute
     * after it occurs (docs/how-to/events.md).
     *
     * @param cursor the {@link OutcomePage#nextCursor} of the previous page. Pass null to start from one hour ago; that page has
     *     {@link OutcomePage#gap} set
     */
    OutcomePage outcomes(@Nullable String cursor);

    /**
     * Cancels a refund, if it is certain that nothing was paid. If the refund request has not arrived yet, the key is cancelled in advance,
     * and {@link #status} stays empty until the request arrives and is stored as cancelled. If that request is invalid, it is rejected with
     * {@code operation_key_cancelled}.
     */
    Cancellation cancel(String key);

    /**
     * Waits until the refund reaches a final state. The state can still change afterward, for example if the bank returns the money.
     *
     * @param atMost how long to wait. A status request that is in progress at the deadline is allowed to finish
     * @throws TimeoutException if the refund is not finished yet. It may still be paid, so do not request it again with a different key
     * @throws NoSuchElementException if this caller has no refund with that key
     */
    default Refund await(String key, Duration atMost) throws TimeoutException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Refund refund = status(key).orElseThrow(() -> new NoSuchElementException("no refund has the key " + key));
            if (refund.state().isClosed()) {
                return refund;
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(atMost) >= 0) {
                throw new TimeoutException(
                        "refund " + key + " is not finished yet and may still be paid; its state is " + refund.state());
            }
            // Polls after a quarter of the time waited so far, and at least once a minute.
            Duration pause = Collections.min(List.of(waited.dividedBy(4), atMost.minus(waited), Duration.ofMinutes(1)));
            TimeUnit.MILLISECONDS.sleep(Math.max(50, pause.toMillis()));
        }
    }
}
