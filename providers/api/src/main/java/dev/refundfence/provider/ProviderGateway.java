package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderContract.LookupWay;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The adapter for one account at a provider, created by {@link ProviderType#open}. Every adapter must implement
 * {@link #render(SendRequest)} and {@link #send(SendRequest)}. The other methods are needed only if the provider's {@link #contract}
 * promises them.
 *
 * <p>A send is exactly one HTTP request; a lookup by list may need several. Implementations must be thread-safe, and must never retry or
 * follow redirects (see {@link SingleAttemptHttpClient}). They report a network failure or a bad response as an outcome, not as an
 * exception.
 */
public interface ProviderGateway {

    /** What this provider guarantees. */
    ProviderContract contract();

    /** The merchant account, mode and region that this process is configured for. */
    String account();

    /**
     * Validates the format of a payment ID when a caller registers the payment. Throws an {@link IllegalArgumentException} that describes
     * the expected format if the payment could never be refunded.
     */
    default void requirePaymentId(String providerPaymentId) {}

    /** Describes the files that the provider's dashboard exports, which a merchant may upload as a batch. */
    default ExportFormat exportFormat() {
        return ExportFormat.NONE;
    }

    /**
     * Whether payments can belong to sellers' accounts that the merchant accesses with its own credentials, as with Stripe Connect. If
     * true, every call must act on behalf of the seller in its arguments. If false, payments with a seller are rejected.
     */
    default boolean supportsSellers() {
        return false;
    }

    /** Validates the format of a seller ID. Throws an {@link IllegalArgumentException} that names the field and the fix. */
    default void requireSeller(String seller) {}

    /**
     * Whether a caller may report a lost dispute under this ID. If {@link #readPayment} lists disputes, override this method to accept only
     * the format of the provider's own dispute IDs, because a dispute with another ID would be counted twice.
     */
    default boolean acceptsDisputeId(String disputeId) {
        return true;
    }

    /**
     * Whether the ID is an alternative ID for a payment, such as a Stripe charge ({@code ch_…}) instead of its payment intent
     * ({@code pi_…}). {@link #findPayment} resolves such an ID. It may return the same ID, for example for a Stripe charge that has no
     * payment intent.
     */
    default boolean isOtherFormOfId(String id) {
        return false;
    }

    /**
     * Fetches a payment from the provider, given only one of its IDs.
     *
     * <p>This method is called only if the contract sets {@code readsPayment}. It is called when a caller registers a payment without an
     * amount or with an {@linkplain #isOtherFormOfId alternative ID}, before a refund is rejected as too large, and for each line of a
     * batch. It should therefore need only one request for a payment without refunds.
     *
     * @param id untrusted text
     * @return the payment; or null, without making a request, if the provider cannot fetch payments by ID alone
     * @throws IllegalArgumentException if the ID is malformed or refers to several payments; the message names the field and the fix
     * @throws PaymentReadException if the payment cannot be fetched; the reason is {@link StopReason#PAYMENT_NOT_FOUND} if it does not
     *     exist
     */
    default @Nullable FoundPayment findPayment(String id) throws PaymentReadException {
        return null;
    }

    /** The overload that the application calls. {@code seller} is null for the merchant's own payment. */
    default @Nullable FoundPayment findPayment(String id, @Nullable String seller) throws PaymentReadException {
        return findPayment(id);
    }

    /** Whether the adapter implements {@link #listPaymentsNextTo}. */
    default boolean listsPayments() {
        return false;
    }

    /**
     * Lists, in one request, the payments that the account took just before or just after this one. The check of a batch calls this
     * method, because the lines of an export are usually neighbors.
     *
     * @param id untrusted text
     * @param seller null for the merchant's own payments
     * @return what {@link #findPayment} would return for each listed payment, by the same form of ID as {@code id}. Leave out a payment
     *     that would need a further request, or that {@code findPayment} would reject
     * @throws IllegalArgumentException if the ID is malformed
     * @throws PaymentReadException if the list cannot be fetched
     */
    default Map<String, FoundPayment> listPaymentsNextTo(String id, @Nullable String seller, Neighbors which)
            throws PaymentReadException {
        return Map.of();
    }

    /** The side of a payment on which {@link #listPaymentsNextTo} lists. */
    enum Neighbors {
        OLDER,
        NEWER
    }

    /**
     * The current state of a payment at its provider.
     *
     * @param providerPaymentId the canonical ID under which the payment is stored, whichever ID was passed in
     * @param captured the same amount that {@link #readPayment} reports: the total captured so far, or the expected amount while the
     *     capture is pending. Zero for an unpaid or failed payment
     * @param refundedMinor the refunded total, in minor units. Null if the total is uncertain, as after a dispute or while a refund is
     *     pending. Also null if the provider will not refund the whole remainder. For null, a batch check calls {@link #readPayment}
     * @param requests how many HTTP requests the adapter made; they count against the rate limit
     */
    record FoundPayment(
            String providerPaymentId,
            Money captured,
            @Nullable Long refundedMinor,
            int requests) {

        /** For a payment that was fetched with one request. */
        public FoundPayment(String providerPaymentId, Money captured, @Nullable Long refundedMinor) {
            this(providerPaymentId, captured, refundedMinor, 1);
        }

        /** For a response that does not show what is refunded. */
        public FoundPayment(String providerPaymentId, Money captured) {
            this(providerPaymentId, captured, null);
        }

        /**
         * For a provider whose refunded total includes pending refunds. List the refunds after fetching the total. The total is used only
         * if all listed refunds have finished and the successful ones add up to it. For example, a pending refund of 45.00 could fail
         * between the two requests.
         */
        public static FoundPayment of(
                String providerPaymentId, Money captured, long totalMinor, List<ProviderEvent> allRefunds) {
            long succeededMinor = 0;
            for (ProviderEvent event : allRefunds) {
                ReportedRefund refund = event.refund();
                if (refund == null || !refund.status().hasEnded()) {
                    return new FoundPayment(providerPaymentId, captured);
                }
                if (refund.status() == ReportedRefund.Status.SUCCEEDED && refund.amount() != null) {
                    succeededMinor += refund.amount().minor();
                }
            }
            return succeededMinor == totalMinor
                    ? new FoundPayment(providerPaymentId, captured, totalMinor)
                    : new FoundPayment(providerPaymentId, captured);
        }

        public FoundPayment withRequests(int count) {
            return new FoundPayment(providerPaymentId, captured, refundedMinor, count);
        }
    }

    /**
     * The merchant's balance in that currency, which may be negative. It is only displayed, in the preview of an uploaded file of refunds.
     * Null if the provider does not show it for any reason, such as a missing permission.
     */
    default @Nullable Money balance(String currency) {
        return null;
    }

    /**
     * Builds the refund request as text, without secrets. Refund Fence stores the text before the first send. The same refund and settings
     * must always produce the same text.
     */
    String render(SendRequest send);

    /** The overload that the application calls. Override it if the request depends on what {@link #readPayment} has just returned. */
    default String render(SendRequest send, PaymentRead read) {
        return render(send);
    }

    /**
     * Whether {@code stored} is a request for this refund. Checked before each send, because somebody with access to the database could
     * have changed the text. Override this if {@link #render} may change between releases, or depends on settings or on what
     * {@link #readPayment} returned.
     */
    default boolean isRequestFor(SendRequest send, String stored) {
        return render(send).equals(stored);
    }

    /** Sends the stored {@link SendRequest#sentRequest}, which must not be null, with the refund's idempotency key. */
    ProviderResult send(SendRequest send);

    /**
     * Looks up the refund, using only the method {@code way}. If that method does not work for this payment, the outcome is {@code NotSent}
     * with {@link StopReason#NO_LOOKUP}.
     *
     * @param way a lookup method from the contract; {@code PROVIDER_ID} is used only if {@code send.providerRefundId()} is set
     */
    default ProviderResult lookUp(SendRequest send, LookupWay way) {
        return new ProviderResult(ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED, null);
    }

    /**
     * Looks up any refund in the account by the provider's refund ID, whether or not we sent it. If the refund is found, it is the only
     * element of the result's {@code reports}. Return {@code NotFound} only if the provider itself says that the refund does not exist.
     *
     * <p>Some entries that a provider lists as refunds move no money. For example, Stripe lists the uncaptured remainder of a partly
     * captured payment as a refund. Return {@code Failed} if the entry certainly moved no money. If that is only likely, return
     * {@code Declined} with the entry in {@code reports}.
     *
     * @param providerRefundId untrusted text
     */
    default ProviderResult find(String providerRefundId) {
        return new ProviderResult(ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED, null);
    }

    /**
     * Like {@link #find(String)}, for a provider that finds a refund more reliably under its payment, or only in the account of that
     * payment's seller. The refund may turn out to belong to another payment.
     */
    default ProviderResult find(String providerRefundId, PaymentQuery presumedPayment) {
        return find(providerRefundId);
    }

    /**
     * Fetches a payment with its refunds and disputes.
     *
     * <p>If the contract sets {@code readsPayment}, this method is called before each send. If the provider can only list a payment's
     * refunds, it is called after a {@link PaymentHint}, before a manual payout, and before a send that was delayed so long that the
     * customer may have been refunded manually.
     *
     * <p>The default implementation only lists the refunds. It reports the largest possible captured amount, so any registered amount is
     * accepted.
     *
     * @throws IllegalArgumentException for a malformed payment id
     */
    default PaymentResult readPayment(PaymentQuery query) {
        ProviderResult listed = RefundListSearch.listUntil(this, query, null);
        var any = new Money(Money.MAX_MINOR, query.amount().currency());
        PaymentRead read = switch (listed.outcome()) {
            case ProviderOutcome.NotFound whole ->
                new PaymentRead.Described(any, null, false, PaymentRead.RefundCoverage.EXPLAINED);
            // Retrying cannot shorten the list, so report the refunds as unexplained. Operators can then send ours
            // anyway.
            case ProviderOutcome.Unknown unknown
            when unknown.equals(RefundListSearch.TOO_LONG) ->
                new PaymentRead.Described(any, null, false, PaymentRead.RefundCoverage.UNEXPLAINED);
            case ProviderOutcome.Unknown unknown ->
                new PaymentRead.NoResponse(
                        new ProviderOutcome.NotSent("the payment's refunds could not be listed: " + unknown.why()));
            case ProviderOutcome.NotSent notSent -> new PaymentRead.NoResponse(notSent);
            default ->
                new PaymentRead.NoResponse(new ProviderOutcome.NotSent("the payment's refunds could not be listed"));
        };
        return new PaymentResult(read, listed.reports(), List.of());
    }

    /**
     * The overload that the application calls. Override it if the provider cannot list the refunds of every payment,
     * but shows each refund by its id.
     *
     * @param knownRefundIds queries the database for the provider's ids of the payment's refunds; untrusted text
     */
    default PaymentResult readPayment(PaymentQuery query, Supplier<List<String>> knownRefundIds) {
        return readPayment(query);
    }

    /**
     * Fetches a payment with all its refunds in at most one request, to verify the earlier refunds that a caller declares. The result
     * never allows a send, so the adapter need not read twice to detect a list that lags.
     *
     * @return null if one request cannot show everything that {@link #readPayment} would; that method is then called
     * @throws IllegalArgumentException for a malformed payment id
     */
    default @Nullable PaymentResult readPaymentInOneRequest(PaymentQuery query) {
        return null;
    }

    /**
     * Checks with the provider that the account is set up as our documentation requires. Used by {@code ./refunds provider check}. Returns
     * one sentence for each problem, with the fix and without secrets. Returns an empty list if there are no problems, or if the provider
     * offers no way to check.
     */
    default List<String> unmetPrerequisites() {
        return List.of();
    }

    /**
     * The result of fetching a payment. If one of the requests got no response, the lists contain what the earlier requests returned.
     *
     * @param refunds the listed refunds, ours included
     * @param disputes the open, lost and won disputes, but no inquiries, unless they rule out the refund
     * @param refundedMinor the provider's own total of pending and paid refunds, in minor units; null if the provider does not report it.
     *     It excludes chargebacks and the uncaptured remainder of a partial capture. A total below the sum of {@code refunds} means that a
     *     refund was returned and the list does not show it
     * @param refundLimit the maximum total that the provider can refund, including earlier refunds; null if the provider states no limit.
     *     For example, the limit is 55.00 if 25.00 of an 80.00 payment was paid with a voucher that the provider cannot refund
     * @param canonicalId if the payment was not found because it is registered under another of its IDs, the ID to use instead; otherwise
     *     null. Only for IDs that {@link ProviderGateway#isOtherFormOfId} cannot tell apart
     */
    record PaymentResult(
            PaymentRead read,
            List<ProviderEvent> refunds,
            List<Dispute> disputes,
            @Nullable Long refundedMinor,
            @Nullable Money refundLimit,
            @Nullable String canonicalId) {

        public PaymentResult {
            refunds = List.copyOf(refunds);
            disputes = List.copyOf(disputes);
        }

        /** A result for a payment that is registered under its canonical ID. */
        public PaymentResult(
                PaymentRead read,
                List<ProviderEvent> refunds,
                List<Dispute> disputes,
                @Nullable Long refundedMinor,
                @Nullable Money refundLimit) {
            this(read, refunds, disputes, refundedMinor, refundLimit, null);
        }

        /** A result without a refund limit. */
        public PaymentResult(
                PaymentRead read, List<ProviderEvent> refunds, List<Dispute> disputes, @Nullable Long refundedMinor) {
            this(read, refunds, disputes, refundedMinor, null);
        }

        /** A result without a refunded total. */
        public PaymentResult(PaymentRead read, List<ProviderEvent> refunds, List<Dispute> disputes) {
            this(read, refunds, disputes, null);
        }

        /** A result without refunds or disputes. */
        public PaymentResult(PaymentRead read) {
            this(read, List.of(), List.of());
        }
    }

    /**
     * The result of a send or a lookup.
     *
     * @param response the parts of the response to store as evidence; null if there was no response
     * @param reports the other refunds that a lookup returned
     */
    record ProviderResult(ProviderOutcome outcome, @Nullable Response response, List<ProviderEvent> reports) {

        public ProviderResult {
            reports = List.copyOf(reports);
        }

        /** A result that reports no other refunds. */
        public ProviderResult(ProviderOutcome outcome, @Nullable Response response) {
            this(outcome, response, List.of());
        }

        /**
         * A copy whose response has the provider's own error text as its {@link Response#reason}. The text is dropped if the provider has rejected
         * our credentials, because it may quote them.
         */
        public ProviderResult withReason(String text) {
            boolean isAboutCredentials = outcome instanceof ProviderOutcome.NotSent notSent
                    && (notSent.reason() == StopReason.CREDENTIALS_REJECTED
                            || notSent.reason() == StopReason.SELLER_DISCONNECTED);
            return response == null || isAboutCredentials
                    ? this
                    : new ProviderResult(outcome, response.withReason(text), reports);
        }

        /**
         * Converts the result of one HTTP request. A response is passed to {@code interpreter}. A request that was never sent becomes
         * {@code NotSent}, and a request without a response becomes {@code Unknown}.
         */
        public static ProviderResult fromHttp(
                HttpResult http, Function<HttpResult.Replied, ProviderResult> interpreter) {
            return switch (http) {
                case HttpResult.NeverSent none -> new ProviderResult(new ProviderOutcome.NotSent(none.why()), null);
                case HttpResult.NoResponse missing ->
                    new ProviderResult(new ProviderOutcome.Unknown(missing.why()), null);
                case HttpResult.Replied response -> interpreter.apply(response);
            };
        }

        /**
         * The result of {@link ProviderGateway#find} for a response with status 200; {@code shown} is the refund in that response, or null if the
         * response is unreadable.
         */
        public static ProviderResult fromFoundRefund(String providerRefundId, @Nullable ProviderEvent shown) {
            ReportedRefund refund = shown == null ? null : shown.refund();
            return shown != null && refund != null && refund.providerRefundId().equals(providerRefundId)
                    ? new ProviderResult(refund.outcome(), shown.response(), List.of(shown))
                    : new ProviderResult(ProviderOutcome.Unknown.unreadable("id"), null);
        }
    }
}
