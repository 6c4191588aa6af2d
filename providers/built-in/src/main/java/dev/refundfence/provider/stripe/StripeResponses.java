package dev.refundfence.provider.stripe;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.RefundListSearch.ListedRefund;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.stripe.StripeBody.StripeRefund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps Stripe's responses to outcomes.
 *
 * <p><b>"Already refunded" and "amount too large"</b> are {@code Declined}. The cause may be our own earlier send of the same refund. So if
 * the response to that send was lost, the refund is looked up before it is marked as failed.
 *
 * <p><b>A missing payment</b> is not a final decline. Stripe returns the same error if the API key is for another account or mode, and one
 * wrong key must not fail every refund.
 *
 * <p><b>A 5xx</b> is stored under the idempotency key and replayed for every resend, whatever happened to the refund. So it is
 * {@code Unknown}, and the refund is looked up.
 */
final class StripeResponses {

    // The error types in Stripe's documentation, including older API versions.
    private static final Set<String> STRIPE_ERROR_TYPES = Set.of(
            "api_error",
            "card_error",
            "idempotency_error",
            "invalid_request_error",
            "authentication_error",
            "rate_limit_error");

    private static final String LISTED_STATUS = "listed";

    private final SendRequest send;
    private final NextAction action;

    private StripeResponses(SendRequest send, NextAction action) {
        this.send = send;
        this.action = action;
    }

    static ProviderResult sendResult(SendRequest send, HttpResult http) {
        return new StripeResponses(send, NextAction.SEND).interpret(http);
    }

    static ProviderResult lookupResult(SendRequest send, HttpResult http) {
        return new StripeResponses(send, NextAction.RECONCILE).interpret(http);
    }

    /** Interprets a lookup by refund ID. Only here does a 404 refer to the refund; for a list, it refers to the payment. */
    static ProviderResult lookupByIdResult(SendRequest send, HttpResult http) {
        ProviderResult result = lookupResult(send, http);
        return http instanceof Replied response && isMissing(response)
                ? new ProviderResult(new ProviderOutcome.NotFound("by its id"), result.response())
                : result;
    }

    private static boolean isMissing(Replied response) {
        return response.status() == 404
                && StripeDeclines.errorCode(StripeBody.parse(response.body())).equals("resource_missing");
    }

    /** The refund in {@code object} as an event with that id; null if {@code object} is no readable refund. */
    static @Nullable ProviderEvent toEvent(String id, StripeBody object) {
        return toEvent(id, object, object.paymentHint());
    }

    static @Nullable ProviderEvent toEvent(String id, StripeBody object, @Nullable PaymentHint hint) {
        StripeRefund refund = object.parseRefund();
        if (refund == null) {
            return null;
        }
        // Stripe gives the creation time in whole seconds, and we do not round it up. So a refund that somebody else
        // made in the same second as ours succeeded counts as made before ours, and operators are asked whether the
        // customer was paid twice.
        Instant createdNoLaterThan = refund.createdAt();
        return new ProviderEvent(
                id,
                new ProviderEvent.RefundRef(refund.providerKey(), refund.id()),
                refund.toParsedRefund()::comparedWith,
                object.toResponse("no_status", hint),
                new ReportedRefund(
                        refund.id(), object.paymentIds(), refund.amount(), refund.mappedStatus(), createdNoLaterThan));
    }

    /** Interprets the response to a lookup by refund id. The refund need not be one that we sent. */
    static ProviderResult findResult(String id, HttpResult http) {
        if (!(http instanceof Replied response)) {
            return new ProviderResult(new Unknown("no_response"), null);
        }
        StripeBody body = StripeBody.parse(response.body());
        String code = StripeDeclines.errorCode(body);
        return switch (response.status()) {
            case 200 ->
                body.parseRefund() == null
                        ? new ProviderResult(Unknown.unreadable(body.invalidRefundField()), null)
                        : ProviderResult.fromFoundRefund(id, toEvent(id, body));
            case 429 -> new ProviderResult(new NotSent("rate_limited", response.retryAfter()), null);
            default ->
                new ProviderResult(
                        isMissing(response)
                                ? new ProviderOutcome.NotFound("by its id")
                                : unknownOutcome(response, code),
                        null);
        };
    }

