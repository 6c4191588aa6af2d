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
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps PayPal's responses to outcomes. {@link PayPalIssues} interprets their error codes. */
final class PayPalResponses {

    private static final Set<Integer> REFUSAL_STATUSES = Set.of(400, 403, 404, 405, 406, 415, 422);

    private PayPalResponses() {}

    static ProviderResult sendResult(SendRequest send, HttpResult http) {
        if (http instanceof Replied response && REFUSAL_STATUSES.contains(response.status())) {
            List<String> issues = refusalCodes(response);
            if (!issues.isEmpty() && issues.stream().noneMatch(PayPalIssues::mayBePaid)) {
                // The refund fails only if every code is final.
                List<Declined> declines =
                        issues.stream().map(PayPalIssues::decline).toList();
                return errorResult(
                        declines.stream()
                                .filter(decline -> decline.reviewReason() != null)
                                .findFirst()
                                .orElse(declines.getFirst()),
                        response,
                        issues.stream().anyMatch(PayPalIssues::saysRefundedOrChargedBack)
                                ? new PaymentHint(List.of(send.providerPaymentId()), null)
                                : null);
            }
        }
        return ProviderResult.fromHttp(http, response -> nonRejectionResult(send, response));
    }

    /**
     * Interprets a response that is no rejection. PayPal may omit the link to the capture, which is then the one in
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
                    "permission_missing: enable the Customer disputes feature for the PayPal application."
                            + " PayPal can take nine hours to apply the change",
                    null);
        }
        return resource.equals("capture") && isMissingOrForbidden(response)
                ? new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "PayPal cannot find the capture; the ID is wrong, or the credentials are for another application or mode (sandbox or live)",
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

    /** An error without details has only its name, such as {@code NOT_AUTHORIZED}. A proxy's error has no such name. */
    private static List<String> refusalCodes(Replied response) {
        List<String> issues = issueCodes(response);
        String name = Json.parse(response.body()).string("name");
        return issues.isEmpty() && name.matches("[A-Z]{1,30}(_[A-Z]{1,30}){1,8}")
                ? List.of(Truncate.code(name))
                : issues;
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
