package dev.refundfence.activity;

import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.StopReason;
import dev.refundfence.store.evidence.Origin;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.operations.ProviderControls;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a payment at its provider, before a send, before a transfer and after a hint. Thread-safe. */
public final class PaymentReader {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentReader.class);

    private final Providers providers;
    private final ProviderControls controls;
    private final EvidenceInbox inbox;

    public PaymentReader(Providers providers, ProviderControls controls, EvidenceInbox inbox) {
        this.providers = providers;
        this.controls = controls;
        this.inbox = inbox;
    }

    /**
     * As {@link #read}, before a send or a transfer, which may never be tried again. So what the read leaves open is followed up: the
     * total of one that breaks off or lists too little is stored as a hint, and the refunds that an insufficient list lacks are polled by their ids.
     */
    public PaymentRead readBeforePaying(PaymentQuery query) {
        PaymentResult result = read(query);
        PaymentRead read = result.read();
        var origin = Origin.ofWebhooks(
                query.provider(),
                query.account(),
                providers.get(query.provider()).contract());
        if (read instanceof PaymentRead.NoAnswer missing && missing.hint() != null) {
            inbox.store(origin, missing.hint());
        } else if (read instanceof PaymentRead.Shown shown
                && shown.refunds() == PaymentRead.Refunds.UNEXPLAINED
                && shown.total() == null) {
            inbox.followUp(origin, query, result.refunds(), shown.hint());
        }
        return read;
    }

    /**
     * Asks the provider, and stores the refunds and disputes that it shows, so that the next rule finds them in the payment's books. Call
     * it outside any transaction. Throws only if the database fails.
     */
    PaymentResult read(PaymentQuery query) {
        ProviderGateway gateway = providers.get(query.provider());
        if (!gateway.account().equals(query.account())) {
            return noAnswer(StopReason.WRONG_ACCOUNT);
        }
        long began = System.nanoTime();
        PaymentResult result;
        try {
            result = gateway.contract().goesByDifference()
                    ? readTotal(gateway, query)
                    : gateway.readPayment(query, () -> inbox.knownRefundIds(query));
        } catch (IllegalArgumentException e) {
            LOG.error("a payment at {} cannot be read: {}", query.provider(), e.getMessage());
            return noAnswer(StopReason.REQUEST_CANNOT_BE_RENDERED);
        }
        // The list of a read that broke off may have an entry that is no refund.
        if (result.read() instanceof PaymentRead.Shown) {
            inbox.confirmListed(query, gateway.contract(), result.refunds());
        }
        inbox.storeListed(query.provider(), query.account(), gateway.contract(), result.refunds());
        result.disputes()
                .forEach(dispute -> inbox.storeShown(
                        query.provider(), query.account(), dispute, Duration.ofNanos(System.nanoTime() - began)));
        return result;
    }

    private PaymentResult readTotal(ProviderGateway gateway, PaymentQuery query) {
        Duration left = controls.lockOutLeft(query.provider());
        if (left.isPositive()) {
            return new PaymentResult(
                    new PaymentRead.NoAnswer(new NotSent(StopReason.LOCKED_OUT, "the account is locked out", left)));
        }
        PaymentResult result = gateway.readPayment(query);
        if (result.read() instanceof PaymentRead.Shown shown) {
            RefundedTotal total = Objects.requireNonNull(shown.total(), "the adapter must show the total");
            return inbox.totals().count(query, shown.captured(), total)
                    ? new PaymentResult(new PaymentRead.Shown(
                            shown.captured(), shown.unsupported(), false, PaymentRead.Refunds.EXPLAINED, null, total))
                    : result;
        }
        Duration lockOut = ((PaymentRead.NoAnswer) result.read()).notSent().lockOut();
        if (lockOut != null) {
            controls.lockOut(query.provider(), lockOut);
        }
        return result;
    }

    private static PaymentResult noAnswer(StopReason reason) {
        return new PaymentResult(new PaymentRead.NoAnswer(new NotSent(reason)));
    }
}
