package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.Resolution;

/**
 * A decision that staff can make about a refund now.
 *
 * @param amount the money that it is about
 * @param pays whether it makes us or the operator send money. For example, {@code paid_another_way} does not pay if its manual payout is
 *     already recorded, and only confirms that payout
 * @param isAnswer whether it is one of the decisions that the {@link NextStep} asks for
 */
public record OfferedDecision(
        Resolution resolution, Money amount, boolean pays, boolean isAnswer, boolean needsApproval) {}
