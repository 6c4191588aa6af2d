package dev.refundfence.engine.dispatch;

import dev.refundfence.core.LowerCaseEnum;

/** Why refunds stand still; the first that applies is reported. The first six come from {@code FailoverMonitor.whyCannotSend}, and hold for all providers. */
public enum StandstillCause implements LowerCaseEnum {
    /** This instance cannot write to the database. Ends by itself when the database is back. */
    DATABASE_UNREACHABLE,
    /**
     * Temporal is unreachable. It records which refund database is in use, so this instance cannot rule out that a failover has
     * replaced the one it is connected to, and does not send. Ends when Temporal is back.
     */
    TEMPORAL_UNREACHABLE,
    /** An operator has sealed the database for a planned move. Ends when an operator unseals it. */
    DATABASE_SEALED,
    /**
     * The database has restarted, and other instances must first check that it lost none of their commits. Ends by
     * itself, usually within 20 seconds.
     */
    DATABASE_RESTARTED,
    /**
     * No instance wrote a heartbeat for a long time, and an approver must say whether the database was restored from a backup
     * meanwhile.
     */
    RESTORE_QUESTION_OPEN,
    /** The database may have lost commits, and nothing is sent until an operator accepts ("adopts") it as it is. */
    DATABASE_NOT_ADOPTED,
    /**
     * A failover may have lost webhooks about refunds or disputes, so refunds are held until two operators accept
     * that risk.
     */
    WEBHOOK_GAP,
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
    /** A batch makes no progress, see {@code Standstills.Report}. This cause has no provider. */
    BATCH_STUCK,
    /** None of the above. */
    UNKNOWN
}
