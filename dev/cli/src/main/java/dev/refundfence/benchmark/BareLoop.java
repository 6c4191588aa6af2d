package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BaselineMain.Refund;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The simplest design in the benchmark. It processes each refund on a thread, with five commits and one provider call.
 * It has no workflow engine, timers or retries, and is safe only as a single process.
 */
final class BareLoop implements BaselineMain.Intake {
    private static final String SELECT_OPEN_REFUNDS =
            "SELECT operation_key, payment_id, amount_minor FROM refund_jobs WHERE state <> 'succeeded'";
    private static final String MARK_RUNNING =
            "UPDATE refund_jobs SET state = 'running', attempt = attempt + 1" + BaselineSteps.WHERE_KEY;
    private static final String MARK_PROVIDER_CALL_BEGUN =
            "UPDATE refund_jobs SET called_at = NOW(6)" + BaselineSteps.WHERE_KEY + " AND called_at IS NULL";
    private static final String RECORD_REPLY = "UPDATE refund_jobs SET receipt = ?" + BaselineSteps.WHERE_KEY;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BaselineSteps steps;

    private BareLoop(BaselineSteps steps) {
        this.steps = steps;
    }

    /** Starts the loop, and resumes the refunds that an earlier process stored but did not finish. */
    static BareLoop start(BaselineSteps steps) throws SQLException {
        BareLoop loop = new BareLoop(steps);
        try (Connection connection = steps.pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet open = statement.executeQuery(SELECT_OPEN_REFUNDS)) {
            while (open.next()) {
                loop.processInBackground(new Refund(open.getString(1), open.getString(2), open.getLong(3)));
            }
        }
        return loop;
    }

    @Override
    public void accept(Refund refund) throws SQLException {
        steps.store(refund);
        processInBackground(refund);
    }

    private void processInBackground(Refund refund) {
        threads.execute(() -> {
            try {
                steps.executeAndCommit(MARK_RUNNING, refund.key());
                String receipt = steps.executeAndCommit(MARK_PROVIDER_CALL_BEGUN, refund.key())
                        ? steps.send(refund)
                        : steps.fetchReceiptFromLedger(refund);
                steps.executeAndCommit(RECORD_REPLY, receipt, refund.key());
                steps.complete(refund, receipt);
            } catch (SQLException | IOException | InterruptedException e) {
                throw new IllegalStateException("left open: " + refund.key(), e);
            }
        });
    }
}
