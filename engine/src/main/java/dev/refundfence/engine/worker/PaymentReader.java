package dev.refundfence.engine.worker;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a payment at its provider, and stores the refunds and disputes that the provider shows. Thread-safe. */
public record PaymentReader(Providers providers, EvidenceInbox inbox) {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentReader.class);

    /**
     * Reads the payment just before a send or a manual payout, and stores what the provider shows.
     *
     * <p>This may be the only time that the payment is ever read, so two kinds of discrepancy are also stored for a later check. One is a
     * refunded total that exceeds the refunds that the provider lists. The other is a refund in our records that is missing from that list.
     */
    public PaymentRead readBeforePaying(PaymentQuery query) {
        Fetched fetched = fetch(query, List.of());
        String canonicalId = fetched.result().canonicalId();
        if (canonicalId != null && inbox.adoptCanonicalId(query, canonicalId)) {
            return new PaymentRead.NoResponse(new NotSent(
                    StopReason.STALLED, "the payment must be read again under its ID " + canonicalId, null));
        }
        return storeWithDiscrepancies(fetched);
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
     * Reads the payment, and stores the refunds and disputes that the provider shows, so that later decisions take them into account. Call
     * this outside any transaction. Throws only if the database fails.
     */
    PaymentResult fetchAndStore(PaymentQuery query) {
        Fetched fetched = fetch(query, List.of());
        store(fetched);
        return fetched.result();
    }

    /** The provider's response, before it is stored. {@code beganNanos} is the value of {@link System#nanoTime} when the read started. */
    public record Fetched(PaymentQuery query, PaymentResult result, long beganNanos) {}

    /**
     * Reads the payment without storing anything. {@code furtherRefundIds} are provider refund IDs to check in addition to those in our
     * records.
     */
    public Fetched fetch(PaymentQuery query, List<String> furtherRefundIds) {
        long began = System.nanoTime();
        Supplier<List<String>> refundIds =
                () -> Stream.concat(inbox.knownRefundIds(query).stream(), furtherRefundIds.stream())
                        .distinct()
                        .toList();
        return new Fetched(query, readFromProvider(query, gateway -> gateway.readPayment(query, refundIds)), began);
    }

    /** Like {@link #fetch}, but tries {@link ProviderGateway#readPaymentInOneRequest} first. Never use the result to allow a send. */
    public Fetched fetchForImport(PaymentQuery query, List<String> declaredRefundIds, Runnable beforeFullRead) {
        long began = System.nanoTime();
        PaymentResult result = readFromProvider(
                query,
                gateway -> Objects.requireNonNullElseGet(gateway.readPaymentInOneRequest(query), () -> {
                    beforeFullRead.run();
                    return fetch(query, declaredRefundIds).result();
                }));
        return new Fetched(query, result, began);
    }

    private PaymentResult readFromProvider(PaymentQuery query, Function<ProviderGateway, PaymentResult> read) {
        ProviderGateway gateway = providers.get(query.provider());
        if (!gateway.account().equals(query.account())) {
            return noResponse(StopReason.WRONG_ACCOUNT);
        }
        try {
            return read.apply(gateway);
        } catch (IllegalArgumentException e) {
            LOG.error("cannot read a payment from {}: {}", query.provider(), e.getMessage());
            return noResponse(StopReason.REQUEST_INVALID);
        }
    }

    /** Stores the refunds, the disputes and the refund limit from the provider's response. */
    public void store(Fetched fetched) {
        PaymentQuery query = fetched.query();
        PaymentResult result = fetched.result();
        ProviderContract contract = providers.get(query.provider()).contract();
        // Only a read that succeeded completely proves that the listed refunds exist. If the read failed midway, an
        // entry in the list may not be a refund at all, so storeListedRefunds below stores the entries as unconfirmed.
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

    // The read before a send never removes a stored limit, because that would cost every ordinary refund a transaction.
    // Any other read that shows no limit does remove it, such as the read before a request is rejected as too large.
    private void storeLimit(PaymentQuery query, Money captured, @Nullable Money limit) {
        if (limit != null && limit.minor() < captured.minor()) {
            inbox.storeProviderLimit(query, limit);
        } else if (limit != null && query.key() == null) {
            inbox.storeProviderLimit(query, null);
        }
    }

    private static PaymentResult noResponse(StopReason reason) {
        return new PaymentResult(new PaymentRead.NoResponse(new NotSent(reason)));
    }
}
