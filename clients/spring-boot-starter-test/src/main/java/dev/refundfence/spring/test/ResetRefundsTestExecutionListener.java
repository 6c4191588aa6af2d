package dev.refundfence.spring.test;

import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.spring.OutboxRelay;
import java.util.Collection;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Resets the fake and empties the outbox around each test method, because Spring reuses one application context for many tests. Both must
 * be cleared together, or a row that is marked as delivered would never be sent to the reset fake. Does nothing in a context without a
 * {@link FakeRefundClient} bean.
 */
final class ResetRefundsTestExecutionListener extends AbstractTestExecutionListener {

    // Spring's listener for @Transactional tests has the order 4000. The rows must be deleted outside of its
    // transaction, which is rolled back.
    private static final int ORDER = 3_900;

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        reset(test);
    }

    /** Cleans up, so that an application that later starts on this database does not send test requests to a real Refund Fence. */
    @Override
    public void afterTestMethod(TestContext test) {
        reset(test);
    }

    private static void reset(TestContext test) {
        if (!test.hasApplicationContext()) {
            return;
        }
        ApplicationContext application = test.getApplicationContext();
        Collection<FakeRefundClient> fakes =
                application.getBeansOfType(FakeRefundClient.class, false, false).values();
        if (!fakes.isEmpty()
                && !application.getBeansOfType(OutboxRelay.class, false, false).isEmpty()) {
            emptyOutbox(application.getBean(DataSource.class));
        }
        fakes.forEach(FakeRefundClient::reset);
    }

    /** Deletes all rows, including the row with the outcome feed's cursor. The transaction is needed for pools without auto-commit. */
    private static void emptyOutbox(DataSource database) {
        new TransactionTemplate(new DataSourceTransactionManager(database))
                .executeWithoutResult(status -> new JdbcTemplate(database).update("DELETE FROM refund_outbox"));
    }
}