    /** Looks our refund up in the list of its payment's refunds. {@code fetch} requests the page after a refund id, or the first page. */
    static ProviderResult searchRefundList(
            SendRequest send, int maxRequests, Function<Optional<String>, HttpResult> fetch) {
        return RefundListSearch.search(
                send,
                maxRequests,
                fetch,
                body -> parsePage(send, StripeBody.parse(body)),
                http -> lookupResult(send, http));
    }

    private static RefundListSearch.Page parsePage(SendRequest send, StripeBody body) {
        List<StripeBody> items = body.items();
        if (items == null) {
            return RefundListSearch.Page.unreadable(body.toResponse(LISTED_STATUS), "data");
        }
        List<ListedRefund> refunds = new ArrayList<>();
        for (StripeBody item : items) {
            StripeRefund refund = item.parseRefund();
            Money amount = refund == null ? null : refund.amount();
            if (refund == null || amount == null) {
                return RefundListSearch.Page.unreadable(
                        body.toResponse(LISTED_STATUS),
                        refund == null ? item.invalidRefundField() : "amount or currency");
            }
            refunds.add(new ListedRefund(
                    refund.id(),
                    refund.providerKey(),
                    amount,
                    refund.createdAt(),
                    refund.toParsedRefund().comparedWith(send),
                    item.toResponse(LISTED_STATUS),
                    toEvent(refund.id(), item)));
        }
        Optional<String> lastId = refunds.isEmpty()
                ? Optional.empty()
                : Optional.of(refunds.getLast().id());
        return new RefundListSearch.Page(body.toResponse(LISTED_STATUS), refunds, body.isLastPage(), lastId);
    }

