package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A refund that an adapter parsed from a response, a list or a webhook. Adapters do not need to check it against our request:
 * {@link #comparedWith} does that.
 *
 * @param id the provider's refund ID, at most 255 characters; null if the provider assigns no refund IDs
 * @param providerKey our idempotency key as the provider shows it; null if it shows none
 * @param providerPaymentId the id of its payment, in the form in which a payment is registered
 * @param amount in ISO 4217 minor units; null if the provider's amount is invalid or in an unknown currency
 * @param reason the provider's code for why the refund is pending or has failed, or the provider's status if we do not know that status
 * @param reviewReason for a failed refund, why an operator must review it (see {@link Failed}). For a pending refund,
 *     {@code insufficient_balance} if it is waiting for the merchant's funds. Otherwise null
 * @param bankReference the refund's reference at the customer's bank, such as an ARN; null if none. A value that is not 1 to 255 printable
 *     ASCII characters becomes null
 */
public record ParsedRefund(
        @Nullable String id,
        @Nullable String providerKey,
        String providerPaymentId,
        @Nullable Money amount,
        ReportedRefund.Status status,
        String reason,
        @Nullable ReviewReason reviewReason,
        @Nullable String bankReference) {

    public ParsedRefund {
        bankReference = bankReference != null && bankReference.matches("[ -~]{1,255}") ? bankReference : null;
    }

    /** A refund without a bank reference. */
    public ParsedRefund(
            @Nullable String id,
            @Nullable String providerKey,
            String providerPaymentId,
            @Nullable Money amount,
            ReportedRefund.Status status,
            String reason,
            @Nullable ReviewReason reviewReason) {
        this(id, providerKey, providerPaymentId, amount, status, reason, reviewReason, null);
    }

    /** A refund without a review reason. */
    public ParsedRefund(
            @Nullable String id,
            @Nullable String providerKey,
            String providerPaymentId,
            @Nullable Money amount,
            ReportedRefund.Status status,
            String reason) {
        this(id, providerKey, providerPaymentId, amount, status, reason, null);
    }

    /** The prefix of every {@link #localId}. */
    public static final String LOCAL_ID_PREFIX = "local:";

    /** Returns the ID to record if the provider assigns no refund IDs: {@code local:} followed by our idempotency key. */
    public static String localId(ProviderKey key) {
        return LOCAL_ID_PREFIX + key.value();
    }

    /** Returns a mismatch if payment, amount or key differ from what we sent; otherwise the outcome for this refund's status. */
    public ProviderOutcome comparedWith(SendRequest send) {
        StringJoiner differences = new StringJoiner(", ");
        if (!providerPaymentId.equals(send.providerPaymentId())) {
            differences.add("payment " + Truncate.code(providerPaymentId));
        }
        if (!send.amount().equals(amount)) {
            differences.add("amount " + (amount == null ? "invalid" : amount));
        }
        if (providerKey != null && !providerKey.equals(send.providerKey().value())) {
            differences.add("key " + Truncate.code(providerKey));
        }
        String name = id == null ? localId(send.providerKey()) : id;
        String code = Truncate.code(reason);
        if (differences.length() > 0) {
            return new Mismatch(differences + " (" + Truncate.code(name) + ", " + status.word() + ")");
        }
        return switch (status) {
            case SUCCEEDED -> new Succeeded(name);
            case PENDING -> new Pending(id, code, reviewReason == ReviewReason.INSUFFICIENT_BALANCE);
            case FAILED -> new Failed(name, code, reviewReason);
            case UNKNOWN -> new Unknown("unknown_status_" + code);
        };
    }

    /**
     * This refund as the result of a send or a lookup. {@code payload} is stored as evidence, so it must contain no
     * secrets and no personal data.
     */
    public ProviderGateway.ProviderResult toResult(SendRequest send, String payload) {
        return new ProviderGateway.ProviderResult(comparedWith(send), response(payload));
    }

    /** This refund as the event of the webhook with that id. {@code payload} is stored as evidence. */
    public ProviderEvent toEvent(String eventId, String payload) {
        return toEvent(eventId, payload, null);
    }

    /**
     * Like {@link #toEvent(String, String)}. {@code createdNoLaterThan} is the refund's latest possible creation time, or null if unknown.
     */
    public ProviderEvent toEvent(String eventId, String payload, @Nullable Instant createdNoLaterThan) {
        return new ProviderEvent(
                eventId,
                new ProviderEvent.RefundRef(providerKey, id),
                this::comparedWith,
                response(payload),
                id == null
                        ? null
                        : new ReportedRefund(id, List.of(providerPaymentId), amount, status, createdNoLaterThan));
    }

    /** Converts this to an entry in the provider's list of a payment's refunds. Its {@code id} and {@code amount} must not be null. */
    public RefundListSearch.ListedRefund toListedRefund(SendRequest send, String payload, @Nullable Instant createdAt) {
        String name = Objects.requireNonNull(id);
        return new RefundListSearch.ListedRefund(
                name,
                providerKey,
                Objects.requireNonNull(amount),
                createdAt,
                comparedWith(send),
                response(payload),
                toEvent(name, payload, createdAt));
    }

    private Response response(String payload) {
        return new Response(status.word(), amount, Truncate.excerpt(payload), id, bankReference);
    }
}
