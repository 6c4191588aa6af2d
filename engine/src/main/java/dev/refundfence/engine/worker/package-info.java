/**
 * What a worker does, and every call to a provider about a refund.
 *
 * <p>A worker handles a refund in three transactions. {@code Claims} grants it a claim. {@code FencedCalls} checks and records its provider
 * call (<em>begin-call</em>), which {@code ProviderCall} then makes. {@code FencedWrites} writes the decision and ends the claim.
 * {@link dev.refundfence.engine.refund} defines the terms.
 */
@NullMarked
package dev.refundfence.engine.worker;

import org.jspecify.annotations.NullMarked;
