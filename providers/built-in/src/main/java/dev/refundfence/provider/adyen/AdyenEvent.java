package dev.refundfence.provider.adyen;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Ignored;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One authentic item of a webhook. {@code docs/providers/adyen.md} lists what each event code means. */
record AdyenEvent(Json item) {

    /**
     * A suffix for the id of a refund that Adyen has paid after reporting its failure. We treat a failure as final for
     * its id, so the late payment needs another id.
     */
    private static final String PAID_AFTER_FAILURE_SUFFIX = "again";

    WebhookMessage message() {
        String code = item.string("eventCode");
        String success = item.scalar("success");
        boolean happened = success.equals("true");
        return switch (code) {
            case "REFUND", "REFUND_WITH_DATA" ->
                refund(happened ? Status.SUCCEEDED : success.equals("false") ? Status.FAILED : Status.UNKNOWN);
            case "REFUND_FAILED" -> happened ? reversibleFailure() : refund(Status.UNKNOWN);
            case "REFUNDED_REVERSED" -> happened ? reversal() : unreadable();
            case "POSTPONED_REFUND" -> refund(happened ? Status.PENDING : Status.UNKNOWN);
            case "CANCEL_OR_REFUND", "REVERSAL" -> happened ? cancelOrRefund(code) : new Ignored();
            case "CANCELLATION", "TECHNICAL_CANCEL", "EXPIRE" ->
                success.equals("false") ? new Ignored() : uncollected(code, AdyenAmounts.fromWire(item), true);
            // No amount is passed on, because a failure counts even if it is of one capture among several.
            case "CAPTURE_FAILED" ->
                success.equals("false") ? new Ignored() : uncollected(failedCaptureEventType(), null, true);
            case "CAPTURE" ->
                isRecaptured() && isReference(item.string("originalReference"))
                        ? new WebhookMessage.Collected(item.string("originalReference"), failedCaptureEventType())
                        : new Ignored();
            case "AUTHORISATION" -> success.equals("false") ? uncollected(code, null, false) : new Ignored();
            case "OFFER_CLOSED" -> uncollected(code, null, false);
            // The customer has the money, and only Adyen's own settlement of the refund is open.
            case "REFUND_NOT_CLEARED" -> new Ignored();
            // Adyen does not document which refund VOID_PENDING_REFUND names. So operators get the event, and the
            // refund goes on counting as paid out, which cannot cause a second payment.
            case "VOID_PENDING_REFUND", "" -> unreadable();
            default -> {
                Dispute.Status status = disputeStatus(code);
                if (status != null && (happened || status == Dispute.Status.OPEN)) {
                    yield dispute(status);
                }
                if (status != null || code.matches(".*(CHARGEBACK|ARBITRATION|DISPUTE).*")) {
                    yield unreadable();
                }
                yield code.contains("REFUND") ? refund(Status.UNKNOWN) : new Ignored();
            }
        };
    }

    /**
     * Null unless the code is a known stage of a dispute. The field {@code disputeStatus} is more exact than the code,
     * and overrides it unless the code means a loss.
     */
    private Dispute.@Nullable Status disputeStatus(String code) {
        Dispute.Status usual = switch (code) {
            case "NOTIFICATION_OF_CHARGEBACK",
                    "CHARGEBACK",
                    "PREARBITRATION_OPEN",
                    "PREARBITRATION_ACCEPTED",
                    "PREARBITRATION_DECLINED",
                    "PREARBITRATION_ISSUER_WITHDRAWN",
                    "SCHEME_ARBITRATION" -> Dispute.Status.OPEN;
            case "CHARGEBACK_REVERSED",
                    "PREARBITRATION_WON",
                    "SCHEME_ARBITRATION_WON",
                    "ISSUER_RESPONSE_TIMEFRAME_EXPIRED" -> Dispute.Status.WON;
            case "SECOND_CHARGEBACK",
                    "PREARBITRATION_LOST",
                    "SCHEME_ARBITRATION_LOST",
                    "DISPUTE_DEFENSE_PERIOD_ENDED" -> Dispute.Status.LOST;
            default -> null;
        };
        if (usual == null || usual == Dispute.Status.LOST) {
            return usual;
        }
        return switch (item.string("additionalData", "disputeStatus")) {
            case "Lost", "Accepted" -> Dispute.Status.LOST;
            case "Pending" -> Dispute.Status.OPEN;
            case "Won" -> Dispute.Status.WON;
            case "" -> usual;
            default -> Dispute.Status.OPEN;
        };
    }

