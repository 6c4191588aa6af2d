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
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Ignored;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets one item of an Adyen webhook. {@code pspReference} is Adyen's id of what the item is about, and {@code originalReference} that
 * of its payment. {@code docs/providers/adyen.md} lists the events that the webhook needs.
 */
record AdyenEvent(Json item) {

    /**
     * A suffix for the id of a refund that Adyen has paid after reporting its failure. We treat a failure as final for its id, so we record
     * the late payout as another refund.
     */
    private static final String PAID_AFTER_FAILURE_SUFFIX = "again";

    /** The events that release only what was not captured. */
    private static final List<String> REMAINDER_EVENTS = List.of("CANCELLATION", "TECHNICAL_CANCEL", "EXPIRE");

    WebhookMessage message() {
        String code = item.string("eventCode");
        String success = item.scalar("success");
        boolean isSuccess = success.equals("true");
        return switch (code) {
            case "REFUND", "REFUND_WITH_DATA" ->
                refundMessage(isSuccess ? Status.SUCCEEDED : success.equals("false") ? Status.FAILED : Status.UNKNOWN);
            case "REFUND_FAILED" -> isSuccess ? reversibleFailureMessage() : refundMessage(Status.UNKNOWN);
            case "REFUNDED_REVERSED" -> isSuccess ? refundBouncedMessage() : unreadable();
            case "POSTPONED_REFUND" -> refundMessage(isSuccess ? Status.PENDING : Status.UNKNOWN);
            case "CANCEL_OR_REFUND", "REVERSAL" -> isSuccess ? cancelOrRefundMessage(code) : new Ignored();
            case "CANCELLATION", "TECHNICAL_CANCEL", "EXPIRE" ->
                success.equals("false")
                        ? new Ignored()
                        : customerNotChargedMessage(code, AdyenAmounts.fromWire(item), true);
            // Pass no amount, so that the payment's refunds are stopped even if only one of its several captures has
            // failed.
            case "CAPTURE_FAILED" ->
                success.equals("false")
                        ? new Ignored()
                        : customerNotChargedMessage(failedCaptureEventType(), null, true);
            // Adyen has taken the payment back from the merchant, because the customer's bank never paid it.
            case "SETTLED_REVERSED" -> isSuccess ? customerNotChargedMessage(code, null, true) : unreadable();
            case "CAPTURE" -> isSuccess ? capturedMessage() : new Ignored();
            case "AUTHORISATION" ->
                success.equals("false") ? customerNotChargedMessage(code, null, false) : new Ignored();
            case "OFFER_CLOSED" -> customerNotChargedMessage(code, null, false);
            // The customer has the money, and only Adyen's own settlement of the refund is open.
            case "REFUND_NOT_CLEARED" -> new Ignored();
            // Adyen does not document which refund VOID_PENDING_REFUND names. So the event is stored for operators to
            // read, and the refund stays recorded as paid, which cannot make us pay the customer twice.
            case "VOID_PENDING_REFUND", "" -> unreadable();
            default -> {
                Dispute.Status status = disputeStatus(code);
                if (status != null && (isSuccess || status == Dispute.Status.OPEN)) {
                    yield disputeMessage(status);
                }
                if (status != null) {
                    yield unreadable();
                }
                yield code.contains("REFUND")
                        ? refundMessage(Status.UNKNOWN)
                        : WebhookMessage.ofUnhandledType(code, unreadable());
            }
        };
    }

    /**
     * The status of the item's dispute; null unless the event is a known stage of a chargeback. Adyen's field {@code disputeStatus} is more
     * exact than the code, and overrides it unless the code means a loss.
     */
    private Dispute.@Nullable Status disputeStatus(String code) {
        Dispute.Status statusByCode = switch (code) {
            case "NOTIFICATION_OF_CHARGEBACK",
                    "CHARGEBACK",
                    "DISPUTE_OPENED_WITH_CHARGEBACK",
                    // The money is back, but the bank can still answer with a second chargeback.
                    "CHARGEBACK_REVERSED",
                    "PREARBITRATION_OPEN",
                    "PREARBITRATION_ACCEPTED",
                    "PREARBITRATION_DECLINED",
                    "PREARBITRATION_ISSUER_WITHDRAWN",
                    "SCHEME_ARBITRATION" -> Dispute.Status.OPEN;
            case "PREARBITRATION_WON", "SCHEME_ARBITRATION_WON", "ISSUER_RESPONSE_TIMEFRAME_EXPIRED" ->
                Dispute.Status.WON;
            case "SECOND_CHARGEBACK",
                    "PREARBITRATION_LOST",
                    "SCHEME_ARBITRATION_LOST",
                    "DISPUTE_DEFENSE_PERIOD_ENDED" -> Dispute.Status.LOST;
            default -> null;
        };
        String status = item.string("additionalData", "disputeStatus");
        // The period for answering a request for information can end too, and that takes no money.
        if (code.equals("DISPUTE_DEFENSE_PERIOD_ENDED") && !status.matches("Lost|Accepted|")) {
            return null;
        }
        if (statusByCode == null || statusByCode == Dispute.Status.LOST) {
            return statusByCode;
        }
        return switch (status) {
            case "Lost", "Accepted" -> Dispute.Status.LOST;
            case "Pending" -> Dispute.Status.OPEN;
            case "Won" -> Dispute.Status.WON;
            case "" -> statusByCode;
            default -> Dispute.Status.OPEN;
        };
    }

