package dev.refundfence.engine.calls;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a payment at its provider, and stores the refunds and disputes that the provider shows. Thread-safe. */
public record PaymentReader(Providers providers, EvidenceInbox inbox) {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentReader.class);

    /**
     * Fetches the payment just before a refund or a bank transfer is paid, and stores what it shows. Nothing else may ever fetch this
     * payment, so two discrepancies are stored too, for a later check: the provider's refunded total exceeds the refunds that it lists, or
     * its list lacks a refund in our records.
     */
    public PaymentRead readBeforePaying(PaymentQuery query) {
        return storeWithDiscrepancies(fetch(query, List.of()));
    }

    public PaymentRead storeWithDiscrepancies(Fetched fetched) {
        PaymentQuery query = fetched.query();
        PaymentResult result = fetched.result();
        store(fetched);
        PaymentRead read = result.read();
        var origin = Origin.ofWebhooks(
                query.provider(),
                query.account(),
                providers.get(query.provider()).contract());
        if (read instanceof PaymentRead.NoResponse missing && missing.hint() != null) {
            inbox.store(origin, missing.hint());
        } else if (read instanceof PaymentRead.Described shown
                && shown.coverage() == PaymentRead.RefundCoverage.UNEXPLAINED) {
            inbox.followUpIncompleteList(origin, query, result.refunds(), shown.hint());
        }
        return read;
    }

    /**
     * Asks the provider, and stores the refunds and disputes that it shows, so that later decisions about the payment see them. Call it
     * outside any transaction. Throws only if the database fails.
     */
    PaymentResult fetchAndStore(PaymentQuery query) {
        Fetched fetched = fetch(query, List.of());
        store(fetched);
        return fetched.result();
    }

    /** The provider's answer before it is stored. {@code beganNanos}: {@link System#nanoTime} when the read began. */
    public record Fetched(PaymentQuery query, PaymentResult result, long beganNanos) {}

    /** Fetches without storing. {@code furtherRefundIds}: the provider's ids of refunds to ask for besides those in our records. */
    public Fetched fetch(PaymentQuery query, List<String> furtherRefundIds) {
        long began = System.nanoTime();
        return new Fetched(query, askProvider(query, furtherRefundIds), began);
    }

    private PaymentResult askProvider(PaymentQuery query, List<String> furtherRefundIds) {
        ProviderGateway gateway = providers.get(query.provider());
        if (!gateway.account().equals(query.account())) {
            return noAnswer(StopReason.WRONG_ACCOUNT);
        }
        try {
            return gateway.readPayment(
                    query,
                    () -> Stream.concat(inbox.knownRefundIds(query).stream(), furtherRefundIds.stream())
                            .distinct()
                            .toList());
        } catch (IllegalArgumentException e) {
            LOG.error("a payment at {} cannot be read: {}", query.provider(), e.getMessage());
            return noAnswer(StopReason.REQUEST_INVALID);
        }
    }

    /** Stores the refunds, the disputes and the refund limit of the answer. */
    public void store(Fetched fetched) {
        PaymentQuery query = fetched.query();
        PaymentResult result = fetched.result();
        ProviderContract contract = providers.get(query.provider()).contract();
        // Only a read that succeeded as a whole is trusted as proof that the listed refunds exist. If it failed midway,
        // the list may hold an entry that is no refund, so the next statement stores the entries as unverified.
        if (result.read() instanceof PaymentRead.Described shown) {
            inbox.confirmListedRefunds(query, contract, result.refunds());
            storeLimit(query, shown.captured(), result.refundLimit());
        }
        inbox.storeListedRefunds(query.provider(), query.account(), contract, result.refunds());
        result.disputes()
                .forEach(dispute -> inbox.storeDisputeFromPaymentRead(
                        query.provider(),
                        query.account(),
                        dispute,
                        Duration.ofNanos(System.nanoTime() - fetched.beganNanos())));
    }

    // The read before a send does not remove a limit, because that would cost every ordinary refund a transaction. Any
    // other read that shows no limit does, such as the one before a request is rejected as too large.
    private void storeLimit(PaymentQuery query, Money captured, @Nullable Money limit) {
        if (limit != null && limit.minor() < captured.minor()) {
            inbox.storeProviderLimit(query, limit);
        } else if (limit != null && query.key() == null) {
            inbox.storeProviderLimit(query, null);
        }
    }

    private static PaymentResult noAnswer(StopReason reason) {
        return new PaymentResult(new PaymentRead.NoResponse(new NotSent(reason)));
    }
}