    private WebhookMessage cancelOrRefund(String code) {
        return switch (item.string("additionalData", "modification.action")) {
            case "refund" -> refund(Status.SUCCEEDED);
            // A REVERSAL may have cancelled a refund instead of the payment, so operators must read it.
            case "cancel" ->
                code.equals("REVERSAL") ? unreadable() : uncollected(code, AdyenAmounts.fromWire(item), true);
            default -> refund(Status.UNKNOWN);
        };
    }

    /**
     * The event type of a failed capture. It includes the amount, so that a later successful recapture of 40.00 does
     * not revoke a failed capture of 60.00.
     */
    private String failedCaptureEventType() {
        Money amount = AdyenAmounts.fromWire(item);
        return "CAPTURE_FAILED" + (amount == null ? "" : " " + amount);
    }

    private WebhookMessage uncollected(String eventType, @Nullable Money amount, boolean wasAuthorised) {
        String code = item.string("eventCode");
        // An event about a modification, such as a cancellation, names its payment in originalReference. These three
        // can be about the authorisation itself, and then name the payment in pspReference.
        boolean isOfAuthorisation =
                List.of("AUTHORISATION", "OFFER_CLOSED", "EXPIRE").contains(code)
                        && item.string("originalReference").isEmpty();
        String payment = item.string(isOfAuthorisation ? "pspReference" : "originalReference");
        return isReference(payment)
                ? new WebhookMessage.Uncollected(payment, eventType, amount, wasAuthorised)
                : unreadable();
    }

    /**
     * A failure that Adyen may yet reverse: after a card scheme's rejection it often fixes the cause and pays. The
     * added hint of zero counts as no money, but stops the payment's refunds until two operators have looked.
     */
    private WebhookMessage reversibleFailure() {
        ParsedRefund refund = parseRefund(item.string("pspReference"), Status.FAILED);
        if (refund == null) {
            return refund(Status.UNKNOWN);
        }
        ProviderEvent event = refund.toEvent(id(), evidence());
        return new Authentic(withReason(event, stopHint(refund)));
    }

    private static PaymentHint stopHint(ParsedRefund refund) {
        Money amount = Objects.requireNonNull(refund.amount());
        return new PaymentHint(List.of(refund.providerPaymentId()), new Money(0, amount.currency()));
    }

    /** A copy of the event with Adyen's {@code reason} sentence, and with the hint unless that is null. */
    private ProviderEvent withReason(ProviderEvent event, @Nullable PaymentHint hint) {
        Reply reply = event.reply().withReason(item.string("reason"));
        return new ProviderEvent(
                event.id(),
                event.refundRef(),
                event.outcomeFor(),
                hint == null ? reply : reply.with(hint),
                event.refund());
    }

    private WebhookMessage refund(Status status) {
        ParsedRefund refund =
                parseRefund(item.string("pspReference") + (isPaidAfterAll() ? PAID_AFTER_FAILURE_SUFFIX : ""), status);
        if (refund != null) {
            // "Already refunded" hints at unknown money only if the refused refund is ours. If somebody else's refund
            // is refused, our own earlier refund is the likely cause.
            PaymentHint moneyLeft =
                    status == Status.FAILED && key() != null && refusal().saysMoneyLeft()
                            ? new PaymentHint(List.of(refund.providerPaymentId()), null)
                            : null;
            // The refund existed at the event's date, so that is the latest time at which it can have been created.
            ProviderEvent event =
                    refund.toEvent(id(), evidence(), status == Status.FAILED ? null : item.time("eventDate"));
            return new Authentic(status == Status.SUCCEEDED ? event : withReason(event, moneyLeft));
        }
        // The event has no valid amount, but money may have left. So it is reported as a refund of unknown amount.
        return isReference(item.string("pspReference")) && isReference(item.string("originalReference"))
                ? new Authentic(new ProviderEvent(
                        id(),
                        new ProviderEvent.RefundRef(key(), item.string("pspReference")),
                        send -> new Unknown("unreadable_event"),
                        new Reply("unreadable_event", null, evidence()),
                        new ReportedRefund(
                                item.string("pspReference"),
                                List.of(item.string("originalReference")),
                                null,
                                Status.UNKNOWN)))
                : unreadable();
    }

