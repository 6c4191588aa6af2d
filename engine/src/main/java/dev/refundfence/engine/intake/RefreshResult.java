package dev.refundfence.engine.intake;

import org.jspecify.annotations.Nullable;

/**
 * The result of refreshing a registered payment from its provider.
 *
 * @param mayHaveChanged whether the payment's records may have changed
 * @param totalMinor the provider's refunded total in minor units, which may include pending refunds; null if the provider returned no total
 */
public record RefreshResult(
        boolean mayHaveChanged, @Nullable Long totalMinor) {}
