package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far the database can be trusted about one refund (docs/explanation/failover.md). Sends, cancels and operators' decisions all ask
 * this value. Immutable. Times are the database's.
 *
 * @param hasWebhookGap whether webhooks of the refund's provider may have been lost, and nothing has closed that gap yet
 * @param doubt null unless a send of the refund may have been lost
 * @param lostKeys null unless the refund was sent, and a lost send may have used one of its keys
 * @param repeatsSince null unless the refund may repeat a lost request; otherwise no lost request is older than this
 */
public record DatabaseTrust(
        Check check,
        boolean hasWebhookGap,
        @Nullable Doubt doubt,
        @Nullable LostKeys lostKeys,
        @Nullable Instant repeatsSince) {

    /** What the checks for lost commits say now. Nothing is sent or cancelled unless they have passed. */
    public enum Check {
        PASSED,
        /** This instance has not confirmed lately that no other database has replaced this one. */
        OVERDUE,
        /** The server has restarted, and another instance may be about to miss one of its commits. */
        RESTARTED,
        /** Commits may be lost, and no operator has adopted the database yet. */
        FAILED
    }

    /** Whether the tables may lack commits that no adoption has accounted for. */
    public boolean mayBeBehind() {
        return check == Check.RESTARTED || check == Check.FAILED;
    }

    /** Whether the provider may have got a send of this refund that the database does not show. */
    public boolean mayHaveLostSend() {
        return mayBeBehind() || doubt != null;
    }

    /** Whether a refund without a recorded send may be reported as cancelled. */
    public boolean allowsCancel() {
        return check == Check.PASSED && doubt == null;
    }

    /**
     * Whether money may have left the payment unknown to us, and no read would show it. Sends and transfers wait then. The ledger and the
     * providers without keys show their refunds, but only callers report chargebacks there.
     */
    public boolean waitsForLostWebhooks(ProviderContract contract) {
        return hasWebhookGap && (!contract.terms().readsPayment() || contract.goesByDifference());
    }

    /** Whether the provider may have forgotten a key under which a lost send has paid the refund, and cannot show that payout. */
    public boolean mayLostKeyHaveExpired(ProviderContract contract, Instant now) {
        return lostKeys != null && !contract.showsOutflows() && lostKeys.mayHaveExpired(contract.resendWindow(), now);
    }

    /**
     * The times that say how old the key of a lost send can be.
     *
     * <p>For example, Adyen refuses 45.00 for a low balance on day 0, and pays it on day 1 under the next key. A restore loses that send.
     * A send of the same key on day 9 would be the first in our records, but Adyen would pay again. Any number of renewals may be lost,
     * so no key of the refund counts as younger than the loss, even after operators have ended the {@link Doubt}.
     *
     * @param lossFrom the start of the loss; null if it is unknown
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
            // A first send after the lost keys had expired relied on the operators' check, and not on any key.
            return firstSentAt.isBefore(lossUntil) && !now.isBefore(firstSentAt.plus(keyLife));
        }
    }
}
