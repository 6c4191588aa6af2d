package dev.refundfence.engine.dispatch;

import dev.refundfence.core.LowerCaseEnum;

/** Why refunds are stalled. The first cause that applies is reported. The first three affect all providers. */
public enum StallCause implements LowerCaseEnum {
    /** This instance cannot write to the database. Resolves automatically when the database is available again. */
    DATABASE_UNREACHABLE,
    /** Temporal is unreachable, so no workflow runs. Resolves automatically when Temporal is available again. */
    TEMPORAL_UNREACHABLE,
    /** The database may have lost data. Ends when an approver ends recovery mode. */
    RECOVERY_MODE,
    /** An operator or the application has paused the provider's sends. */
    PAUSED,
    /** This instance is not configured for the refunds' provider or account. */
    NOT_CONFIGURED,
    /** Several sends in a row got no response, so new refunds wait. Resolves automatically when the provider responds to a probe. */
    BREAKER_OPEN,
    /** Calls to the provider get no usable response. */
    PROVIDER_UNREACHABLE,
    /** The dispatcher releases refunds, but no Temporal workflow picks them up. */
    WORKFLOWS_NOT_RUNNING,
    /** A batch makes no progress, see {@code Stalls.Report}. This cause has no provider. */
    BATCH_STUCK,
    /** None of the above. */
    UNKNOWN
}
