package dev.refundfence.engine.types;

import java.util.Map;

/**
 * The business settings that the rules depend on. All amounts are in minor units, by upper-case currency. Immutable.
 *
 * @param duplicateThresholdPercent from 0 to 100; see {@code DuplicateRule}
 * @param approvalAbove see {@code ApprovalRules}
 * @param dailyLimitsByCaller see {@code DailyLimits}
 * @param alonePerPayment how much operators may refund or decide for one payment without a second approval
 * @param alonePerDay the same for one day
 */
public record Policy(
        int duplicateThresholdPercent,
        Map<String, Long> approvalAbove,
        Map<String, Map<String, Long>> dailyLimitsByCaller,
        Map<String, Long> alonePerPayment,
        Map<String, Long> alonePerDay) {

    /** The default settings: callers have no limits, and every operator needs a second approval. */
    public static final Policy DEFAULT = new Policy(50, Map.of(), Map.of(), Map.of(), Map.of());

    public Policy {
        approvalAbove = Map.copyOf(approvalAbove);
        dailyLimitsByCaller = Map.copyOf(dailyLimitsByCaller);
        alonePerPayment = Map.copyOf(alonePerPayment);
        alonePerDay = Map.copyOf(alonePerDay);
    }

    public Policy withDuplicateThreshold(int percent) {
        return new Policy(percent, approvalAbove, dailyLimitsByCaller, alonePerPayment, alonePerDay);
    }

    public Policy withApprovalAbove(Map<String, Long> thresholds) {
        return new Policy(duplicateThresholdPercent, thresholds, dailyLimitsByCaller, alonePerPayment, alonePerDay);
    }

    public Policy withDailyLimits(Map<String, Map<String, Long>> byCaller) {
        return new Policy(duplicateThresholdPercent, approvalAbove, byCaller, alonePerPayment, alonePerDay);
    }

    public Policy withAloneLimits(Map<String, Long> perPayment, Map<String, Long> perDay) {
        return new Policy(duplicateThresholdPercent, approvalAbove, dailyLimitsByCaller, perPayment, perDay);
    }
}
