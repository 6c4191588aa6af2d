package dev.refundfence.provider.ledger;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.RefundListSearch.ListedRefund;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.ledger.LedgerBody.LedgerEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps the wallet ledger's responses to outcomes. The ledger stores each debit (a payment) or refund as an entry, under the request's
 * idempotency key. Three kinds of response prove that neither this request nor an earlier copy paid, so they are final declines:
 *
 * <p><b>{@code NOTHING_TO_REFUND}, {@code EXCEEDS_REFUNDABLE} and {@code ALREADY_SETTLED}.</b> At other providers, such a response can mean
 * that our own earlier request paid the refund. The ledger would instead replay its stored {@code OK}.
 *
 * <p><b>{@code OK} with {@code refunded_minor} 0.</b> The refund reached the ledger before its debit. The ledger paid nothing, and will
 * reject the debit if it arrives later. We report {@code nothing_to_refund}, not an amount mismatch.
 *
 * <p><b>A 422 for an invalid request.</b> If an earlier copy had paid, the ledger would have replayed that entry. Later copies are invalid
 * too, because a debit's account and currency never change. The exception is {@code idempotency_key_conflict}: a different request used our
 * key, so the outcome is {@code Unknown} until a lookup shows what that request did.
 */
final class LedgerResponses {

    private static final Set<String> REJECTION_STATUSES =
            Set.of("NOTHING_TO_REFUND", "EXCEEDS_REFUNDABLE", "ALREADY_SETTLED", "INSUFFICIENT_FUNDS");

    private static final Set<String> MAYBE_REFUNDED_ELSEWHERE_STATUSES =
            Set.of("NOTHING_TO_REFUND", "EXCEEDS_REFUNDABLE");
    private static final Set<String> INVALID_REQUEST_CODES = Set.of(
            "ref_tx_invalid",
            "currency_invalid",
            "amount_invalid",
            "account_unknown",
            "account_mismatch",
            "currency_mismatch");

    // Codes with which the ledger rejects a request before processing it. replayed_request is not among them, because
    // it means that a copy of the request was accepted.
    private static final Set<String> UNPROCESSED_REQUEST_CODES =
            Set.of("signature_missing", "signature_invalid", "signature_expired", "rate_limited");

    private final SendRequest send;
    private final NextAction action;

    private LedgerResponses(SendRequest send, NextAction action) {
        this.send = send;
        this.action = action;
    }

    static ProviderResult sendResult(SendRequest send, HttpResult http) {
        return new LedgerResponses(send, NextAction.SEND).interpret(http);
    }

    static ProviderResult lookupResult(SendRequest send, HttpResult http) {
        return new LedgerResponses(send, NextAction.RECONCILE).interpret(http);
    }

    /** What the ledger entry in a webhook or a list means for our refund. The rules are those for the response to a lookup. */
    static ProviderOutcome eventOutcome(SendRequest send, LedgerBody event) {
        return new LedgerResponses(send, NextAction.RECONCILE).entryOutcome(event);
    }

    /** The entry in {@code body} as an event with that id; null if it is no readable entry. */
    static @Nullable ProviderEvent toProviderEvent(String id, LedgerBody body) {
        LedgerEntry entry = body.entry();
        return entry == null
                ? null
                : new ProviderEvent(
                        id,
                        new ProviderEvent.RefundRef(entry.txId(), null),
                        send -> eventOutcome(send, body),
                        body.toWebhookResponse(),
                        toReportedRefund(entry, body.eventTime()));
    }

    private static @Nullable ReportedRefund toReportedRefund(LedgerEntry entry, @Nullable Instant createdNoLaterThan) {
        if (!entry.op().equals("REFUND") || !LedgerGateway.isTxId(entry.txId())) {
            return null;
        }
        ReportedRefund.Status status = refundStatus(entry);
        long minor = status == ReportedRefund.Status.SUCCEEDED ? entry.refundedMinor() : entry.amountMinor();
        String payment = entry.accountId() + "/" + entry.debitId();
        return new ReportedRefund(
                entry.txId(),
                payment.length() <= ReportedRefund.MAX_ID_LENGTH ? List.of(payment) : List.of(),
                Money.isCurrency(entry.currency()) ? new Money(minor, entry.currency()) : null,
                status,
                createdNoLaterThan);
    }

