package dev.refundfence.activity;

import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.store.inbox.EvidenceInbox;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a payment at its provider, before a send, before a transfer and after a hint. Thread-safe. */
public final class PaymentReader {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentReader.class);

    private final Providers providers;
    private final EvidenceInbox inbox;

    public PaymentReader(Providers providers, EvidenceInbox inbox) {
        this.providers = providers;
        this.inbox = inbox;
    }

    /**
     * As {@link #read}, before a send or a transfer, which may never be tried again. So what the read leaves open is followed up: the
     * total of one that breaks off or lists too little is stored as a hint, and the refunds that an insufficient list lacks are polled by their ids.
     */
    public PaymentRead readBeforePaying(PaymentQuery query) {
        PaymentResult result = read(query);
        PaymentRead read = result.read();
        var source = new EvidenceInbox.EvidenceSource(
                query.provider(),
                query.account(),
                providers.get(query.provider()).contract());
        if (read instanceof PaymentRead.NoAnswer missing && missing.hint() != null) {
            inbox.store(source, missing.hint());
        } else if (read instanceof PaymentRead.Shown shown && shown.refunds() == PaymentRead.Refunds.UNEXPLAINED) {
            inbox.followUp(source, query, result.refunds(), shown.hint());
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
            result = gateway.readPayment(query);
        } catch (IllegalArgumentException e) {
            LOG.error("a payment at {} cannot be read: {}", query.provider(), e.getMessage());
            return noAnswer(StopReason.REQUEST_CANNOT_BE_RENDERED);
        }
        inbox.storeListed(query.provider(), query.account(), gateway.contract(), result.refunds());
        // The refunds that this holds or frees need no waking: the sweep and their next claim find the hold.
        result.disputes()
                .forEach(dispute -> inbox.storeShown(
                        query.provider(), query.account(), dispute, Duration.ofNanos(System.nanoTime() - began)));
        return result;
    }

    private static PaymentResult noAnswer(StopReason reason) {
        return new PaymentResult(new PaymentRead.NoAnswer(new NotSent(reason)), List.of(), List.of());
    }
}
