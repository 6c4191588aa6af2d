package dev.refundfence.engine.worker;

import static dev.refundfence.provider.ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED;

import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.engine.evidence.OutflowLookups.Claim;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the provider calls that do not belong to a refund's workflow: scheduled reads of payments, and lookups of outflows. An outflow is
 * money that went from a payment back to its customer, such as a dashboard refund that a webhook has reported. No lock or database
 * connection is held during a call. Thread-safe.
 */
public final class OutflowCalls {

    /** The minimum pause of all outflow lookups at a provider, after it has rejected our credentials or asked us to wait. */
    public static final Duration PAUSE_AFTER_REJECTION = Duration.ofSeconds(5);

    private final OutflowLookups lookups;
    private final PaymentReads reads;
    private final EvidenceInbox inbox;
    private final Providers providers;
    private final PaymentReader reader;

    public OutflowCalls(
            OutflowLookups lookups,
            PaymentReads reads,
            EvidenceInbox inbox,
            Providers providers,
            PaymentReader reader) {
        this.reads = reads;
        this.lookups = lookups;
        this.inbox = inbox;
        this.providers = providers;
        this.reader = reader;
    }

    /** Reads the payment from its provider, if that read is still due. Returns how long the provider's other lookups should pause. */
    public Duration readPaymentIfDueAndGetPause(String provider, String caller, String paymentId) {
        ProviderContract contract = providers.get(provider).contract();

        PaymentReads.Claim claim = reads.claim(caller, paymentId, contract).orElse(null);
        if (claim == null) {
            return Duration.ZERO;
        }
        PaymentRead read = fetchAndStorePayment(claim.payment()).read();
        boolean isTemporaryFailure = read instanceof PaymentRead.NoResponse none
                && SendRules.consequence(none.notSent().reason()).effect().isTemporary();
        reads.finish(claim, read, isTemporaryFailure, contract);
        return read instanceof PaymentRead.NoResponse missing ? pauseAfter(missing.notSent()) : Duration.ZERO;
    }

    /**
     * Looks the outflow up, if that lookup is still due. Returns how long the provider's other lookups should pause, which is zero unless
     * the provider rejected our credentials or asked us to wait. Throws only if the database fails.
     */
    public Duration lookUp(String provider, long outflowId) {
        ProviderGateway gateway = providers.get(provider);
        return lookups.claim(outflowId, gateway.contract())
                .map(claim -> lookUp(gateway, claim))
                .orElse(Duration.ZERO);
    }

    private Duration lookUp(ProviderGateway gateway, Claim claim) {
        ProviderContract contract = gateway.contract();
        Outflow outflow = claim.outflow();
        Payment payment = claim.payment();
        if (outflow.kind() != OutflowKind.REFUND) {
            return payment != null && canCheckByReadingPayment(contract, outflow)
                    ? lookUpByReadingPayment(claim, payment)
                    : storeUnsuccessfulAndGetPause(claim, LOOKUP_UNSUPPORTED);
        }
        ProviderResult result = findRefundAtProvider(gateway, claim);
        if (payment != null) {
            inbox.storeListedRefunds(
                    payment.providerRef().provider(),
                    gateway.account(),
                    contract,
                    result.reports().stream()
                            .filter(event -> !isAbout(event, outflow))
                            .toList());
        }
        Optional<ProviderEvent> shown = result.reports().stream()
                .filter(event -> isAbout(event, outflow))
                .findFirst();
        if (result.outcome() instanceof ProviderOutcome.Declined) {
            List<String> namedPayments = shown.map(ProviderEvent::refund)
                    .map(ReportedRefund::providerPaymentIds)
                    .orElse(List.of());
            boolean isOfAnotherPayment = payment != null
                    && !namedPayments.isEmpty()
                    && !namedPayments.contains(payment.providerRef().providerPaymentId());
            lookups.storeNotARefund(claim, isOfAnotherPayment);
            return Duration.ZERO;
        }
        if (shown.isEmpty()) {
            return storeUnsuccessfulAndGetPause(claim, result.outcome());
        }
        lookups.storeFoundRefund(claim, shown.get());
        return Duration.ZERO;
    }

    /**
     * Whether reading the payment can confirm or refute the outflow. A provider that only lists a payment's refunds can show which refunds
     * make up an UNEXPLAINED amount, but cannot show disputes or manual payouts.
     */
    private static boolean canCheckByReadingPayment(ProviderContract contract, Outflow outflow) {
        return (outflow.kind() == OutflowKind.UNEXPLAINED && outflow.amount() != null)
                ? contract.canReadRefundsOfPayment()
                : contract.capabilities().readsPayment();
    }

    private Duration lookUpByReadingPayment(Claim claim, Payment payment) {
        PaymentResult result = fetchAndStorePayment(payment);
        if (result.read() instanceof PaymentRead.NoResponse missing) {
            return storeUnsuccessfulAndGetPause(claim, missing.notSent());
        }
        lookups.endWithPaymentRead(claim, (PaymentRead.Described) result.read(), result.refunds(), result.disputes());
        return Duration.ZERO;
    }

    private PaymentResult fetchAndStorePayment(Payment payment) {
        return reader.fetchAndStore(payment.query(0, null, null));
    }

    private Duration storeUnsuccessfulAndGetPause(Claim claim, ProviderOutcome outcome) {
        lookups.storeUnsuccessfulLookup(claim, outcome);
        return pauseAfter(outcome);
    }

    private static Duration pauseAfter(ProviderOutcome outcome) {
        if (!(outcome instanceof ProviderOutcome.NotSent notSent)
                || (notSent.retryAfter() == null && notSent.reason() != StopReason.CREDENTIALS_REJECTED)) {
            return Duration.ZERO;
        }
        return Backoff.atLeastRetryAfter(PAUSE_AFTER_REJECTION, notSent);
    }

    private static ProviderResult findRefundAtProvider(ProviderGateway gateway, Claim claim) {
        List<LookupWay> ways = gateway.contract().lookup().ways();
        String id = claim.outflow().reference();
        Payment payment = claim.payment();
        SendRequest send = claim.send();
        if (ways.contains(LookupWay.PROVIDER_ID)) {
            return payment == null ? gateway.find(id) : gateway.find(id, payment.query(0, null, null));
        }
        if (ways.contains(LookupWay.LIST_BY_PAYMENT) && payment != null) {
            return RefundListSearch.listUntil(gateway, payment.query(0, null, null), id);
        }
        if (!ways.contains(LookupWay.MERCHANT_REFERENCE) || send == null) {
            return new ProviderResult(LOOKUP_UNSUPPORTED, null);
        }
        ProviderResult lookedUp = gateway.lookUp(send, LookupWay.MERCHANT_REFERENCE);
        ReportedRefund reported = ReportedRefund.of(lookedUp.outcome(), send.amount());
        if (reported == null || lookedUp.response() == null) {
            return lookedUp;
        }
        var about = new ProviderEvent.RefundRef(send.providerKey().value(), reported.providerRefundId());
        return new ProviderResult(
                lookedUp.outcome(),
                lookedUp.response(),
                List.of(new ProviderEvent(
                        reported.providerRefundId(), about, any -> lookedUp.outcome(), lookedUp.response(), reported)));
    }

    private static boolean isAbout(ProviderEvent event, Outflow outflow) {
        return event.refund() != null && event.refund().providerRefundId().equals(outflow.reference());
    }
}
