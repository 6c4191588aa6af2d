package dev.refundfence.provider.paypal;

import dev.refundfence.core.Truncate;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps PayPal's responses to outcomes. An error code (PayPal calls it an "issue") that is not listed here gives {@code Unknown}. */
final class PayPalResponses {

    /** Rejections because the payment was already refunded or charged back, perhaps by our own earlier send whose response was lost. */
    private static final Pattern REFUNDED_OR_CHARGED_BACK =
            Pattern.compile("CAPTURE_FULLY_REFUNDED|REFUND_AMOUNT_EXCEEDED|REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK");

    private static final Pattern FINAL_REJECTION_ISSUES =
            Pattern.compile("CAPTURE_FULLY_REFUNDED|REFUND_AMOUNT_EXCEEDED"
                    + "|MAX_NUMBER_OF_REFUNDS_EXCEEDED|REFUND_TIME_LIMIT_EXCEEDED|PARTIAL_REFUND_NOT_ALLOWED"
                    + "|REFUND_AMOUNT_TOO_LOW|PAYER_ACCOUNT_LOCKED_OR_CLOSED|(REFUND_CAPTURE_)?CURRENCY_MISMATCH"
                    + "|INVALID_CURRENCY_CODE|DECIMAL\\w+|CANNOT_BE_\\w+");

    // Rejections about our account, our request or a temporary state. The refund goes to review instead of failing, or
    // one wrong setting would fail every refund.
    private static final Pattern FIXABLE_REJECTION_ISSUES =
            Pattern.compile("PAYEE_ACCOUNT_\\w+|REFUND_IS_RESTRICTED|PLATFORM_FEE_\\w+"
                    + "|MISSING_REQUIRED_PARAMETER|INVALID_PARAMETER_SYNTAX|INVALID_STRING_LENGTH|PERMISSION_DENIED"
                    + "|INVALID_RESOURCE_ID");

    private static final Pattern DISPUTED_ISSUES = Pattern.compile(
            "TRANSACTION_DISPUTED|CAPTURE_DISPUTED_PARTIAL_REFUND_NOT_ALLOWED|REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK");

    private PayPalResponses() {}

    static ProviderResult sendResult(SendRequest send, HttpResult http) {
        if (http instanceof Replied response && Set.of(400, 403, 404, 422).contains(response.status())) {
            List<String> issues = issueCodes(response);
            // The response is a rejection only if we know every error code ("issue") in it. An unknown one, such as
            // DUPLICATE_INVOICE_ID, may mean that our refund exists.
            List<Declined> rejections = issues.stream()
                    .map(PayPalResponses::rejectionFor)
                    .filter(Objects::nonNull)
                    .toList();
            if (!issues.isEmpty() && rejections.size() == issues.size()) {
                boolean wasRefundedOrChargedBack =
                        issues.stream().anyMatch(REFUNDED_OR_CHARGED_BACK.asMatchPredicate());
                return errorResult(
                        rejections.getFirst(),
                        response,
                        wasRefundedOrChargedBack ? new PaymentHint(List.of(send.providerPaymentId()), null) : null);
            }
        }
        return ProviderResult.fromHttp(http, response -> nonRejectionResult(send, response));
    }

    /**
     * Interprets a response that is no known rejection. PayPal may omit the link to the capture, which is then the one in
     * our request. It may omit the amount too, and the refund is then pending until a lookup shows it.
     */
    private static ProviderResult nonRejectionResult(SendRequest send, Replied response) {
        PayPalRefund refund = parseRefund(response, send.providerPaymentId());
        if (refund != null) {
            return refund.toResult(send);
        }
        Json body = Json.parse(response.body());
        String id = body.string("id");
        boolean isMinimal = isSuccess(response)
                && !body.has("amount")
                && PayPalRefund.ID_PATTERN.matcher(id).matches()
                && Set.of("COMPLETED", "PENDING").contains(body.string("status"));
        return isMinimal
                ? new ProviderResult(
                        new Pending(id, "PayPal accepted the refund, but has not confirmed the amount yet"),
                        new Response("pending", null, body.extract("id", "status"), id, null))
                : notSentOrUnknownResult(response);
    }

