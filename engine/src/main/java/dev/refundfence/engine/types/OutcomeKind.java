package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.provider.ProviderOutcome;

/** Which {@link ProviderOutcome} a call or a report had, without its details. */
public enum OutcomeKind implements LowerCaseEnum {
    SUCCEEDED,
    PENDING,
    FAILED,
    DECLINED,
    NOT_SENT,
    NOT_FOUND,
    AMBIGUOUS,
    MISMATCH,
    UNKNOWN;

    public static OutcomeKind of(ProviderOutcome outcome) {
        return switch (outcome) {
            case ProviderOutcome.Succeeded succeeded -> SUCCEEDED;
            case ProviderOutcome.Pending pending -> PENDING;
            case ProviderOutcome.Failed failed -> FAILED;
            case ProviderOutcome.Declined declined -> DECLINED;
            case ProviderOutcome.NotSent notSent -> NOT_SENT;
            case ProviderOutcome.NotFound notFound -> NOT_FOUND;
            case ProviderOutcome.Ambiguous ambiguous -> AMBIGUOUS;
            case ProviderOutcome.Mismatch mismatch -> MISMATCH;
            case ProviderOutcome.Unknown unknown -> UNKNOWN;
        };
    }
}
