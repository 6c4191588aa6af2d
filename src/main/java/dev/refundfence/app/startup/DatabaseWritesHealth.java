package dev.refundfence.app.startup;

import dev.refundfence.app.limits.RequestPools;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;

/**
 * Up while the application's user can commit a write and call the erasure procedures. It is not part of readiness, because reads still work
 * during a backup's lock or with a full disk, and no other instance would do better.
 */
@Component("databaseWrites")
class DatabaseWritesHealth implements HealthIndicator {

    // A request's nonce is stored with a path that begins with a slash, so this row cannot collide with one.
    private static final List<String> WRITE_AND_UNDO = List.of(
            "INSERT INTO request_nonces (caller, path, nonce, seen_at) VALUES ('', 'health', ?, UTC_TIMESTAMP(6))",
            "DELETE FROM request_nonces WHERE caller = '' AND path = 'health' AND nonce = ?");

    // No batch has a negative id. All procedures are created together, so checking one is enough.
    private static final String ERASE_NOTHING = "CALL erase_batches(-1)";

    private final DataSource pool;

    @Autowired
    DatabaseWritesHealth(RequestPools pools) {
        this(pools.writes());
    }

    DatabaseWritesHealth(DataSource pool) {
        this.pool = pool;
    }

    @Override
    public Health health() {
        try (Connection connection = pool.getConnection()) {
            String nonce = UUID.randomUUID().toString();
            for (String sql : WRITE_AND_UNDO) {
                try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    statement.setString(1, nonce);
                    statement.executeUpdate();
                }
            }
            try (Statement statement = connection.createStatement()) {
                statement.execute(ERASE_NOTHING);
            }
            connection.commit();
            return Health.up().build();
        } catch (SQLException e) {
            return Health.down()
                    .withDetail("problem", NestedExceptionUtils.getMostSpecificCause(e) + ". " + adviceFor(e))
                    .build();
        }
    }

    /** The numbers are those of MySQL's and MariaDB's error references. */
    private static String adviceFor(SQLException e) {
        return switch (e.getErrorCode()) {
            case 1044, 1142, 1143 -> "Run the migrate command to grant this user its privileges.";
            case 1305, 1370, 1449 ->
                "Personal data cannot be erased. Run the migrate command, and do not drop the migration user,"
                        + " which owns the erasure procedures.";
            default ->
                "The database is not accepting writes. Check that it is running, its disk is not full,"
                        + " and no backup holds a lock.";
        };
    }
}