    private WebhookMessage capturedMessage() {
        String payment = item.string("originalReference");
        if (!isPspReference(payment)) {
            return new Ignored();
        }
        if (succeededOnRetry()) {
            return new WebhookMessage.Collected(payment, failedCaptureEventType());
        }
        Money amount = AdyenAmounts.fromWire(item);
        return amount != null && isPspReference(item.string("pspReference"))
                ? new WebhookMessage.Captured(payment, item.string("pspReference"), amount, REMAINDER_EVENTS)
                : new WebhookMessage.CaptureChanged(List.of(payment));
    }

    private WebhookMessage cancelOrRefundMessage(String code) {
        return switch (item.string("additionalData", "modification.action")) {
            case "refund" -> refundMessage(Status.SUCCEEDED);
            // A REVERSAL may have cancelled a refund instead of the payment, so operators must read it. A
            // CANCEL_OR_REFUND cancels the whole payment, so its amount does not matter.
            case "cancel" -> code.equals("REVERSAL") ? unreadable() : customerNotChargedMessage(code, null, true);
            default -> refundMessage(Status.UNKNOWN);
        };
    }

    /**
     * The name under which a failed capture is recorded, and under which Adyen's successful retry cancels that record. It includes the
     * amount, so that a retry of 40.00 does not cancel a failure of 60.00.
     */
    private String failedCaptureEventType() {
        Money amount = AdyenAmounts.fromWire(item);
        return "CAPTURE_FAILED" + (amount == null ? "" : " " + amount);
    }

    private WebhookMessage customerNotChargedMessage(String eventType, @Nullable Money amount, boolean wasAuthorised) {
        String code = item.string("eventCode");
        // An event about a modification, such as a cancellation, names its payment in originalReference. These three
        // can be about the authorisation itself, and then name the payment in pspReference.
        boolean isOfAuthorisation =
                List.of("AUTHORISATION", "OFFER_CLOSED", "EXPIRE").contains(code)
                        && item.string("originalReference").isEmpty();
        String payment = item.string(isOfAuthorisation ? "pspReference" : "originalReference");
        return isPspReference(payment)
                ? new WebhookMessage.Uncollected(payment, eventType, amount, wasAuthorised)
                : unreadable();
    }

    /**
     * A refund's failure that Adyen may yet reverse: after a card scheme's rejection it often fixes the cause and pays. So the message also
     * stops the payment's further refunds, until two operators accept that this one stays unpaid.
     */
    private WebhookMessage reversibleFailureMessage() {
        ParsedRefund refund = parseRefund(item.string("pspReference"), Status.FAILED);
        if (refund == null) {
            return refundMessage(Status.UNKNOWN);
        }
        ProviderEvent event = refund.toEvent(eventId(), excerptToStore());
        return new Authentic(withReasonAndHint(event, hintThatStopsRefunds(refund)));
    }

    private static PaymentHint hintThatStopsRefunds(ParsedRefund refund) {
        Money amount = Objects.requireNonNull(refund.amount());
        return new PaymentHint(List.of(refund.providerPaymentId()), new Money(0, amount.currency()));
    }

    private ProviderEvent withReasonAndHint(ProviderEvent event, @Nullable PaymentHint hint) {
        Response response = event.response().withReason(item.string("reason"));
        return new ProviderEvent(
                event.id(),
                event.refundRef(),
                event.outcomeFor(),
                hint == null ? response : response.with(hint),
                event.refund());
    }

    private WebhookMessage refundMessage(Status status) {
        ParsedRefund refund = parseRefund(
                item.string("pspReference") + (isPaidAfterFailure() ? PAID_AFTER_FAILURE_SUFFIX : ""), status);
        if (refund != null) {
            // If our refund is rejected as already refunded, disputed or too large, money may have left the payment
            // unknown to us, so attach a hint. A rejection of somebody else's refund gets none, because our own earlier
            // refund is its likely cause.
            PaymentHint earlierRefundHint = status == Status.FAILED && providerKey() != null
                    ? rejection().hint(refund.providerPaymentId())
                    : null;
            // The refund existed at the event's date, so that is the latest time at which it can have been created.
            ProviderEvent event = refund.toEvent(
                    eventId(), excerptToStore(), status == Status.FAILED ? null : item.time("eventDate"));
            return new Authentic(
                    status == Status.SUCCEEDED
                            ? matchedByPspReferenceIfKeyless(event)
                            : withReasonAndHint(event, earlierRefundHint));
        }
        // The event has no valid amount, but the customer may have been paid. So pass it on as a refund of unknown
        // amount.
        return isPspReference(item.string("pspReference")) && isPspReference(item.string("originalReference"))
                ? new Authentic(new ProviderEvent(
                        eventId(),
                        new ProviderEvent.RefundRef(providerKey(), item.string("pspReference")),
                        send -> new Unknown("unreadable_event: amount"),
                        new Response("unreadable_event", null, excerptToStore()),
                        new ReportedRefund(
                                item.string("pspReference"),
                                List.of(item.string("originalReference")),
                                null,
                                Status.UNKNOWN)))
                : unreadable();
    }

