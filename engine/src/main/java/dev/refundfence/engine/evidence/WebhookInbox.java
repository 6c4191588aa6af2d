package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Batch;
import dev.refundfence.provider.WebhookMessage.CaptureChanged;
import dev.refundfence.provider.WebhookMessage.Captured;
import dev.refundfence.provider.WebhookMessage.Collected;
import dev.refundfence.provider.WebhookMessage.Disputed;
import dev.refundfence.provider.WebhookMessage.Hinted;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.WebhookMessage.OfOtherAccount;
import dev.refundfence.provider.WebhookMessage.OfSeller;
import dev.refundfence.provider.WebhookMessage.Rejected;
import dev.refundfence.provider.WebhookMessage.Uncollected;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes each event of an authenticated webhook. <b>An event about a refund or a dispute is never dropped: it is either applied to a
 * registered payment, or listed for operators as an orphan.</b>
 */
public final class WebhookInbox {

    /** The status of an orphan from an account, a mode or a seller that we do not serve. It is stored under that account's name. */
    public static final String OTHER_ACCOUNT = "other_account";

    /** The status of an orphan whose payment is not registered. The orphan leaves the list when that payment is registered. */
    public static final String UNKNOWN_PAYMENT = "unknown_payment";

    private static final Logger LOG = LoggerFactory.getLogger(WebhookInbox.class);

    private final Transactions transactions;
    private final EvidenceInbox evidence;

    public WebhookInbox(Transactions transactions, EvidenceInbox evidence) {
        this.transactions = transactions;
        this.evidence = evidence;
    }

    /** A webhook as one provider's adapter has authenticated and parsed it, using that provider's own secrets. */
    public record ParsedWebhook(Origin origin, WebhookMessage message) {

        private List<WebhookMessage> events() {
            return message instanceof Batch batch ? batch.messages() : List.of(message);
        }
    }

    /**
     * Stores a webhook's events in order. Idempotent. One webhook endpoint may serve several accounts, so each event goes to the configured
     * provider that recognizes the event as its own. A provider never receives an event that its own adapter rejected.
     *
     * @param addressed the webhook as parsed by the provider whose URL received it. If that provider rejected it, nothing is stored
     * @param others the webhook as parsed by each of the other providers of the same type
     */
    public void store(ParsedWebhook addressed, List<ParsedWebhook> others) {
        if (addressed.message() instanceof Rejected) {
            return;
        }
        int count = addressed.events().size();
        List<ParsedWebhook> readings = Stream.concat(Stream.of(addressed), others.stream())
                .filter(reading -> !(reading.message() instanceof Rejected)
                        && reading.events().size() == count)
                .toList();
        for (int i = 0; i < count; i++) {
            int index = i;
            ParsedWebhook owner = chooseOwner(readings.stream()
                    .map(reading ->
                            resolveSeller(reading.origin(), reading.events().get(index)))
                    .toList());
            apply(owner.origin(), owner.message());
        }
    }

    /**
     * Chooses the provider that an event belongs to. Some events, such as Mollie's, identify no account, so several providers may recognize
     * them. The provider at which the payment is registered is then chosen.
     */
    private ParsedWebhook chooseOwner(List<ParsedWebhook> readings) {
        List<ParsedWebhook> own = readings.stream()
                .filter(reading ->
                        !(reading.message() instanceof OfOtherAccount || reading.message() instanceof Ignored))
                .toList();
        if (own.size() < 2) {
            return own.isEmpty() ? readings.getFirst() : own.getFirst();
        }
        return own.stream()
                .filter(reading -> isRegistered(reading.origin(), paymentIds(reading.message()), DSL.noCondition()))
                .findFirst()
                .orElse(own.getFirst());
    }

    /** A seller can write anything into its own refunds, so its event counts only for a payment that is registered with that seller. */
    private ParsedWebhook resolveSeller(Origin origin, WebhookMessage message) {
        if (!(message instanceof OfSeller(String seller, List<String> paymentIds, WebhookMessage inner))) {
            return new ParsedWebhook(origin, message);
        }
        boolean isOurs =
                (paymentIds.isEmpty() && inner instanceof Authentic(ProviderEvent event) && event.isChangeNotice())
                        ? isRefundOfSeller(
                                origin, Objects.requireNonNull(event.refundRef().providerRefundId()), seller)
                        : isRegistered(origin, paymentIds, PAYMENTS.SELLER.eq(seller));
        return new ParsedWebhook(origin, isOurs ? inner : inner.ofOtherAccount(seller));
    }

    private void apply(Origin origin, WebhookMessage message) {
        String provider = origin.provider();
        switch (message) {
            case Authentic(ProviderEvent event) -> log(provider, event, evidence.store(origin, event));
            case Disputed(Dispute dispute) -> {
                List<String> ids = dispute.providerPaymentIds();
                if (evidence.store(origin, dispute)) {
                    LOG.warn("payment_disputed: {} reported {}", provider, dispute);
                } else if (!ids.isEmpty() && !isRegistered(origin, ids, DSL.noCondition())) {
                    listAsOrphan(origin, UNKNOWN_PAYMENT, message);
                }
            }
            case Hinted(PaymentHint hint) -> {
                if (!evidence.store(origin, hint)) {
                    listAsOrphan(origin, UNKNOWN_PAYMENT, message);
                }
            }
            case OfOtherAccount(String account, WebhookMessage inner) ->
                listAsOrphan(
                        new Origin(provider, Truncate.code(account), origin.source(), Origin.Grade.HINT, true),
                        OTHER_ACCOUNT,
                        inner);
            case Uncollected uncollected -> evidence.storeUncollected(origin, uncollected);
            case Collected collected -> evidence.reverseUncollected(origin, collected);
            case Captured captured -> evidence.storeCapture(origin, captured);
            case CaptureChanged changed -> evidence.wakeRefundsAwaitingCapture(origin, changed.providerPaymentIds());
            case Ignored ignored
            when ignored.warning() != null ->
                LOG.warn(
                        "A webhook for {} was ignored, but may be relevant to a refund: {}",
                        provider,
                        ignored.warning());
            case Ignored ignored -> LOG.debug("A webhook from {} is not about refunds", provider);
            default -> throw new IllegalArgumentException("expected a single event, got " + message.getClass());
        }
    }