    private static ReportedRefund.Status refundStatus(LedgerEntry entry) {
        return switch (entry.status()) {
            case "OK" -> entry.refundedMinor() == 0 ? ReportedRefund.Status.FAILED : ReportedRefund.Status.SUCCEEDED;
            case "PENDING" -> ReportedRefund.Status.PENDING;
            case "FAILED", "RETURNED" -> ReportedRefund.Status.FAILED;
            default ->
                REJECTION_STATUSES.contains(entry.status())
                        ? ReportedRefund.Status.FAILED
                        : ReportedRefund.Status.UNKNOWN;
        };
    }

    /** Interprets the response to a lookup by refund id. The refund need not be one that we sent. */
    static ProviderResult findByIdResult(String id, HttpResult http) {
        if (!(http instanceof Replied response)) {
            return new ProviderResult(new Unknown("no_response"), null);
        }
        LedgerBody body = LedgerBody.parse(response.body());
        return switch (response.status()) {
            case 200 -> {
                // Debits and refunds share one range of ids, so the entry may be a debit.
                LedgerEntry entry = body.entry();
                if (entry == null) {
                    yield new ProviderResult(Unknown.unreadable(body.invalidField()), null);
                }
                yield entry.txId().equals(id) && !entry.op().equals("REFUND")
                        ? new ProviderResult(new NotFound("the ID does not belong to a refund"), null)
                        : ProviderResult.fromFoundRefund(id, toProviderEvent(id, body));
            }
            case 429 -> new ProviderResult(new NotSent("rate_limited", response.retryAfter()), null);
            default ->
                new ProviderResult(
                        response.status() == 404 && body.errorCode().equals("not_found")
                                ? new NotFound("by its id")
                                : unknownOutcome(response.status(), body),
                        null);
        };
    }

    /** Why a debit could not be read. {@code response} is null if there was none. */
    static NotSent debitReadFailure(@Nullable Replied response, LedgerBody body) {
        if (response != null && response.status() == 200) {
            return PaymentReadException.unreadable(body.entry() == null ? body.invalidField() : "currency")
                    .notSent();
        }
        return response != null && authOrRateLimitOutcome(response, body) instanceof NotSent rejected
                ? rejected
                : new NotSent("the debit could not be read");
    }

    /** Looks our refund up in the list of its debit's refunds. {@code fetch} requests the page after a cursor, or the first page. */
    static ProviderResult lookUpInList(
            SendRequest send, int maxRequests, Function<Optional<String>, HttpResult> fetch) {
        return RefundListSearch.search(
                send,
                maxRequests,
                fetch,
                body -> parsePage(send, LedgerBody.parse(body)),
                http -> lookupResult(send, http));
    }

    private static RefundListSearch.Page parsePage(SendRequest send, LedgerBody body) {
        List<LedgerBody> items = body.items();
        if (items == null) {
            return RefundListSearch.Page.unreadable(body.toResponse(200), "items");
        }
        List<ListedRefund> refunds = new ArrayList<>();
        for (LedgerBody item : items) {
            LedgerEntry entry = item.entry();
            if (entry == null || !Money.isCurrency(entry.currency())) {
                return RefundListSearch.Page.unreadable(
                        body.toResponse(200), entry == null ? item.invalidField() : "currency");
            }
            // Store the list item as the ledger's response about our refund only if it has our idempotency key. A match
            // with the refund id that we have recorded is not enough.
            Response evidence = entry.txId().equals(send.providerKey().value()) ? item.toResponse(200) : null;
            refunds.add(new ListedRefund(
                    entry.txId(),
                    entry.txId(),
                    entry.amount(),
                    null,
                    eventOutcome(send, item),
                    evidence,
                    toProviderEvent(entry.txId(), item)));
        }
        return new RefundListSearch.Page(
                body.toResponse(200), refunds, body.nextCursor().isEmpty(), body.nextCursor());
    }

