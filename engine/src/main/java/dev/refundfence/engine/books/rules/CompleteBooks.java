package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@link PaymentBooks} with every refund and outflow loaded. A question about all of a payment's refunds belongs here, because a sum cannot
 * answer it. For example, if a succeeded refund of 30.00 is loaded only as a sum, it looks as if nothing was ever sent.
 */
public final class CompleteBooks extends PaymentBooks {

    /** Copies the collections, which must hold all of the payment's refunds and outflows, oldest first. */
    public CompleteBooks(
            Money captured,
            @Nullable ProviderLimit providerLimit,
            int duplicateThresholdPercent,
            Collection<Refund> refunds,
            List<Outflow> outflows,
            ReadState read) {
        super(captured, providerLimit, duplicateThresholdPercent, refunds, outflows, SummedRefunds.NONE, read);
    }

    /** All of the payment's refunds, oldest first. */
    public Collection<Refund> refunds() {
        return loadedRefunds();
    }

    /** Whether nobody has requested a refund of this payment from us. Earlier refunds that the caller declared do not count. */
    public boolean hasNoRefundRequestToUs() {
        return refunds().stream().allMatch(this::isDeclaredEarlierRefund);
    }

    /**
     * Whether any of our sends is still open, was paid, or may have been paid. False if the provider declined every send, those refunds
     * have finished, and no report contradicts that.
     */
    public boolean hasSendThatMayHavePaid() {
        return sentRefunds()
                .anyMatch(refund -> readState() != ReadState.NOT_NEEDED
                        || !refund.hasFinishedAsDeclined(outflows().stream()
                                .filter(outflow -> Objects.equals(outflow.paysRefundId(), refund.id()))
                                .toList()));
    }

    /** Whether the provider may have accepted any of our sends, even if that refund failed later. */
    public boolean mayProviderHaveAcceptedAnySend() {
        return sentRefunds().anyMatch(refund -> !refund.noSendExecuted());
    }

    /** The amount reserved by open refunds that were never sent. */
    public long reservedUnsentMinor() {
        return openRefunds()
                .filter(refund -> !refund.sent())
                .mapToLong(refund -> remainingReservation(refund, Outflow::lowersBalance))
                .sum();
    }

    private Stream<Refund> sentRefunds() {
        return refunds().stream().filter(refund -> refund.sent() && !isDeclaredEarlierRefund(refund));
    }
}
