package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Answered;
import dev.refundfence.provider.HttpResult.NotDeparted;
import dev.refundfence.provider.HttpResult.Unanswered;
import dev.refundfence.provider.ProviderResult;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Mismatch;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.ProviderOutcome.Pending;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import java.util.Set;

/**
 * What Stripe's answers mean for our refund. Pure.
 *
 * <p><b>"Already refunded" and "more than is left"</b> refuse this request and say nothing about an earlier one, whose refund may be the
 * reason. So they are {@code Declined}, and the contract does not let a refusal speak for other sends: after a lost reply the rules look
 * the refund up first. On the only send there was, they are what they say.
 *
 * <p><b>A missing payment</b> is a temporary refusal: Stripe says the same where the key belongs to another account or mode, and one wrong key
 * would end every refund as failed.
 *
 * <p><b>A 5xx</b> is stored under the key and comes again with every resend, whatever became of the refund; so it is {@code Unknown} and
 * looked up.
 */
final class StripeAnswers {

    // The types that its documentation names, today's and those of older versions.
    private static final Set<String> ERRORS = Set.of(
            "api_error",
            "card_error",
            "idempotency_error",
            "invalid_request_error",
            "authentication_error",
            "rate_limit_error");

    private final CallOrder order;
    private final NextAction asked;

    private StripeAnswers(CallOrder order, NextAction asked) {
        this.order = order;
        this.asked = asked;
    }

    static ProviderResult toSend(CallOrder order, HttpResult answer) {
        return new StripeAnswers(order, NextAction.SEND).read(answer);
    }

    static ProviderResult toLookUp(CallOrder order, HttpResult answer) {
        return new StripeAnswers(order, NextAction.RECONCILE).read(answer);
    }

    /** An event, or one line of a list, tells how a refund stands as the answer to a look-up does. */
    static ProviderOutcome toEvent(CallOrder order, StripeEntry refund) {
        return new StripeAnswers(order, NextAction.RECONCILE).ofEntry(refund);
    }

    private ProviderResult read(HttpResult answer) {
        return switch (answer) {
            case NotDeparted none -> new ProviderResult(new NotSent(none.why()), null);
            case Unanswered silence -> new ProviderResult(new Unknown(silence.why()), null);
            case Answered heard -> {
                StripeBody body = StripeBody.of(heard.body());
                yield new ProviderResult(outcome(heard, body), body.heard("http_" + heard.status()));
            }
        };
    }

    private ProviderOutcome outcome(Answered heard, StripeBody body) {
        String code = StripeRefusals.ownCode(body);
        return switch (heard.status()) {
            case 200, 201 -> {
                StripeEntry refund = body.entry();
                yield refund == null ? new Unknown("unreadable_answer") : ofEntry(refund);
            }
            case 401, 403 -> isStripes(body) ? new NotSent(NotSent.CREDENTIALS_REFUSED) : unexplained(heard, code);
            // Turned away at the door. A lock that another request holds is met inside, and has a code of its own.
            case 429 ->
                isStripes(body) && (code.isEmpty() || code.equals("rate_limit"))
                        ? new NotSent("rate_limited", heard.retryAfter())
                        : unexplained(heard, code);
            case 400, 402, 404 -> {
                // Older versions of the API tell a rate limit with 400.
                if (isStripes(body) && code.equals("rate_limit")) {
                    yield new NotSent("rate_limited", heard.retryAfter());
                }
                yield StripeRefusals.of(heard, body)
                        .filter(refusal -> asked == NextAction.SEND)
                        .orElse(unexplained(heard, code));
            }
            default -> unexplained(heard, code);
        };
    }

    /** Whether Stripe wrote it. A proxy may forward a request and refuse the answer. */
    private static boolean isStripes(StripeBody body) {
        return ERRORS.contains(body.word("error", "type"));
    }

    private ProviderOutcome ofEntry(StripeEntry refund) {
        String difference = refund.differenceFrom(order);
        if (!difference.isEmpty()) {
            return new Mismatch(
                    difference + " (" + refund.id() + (refund.amount() == null ? "" : ", " + refund.amount()) + ", "
                            + Bounded.code(refund.status()) + ")");
        }
        return switch (refund.status()) {
            case "succeeded" -> new Succeeded(refund.id());
            // The customer is asked where to send the money; nothing moved yet.
            case "pending", "requires_action" -> new Pending(refund.id(), reason(refund));
            case "failed", "canceled" -> new Failed(refund.id(), reason(refund));
            default -> new Unknown("unknown_status_" + Bounded.code(refund.status()));
        };
    }

    private static String reason(StripeEntry refund) {
        return Bounded.code(refund.reason().isEmpty() ? refund.status() : refund.reason());
    }

    private static Unknown unexplained(Answered heard, String code) {
        return new Unknown("http_" + heard.status() + (code.isEmpty() ? "" : "_" + Bounded.code(code)));
    }
}
