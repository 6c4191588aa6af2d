package dev.refundfence.engine.trust.rules;

import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a database failover or restore may have lost about one refund (docs/explanation/failover.md). A <em>lost send</em> is a refund
 * request to the provider whose record the database has lost. Sends, cancels and operators' decisions all check this first. Immutable.
 * Times are the database's.
 *
 * @param hasWebhookGap whether the provider's webhooks may have been lost, and operators have not accepted that yet
 * @param doubt null unless a send of the refund may have been lost
 * @param lostKeys null unless the refund was sent, and a lost send may have used one of its idempotency keys
 * @param loss null if the database has never lost commits
 */
public record DatabaseTrust(
        LossCheck check,
        boolean hasWebhookGap,
        @Nullable FailoverDoubt doubt,
        @Nullable LostKeys lostKeys,
        @Nullable Loss loss) {

    /**
     * The latest period whose commits may be lost.
     *
     * @param from {@link Instant#EPOCH} if the start is unknown, or if the webhook gap of an earlier loss is still open
     * @param mayIncludeThisRequest whether the refund was accepted so soon after the loss that it may repeat a lost request
     */
    public record Loss(Instant from, Instant until, boolean mayIncludeThisRequest) {}

    /** The state of the checks for lost commits. Nothing is sent or cancelled unless it is {@link #PASSED}. */
    public enum LossCheck {
        PASSED,
        /** This instance has not checked recently that its database is still the one in use. */
        OVERDUE,
        /** The database server has restarted, and another instance may still find that one of its commits is lost. */
        RESTARTED,
        /** Commits may be lost, and no operator has yet accepted the database as it is. */
        FAILED;

        /** Whether a failover or restore may have lost commits, and no operator has yet accepted the database as it is. */
        public boolean mayLackCommits() {
            return this == RESTARTED || this == FAILED;
        }
    }

    /** See {@link LossCheck#mayLackCommits}. */
    public boolean mayLackCommits() {
        return check.mayLackCommits();
    }

    /** Whether the provider may have got a send of this refund that the database does not show. */
    public boolean mayHaveLostSend() {
        return mayLackCommits() || doubt != null;
    }

    /** Whether the checks before a send need each refund of the payment, so that none may be loaded as part of a sum. */
    public boolean needsAllRefundsLoaded() {
        return loss != null && (loss.mayIncludeThisRequest() || hasWebhookGap);
    }

    /** Whether a refund without a recorded send may be cancelled: no lost send can have paid it. */
    public boolean allowsCancel() {
        return check == LossCheck.PASSED && doubt == null;
    }

    /**
     * Whether the provider may have forgotten an idempotency key under which a lost send has paid the refund, and cannot show that payout.
     */
    public boolean mayLostKeyHaveExpired(ProviderContract contract, Instant now) {
        return lostKeys != null
                && !contract.canReadRefundsOfPayment()
                && lostKeys.mayHaveExpired(contract.resendWindow(), now);
    }

    /**
     * The times that say how old the idempotency key of a lost send can be.
     *
     * <p>For example, Adyen refuses 45.00 for a low balance on day 0, and pays it on day 1 under the next key. A restore loses that send. A
     * send of the same key on day 9 would be the first in our records, but Adyen would pay again. The records of any number of changes of
     * key may be lost too, so every key of the refund is taken to be at least as old as the loss, even after operators have checked the
     * refund.
     *
     * @param lossFrom the start of the period whose commits may be lost; null if it is unknown
     * @param firstSentAt the refund's first recorded send, under any key
     * @param oldestSentAt the first recorded send under a key that a lost send may have repeated; null if there is none
     */
    public record LostKeys(
            @Nullable Instant lossFrom,
            Instant lossUntil,
            Instant firstSentAt,
            @Nullable Instant oldestSentAt) {

        private boolean mayHaveExpired(Duration keyLife, Instant now) {
            if (lossFrom != null && firstSentAt.isBefore(lossFrom.plus(keyLife))) {
                Instant oldest = oldestSentAt != null && oldestSentAt.isBefore(lossFrom) ? oldestSentAt : lossFrom;
                return !now.isBefore(oldest.plus(keyLife));
            }
            // Here the loss has no known start, or began a whole key life before the first recorded send. If that send
            // came after the lost period, operators had checked the refund at the provider, or vouched that it repeats
            // no lost request, so no lost key matters. Otherwise a lost send may have reused its key, which can expire.
            return firstSentAt.isBefore(lossUntil) && !now.isBefore(firstSentAt.plus(keyLife));
        }
    }
}