    /**
     * Finds the refund by its plain {@code pspReference} if the event lacks our idempotency key. For example, another system's refund R1
     * fails and is then paid. We record that payout as "R1again", but our record of the refund itself is still under "R1".
     */
    private ProviderEvent matchedByPspReferenceIfKeyless(ProviderEvent event) {
        var about = providerKey() == null
                ? new ProviderEvent.RefundRef(null, item.string("pspReference"))
                : event.refundRef();
        return new ProviderEvent(event.id(), about, event.outcomeFor(), event.response(), event.refund());
    }

    /**
     * Reads REFUNDED_REVERSED: a paid refund has bounced back to the merchant. The event may have a {@code pspReference} of its own, so our
     * idempotency key identifies the refund. If we know no such refund, as after a database restore, the hint stops the payment's refunds.
     */
    private WebhookMessage refundBouncedMessage() {
        ParsedRefund named = parseRefund(item.string("pspReference"), Status.FAILED);
        if (named == null || providerKey() == null) {
            // Without our idempotency key we cannot tell which refund has come back, or whether all of it has.
            return reversibleFailureMessage();
        }
        ProviderEvent event = named.toEvent(eventId(), excerptToStore());
        return new Authentic(new ProviderEvent(
                eventId(),
                event.refundRef(),
                send -> {
                    String ours = send.providerRefundId();
                    ParsedRefund returned = ours == null ? null : parseRefund(ours, Status.FAILED);
                    ProviderOutcome outcome =
                            Objects.requireNonNullElse(returned, named).comparedWith(send);
                    // Mismatch means that money was or will be paid, so for a refund that has succeeded it would be
                    // ignored as a late event. Return Unknown instead, so that the reversal is not overlooked.
                    return outcome instanceof ProviderOutcome.Mismatch ? new Unknown("reversal_differs") : outcome;
                },
                event.response().withReason(item.string("reason")).with(hintThatStopsRefunds(named))));
    }

    private boolean isPaidAfterFailure() {
        return item.string("eventCode").equals("REFUND") && succeededOnRetry();
    }

    /** Whether Adyen's own retry after a failure has succeeded: https://docs.adyen.com/online-payments/capture/failure-reasons */
    private boolean succeededOnRetry() {
        return item.scalar("success").equals("true")
                && item.string("reason").toLowerCase(Locale.ROOT).contains("recaptured");
    }

    private @Nullable ParsedRefund parseRefund(String id, Status status) {
        Money amount = AdyenAmounts.fromWire(item);
        String payment = item.string("originalReference");
        if (amount == null || !isPspReference(id) || !isPspReference(payment)) {
            return null;
        }
        boolean isRejection = status == Status.FAILED && item.scalar("success").equals("false");
        return isRejection
                ? new ParsedRefund(
                        id,
                        providerKey(),
                        payment,
                        amount,
                        status,
                        rejection().code(),
                        rejection().reviewReason())
                : new ParsedRefund(
                        id,
                        providerKey(),
                        payment,
                        amount,
                        status,
                        item.string("eventCode").toLowerCase(Locale.ROOT));
    }

    // The field "reason" is not signed. Only the webhook's basic authentication protects it.
    private AdyenDecline rejection() {
        return AdyenDecline.of(item.string("reason"));
    }

    /** A later event of a dispute may not name its payment. The application then takes that from another event of the same dispute. */
    private WebhookMessage disputeMessage(Dispute.Status status) {
        String payment = item.string("originalReference");
        return isPspReference(item.string("pspReference"))
                ? new WebhookMessage.Disputed(new Dispute(
                        item.string("pspReference"),
                        isPspReference(payment) ? List.of(payment) : List.of(),
                        status,
                        AdyenAmounts.fromWire(item),
                        item.time("eventDate")))
                : unreadable();
    }

    WebhookMessage unreadable() {
        return new Authentic(ProviderEvent.unreadable(Sha256.hex(item.toJson()), item.toJson()));
    }

    /**
     * Adyen's events have no id, so we build one to detect duplicates. It includes the date, because a refund can fail and be paid more
     * than once. A redelivery with a new date is then stored twice, which does no harm.
     */
    private String eventId() {
        return Stream.of("eventCode", "pspReference", "success", "eventDate")
                        .map(item::scalar)
                        .collect(Collectors.joining("/"))
                + (isPaidAfterFailure() ? PAID_AFTER_FAILURE_SUFFIX : "");
    }

    private @Nullable String providerKey() {
        return AdyenGateway.providerKeyIn(item.string("merchantReference"));
    }

    private String excerptToStore() {
        return item.extract(
                "eventCode",
                "success",
                "pspReference",
                "originalReference",
                "amount.value",
                "amount.currency",
                "eventDate");
    }

    private static boolean isPspReference(String text) {
        return AdyenGateway.PSP_REFERENCE_PATTERN.matcher(text).matches();
    }
}
