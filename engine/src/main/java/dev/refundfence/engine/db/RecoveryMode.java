package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;

import java.time.Instant;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Reads whether the installation is in recovery mode, which means that the database may have lost data (docs/how-to/restore.md). Sends
 * then wait, and cancels, resumes and operators' decisions are rejected. Requests, webhooks and lookups continue. The package
 * {@code recovery} turns the mode on and off.
 */
public final class RecoveryMode {

    /** Identifies the database server. MariaDB has no UUID, and skips the versioned comment. */
    public static final Field<String> SERVER =
            DSL.field("COALESCE(/*!80000 @@server_uuid, */ CONCAT('server_id ', @@server_id))", String.class);

    /**
     * True in recovery mode. It is also true on a new server before the periodic check has run, so that a promoted replica cannot send a
     * refund whose cancel it never received.
     */
    public static final Condition IS_ON = DSL.exists(DSL.selectOne()
            .from(RECOVERY_STATE)
            .where(RECOVERY_STATE.CAUSE.isNotNull().or(RECOVERY_STATE.SERVER.ne(SERVER))));

    private RecoveryMode() {}

    /** Throws {@link RecoveryModeException} in recovery mode. */
    public static void requireOff(Tx tx) {
        if (tx.fetchValue(IS_ON)) {
            throw new RecoveryModeException();
        }
    }

    /** When an approver last declared that data may be lost, by the database's clock; null if that has never happened. */
    public static @Nullable Instant lastDataLossAt(Tx tx) {
        return tx.fetchValue(RECOVERY_STATE.LAST_DATA_LOSS_AT);
    }
}
