package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.MetricEvent.AdmissionExpired;
import dev.refundfence.engine.db.MetricEvent.ClaimTakenOver;
import dev.refundfence.sql.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The listener receives only committed changes and cannot break a refund. */
@Tag("service")
class MetricListenerTest {

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void failure_after_the_commit_is_not_reported_as_a_rollback() {
        assertThatThrownBy(() -> store.transactions.write(tx -> {
                    tx.afterCommit(() -> {
                        throw new DataAccessException("a step after the commit");
                    });
                    return true;
                }))
                .hasMessageStartingWith("the transaction was committed");
    }

    @Test
    void metric_is_reported_only_after_transaction_commits() {
        List<MetricEvent> heard = new ArrayList<>();
        Transactions transactions = store.engineWith(settings -> settings.metrics(heard::add)).transactions;

        transactions.run(sql -> {
            sql.reportAfterCommit(new ClaimTakenOver());
            return TransactionResult.rollBack("no");
        });
        assertThat(heard).isEmpty();

        List<MetricEvent> heardInside = transactions.write(sql -> {
            sql.reportAfterCommit(new ClaimTakenOver());
            return List.copyOf(heard);
        });
        assertThat(heardInside).isEmpty();
        assertThat(heard).containsExactly(new ClaimTakenOver());
    }

    @Test
    void listener_exception_does_not_change_result() {
        Transactions transactions = store.engineWith(settings -> settings.metrics(news -> {
                    throw new IllegalStateException("the numbers are broken");
                }))
                .transactions;

        String answer = transactions.write(sql -> {
            sql.reportAfterCommit(new ClaimTakenOver());
            return "done";
        });
        transactions.report(new AdmissionExpired());

        assertThat(answer).isEqualTo("done");
    }
}
