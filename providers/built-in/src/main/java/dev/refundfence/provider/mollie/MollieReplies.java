package dev.refundfence.provider.mollie;

import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.Listing;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps Mollie's replies to outcomes. Its errors are prose without a code, so no refusal is final: "too high" and "the balance at PayPal is
 * low" have the same status, and an operator reads whatever does not speak of the balance.
 */
final class MollieReplies {

    /** Mollie refuses a second refund of one amount and payment for this long, even under another key. */
    private static final Duration DUPLICATE_WINDOW = Duration.ofHours(1);

    private static final Pattern DUPLICATE = Pattern.compile("(?i)duplicate refund");
    private static final Pattern REFUNDED_OR_CHARGED_BACK =
            Pattern.compile("(?i)already (been )?(fully )?refunded|charged back|chargeback");

    private static final Pattern LOW_BALANCE = Pattern.compile(
            "(?i)(insufficient|not enough|not have enough) (\\w+ )?(balance|funds)|balance (\\w+ ){0,5}is (too low|insufficient)");

    private MollieReplies() {}

    static ProviderResult toSend(CallOrder send, HttpResult http) {
        return ProviderResult.of(http, reply -> {
            Json body = Json.of(reply.body());
            String detail = body.string("detail");
            return switch (mollieErrorStatus(reply)) {
                case 409 ->
                    DUPLICATE.matcher(detail).find()
                            ? error(
                                    new NotSent(
                                            StopReason.ASKED_TO_WAIT,
                                            "Mollie takes an equal refund of one payment only after an hour",
                                            DUPLICATE_WINDOW),
                                    reply,
                                    null)
                            : toLookUp(send, reply);
                case 404, 422 ->
                    error(
                            new Declined(
                                    reply.status() == 404 ? "payment_not_found" : "refused_without_code",
                                    reviewReason(reply.status(), detail),
                                    "true".equals(reply.headers().get("idempotent-replayed"))),
                            reply,
                            REFUNDED_OR_CHARGED_BACK.matcher(detail).find()
                                    ? new PaymentHint(List.of(send.providerPaymentId()), null)
                                    : null);
                default -> toLookUp(send, reply);
            };
        });
    }

    private static ReviewReason reviewReason(int status, String detail) {
        if (status == 404) {
            return ReviewReason.REFUSED_FOR_NOW;
        }
        return LOW_BALANCE.matcher(detail).find() && !REFUNDED_OR_CHARGED_BACK.matcher(detail).find()
                ? ReviewReason.INSUFFICIENT_BALANCE
                : ReviewReason.REFUSAL_UNCLEAR;
    }

    static ProviderResult toLookUp(CallOrder send, HttpResult http) {
        return ProviderResult.of(http, reply -> {
            MollieRefund refund =
                    reply.status() == 200 || reply.status() == 201 ? MollieRefund.of(Json.of(reply.body())) : null;
            return refund == null ? withoutRefund(reply) : refund.shown().result(send, refund.evidence());
        });
    }

    /**
     * A 404 is "not found" and not a failure. A cancelled refund used to give a 404, but so does an API key of another
     * profile.
     */
    static ProviderResult toLookUpById(CallOrder send, HttpResult http) {
        return http instanceof Replied reply && mollieErrorStatus(reply) == 404
                ? error(new NotFound("by its id"), reply, null)
                : toLookUp(send, http);
    }

    /** Interprets a page of the account's refunds that was requested to begin with this id. */
    static ProviderResult toFind(String id, HttpResult http) {
        return ProviderResult.of(http, reply -> {
            List<MollieRefund> page = reply.status() == 200 ? MollieRefund.onPage(Json.of(reply.body())) : null;
            return page == null || page.isEmpty()
                    ? withoutRefund(reply)
                    : ProviderResult.found(id, page.getFirst().report());
        });
    }

    static ProviderResult toFindInPayment(String id, HttpResult http) {
        return ProviderResult.of(http, reply -> {
            MollieRefund refund = reply.status() == 200 ? MollieRefund.of(Json.of(reply.body())) : null;
            if (refund != null) {
                return ProviderResult.found(id, refund.report());
            }
            return mollieErrorStatus(reply) == 404 ? error(new NotFound("in its payment"), reply, null) : withoutRefund(reply);
        });
    }

    static Listing.Page page(CallOrder send, String text) {
        Json body = Json.of(text);
        List<MollieRefund> refunds = MollieRefund.onPage(body);
        var reply = new Reply("listed", null, body.keeping("count"));
        return refunds == null
                ? Listing.Page.unreadable(reply)
                : new Listing.Page(
                        reply,
                        refunds.stream()
                                .map(refund -> refund.shown().listed(send, refund.evidence(), refund.madeAt()))
                                .toList(),
                        MollieRefund.isLast(body),
                        MollieRefund.next(body));
    }

    /** Why a payment cannot be read, if the error is Mollie's own and known; else null. */
    static @Nullable NotSent toRead(Replied reply) {
        return mollieErrorStatus(reply) == 404
                ? new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "Mollie does not know the payment; its id is wrong, or the API key is of another profile",
                        null)
                : rejection(reply);
    }

    private static ProviderResult withoutRefund(Replied reply) {
        NotSent rejection = rejection(reply);
        String why = reply.status() < 300 ? "unreadable_answer" : "http_" + reply.status();
        return error(rejection == null ? new Unknown(why) : rejection, reply, null);
    }

    private static @Nullable NotSent rejection(Replied reply) {
        return switch (mollieErrorStatus(reply)) {
            case 401 -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            case 429 -> new NotSent("rate_limited", reply.retryAfter());
            case 503 -> new NotSent("unavailable", reply.retryAfter());
            default -> null;
        };
    }

    /** The status of an error that Mollie itself has written; else zero. A proxy may forward a request and then reject the reply. */
    private static int mollieErrorStatus(Replied reply) {
        Json body = Json.of(reply.body());
        // Any server's error may have status, title and detail (RFC 9457). Only Mollie's also has the HAL content type
        // or a link to Mollie's documentation.
        boolean isMollies = reply.headers().getOrDefault("content-type", "").startsWith("application/hal+json")
                || body.string("_links", "documentation", "href").startsWith("https://docs.mollie.com/");
        return isMollies
                        && body.scalar("status").equals(Integer.toString(reply.status()))
                        && body.has("title")
                        && body.has("detail")
                ? reply.status()
                : 0;
    }

    private static ProviderResult error(ProviderOutcome outcome, Replied reply, @Nullable PaymentHint hint) {
        Json body = Json.of(reply.body());
        String evidence = body.keeping("status", "title", "field");
        return new ProviderResult(outcome, new Reply("http_" + reply.status(), null, evidence, null, null, hint, null))
                .withReason(body.string("detail"));
    }
}