    private ProviderResult interpret(HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            StripeBody body = StripeBody.parse(response.body());
            ProviderOutcome outcome = outcome(response, body);
            PaymentHint hint = outcome instanceof Declined && StripeDeclines.saysAlreadyRefundedOrDisputed(body)
                    ? new PaymentHint(List.of(send.providerPaymentId()), null)
                    : body.paymentHint();
            return new ProviderResult(outcome, body.toResponse("http_" + response.status(), hint))
                    .withReason(body.string("error", "message"));
        });
    }

    private ProviderOutcome outcome(Replied response, StripeBody body) {
        String code = StripeDeclines.errorCode(body);
        // Stripe does not document the status of these errors, and a 403 would otherwise pause the whole account.
        if (action == NextAction.SEND && response.status() / 100 == 4 && hasStripeErrorType(body)) {
            if (code.equals("approval_required")) {
                // https://docs.stripe.com/account/approvals
                return ProviderOutcome.Pending.AWAITS_APPROVAL;
            }
            if (code.equals("action_blocked")) {
                return new Declined(code, ReviewReason.FIX_AND_RESEND, StripeDeclines.isReplayed(response));
            }
        }
        String seller = send.seller();
        if (seller != null && deniesAccessToSeller(response, body)) {
            return sellerDisconnected(seller);
        }
        return switch (response.status()) {
            case 200, 201 -> {
                StripeRefund refund = body.parseRefund();
                yield refund == null
                        ? Unknown.unreadable(body.invalidRefundField())
                        : refund.toParsedRefund().comparedWith(send);
            }
            case 401, 403 ->
                hasStripeErrorType(body)
                        ? new NotSent(StopReason.CREDENTIALS_REJECTED)
                        : unknownOutcome(response, code);
            // A rate-limited request was not processed. A lock timeout is also a 429, with its own code, but occurs
            // during processing, so its outcome is unknown.
            case 429 ->
                hasStripeErrorType(body) && (code.isEmpty() || code.equals("rate_limit"))
                        ? new NotSent("rate_limited", response.retryAfter())
                        : unknownOutcome(response, code);
            case 400, 402, 404 -> {
                // Older API versions report a rate limit as 400.
                if (hasStripeErrorType(body) && code.equals("rate_limit")) {
                    yield new NotSent("rate_limited", response.retryAfter());
                }
                yield StripeDeclines.declinedOutcome(response, body)
                        .filter(rejection -> action == NextAction.SEND)
                        .orElse(unknownOutcome(response, code));
            }
            default -> unknownOutcome(response, code);
        };
    }

    /**
     * Whether this response to a seller's request is about that seller alone. Stripe says {@code account_invalid} if the seller has
     * disconnected or does not exist. Any other 403 counts too, because a seller may have given the platform too few permissions.
     */
    static boolean deniesAccessToSeller(Replied response, StripeBody body) {
        return hasStripeErrorType(body)
                && (response.status() == 403
                        || (response.status() == 401
                                && StripeDeclines.errorCode(body).equals("account_invalid")));
    }

    static NotSent sellerDisconnected(String seller) {
        return new NotSent(
                StopReason.SELLER_DISCONNECTED,
                "seller_disconnected: the Stripe API key has no access to " + seller
                        + "; the seller must reconnect, or the key needs Connect permissions",
                null);
    }

    /** A lock timeout is also a 429, but is about one payment. Older API versions report a rate limit as 400. */
    static boolean isRateLimited(Replied response) {
        return switch (response.status()) {
            case 429 ->
                !StripeDeclines.errorCode(StripeBody.parse(response.body())).equals("lock_timeout");
            case 400 ->
                StripeDeclines.errorCode(StripeBody.parse(response.body())).equals("rate_limit");
            default -> false;
        };
    }

    /** Whether Stripe wrote the error. A proxy's error proves nothing, because the proxy may have forwarded the request. */
    static boolean hasStripeErrorType(StripeBody body) {
        return STRIPE_ERROR_TYPES.contains(body.string("error", "type"));
    }

    private static Unknown unknownOutcome(Replied response, String code) {
        return new Unknown("http_" + response.status() + (code.isEmpty() ? "" : "_" + Truncate.code(code)));
    }

    private static final class StripeDeclines {
        private static final Set<String> REJECTING_TYPES = Set.of("invalid_request_error", "card_error");

        // Error codes that leave open whether the refund was made: another request is working on the payment or has
        // made the refund, or Stripe does not know how this request ended.
        private static final Pattern UNKNOWN_OUTCOME_CODES = Pattern.compile(
                "idempotency_.*|.*timeout|processing_error|resource_already_exists|return_intent_already_processed");

        // Our code for a destination charge whose seller lacks the money to give the transfer back.
        private static final String SELLER_BALANCE_CODE = "seller_balance_insufficient";
        private static final Pattern LOW_BALANCE_CODES =
                Pattern.compile("insufficient_(balance|funds).*|balance_insufficient");

        // Errors about our account or request format. The refund goes to review instead of failing, or one wrong
        // setting would fail them all.
        private static final Pattern FIXABLE_REJECTION_CODES = Pattern.compile(
                "resource_missing|livemode_mismatch|testmode_charges_only|secret_key_required|tls_version_unsupported"
                        + "|.*api_key_expired|account_.*|platform_.*|parameters?_.*|payment_method_not_available"
                        + "|capability_not_active|email_invalid");

        private static final Set<String> NOT_CAPTURED_CODES = Set.of(
                "charge_not_captured",
                "charge_expired_for_capture",
                "payment_intent_unexpected_state",
                "payment_not_completed");

        // Rejections that fail the refund, and do not suggest that the payment was refunded or disputed before.
        private static final Set<String> FINAL_REJECTION_CODES = Set.of(
                "refund_window_expired",
                "partial_refund_declined",
                "amount_too_small",
                "expired_card",
                "expired_payment_method",
                "card_declined",
                "no_application_fee");

        // Assigns a code to an error that has none, based on its message; the first match wins. Stripe may reword its
        // messages, so a match never decides whether the refund was declined. It only determines the code, and whether
        // the refund needs manual review.
        private static final List<Map.Entry<String, String>> CODES_BY_MESSAGE = List.of(
                Map.entry("sufficient funds in their stripe balance", SELLER_BALANCE_CODE),
                Map.entry("insufficient", "insufficient_balance"),
                Map.entry("api version", "parameter_invalid"),
                Map.entry("your account", "account_restricted"),
                Map.entry("refund window", "refund_window_expired"),
                Map.entry("too old", "refund_window_expired"),
                Map.entry("already been refunded", "charge_already_refunded"),
                Map.entry("charged back", "charge_disputed"),
                Map.entry("already fully reversed", "transfer_already_reversed"),
                Map.entry("not have an associated transfer", "no_transfer_to_reverse"),
                Map.entry("has no application fee", "no_application_fee"),
                Map.entry("greater than", "amount_declined"),
                Map.entry("partial", "partial_refund_declined"),
                Map.entry("uncaptured", "charge_not_captured"),
                Map.entry("successful charge", "payment_not_completed"));

        private static final Set<String> DISPUTED_CODES = Set.of("charge_disputed", "refund_disputed_payment");
        private static final Set<String> REFUNDED_OR_DISPUTED_CODES =
                Set.of("charge_already_refunded", "charge_disputed", "refund_disputed_payment", "amount_too_large");
        private static final Pattern REFUNDED_OR_DISPUTED_WORDS = Pattern.compile(
                "already (been )?(fully )?refunded|charged back|disputed|greater than.*(unrefunded|remaining|refundable)");

        private StripeDeclines() {}

        static boolean saysAlreadyRefundedOrDisputed(StripeBody body) {
            return REFUNDED_OR_DISPUTED_CODES.contains(errorCode(body))
                    || REFUNDED_OR_DISPUTED_WORDS
                            .matcher(lowerCaseMessage(body))
                            .find();
        }

        /** Stripe's error code; empty if there is none. */
        static String errorCode(StripeBody body) {
            String code = body.string("error", "code");
            return Truncate.code(code.isEmpty() ? body.string("error", "message_code") : code)
                    .replaceAll("[^\\w.-]", "_");
        }

        /** The outcome of a 400, 402 or 404 in response to a send; empty if it is not a rejection by Stripe. */
        static Optional<ProviderOutcome> declinedOutcome(Replied response, StripeBody body) {
            String code = errorCode(body).isEmpty() ? codeFromMessage(body) : errorCode(body);
            if (!REJECTING_TYPES.contains(body.string("error", "type"))
                    || UNKNOWN_OUTCOME_CODES.matcher(code).matches()
                    || lowerCaseMessage(body).contains("idempoten")) {
                return Optional.empty();
            }
            ReviewReason review = response.status() == 404 ? ReviewReason.FIX_AND_RESEND : reviewReason(code, body);
            return Optional.of(review == null ? new Declined(code) : new Declined(code, review, isReplayed(response)));
        }

        static boolean isReplayed(Replied response) {
            return "true".equals(response.headers().get("idempotent-replayed"));
        }

        private static @Nullable ReviewReason reviewReason(String code, StripeBody body) {
            // Whatever its code, so that one seller's balance is never taken for the platform's.
            if (codeFromMessage(body).equals(SELLER_BALANCE_CODE)) {
                return ReviewReason.SELLER_BALANCE_LOW;
            }
            if (LOW_BALANCE_CODES.matcher(code).matches()) {
                return ReviewReason.INSUFFICIENT_BALANCE;
            }
            if (NOT_CAPTURED_CODES.contains(code)) {
                return ReviewReason.NOT_CAPTURED;
            }
            if (DISPUTED_CODES.contains(code)) {
                return ReviewReason.PAYMENT_DISPUTED;
            }
            if (code.equals("transfer_already_reversed") || code.equals("no_transfer_to_reverse")) {
                return ReviewReason.REVERSAL_DECLINED;
            }
            if (FIXABLE_REJECTION_CODES.matcher(code).matches()) {
                return ReviewReason.FIX_AND_RESEND;
            }
            return FINAL_REJECTION_CODES.contains(code) || saysAlreadyRefundedOrDisputed(body)
                    ? null
                    : ReviewReason.DECLINE_UNCLEAR;
        }

        private static String codeFromMessage(StripeBody body) {
            return CODES_BY_MESSAGE.stream()
                    .filter(known -> lowerCaseMessage(body).contains(known.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse(
                            body.string("error", "param").equals("amount")
                                    ? "amount_declined"
                                    : "declined_without_code");
        }

        private static String lowerCaseMessage(StripeBody body) {
            return body.string("error", "message").toLowerCase(Locale.ROOT);
        }
    }
}
