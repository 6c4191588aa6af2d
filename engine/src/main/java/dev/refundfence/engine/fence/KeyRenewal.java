package dev.refundfence.engine.fence;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.ProviderOutcome;

/**
 * The one exception to the rule that all sends of a refund carry the same idempotency key (the provider key).
 *
 * <p>For example, Adyen receives a refund of 45.00, and then rejects it by webhook because the balance is too low. After the top-up, the
 * same key would only get Adyen's first response again, and Stripe likewise repeats a rejection for a day. Such a key is used up: nothing was
 * paid under it, and nothing can be. So the refund's next send gets the {@linkplain ProviderKey#next next key}. The key is kept while
 * a send with it has no known outcome.
 *
 * <p>A refund that operators send without its reversal gets the next key too, because a provider rejects a known key with other parameters.
 */
final class KeyRenewal {

    private KeyRenewal() {}

    /**
     * Replaces a used-up key in the locked row, unless the refund may have been paid. Call it when a worker claims the refund for a send,
     * before the attempt number is raised and the row is written.
     */
    static void renewIfUsedUp(LockedRefund refund) {
        if (isKeyUsedUp(refund) && !mayRefundHaveBeenPaid(refund)) {
            renew(refund.row);
        }
    }

    /** Replaces the key of a locked row, so that its request is rendered anew. No send under the old key may have paid, or still pay. */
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