    /**
     * Reads REFUNDED_REVERSED: a paid refund has come back. The event may have a {@code pspReference} of its own, so
     * our key identifies the refund. If a failover has lost that key, the hint stops the payment's refunds.
     */
    private WebhookMessage reversal() {
        ParsedRefund named = parseRefund(item.string("pspReference"), Status.FAILED);
        if (named == null || key() == null) {
            // Without our key we cannot tell which refund has come back, or whether all of it has.
            return reversibleFailure();
        }
        ProviderEvent event = named.toEvent(id(), evidence());
        return new Authentic(new ProviderEvent(
                id(),
                event.refundRef(),
                send -> {
                    String ours = send.providerRefundId();
                    ParsedRefund returned = ours == null ? null : parseRefund(ours, Status.FAILED);
                    ProviderOutcome outcome =
                            Objects.requireNonNullElse(returned, named).comparedWith(send);
                    // A mismatch suggests money on its way, so a paid refund would ignore it as a late event.
                    return outcome instanceof ProviderOutcome.Mismatch ? new Unknown("reversal_differs") : outcome;
                },
                event.reply().withReason(item.string("reason")).with(stopHint(named))));
    }

    private boolean isPaidAfterAll() {
        return item.string("eventCode").equals("REFUND") && isRecaptured();
    }

    /** Whether Adyen has retried after a failure: https://docs.adyen.com/online-payments/capture/failure-reasons */
    private boolean isRecaptured() {
        return item.scalar("success").equals("true")
                && item.string("reason").toLowerCase(Locale.ROOT).contains("recaptured");
    }

    private @Nullable ParsedRefund parseRefund(String id, Status status) {
        Money amount = AdyenAmounts.fromWire(item);
        String payment = item.string("originalReference");
        if (amount == null || !isReference(id) || !isReference(payment)) {
            return null;
        }
        boolean isRefusal = status == Status.FAILED && item.scalar("success").equals("false");
        return isRefusal
                ? new ParsedRefund(
                        id,
                        key(),
                        payment,
                        amount,
                        status,
                        refusal().code(),
                        refusal().reviewReason())
                : new ParsedRefund(
                        id,
                        key(),
                        payment,
                        amount,
                        status,
                        item.string("eventCode").toLowerCase(Locale.ROOT));
    }

    // The field "reason" is not signed. Only the webhook's basic authentication protects it.
    private AdyenRefusal refusal() {
        return AdyenRefusal.of(item.string("reason"));
    }

    /** Later events of a dispute may not name the payment, which is then taken from the dispute's other events. */
    private WebhookMessage dispute(Dispute.Status status) {
        String payment = item.string("originalReference");
        return isReference(item.string("pspReference"))
                ? new WebhookMessage.Disputed(new Dispute(
                        item.string("pspReference"),
                        isReference(payment) ? List.of(payment) : List.of(),
                        status,
                        AdyenAmounts.fromWire(item),
                        item.time("eventDate")))
                : unreadable();
    }

    WebhookMessage unreadable() {
        return new Authentic(ProviderEvent.unreadable(Sha256.hex(item.toJson()), item.toJson()));
    }

    /**
     * Adyen's events have no id, so we build one. It includes the date, because a refund can fail and be paid more than
     * once. A redelivery with a new date does no harm.
     */
    private String id() {
        return Stream.of("eventCode", "pspReference", "success", "eventDate")
                        .map(item::scalar)
                        .collect(Collectors.joining("/"))
                + (isPaidAfterAll() ? PAID_AFTER_FAILURE_SUFFIX : "");
    }

    private @Nullable String key() {
        return AdyenGateway.key(item.string("merchantReference"));
    }

    private String evidence() {
        return item.extract(
                "eventCode",
                "success",
                "pspReference",
                "originalReference",
                "amount.value",
                "amount.currency",
                "eventDate");
    }

    private static boolean isReference(String text) {
        return AdyenGateway.REFERENCE.matcher(text).matches();
    }
}
