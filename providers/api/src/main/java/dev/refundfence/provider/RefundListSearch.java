package dev.refundfence.provider;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds our refund in a provider's list of a payment's refunds. A payment may have several refunds of the same amount, so only the
 * provider's id or our idempotency key identifies ours.
 */
public final class RefundListSearch {

    /** The list did not end within the requests that one lookup may make. Our refund may be on a later page. */
    public static final ProviderOutcome TOO_LONG = new Unknown("list_too_long");

    // The assumed limit of the difference between the provider's clock and the database's. A refund that the provider
    // created more than this before we accepted our refund request cannot be ours.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

    private RefundListSearch() {}

    /**
     * One refund in the list.
     *
     * @param id the provider's id
     * @param reference the merchant reference, which for our own refunds is the idempotency key; null if there is none
     * @param createdAt when the refund was created, by the provider's clock. Null if unknown, or if the provider may list our refunds
     *     without their idempotency key
     * @param outcome the lookup's outcome if this is our refund
     * @param evidence what to store if this is our refund; null to store the page's response
     * @param report what to store if this is another refund; null to ignore it
     */
    public record ListedRefund(
            String id,
            @Nullable String reference,
            Money amount,
            @Nullable Instant createdAt,
            ProviderOutcome outcome,
            @Nullable Response evidence,
            @Nullable ProviderEvent report) {}

    /**
     * One page of the list.
     *
     * @param response the evidence to store if our refund is not on this page
     * @param refunds null if the page or any item is unreadable, because that item may be ours
     * @param last whether this is certainly the last page
     * @param cursor where the next page begins; empty if unknown
     * @param invalidField the name of the field that makes the page unreadable; empty if it is readable
     */
    public record Page(
            Response response,
            @Nullable List<ListedRefund> refunds,
            boolean last,
            Optional<String> cursor,
            String invalidField) {

        /** A readable page. */
        public Page(Response response, List<ListedRefund> refunds, boolean last, Optional<String> cursor) {
            this(response, refunds, last, cursor, "");
        }

        /** A page that could not be parsed. */
        public static Page unreadable(Response response, String invalidField) {
            return new Page(response, null, false, Optional.empty(), invalidField);
        }
    }

    /**
     * Fetches pages until one contains our refund, the list ends, or {@code maxRequests} is reached. Refunds on those pages that do not
     * have our idempotency key are returned in the result's {@code reports}.
     *
     * @param fetch requests the page after a cursor, or the first page
     * @param parse parses the body of a response with status 200
     * @param onError interprets any other HTTP result
     */
    public static ProviderResult search(
            SendRequest send,
            int maxRequests,
            Function<Optional<String>, HttpResult> fetch,
            Function<String, Page> parse,
            Function<HttpResult, ProviderResult> onError) {
        List<ListedRefund> seen = new ArrayList<>();
        ProviderResult result = readPagesUntilOursFound(send, maxRequests, fetch, parse, onError, seen);
        List<ProviderEvent> others = seen.stream()
                .filter(refund -> !send.providerKey().value().equals(refund.reference()))
                .map(ListedRefund::report)
                .filter(Objects::nonNull)
                .toList();
        return new ProviderResult(result.outcome(), result.response(), others);
    }

    private static ProviderResult readPagesUntilOursFound(
            SendRequest send,
            int maxRequests,
            Function<Optional<String>, HttpResult> fetch,
            Function<String, Page> parse,
            Function<HttpResult, ProviderResult> onError,
            List<ListedRefund> seen) {
        Optional<String> cursor = Optional.empty();
        Response response = null;
        for (int request = 0; request < maxRequests; request++) {
            HttpResult http = fetch.apply(cursor);
            if (!(http instanceof Replied ok) || ok.status() != 200) {
                return onError.apply(http);
            }
            Page page = parse.apply(ok.body());
            response = page.response();
            List<ListedRefund> refunds = page.refunds();
            if (refunds == null) {
                return new ProviderResult(Unknown.unreadable(page.invalidField()), response);
            }
            seen.addAll(refunds);
            Optional<ProviderOutcome> ours = outcomeIfListed(send, seen);
            if (ours.isPresent()) {
                return new ProviderResult(
                        ours.get(), evidenceOfOurRefund(send, refunds).orElse(response));
            }
            if (page.last()) {
                return new ProviderResult(outcomeOfCompleteList(send, seen), response);
            }
            cursor = page.cursor();
            if (cursor.isEmpty()) {
                return new ProviderResult(Unknown.unreadable("the cursor of the next page"), response);
            }
        }
        return new ProviderResult(TOO_LONG, response);
    }

