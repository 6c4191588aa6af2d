package dev.refundfence.activity;

import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.PaymentQuery;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.ProviderContract.Way;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderKey;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.refund.Scope;
import dev.refundfence.refund.StopReason;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.payment.Payment;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a payment at its provider, before a send, before a transfer and after a hint. Where it cannot be read, lists its refunds. Thread-safe. */
public final class PaymentReader {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentReader.class);

    private final Providers providers;
    private final EvidenceInbox inbox;

    public PaymentReader(Providers providers, EvidenceInbox inbox) {
        this.providers = providers;
        this.inbox = inbox;
    }

    /**
     * Asks the provider, and stores the refunds and disputes that it shows, so that the next rule finds them in the payment's books. Call
     * it outside any transaction. Throws only if the database fails.
     */
    public PaymentResult read(PaymentQuery query) {
        ProviderGateway gateway = providers.get(query.provider());
        if (!gateway.account().equals(query.account())) {
            return noAnswer(StopReason.WRONG_ACCOUNT);
        }
        PaymentResult result;
        try {
            result = gateway.contract().terms().readsPayment() ? gateway.readPayment(query) : list(gateway, query);
        } catch (IllegalArgumentException e) {
            LOG.error("a payment at {} cannot be read: {}", query.provider(), e.getMessage());
            return noAnswer(StopReason.REQUEST_CANNOT_BE_RENDERED);
        }
        inbox.storeListed(query.provider(), query.account(), result.refunds());
        // The refunds that this holds or frees need no waking: the sweep and their next claim find the hold.
        result.disputes().forEach(dispute -> inbox.storeShown(query.provider(), query.account(), dispute));
        return result;
    }

    /** A list shows neither disputes nor the captured amount, so the answer claims only that the query's amount was captured. */
    private static PaymentResult list(ProviderGateway gateway, PaymentQuery query) {
        ProviderResult listed = list(
                gateway,
                new Payment.At(query.provider(), query.account(), query.providerPaymentId()),
                query.amount(),
                null);
        PaymentRead read = switch (listed.outcome()) {
            case ProviderOutcome.NotFound whole ->
                new PaymentRead.Shown(query.amount(), null, false, PaymentRead.Refunds.EXPLAINED);
            case NotSent notSent -> new PaymentRead.NoAnswer(notSent);
            default -> new PaymentRead.NoAnswer(new NotSent("its refunds could not be listed"));
        };
        // Some providers list the requests that they refused, which are no news.
        List<ProviderEvent> live =
                listed.reports().stream().filter(PaymentReader::mayHavePaid).toList();
        return new PaymentResult(read, live, List.of());
    }

    /** Lists the payment's refunds, up to the one with this id. The outcome is {@code NotFound} after a whole list without it. */
    static ProviderResult list(ProviderGateway gateway, Payment.At payment, Money amount, @Nullable String id) {
        // An order whose key no refund has.
        var none = new RefundKey(
                new Scope("none"), new OperationKey(UUID.randomUUID().toString()));
        ProviderResult listed = gateway.lookUp(
                new CallOrder(
                        none,
                        payment.provider(),
                        ProviderKey.uuid(none),
                        payment.providerPaymentId(),
                        amount,
                        id,
                        null,
                        null),
                Way.LIST_BY_PAYMENT);
        return listed.outcome() instanceof ProviderOutcome.Ambiguous
                ? new ProviderResult(new ProviderOutcome.NotFound("in the payment's list"), null, listed.reports())
                : listed;
    }

    static boolean mayHavePaid(ProviderEvent listed) {
        return listed.refund() == null || listed.refund().status() != ReportedRefund.Status.FAILED;
    }

    private static PaymentResult noAnswer(StopReason reason) {
        return new PaymentResult(new PaymentRead.NoAnswer(new NotSent(reason)), List.of(), List.of());
    }
}
