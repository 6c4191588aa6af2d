package dev.refundfence.engine.intake;

import org.jspecify.annotations.Nullable;

/**
 * The result of bringing a registered payment up to date with its provider. Immutable.
 *
 * @param mayHaveChanged whether the payment's records may have changed
 * @param totalMinor the provider's refunded total in minor units, which may include pending refunds; null if none was shown
 */
public record CaughtUp(boolean mayHaveChanged, @Nullable Long totalMinor) {}
