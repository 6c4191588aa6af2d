package dev.refundfence.spring;

import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.transaction.support.TransactionOperations;

/** Creates the table {@code refund_outbox} at startup, or converts the table of an older starter. */
record OutboxSchema(DataSource database, TransactionOperations transactions, Dialect dialect) {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxSchema.class);

    /** Creates a missing table and converts an old one. If {@code mayChange} is false, it throws instead, and names the script to run. */
    void ensureCurrent(boolean mayChange) {
        if (!hasColumn("name")) {
            create(permitted(dialect.createTableScript, mayChange, "is missing: create"));
        }
        // The upgrade script adds this column in its last step, so an interrupted upgrade is run again.
        if (!hasColumn("last_rejection_code")) {
            if (!hasColumn("refused") && !hasColumn("rejected")) {
                throw new IllegalStateException(
                        "the table refund_outbox was not created by this starter: compare it with "
                                + script(dialect.createTableScript).getPath() + " in the starter's jar");
            }
            upgrade(permitted(dialect.upgradeTableScript, mayChange, "is from version 0.1 or 0.2: convert"));
        }
    }

    private static ClassPathResource permitted(String name, boolean mayChange, String advice) {
        if (!mayChange) {
            throw new IllegalStateException("the table refund_outbox " + advice + " it with "
                    + script(name).getPath() + " from the starter's jar, or set refund-fence.outbox.create-table=true");
        }
        return script(name);
    }

    private void create(ClassPathResource script) {
        try {
            run(new ResourceDatabasePopulator(script));
        } catch (ScriptException failed) {
            // Another instance may have run the script at the same time.
            if (!hasColumn("name")) {
                throw failed;
            }
            LOG.warn(
                    "{} failed; this is harmless only if another instance has already run the script",
                    script.getPath(),
                    failed);
        }
    }

    private void upgrade(ClassPathResource script) {
        LOG.info(
                "Converting refund_outbox with {}. This waits for open transactions that use the table.",
                script.getPath());
        var statements = new ResourceDatabasePopulator(script);
        if (dialect == Dialect.POSTGRESQL) {
            // Spring would split the script's DO block at its semicolons.
            statements.setSeparator(ScriptUtils.EOF_STATEMENT_SEPARATOR);
        }
        run(statements);
    }

    private void run(ResourceDatabasePopulator statements) {
        transactions.executeWithoutResult(_ -> statements.execute(database));
    }

    private boolean hasColumn(String column) {
        try {
            transactions.executeWithoutResult(
                    _ -> new JdbcTemplate(database).execute("SELECT " + column + " FROM refund_outbox WHERE FALSE"));
            return true;
        } catch (BadSqlGrammarException _) {
            return false;
        }
    }

    private static ClassPathResource script(String name) {
        return new ClassPathResource(name, OutboxSchema.class);
    }
}
