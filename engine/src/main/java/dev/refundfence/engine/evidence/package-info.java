/**
 * Stores what providers report through webhooks, refund lists and settlement files, and matches each report to a refund or a payment.
 *
 * <p>Start with {@link dev.refundfence.engine.evidence.WebhookInbox}. A report that matches nothing is an <em>orphan</em>, which operators see
 * as an unmatched provider event. {@link dev.refundfence.engine.books} defines the other terms. All classes are thread-safe.
 */
@NullMarked
package dev.refundfence.engine.evidence;

import org.jspecify.annotations.NullMarked;
