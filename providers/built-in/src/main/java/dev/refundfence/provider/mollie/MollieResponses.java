package dev.refundfence.provider.mollie;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps Mollie's responses to outcomes. Mollie's errors have a message but no code, and "amount too high" and "the balance is low" have the
 * same HTTP status. So a decline alone never fails a refund, and an operator reviews any decline that we do not recognize.
 */
final class MollieResponses {

    /** Mollie rejects a second refund of one amount and payment for this long, even under another idempotency key. */
    private static final Duration EQUAL_REFUND_BLOCKED_FOR = Duration.ofHours(1);

    private static final Pattern ABOUT_KEY = Pattern.compile("(?i)idempoten|\\bkey\\b");
    private static final Pattern DUPLICATE_MESSAGE = Pattern.compile("(?i)duplicate refund");
    private static final Pattern CHARGED_BACK = Pattern.compile("(?i)charged back|chargeback");
    private static final Pattern REFUNDED_OR_CHARGED_BACK =
            Pattern.compile(CHARGED_BACK + "|already (been )?(fully )?refunded");

    private static final Pattern LOW_BALANCE = Pattern.compile(
            "(?i)(insufficient|not enough|not have enough) (\\w+ )?(balance|funds)|balance (\\w+ ){0,5}is (too low|insufficient)");

    private MollieResponses() {}