    private ProviderResult interpret(HttpResult http) {
        return ProviderResult.fromHttp(http, response -> {
            LedgerBody body = LedgerBody.parse(response.body());
            // These rejections suggest that somebody else has refunded the debit, but give no amount. A PaymentHint of
            // zero makes us list the debit's refunds without assuming that any money was refunded.
            PaymentHint hint = MAYBE_REFUNDED_ELSEWHERE_STATUSES.contains(body.string("status"))
                    ? new PaymentHint(List.of(), new Money(0, send.amount().currency()))
                    : null;
            return new ProviderResult(outcome(response, body), body.toResponse(response.status(), hint))
                    .withReason(body.string("detail"));
        });
    }

    private ProviderOutcome outcome(Replied response, LedgerBody body) {
        return switch (response.status()) {
            case 200, 201, 202 -> entryOutcome(body);
            case 401, 403, 429 -> authOrRateLimitOutcome(response, body);
            case 404 -> http404Outcome(body);
            case 422 -> invalidRequestOutcome(body);
            default -> unknownOutcome(response.status(), body);
        };
    }

    /**
     * A 401, 403 or 429 proves that no refund was made only if it has one of the ledger's codes for an unprocessed request. Otherwise a
     * proxy may have sent it after forwarding the request, or ({@code replayed_request}) a copy of the request was accepted.
     */
    private static ProviderOutcome authOrRateLimitOutcome(Replied response, LedgerBody body) {
        if (!UNPROCESSED_REQUEST_CODES.contains(body.errorCode())) {
            return unknownOutcome(response.status(), body);
        }
        return response.status() == 429
                ? new NotSent("rate_limited", response.retryAfter())
                : new NotSent(StopReason.CREDENTIALS_REJECTED);
    }

    /** A lookup's 404 means "no such refund" only with the ledger's code {@code not_found}; any other 404 may come from a proxy. */
    private ProviderOutcome http404Outcome(LedgerBody body) {
        boolean isFromLedger =
                action == NextAction.RECONCILE && body.errorCode().equals("not_found");
        return isFromLedger ? new NotFound("by idempotency key") : unknownOutcome(404, body);
    }

    private ProviderOutcome invalidRequestOutcome(LedgerBody body) {
        boolean rejected = action == NextAction.SEND && INVALID_REQUEST_CODES.contains(body.errorCode());
        return rejected ? new Declined(body.errorCode()) : unknownOutcome(422, body);
    }

    private ProviderOutcome entryOutcome(LedgerBody body) {
        LedgerEntry entry = body.entry();
        if (entry == null) {
            return Unknown.unreadable(body.invalidField());
        }
        if (!entry.op().equals("REFUND")) {
            return new Mismatch("op " + Truncate.code(entry.op()));
        }
        ReportedRefund.Status status = refundStatus(entry);
        boolean isOk = entry.status().equals("OK");
        String code = isOk ? "nothing_to_refund" : entry.status().toLowerCase(Locale.ROOT);
        ProviderOutcome outcome = entry.toParsedRefund(
                        status, status == ReportedRefund.Status.UNKNOWN ? entry.status() : code)
                .comparedWith(send);
        // Declined is for a refund that the ledger rejected at once. One that it accepted and that failed later stays
        // Failed, even in the response to a resend.
        boolean isRejection = action == NextAction.SEND && (isOk || REJECTION_STATUSES.contains(entry.status()));
        return switch (outcome) {
            case Succeeded done when entry.refundedMinor() != entry.amountMinor() -> refundedAmountMismatch(entry);
            case Failed ended when entry.refundedMinor() != 0 -> refundedAmountMismatch(entry);
            case Failed ended when isRejection -> new Declined(code);
            default -> outcome;
        };
    }

    private static Mismatch refundedAmountMismatch(LedgerEntry entry) {
        return new Mismatch("refunded_minor " + entry.refundedMinor());
    }

    private static Unknown unknownOutcome(int status, LedgerBody body) {
        String code = body.errorCode();
        return new Unknown("http_" + status + (code.isEmpty() ? "" : "_" + code));
    }
}
