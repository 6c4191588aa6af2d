package dev.refundfence.app.desk;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ShownRefund;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Claim;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a provider without keys showed as refunded of the payment, before our send and after it. Amounts are minor units. Templates call the
 * public methods.
 *
 * @param newest null if the payment has not been read since the send
 * @param bookingId what a booking names as the provider's refund id
 */
record Reads(
        Total before,
        Instant sentAt,
        long sentMinor,
        @Nullable Total newest,
        String bookingId) {

    /** {@code pending}: whether a refund of the payment was still on its way. */
    record Total(long minor, Instant at, boolean pending) {}

    /** Null unless a send with a baseline may have been carried out. */
    static @Nullable Reads of(RefundDetails details) {
        Claim send = details.claims().reversed().stream()
                .filter(claim ->
                        claim.kind().equals("send") && claim.calledAt() != null && claim.refundedMinor() != null)
                .findFirst()
                .filter(claim -> !"not_sent".equals(claim.outcome()) && !"declined".equals(claim.outcome()))
                .orElse(null);
        if (send == null) {
            return null;
        }
        Total newest = details.claims().reversed().stream()
                .filter(claim -> claim.attempt() > send.attempt()
                        && !claim.kind().equals("send")
                        && claim.refundedMinor() != null)
                .findFirst()
                .map(claim -> total(claim, Objects.requireNonNullElse(claim.calledAt(), claim.claimedAt())))
                .orElse(null);
        return new Reads(
                total(send, send.claimedAt()),
                Objects.requireNonNull(send.calledAt()),
                details.refund().amountMinor(),
                newest,
                bookingId(details));
    }

    private static Total total(Claim claim, Instant at) {
        return new Total(Objects.requireNonNull(claim.refundedMinor()), at, "pending".equals(claim.outcome()));
    }

    // An id that the provider has given to our send comes before what a look-up has guessed.
    private static String bookingId(RefundDetails details) {
        return Stream.concat(
                        Stream.ofNullable(details.refund().providerRefundId()),
                        details.evidence().reversed().stream()
                                .filter(seen -> seen.outcome().equals("ambiguous"))
                                .flatMap(seen -> Stream.ofNullable(seen.providerRefundId())))
                .findFirst()
                .orElseGet(() -> localId(details.refund()));
    }

    /** What stands for the provider's id of a refund that has none. */
    static String localId(RefundDetails.Refund refund) {
        return ShownRefund.localId(new ProviderKey(refund.providerKey()));
    }

    /** Zero if there is no newest read. */
    public long riseMinor() {
        return newest == null ? 0 : newest.minor() - before.minor();
    }

    /** Whether the newest total may still fall, so that it shows neither a payment nor a failure. */
    public boolean isUnsettled() {
        return newest != null && newest.pending();
    }

    /** Whether the total has risen by enough to include our refund. */
    boolean mayShowOurs() {
        return riseMinor() >= sentMinor;
    }

    /** What the difference means, as a message key. */
    public String meaning() {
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