    static ProviderResult sendResult(SendRequest send, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            Json body = Json.parse(response.body());
            String detail = body.string("detail");
            return switch (mollieErrorStatus(response)) {
                case 409 ->
                    DUPLICATE_MESSAGE.matcher(detail).find()
                            ? errorResult(
                                    new NotSent(
                                            StopReason.ASKED_TO_WAIT,
                                            "Mollie requires an hour between two refunds of the same amount on one payment",
                                            EQUAL_REFUND_BLOCKED_FOR),
                                    response,
                                    null)
                            : lookupResult(send, response);
                // A 400 about the idempotency key means that an earlier request has used it.
                case 400, 403, 404, 405, 410, 415, 422 ->
                    response.status() == 400 && ABOUT_KEY.matcher(detail).find()
                            ? lookupResult(send, response)
                            : errorResult(
                                    new Declined(
                                            response.status() == 404 ? "payment_not_found" : "declined_without_code",
                                            reviewReason(response.status(), detail),
                                            "true".equals(response.headers().get("idempotent-replayed"))),
                                    response,
                                    REFUNDED_OR_CHARGED_BACK.matcher(detail).find()
                                            ? new PaymentHint(List.of(send.providerPaymentId()), null)
                                            : null);
                default -> lookupResult(send, response);
            };
        });
    }

    private static ReviewReason reviewReason(int status, String detail) {
        if (status == 403 || status == 404) {
            return ReviewReason.FIX_AND_RESEND;
        }
        if (CHARGED_BACK.matcher(detail).find()) {
            return ReviewReason.PAYMENT_DISPUTED;
        }
        return LOW_BALANCE.matcher(detail).find()
                        && !REFUNDED_OR_CHARGED_BACK.matcher(detail).find()
                ? ReviewReason.INSUFFICIENT_BALANCE
                : ReviewReason.DECLINE_UNCLEAR;
    }

    static ProviderResult lookupResult(SendRequest send, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            MollieRefund refund = response.status() == 200 || response.status() == 201
                    ? MollieRefund.parse(Json.parse(response.body()))
                    : null;
            return refund == null
                    ? notSentOrUnknownResult(response)
                    : refund.parsed().toResult(send, refund.evidence());
        });
    }

    /**
     * A 404 gives {@code NotFound}, and does not fail the refund. It may mean that the refund was cancelled, as it used to at Mollie, but
     * also that our API key is of another website profile.
     */
    static ProviderResult lookupByIdResult(SendRequest send, HttpResult http) {
        return http instanceof Replied response && mollieErrorStatus(response) == 404
                ? errorResult(new NotFound("by its id"), response, null)
                : lookupResult(send, http);
    }

    /** Interprets a page of the account's refunds that was requested to begin with this id. */
    static ProviderResult findInAccountResult(String id, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            List<MollieRefund> page =
                    response.status() == 200 ? MollieRefund.parsePage(Json.parse(response.body())) : null;
            return page == null || page.isEmpty()
                    ? notSentOrUnknownResult(response)
                    : ProviderResult.fromFoundRefund(id, page.getFirst().toEvent());
        });
    }

    static ProviderResult findInPaymentResult(String id, HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            MollieRefund refund = response.status() == 200 ? MollieRefund.parse(Json.parse(response.body())) : null;
            if (refund != null) {
                return ProviderResult.fromFoundRefund(id, refund.toEvent());
            }
            return mollieErrorStatus(response) == 404
                    ? errorResult(new NotFound("among the payment's refunds"), response, null)
                    : notSentOrUnknownResult(response);
        });
    }

    static RefundListSearch.Page parsePage(SendRequest send, String text) {
        Json body = Json.parse(text);
        List<MollieRefund> refunds = MollieRefund.parsePage(body);
        var response = new Response("listed", null, body.extract("count"));
        return refunds == null
                ? RefundListSearch.Page.unreadable(response, MollieRefund.invalidFieldOfPage(body))
                : new RefundListSearch.Page(
                        response,
                        refunds.stream()
                                .map(refund ->
                                        refund.parsed().toListedRefund(send, refund.evidence(), refund.createdAt()))
                                .toList(),
                        MollieRefund.isLastPage(body),
                        MollieRefund.nextPageStartId(body));
    }

    /** Why a payment cannot be read, if the error is Mollie's own and known; else null. */
    static @Nullable NotSent readFailure(Replied response) {
        return mollieErrorStatus(response) == 404
                ? new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "Mollie cannot find the payment; the ID is wrong, or the API key is for another profile or mode (test or live)",
                        null)
                : rejectionBeforeProcessing(response);
    }

    private static ProviderResult notSentOrUnknownResult(Replied response) {
        NotSent rejection = rejectionBeforeProcessing(response);
        Json body = Json.parse(response.body());
        String field = body.has("_embedded", "refunds")
                ? MollieRefund.invalidFieldOfPage(body)
                : MollieRefund.invalidField(body);
        Unknown unknown = response.status() < 300 && !field.isEmpty()
                ? Unknown.unreadable(field)
                : new Unknown("http_" + response.status());
        return errorResult(rejection == null ? unknown : rejection, response, null);
    }

    private static @Nullable NotSent rejectionBeforeProcessing(Replied response) {
        return switch (mollieErrorStatus(response)) {
            case 401 -> new NotSent(StopReason.CREDENTIALS_REJECTED);
            case 429 -> new NotSent("rate_limited", response.retryAfter());
            case 503 -> new NotSent("unavailable", response.retryAfter());
            default -> null;
        };
    }

    /** The HTTP status if Mollie itself wrote the error; else zero. A proxy's error proves nothing: it may have forwarded the request. */
    private static int mollieErrorStatus(Replied response) {
        Json body = Json.parse(response.body());
        // Any server's error may have status, title and detail (RFC 9457). Only Mollie's also has the HAL content type
        // or a link to Mollie's documentation.
        boolean isMollies = response.headers().getOrDefault("content-type", "").startsWith("application/hal+json")
                || body.string("_links", "documentation", "href").startsWith("https://docs.mollie.com/");
        return isMollies
                        && body.scalar("status").equals(Integer.toString(response.status()))
                        && body.has("title")
                        && body.has("detail")
                ? response.status()
                : 0;
    }

    private static ProviderResult errorResult(ProviderOutcome outcome, Replied response, @Nullable PaymentHint hint) {
        Json body = Json.parse(response.body());
        String evidence = body.extract("status", "title", "field");
        return new ProviderResult(
                        outcome, new Response("http_" + response.status(), null, evidence, null, null, hint, null))
                .withReason(body.string("detail"));
    }
}