    /**
     * Lists a payment's refunds until one has this id, or to the end if {@code id} is null. The refunds are the
     * result's {@code reports}. The outcome is {@code NotFound} if the end of the list was reached.
     */
    public static ProviderResult listUntil(ProviderGateway gateway, PaymentQuery payment, @Nullable String id) {
        // Look up a made-up refund with a random key. No listed refund has that key, so all of them come back in the
        // result's reports.
        var none = new RefundKey(
                new Caller("none"), new OperationKey(UUID.randomUUID().toString()));
        ProviderResult listed = gateway.lookUp(
                new SendRequest(
                        none,
                        payment.provider(),
                        ProviderKey.deriveUuid(none),
                        payment.providerPaymentId(),
                        payment.amount(),
                        id,
                        null,
                        null,
                        SendRequest.CallerFields.NONE,
                        payment.seller()),
                LookupWay.LIST_BY_PAYMENT);
        return listed.outcome() instanceof Ambiguous
                ? new ProviderResult(new NotFound("in the payment's list of refunds"), null, listed.reports())
                : listed;
    }

    /** The outcome if this part of the list contains our refund; else empty. */
    static Optional<ProviderOutcome> outcomeIfListed(SendRequest send, List<ListedRefund> refunds) {
        List<ListedRefund> ours =
                refunds.stream().filter(refund -> isOurs(send, refund)).toList();
        return switch (ours.size()) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(ours.getFirst().outcome());
            default -> Optional.of(ambiguous(ours));
        };
    }

    /** Returns our refund's outcome if it is listed; else ambiguous if a refund without a reference could be ours; else not found. */
    static ProviderOutcome outcomeOfCompleteList(SendRequest send, List<ListedRefund> refunds) {
        return outcomeIfListed(send, refunds).orElseGet(() -> {
            List<ListedRefund> candidates =
                    refunds.stream().filter(unreferencedAndCouldBeOurs(send)).toList();
            return candidates.isEmpty() ? new NotFound("in the payment's list of refunds") : ambiguous(candidates);
        });
    }

    private static Optional<Response> evidenceOfOurRefund(SendRequest send, List<ListedRefund> refunds) {
        return refunds.stream()
                .filter(refund -> isOurs(send, refund))
                .map(ListedRefund::evidence)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static boolean isOurs(SendRequest send, ListedRefund refund) {
        return refund.id().equals(send.providerRefundId())
                || send.providerKey().value().equals(refund.reference());
    }

    // A refund of our amount without a reference may be ours. A failed one moved no money, so it does not matter.
    private static Predicate<ListedRefund> unreferencedAndCouldBeOurs(SendRequest send) {
        return refund -> refund.reference() == null
                && refund.amount().equals(send.amount())
                && !(refund.outcome() instanceof Failed)
                && !predatesOurRequest(refund.createdAt(), send.acceptedAt());
    }

    private static boolean predatesOurRequest(@Nullable Instant createdAt, @Nullable Instant acceptedAt) {
        return createdAt != null && acceptedAt != null && createdAt.isBefore(acceptedAt.minus(MAX_CLOCK_SKEW));
    }

    private static Ambiguous ambiguous(List<ListedRefund> refunds) {
        return new Ambiguous(refunds.stream().map(ListedRefund::id).toList());
    }
}
