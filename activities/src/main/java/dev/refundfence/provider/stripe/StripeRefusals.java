package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult.Answered;
import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ReviewReason;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Which of Stripe's errors refuse a request for a refund, and under what code. docs/providers/stripe.md lists them. Pure. */
final class StripeRefusals {
    private static final Set<String> REFUSING_TYPES = Set.of("invalid_request_error", "card_error");

    // Another request is at work on the payment, or Stripe does not know how this one ended.
    private static final Pattern UNDECIDED = Pattern.compile("idempotency_.*|.*timeout|processing_error");

    private static final Pattern NO_MONEY = Pattern.compile("insufficient_(balance|funds).*|balance_insufficient");

    // About the account or the form of our request. Taken as final, one wrong setting would fail every refund.
    private static final Pattern FIXABLE = Pattern.compile(
            "resource_missing|livemode_mismatch|testmode_charges_only|secret_key_required|tls_version_unsupported"
                    + "|.*api_key_expired|account_.*|platform_.*|parameters?_.*|payment_intent_unexpected_state|payment_not_completed|payment_method_not_available");

    // For errors without a code, by a part of their message; the first match counts. Wording may change,
    // so it only picks the name of a refusal and whether a person is asked.
    private static final List<Map.Entry<String, String>> BY_MESSAGE = List.of(
            Map.entry("insufficient", "insufficient_balance"),
            Map.entry("api version", "parameter_invalid"),
            Map.entry("your account", "account_restricted"),
            Map.entry("refund window", "refund_window_expired"),
            Map.entry("too old", "refund_window_expired"),
            Map.entry("already been refunded", "charge_already_refunded"),
            Map.entry("charged back", "charge_disputed"),
            Map.entry("greater than", "amount_refused"),
            Map.entry("partial", "partial_refund_refused"),
            Map.entry("uncaptured", "charge_not_captured"),
            Map.entry("successful charge", "payment_not_completed"));

    private StripeRefusals() {}

    /** Stripe's own code of an error; empty if it gives none. */
    static String ownCode(StripeBody body) {
        String code = body.word("error", "code");
        return Bounded.code(code.isEmpty() ? body.word("error", "message_code") : code)
                .replaceAll("[^\\w.-]", "_");
    }

    /** Of a 400, 402 or 404 to a send; empty if it is no refusal by Stripe. */
    static Optional<ProviderOutcome> of(Answered answer, StripeBody body) {
        String code = ownCode(body).isEmpty() ? nameWithoutCode(body) : ownCode(body);
        if (!REFUSING_TYPES.contains(body.word("error", "type"))
                || UNDECIDED.matcher(code).matches()
                || message(body).contains("idempoten")) {
            return Optional.empty();
        }
        if (NO_MONEY.matcher(code).matches()) {
            return Optional.of(Declined.temporary(ReviewReason.INSUFFICIENT_BALANCE, code, answer.replayed()));
        }
        return Optional.of(
                answer.status() == 404 || FIXABLE.matcher(code).matches()
                        ? Declined.temporary(ReviewReason.REFUSED_FOR_NOW, code, answer.replayed())
                        : new Declined(code));
    }

    private static String nameWithoutCode(StripeBody body) {
        return BY_MESSAGE.stream()
                .filter(known -> message(body).contains(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(body.word("error", "param").equals("amount") ? "amount_refused" : "refused_without_code");
    }

    private static String message(StripeBody body) {
        return body.word("error", "message").toLowerCase(Locale.ROOT);
    }
}
