package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderContract.LookupWay;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The adapter for one account at a provider, as {@link ProviderType#open} makes it. It must implement {@link #render(SendRequest)} and
 * {@link #send(SendRequest)}; the other calls are needed only if the provider's {@link #contract} promises them.
 *
 * <p>A send is one HTTP request; a lookup by list may need several. Implementations are thread-safe, never retry or follow redirects (see
 * {@link SingleAttemptHttpClient}), and never throw for a network failure or a bad response: they return an outcome.
 */
public interface ProviderGateway {

    /** What this provider guarantees. */
    ProviderContract contract();

    /** The merchant account, mode and region that this process is configured for. */
    String account();

    /**
     * Checks a payment id when a calling service registers the payment with us, so that no payment is stored that cannot be refunded.
     * Throws an {@link IllegalArgumentException} that describes the expected format.
     */
    default void requirePaymentId(String providerPaymentId) {}

    /** Describes the files that the provider's dashboard exports, which a merchant may upload as a batch. */
    default ExportFormat exportFormat() {
        return ExportFormat.NONE;
    }

    /**
     * Whether a payment can be on a seller's account, for which the merchant acts with its own credentials, as with Stripe Connect. If so,
     * every call must act for the seller that its arguments name. If not, a payment with a seller is rejected.
     */
    default boolean supportsSellers() {
        return false;
    }

    /** Checks the form of a seller's id. Throws an {@link IllegalArgumentException} that names the field and the fix. */
    default void requireSeller(String seller) {}

    /**
     * Whether this is a second form of a payment's id, such as Stripe's {@code ch_…} for a {@code pi_…}. Only {@link #findPayment} can tell
     * which payment it stands for, and may return the same id, as for a Stripe charge without a payment intent.
     */
    default boolean isOtherFormOfId(String id) {
        return false;
    }

    /**
     * Fetches a payment from the provider by any form of its id alone. Called only if the contract sets {@code readsPayment}: when a
     * caller registers a payment without an amount or with {@linkplain #isOtherFormOfId another form of the id}, before a refund is
     * rejected as too large, and for each line of a batch. So it should take one request for a payment without refunds.
     *
     * @param id untrusted text
     * @return null, without a request, if the provider finds no payment by its id alone
     * @throws IllegalArgumentException if the id is malformed, or stands for several payments; the message names the field and the fix
     * @throws PaymentReadException if the provider does not show the payment; with {@link StopReason#PAYMENT_NOT_FOUND} if it has none
     */
    default @Nullable FoundPayment findPayment(String id) throws PaymentReadException {
        return null;
    }

    /** The overload that the application calls. {@code seller} is null for the merchant's own payment. */
    default @Nullable FoundPayment findPayment(String id, @Nullable String seller) throws PaymentReadException {
        return findPayment(id);
    }

    /**
     * A payment as its provider has it now.
     *
     * @param providerPaymentId its id in the one form under which it is stored, whichever form was asked for
     * @param captured what {@link #readPayment} shows: all captures so far, or the expected amount while the money is on its way.
     *     Zero for an unpaid or failed payment
     * @param refundedMinor what has gone back to the customer, in minor units. Null if that is not sure, as after a dispute or while a
     *     refund is pending, or if the provider will not refund all the rest; a batch's check then calls {@link #readPayment}
     * @param requests how many HTTP requests this answer took, which count against the rate limit
     */
    record FoundPayment(
            String providerPaymentId,
            Money captured,
            @Nullable Long refundedMinor,
            int requests) {

        /** For an answer that took one request. */
        public FoundPayment(String providerPaymentId, Money captured, @Nullable Long refundedMinor) {
            this(providerPaymentId, captured, refundedMinor, 1);
        }

        /** For a response that does not show what is refunded. */
        public FoundPayment(String providerPaymentId, Money captured) {
            this(providerPaymentId, captured, null);
        }

        /**
         * For a provider whose refunded total includes pending refunds. The total is sure only if the refunds that were listed after it
         * have all ended, and the succeeded ones add up to it. For example, a pending 45.00 may fail between the two requests.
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
     * Writes the refund's request, without secrets. The application stores the text before the first send. The same
     * refund and settings must give the same text.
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
     * Looks the refund up, using only {@code way}. If this payment cannot be searched that way, the outcome is {@code NotSent} with
     * {@link StopReason#NO_LOOKUP}.
     *
     * @param way one of the contract's; {@code PROVIDER_ID} only if {@code send.providerRefundId()} is set
     */
    default ProviderResult lookUp(SendRequest send, LookupWay way) {
        return new ProviderResult(ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED, null);
    }

    /**
     * Looks up any refund of the account, ours or not, by the provider's id. A found refund is the one element of the result's
     * {@code reports}. The outcome is {@code NotFound} only if the provider itself says so.
     *
     * <p>What the provider lists as a refund may have moved no money: Stripe lists the uncaptured rest of a partly captured payment as one.
     * The outcome is {@code Failed} if it certainly moved none, and {@code Declined}, with it in {@code reports}, if that is only likely.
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
     * Reads a payment with its refunds and disputes. Called before each send if the contract sets {@code readsPayment}. If the provider can
     * only list a payment's refunds, it is called after a sign that money has left the payment ({@link PaymentHint}), before a bank
     * transfer, and before a send that has waited so long that the customer may have been paid by hand. The default only lists the refunds,
     * and reports the largest possible captured amount, so that any registered amount passes.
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
                        new ProviderOutcome.NotSent("its refunds could not be listed: " + unknown.why()));
            case ProviderOutcome.NotSent notSent -> new PaymentRead.NoResponse(notSent);
            default -> new PaymentRead.NoResponse(new ProviderOutcome.NotSent("its refunds could not be listed"));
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
     * Asks the provider whether the account is set up as our documentation requires, for {@code ./refunds provider check}. Returns a
     * sentence with the fix for each problem, without secrets; empty if all is well, or if the provider cannot be asked.
     */
    default List<String> unmetPrerequisites() {
        return List.of();
    }

    /**
     * The result of reading a payment. If one of its requests got no answer, the lists hold what the earlier requests showed.
     *
     * @param refunds the listed refunds, ours included
     * @param disputes the open, lost and won disputes, but no inquiries, which take no money
     * @param refundedMinor the provider's own total of the pending and paid refunds, in minor units, without chargebacks or the released
     *     rest of a partial capture. A lower total than {@code refunds} shows a return that the list lacks. Null if not shown
     * @param refundLimit the most that can go back through the provider in total, including what already has. For example, it is 55.00
     *     if 25.00 of 80.00 were paid with a voucher that the provider cannot refund. Null if the provider states no limit
     */
    record PaymentResult(
            PaymentRead read,
            List<ProviderEvent> refunds,
            List<Dispute> disputes,
            @Nullable Long refundedMinor,
            @Nullable Money refundLimit) {

        public PaymentResult {
            refunds = List.copyOf(refunds);
            disputes = List.copyOf(disputes);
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
     * @param reports the refunds that a lookup has shown besides ours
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
         * The result of one HTTP request. {@code interpreter} interprets a response. A request that never left is
         * {@code NotSent}, and one without a response is {@code Unknown}.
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
