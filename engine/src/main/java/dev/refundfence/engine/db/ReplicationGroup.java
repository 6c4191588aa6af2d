package dev.refundfence.engine.db;

import java.util.Map;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.Nullable;

/**
 * Whether the server is a member of a MySQL replication group whose elections lose no commit.
 *
 * @param id the group's name plus a number that changes with each bootstrap, because bootstrapping from a stale member loses commits but
 *     keeps the name; null if the server is in no group whose failovers can be trusted
 * @param requiredFix what to change so that the group's failovers can be trusted; null if nothing, or if there is no group
 */
public record ReplicationGroup(
        @Nullable String id, @Nullable String requiredFix) {

    private static final int COMMAND_DENIED = 1142;
    private static final String MEMBER_STATS_TABLE = "performance_schema.replication_group_member_stats";
    // The part of view_id before the colon is generated when the group is bootstrapped.
    private static final String SELECT_BOOTSTRAP_ID = "SELECT SUBSTRING_INDEX(MAX(view_id), ':', 1) FROM "
            + MEMBER_STATS_TABLE + " WHERE member_id = @@server_uuid AND view_id <> ''";
    private static final ReplicationGroup NONE = new ReplicationGroup(null, null);

    public static ReplicationGroup read(Tx tx) {
        Map<String, String> settings = tx.fetch("SHOW VARIABLES WHERE Variable_name IN ('group_replication_group_name',"
                        + " 'group_replication_single_primary_mode', 'group_replication_consistency')")
                .intoMap(row -> row.get(0, String.class), row -> row.get(1, String.class));
        String name = settings.get("group_replication_group_name");
        if (name == null || name.isEmpty()) {
            return NONE;
        }
        if (!"ON".equals(settings.get("group_replication_single_primary_mode"))) {
            return new ReplicationGroup(null, "set group_replication_single_primary_mode=ON");
        }
        if ("EVENTUAL".equals(settings.get("group_replication_consistency"))) {
            return new ReplicationGroup(null, "set group_replication_consistency=BEFORE_ON_PRIMARY_FAILOVER");
        }
        try {
            Object bootstrapId = tx.fetchValue(SELECT_BOOTSTRAP_ID); // MySQL only.
            return bootstrapId == null ? NONE : new ReplicationGroup(name + ":" + bootstrapId, null);
        } catch (DataAccessException e) {
            if (Transactions.errorCode(e) != COMMAND_DENIED) {
                throw e;
            }
            return new ReplicationGroup(null, "GRANT SELECT ON " + MEMBER_STATS_TABLE + " TO the application's user");
        }
    }
}
