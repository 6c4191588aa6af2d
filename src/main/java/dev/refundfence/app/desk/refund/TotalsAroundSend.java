package dev.refundfence.app.desk.refund;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Claim;
import dev.refundfence.provider.ParsedRefund;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A payment's refunded total as its provider reported it before and after our send (the request to pay a refund). A provider without
 * idempotency keys lists no single refunds, so the rise is the only evidence of whether it paid ours. Amounts are in minor units. Templates
 * call the public methods.
 *
 * @param newest the latest total; null if the payment has not been read since the send
 * @param bookingId the id to record as the provider's refund id if an operator decides that the refund was paid
 */
public record TotalsAroundSend(
        Reading before,
        Instant sentAt,
        long sentMinor,
        @Nullable Reading newest,
        String bookingId) {

    /** One reading of the total. {@code pending} says that a refund of the payment was still on its way. */
    record Reading(long minor, Instant at, boolean pending) {}

    /** Null if no total was read before any send, or if the latest such send was declined or never reached the provider. */
    static @Nullable TotalsAroundSend of(RefundDetails details) {
        Claim send = details.claims().reversed().stream()
                .filter(claim ->
                        claim.kind().equals("send") && claim.calledAt() != null && claim.refundedMinor() != null)
                .findFirst()
                .filter(claim -> !"not_sent".equals(claim.outcome()) && !"declined".equals(claim.outcome()))
                .orElse(null);
        if (send == null) {
            return null;
        }
        Reading newest = details.claims().reversed().stream()
                .filter(claim -> claim.attempt() > send.attempt()
                        && !claim.kind().equals("send")
                        && claim.refundedMinor() != null)
                .findFirst()
                .map(claim -> toReading(claim, Objects.requireNonNullElse(claim.calledAt(), claim.claimedAt())))
                .orElse(null);
        return new TotalsAroundSend(
                toReading(send, send.claimedAt()),
                Objects.requireNonNull(send.calledAt()),
                details.refund().amountMinor(),
                newest,
                bookingId(details));
    }

    private static Reading toReading(Claim claim, Instant at) {
        return new Reading(Objects.requireNonNull(claim.refundedMinor()), at, "pending".equals(claim.outcome()));
    }

    // Prefers the provider's id of our refund, then that of a refund which may be ours, then a placeholder of ours.
    private static String bookingId(RefundDetails details) {
        return Stream.concat(
                        Stream.ofNullable(details.refund().providerRefundId()),
                        details.evidence().reversed().stream()
                                .filter(seen -> seen.outcome().equals("ambiguous"))
                                .flatMap(seen -> Stream.ofNullable(seen.providerRefundId())))
                .findFirst()
                .orElseGet(() ->
                        ParsedRefund.localId(new ProviderKey(details.refund().providerKey())));
    }

    /** How much the total has risen since before the send; zero if it has not been read again. */
    public long riseMinor() {
        return newest == null ? 0 : newest.minor() - before.minor();
    }

    /** Whether a refund was still pending at the latest reading. The total may then still fall, and proves nothing. */
    public boolean isUnsettled() {
        return newest != null && newest.pending();
    }

    /** Whether the total has risen by enough to include our refund. */
    boolean mayIncludeOurRefund() {
        return riseMinor() >= sentMinor;
    }

    /** The key of the message that tells the operator what the change of the total says about our refund. */
    public String messageKey() {
        if (newest == null) {
            return "reads.none_since";
        }
        if (isUnsettled()) {
            return "reads.pending";
        }
        if (riseMinor() == 0) {
            return "reads.unchanged";
        }
        return riseMinor() == sentMinor ? "reads.same_amount" : "reads.other_amount";
    }
}
