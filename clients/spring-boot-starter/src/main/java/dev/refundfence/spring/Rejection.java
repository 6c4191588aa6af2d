package dev.refundfence.spring;

import dev.refundfence.client.NewRefund;

/**
 * Why Refund Fence has not yet accepted a refund request from the outbox. See {@link RefundListener#onRejection}. Immutable.
 *
 * @param request the request that was passed to {@link Refunds#request}
 * @param code a stable error code, such as {@code payment_unknown} or {@code currency_mismatch} (docs/reference/errors.md)
 * @param message what is wrong and how to fix it, in English
 */
public record Rejection(NewRefund request, String code, String message) {

    /** The idempotency key under which the refund was requested. */
    public String key() {
        return request.key();
    }
}
