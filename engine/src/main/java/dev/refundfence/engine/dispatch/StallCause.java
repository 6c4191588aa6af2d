package dev.refundfence.engine.dispatch;

import dev.refundfence.core.LowerCaseEnum;

/** Why refunds stand still; the first that applies is reported. The first three hold for all providers. */
public enum StallCause implements LowerCaseEnum {
    /** This instance cannot write to the database. Ends by itself when the database is back. */
    DATABASE_UNREACHABLE,
    /** Temporal is unreachable, so no workflow runs. Ends by itself when Temporal is back. */
    TEMPORAL_UNREACHABLE,
    /** The database may have lost data. Ends when an approver ends recovery mode. */
    RECOVERY_MODE,
    /** An operator or the application has paused the provider's sends. */
    PAUSED,
    /** This instance is not configured for the refunds' provider or account. */
    NOT_CONFIGURED,
    /** Several sends in a row got no answer, so first sends wait. Ends by itself when the provider answers a probe. */
    BREAKER_OPEN,
    /** Calls are made, and get no usable answer. */
    PROVIDER_UNREACHABLE,
    /** The dispatcher releases refunds, but no Temporal workflow picks them up. */
    WORKFLOWS_NOT_RUNNING,
    /** A batch makes no progress, see {@code Stalls.Report}. This cause has no provider. */
    BATCH_STUCK,
    /** None of the above. */
    UNKNOWN
}
