/**
 * Stores what providers say in responses, webhooks, refund lists and settlement files, and applies it to refunds and payments.
 *
 * <p>Start with {@code Evidence}, which takes every report about a refund, and {@code OutflowRecorder}, which records its money. A report
 * that matches nothing is an <em>orphan</em>, which operators see as an unmatched provider event. {@link dev.refundfence.engine.books}
 * defines the other terms. All classes are thread-safe.
 */
@NullMarked
package dev.refundfence.engine.evidence;

import org.jspecify.annotations.NullMarked;