    static ProviderResult lookupResult(SendRequest send, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            if (isMissing(response)) {
                return errorResult(new NotFound("by its id"), response, null);
            }
            // A refund without a link to its capture is assumed to be of our payment only if it has our idempotency
            // key. Its id does not prove that, because an operator may have typed it.
            boolean hasOurKey = Json.parse(response.body())
                    .string("custom_id")
                    .equals(send.providerKey().value());
            PayPalRefund refund = parseRefund(response, hasOurKey ? send.providerPaymentId() : "");
            return refund == null ? notSentOrUnknownResult(response) : refund.toResult(send);
        });
    }

    static ProviderResult findResult(String id, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            PayPalRefund refund = parseRefund(response, "");
            if (refund != null) {
                return ProviderResult.fromFoundRefund(id, refund.toLookupEvent());
            }
            return isMissing(response)
                    ? errorResult(new NotFound("by its id"), response, null)
                    : notSentOrUnknownResult(response);
        });
    }

    /** Whether PayPal itself, and not a proxy, says that the resource does not exist or that our credentials may not read it. */
    static boolean isMissingOrForbidden(HttpResult http) {
        return http instanceof Replied response && (isMissing(response) || isForbidden(response));
    }

    private static boolean isMissing(Replied response) {
        return response.status() == 404
                && Json.parse(response.body()).string("name").equals("RESOURCE_NOT_FOUND");
    }

    private static boolean isForbidden(Replied response) {
        return response.status() == 403
                && Json.parse(response.body()).string("name").equals("NOT_AUTHORIZED");
    }

    /** Why a payment cannot be read, if the error is PayPal's own and known; else null. */
    static @Nullable NotSent readFailure(Replied response, String resource) {
        if (resource.equals("disputes") && isForbidden(response)) {
            return new NotSent(
                    StopReason.CREDENTIALS_REJECTED,
                    "permission_missing: enable the Customer disputes feature for the PayPal application",
                    null);
        }
        return resource.equals("capture") && isMissingOrForbidden(response)
                ? new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "PayPal cannot find the capture; the ID may be an order ID, or the credentials are for another application or mode (sandbox or live)",
                        null)
                : rejectionBeforeProcessing(response);
    }

    /** Null unless PayPal itself has rejected the request before processing it, for its rate limit or credentials. */
    static @Nullable NotSent rejectionBeforeProcessing(Replied response) {
        Json body = Json.parse(response.body());
        if (response.status() == 429 && body.string("name").equals("RATE_LIMIT_REACHED")) {
            return new NotSent("rate_limited", response.retryAfter());
        }
        if (response.status() != 401) {
            return null;
        }
        if (body.string("error").equals("invalid_client")
                || issueCodes(response).contains("INVALID_ACCOUNT_STATUS")) {
            return new NotSent(StopReason.CREDENTIALS_REJECTED);
        }
        // Only the access token was rejected, and the next request fetches a new one. So refunds to PayPal need not be
        // paused.
        return body.string("error").equals("invalid_token")
                        || body.string("name").equals("AUTHENTICATION_FAILURE")
                ? new NotSent("access_token_rejected")
                : null;
    }

    static ProviderResult notSentOrUnknownResult(Replied response) {
        NotSent rejection = rejectionBeforeProcessing(response);
        String why = Stream.concat(
                        Stream.of("http_" + response.status()),
                        issueCodes(response).stream().limit(1))
                .collect(Collectors.joining("_"))
                .toLowerCase(Locale.ROOT);
        String field = response.status() < 300 ? PayPalRefund.invalidField(Json.parse(response.body()), "") : "";
        Unknown unknown = field.isEmpty() ? new Unknown(why) : Unknown.unreadable(field);
        return errorResult(rejection == null ? unknown : rejection, response, null);
    }

    private static @Nullable PayPalRefund parseRefund(Replied response, String assumedCapture) {
        return isSuccess(response) ? PayPalRefund.parse(Json.parse(response.body()), assumedCapture) : null;
    }

    private static boolean isSuccess(Replied response) {
        return response.status() == 200 || response.status() == 201;
    }

    private static @Nullable Declined rejectionFor(String issue) {
        String code = issue.toLowerCase(Locale.ROOT);
        if (issue.equals("REFUND_FAILED_INSUFFICIENT_FUNDS")) {
            return new Declined(code, ReviewReason.INSUFFICIENT_BALANCE, false);
        }
        if (issue.equals("PENDING_CAPTURE")) {
            return new Declined(code, ReviewReason.NOT_CAPTURED, false);
        }
        if (DISPUTED_ISSUES.matcher(issue).matches()) {
            return new Declined(code, ReviewReason.PAYMENT_DISPUTED, false);
        }
        // The customer may have the money anyway, from a reversal of the capture.
        if (issue.equals("REFUND_NOT_ALLOWED")) {
            return new Declined(code, ReviewReason.DECLINE_UNCLEAR, false);
        }
        if (FIXABLE_REJECTION_ISSUES.matcher(issue).matches()) {
            return new Declined(code, ReviewReason.FIX_AND_RESEND, false);
        }
        return FINAL_REJECTION_ISSUES.matcher(issue).matches() ? new Declined(code) : null;
    }

    private static List<String> issueCodes(Replied response) {
        Json body = Json.parse(response.body());
        return body.string("name").isEmpty()
                ? List.of()
                : PayPalRefund.items(body, "details").stream()
                        .map(detail -> Truncate.code(detail.string("issue")).replaceAll("\\W", "_"))
                        .toList();
    }

    private static ProviderResult errorResult(ProviderOutcome outcome, Replied response, @Nullable PaymentHint hint) {
        Json body = Json.parse(response.body());
        String evidence = body.extract("name", "error", "debug_id");
        String details = PayPalRefund.items(body, "details").stream()
                .map(detail -> detail.string("issue") + " " + detail.string("description"))
                .collect(Collectors.joining(" "));
        // The message of a 401 may quote the access token.
        String reason = response.status() == 401 ? "" : details.isBlank() ? body.string("message") : details;
        return new ProviderResult(
                outcome, new Response("http_" + response.status(), null, evidence, null, null, hint, reason));
    }
}