    /**
     * Lists the event for operators as an orphan, which changes no payment and stops no send. Captures and declined payments are not
     * listed.
     */
    private void listAsOrphan(Origin origin, String status, WebhookMessage message) {
        String payment = paymentIds(message).stream().findFirst().orElse("");
        Json facts = Json.EMPTY.withUnlessEmpty("payment", payment);
        ProviderEvent orphan = switch (message) {
            case Authentic(ProviderEvent event) ->
                orphan(
                        event.id(),
                        status,
                        event.refundRef().providerRefundId(),
                        event.response().amount(),
                        event.response().payload());
            case Disputed(Dispute dispute) ->
                orphan(
                        status,
                        payment.isEmpty() ? dispute.id() : payment,
                        dispute.amount(),
                        facts.with("dispute", dispute.id())
                                .with("status", dispute.status().word()));
            case Hinted(PaymentHint hint) ->
                orphan(
                        status,
                        payment,
                        hint.refunded(),
                        facts.with("event", hint.disputeId() == null ? "refund" : "chargeback"));
            case Uncollected uncollected
            when uncollected.wasAuthorised() ->
                orphan(status, payment, uncollected.amount(), facts.with("event", uncollected.eventType()));
            default -> null;
        };
        if (orphan != null && evidence.store(origin, orphan) instanceof InboxResult.Unmatched stored) {
            LOG.warn(
                    "{} sent an event that matches no registered payment ({}). It is stored as unmatched provider event {}",
                    origin.provider(),
                    status,
                    stored.observationId());
        }
    }

    /** Builds an orphan for an event that has no ID. A hash of its content distinguishes a duplicate from a new event. */
    private static ProviderEvent orphan(String status, String name, @Nullable Money amount, Json facts) {
        String payload =
                facts.withUnlessEmpty("amount", Objects.toString(amount, "")).toJson();
        return orphan(Sha256.hex(payload), status, name, amount, payload);
    }

    /** {@code name} is the ID by which operators find the event in the provider's dashboard. */
    private static ProviderEvent orphan(
            String id, String status, @Nullable String name, @Nullable Money amount, String payload) {
        return new ProviderEvent(
                id,
                ProviderEvent.RefundRef.NONE,
                send -> ProviderEvent.CHANGED,
                new Response(status, amount, payload, name, null));
    }

    private static List<String> paymentIds(WebhookMessage message) {
        return switch (message) {
            case Authentic(ProviderEvent event) ->
                event.refund() == null ? List.of() : event.refund().providerPaymentIds();
            case Disputed(Dispute dispute) -> dispute.providerPaymentIds();
            case Hinted(PaymentHint hint) -> hint.providerPaymentIds();
            case Uncollected uncollected -> List.of(uncollected.providerPaymentId());
            case Collected collected -> List.of(collected.providerPaymentId());
            case Captured captured -> List.of(captured.providerPaymentId());
            case CaptureChanged changed -> changed.providerPaymentIds();
            default -> List.of();
        };
    }

    private boolean isRegistered(Origin origin, List<String> providerPaymentIds, Condition which) {
        return transactions.read(tx -> tx.fetchExists(
                PAYMENTS, EvidenceInbox.isAnyPayment(origin.provider(), origin.account(), providerPaymentIds), which));
    }

    private boolean isRefundOfSeller(Origin origin, String providerRefundId, String seller) {
        return transactions.read(tx -> tx.fetchExists(
                OUTFLOWS.join(PAYMENTS)
                        .on(PAYMENTS.CALLER.eq(OUTFLOWS.CALLER), PAYMENTS.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID)),
                Outflows.ofAccount(origin.provider(), origin.account(), OutflowKind.REFUND),
                OUTFLOWS.REFERENCE.eq(providerRefundId),
                PAYMENTS.SELLER.eq(seller)));
    }

    private static void log(String provider, ProviderEvent event, InboxResult result) {
        switch (result) {
            // This is normal: a webhook with only the provider's refund ID often arrives before the response to our
            // refund
            // request tells us that ID.
            case InboxResult.Unmatched stored
            when event.isChangeNotice() ->
                LOG.info(
                        "{} sent a webhook about a refund that is not known yet (observation {})",
                        provider,
                        stored.observationId());
            case InboxResult.Unmatched stored
            when event.isUnreadable() ->
                LOG.warn(
                        "{} sent an event that could not be parsed. It is stored in full as unmatched provider event {}."
                                + " If the webhook is set to send thin or simple payloads, switch it to full payloads",
                        provider,
                        stored.observationId());
            case InboxResult.Unmatched stored ->
                LOG.warn(
                        "{} reported a refund that matches none of our refunds (observation {})",
                        provider,
                        stored.observationId());
            case InboxResult.ExternalRefund stored ->
                LOG.info("{} reported an external refund (observation {})", provider, stored.observationId());
            case InboxResult.Matched stored ->
                LOG.info("{} sent a webhook about {}", provider, stored.refund().key());
            case InboxResult.Duplicate again -> LOG.info("A webhook from {} was a duplicate", provider);
        }
    }
}
