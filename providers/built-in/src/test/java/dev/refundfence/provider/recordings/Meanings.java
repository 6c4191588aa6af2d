package dev.refundfence.provider.recordings;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.testkit.TestAccount;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Puts what an adapter has read into a few words, so that it can be compared with what a recording says. */
final class Meanings {

    /** Begins the meaning of a message that the adapter could not or would not use. */
    static final String UNKNOWN = "unknown: ";

    static final String DECLINED = "declined";
    static final String MONEY_LEFT = "declined, because money has left the payment";
    static final String LOW_BALANCE = "declined, because the balance is low";
    static final String NO_SUCH_PAYMENT = UNKNOWN + "no such payment";
    static final String IGNORED = "authentic, and of no concern";

    private Meanings() {}

    /** {@code refunded}: in minor units. */
    static String payment(Money captured, long refunded) {
        return captured + " captured, " + refunded + " refunded";
    }

    static String refund(Object status, String id, List<String> payments, Object amount) {
        return "refund %s of %s: %s %s".formatted(id, payments, amount, status);
    }

    static String dispute(Dispute.Status status, Object amount) {
        return "; dispute of " + amount + " " + status;
    }

    /** Of the response to a send or a lookup. */
    static String of(ProviderResult result) {
        return switch (result.outcome()) {
            case ProviderOutcome.Succeeded succeeded -> "succeeded as " + succeeded.providerRefundId();
            case ProviderOutcome.Pending pending -> "pending as " + pending.providerRefundId();
            case ProviderOutcome.Declined(var code, var reason, var replayed) -> {
                if (reason == ReviewReason.INSUFFICIENT_BALANCE) {
                    yield LOW_BALANCE;
                }
                yield Objects.requireNonNull(result.response()).hint() == null ? DECLINED : MONEY_LEFT;
            }
            case ProviderOutcome.Unknown unknown -> UNKNOWN + unknown.why();
            default -> result.outcome().text();
        };
    }

    /** Reads a payment before a refund of this amount. */
    static String ofPayment(TestAccount account, String id, Money amount) {
        return of(account.gateway().readPayment(new PaymentQuery("", "", id, amount, null, null)));
    }

    static String of(PaymentResult result) {
        return switch (result.read()) {
            case PaymentRead.NoResponse none ->
                none.notSent().reason() == StopReason.PAYMENT_NOT_FOUND
                        ? NO_SUCH_PAYMENT
                        : UNKNOWN + none.notSent().why();
            case PaymentRead.Described shown
            when shown.unsupportedReason() != null -> UNKNOWN + shown.unsupportedReason();
            case PaymentRead.Described shown -> of(shown, result);
        };
    }

    private static String of(PaymentRead.Described shown, PaymentResult result) {
        if (shown.capture() != Capture.DONE) {
            return payment(new Money(0, shown.captured().currency()), 0);
        }
        if (shown.coverage() == PaymentRead.RefundCoverage.UNEXPLAINED) {
            return UNKNOWN + "its refunds are unexplained";
        }
        long refunded = result.refunds().stream()
                .map(event -> Objects.requireNonNull(event.refund()))
                .filter(refund -> refund.status() == ReportedRefund.Status.SUCCEEDED)
                .mapToLong(refund -> Objects.requireNonNull(refund.amount()).minor())
                .sum();
        return payment(shown.captured(), refunded)
                + result.disputes().stream()
                        .map(dispute -> dispute(dispute.status(), String.valueOf(dispute.amount())))
                        .collect(Collectors.joining());
    }

    /** Of a webhook. */
    static String of(List<WebhookMessage> messages) {
        return messages.stream().map(Meanings::of).collect(Collectors.joining(" and "));
    }

    private static String of(WebhookMessage message) {
        return switch (message) {
            case WebhookMessage.Authentic(ProviderEvent event) -> {
                ReportedRefund refund = event.refund();
                yield refund == null
                        ? UNKNOWN + event.response().statusWord()
                        : refund(
                                refund.status(),
                                refund.providerRefundId(),
                                refund.providerPaymentIds(),
                                String.valueOf(refund.amount()));
            }
            case WebhookMessage.Disputed(Dispute dispute) ->
                dispute.providerPaymentIds() + dispute(dispute.status(), String.valueOf(dispute.amount()));
            case WebhookMessage.Uncollected uncollected -> "never collected: " + uncollected.providerPaymentId();
            // It says nothing about a refund.
            case WebhookMessage.CaptureChanged changed -> IGNORED;
            case WebhookMessage.Captured captured -> IGNORED;
            case WebhookMessage.OfSeller ofSeller -> IGNORED;
            // With a warning, its signature was not valid.
            case WebhookMessage.Ignored ignored when ignored.equals(new WebhookMessage.Ignored()) -> IGNORED;
            default -> UNKNOWN + message;
        };
    }
}
