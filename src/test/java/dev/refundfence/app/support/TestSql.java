package dev.refundfence.app.support;

import dev.refundfence.services.Stack;
import javax.sql.DataSource;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A test's own access to the database of a running application. */
public final class TestSql {
    private static final int MAX_TRIES = 20;

    private TestSql() {}

    /** As the user who may change everything. It has no pool, so it survives a killed server. */
    public static JdbcClient owner(Stack stack) {
        return client(Invariants.asOwner(stack.applicationSchema()));
    }

    /**
     * A client that repeats an update which MySQL has rolled back to end a deadlock. A test's update does not keep to the application's
     * order of locks, so it can meet a worker at any time. The connections must commit each statement.
     */
    public static JdbcClient client(DataSource connections) {
        return JdbcClient.create(new JdbcTemplate(connections) {
            @Override
            protected int update(PreparedStatementCreator statement, PreparedStatementSetter parameters) {
                for (int tries = 1; ; tries++) {
                    try {
                        return super.update(statement, parameters);
                    } catch (CannotAcquireLockException rolledBack) {
                        if (tries == MAX_TRIES) {
                            throw rolledBack;
                        }
                    }
                }
            }
        });
    }
}
