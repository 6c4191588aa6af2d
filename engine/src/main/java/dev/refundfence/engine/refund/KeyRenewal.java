package dev.refundfence.engine.refund;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.ProviderOutcome;

/**
 * Replaces a refund's idempotency key (the provider key). This is the one exception to the rule that all sends of a refund use the same
 * key.
 *
 * <p>For example, Adyen receives a refund of 45.00, and then declines it by webhook because the balance is too low. After the top-up, the
 * same key would only get Adyen's first response again. Stripe likewise replays a decline for a day. Such a key is used up: nothing was
 * paid with it, and nothing can be. So the refund's next send gets the {@linkplain ProviderKey#next next key}. A key is never replaced
 * while the outcome of a send with that key is unknown.
 *
 * <p>When operators send a refund without its reversal, it also gets the next key, because a provider does not accept a known key with
 * different parameters.
 */
final class KeyRenewal {

    private KeyRenewal() {}

    /**
     * Replaces a used-up key in the locked row, unless the refund may have been paid. Call this when a worker claims the refund for a send,
     * before the attempt number is increased and the row is written.
     */
    static void renewIfUsedUp(LockedRefund refund) {
        if (isKeyUsedUp(refund) && !mayRefundHaveBeenPaid(refund)) {
            renew(refund.row);
        }
    }

    /**
     * Replaces the key in a locked row, and clears the stored request so that it is built again. Call this only if no send with the old key
     * can have been paid, or can still be paid.
     */
    static void renew(RefundJobsRecord row) {
        row.setProviderKey(new ProviderKey(row.getProviderKey()).next().value());
        row.setKeyRenewedAfterAttempt(row.getAttempt());
        row.setSentRequest(null);
        row.setProviderRefundId(null);
    }

    private static boolean isKeyUsedUp(LockedRefund refund) {
        RefundHistory history = refund.history();
        return history.hasRetryableFailure()
                || (history.facts().everySendWasDeclined()
                        && history.observationsOfCurrentKey().stream()
                                .anyMatch(response -> response.outcome() instanceof ProviderOutcome.Declined declined
                                        && declined.replayed()));
    }

    private static boolean mayRefundHaveBeenPaid(LockedRefund refund) {
        return !refund.history().unread().isEmpty()
                || refund.outflows().stream().anyMatch(Outflow::lowersBalance);
    }
}
