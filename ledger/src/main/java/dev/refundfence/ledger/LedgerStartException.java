package dev.refundfence.ledger;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The ledger refuses to start, because its settings or its database are unsuitable. Carries a suggested fix and the exit status. */
public final class LedgerStartException extends RuntimeException {

    static final String DATABASE_FIX =
            "Start MySQL 8.4 or newer (or MariaDB 11.4 or newer), or point the ledger at one:"
                    + " LEDGER_DB_URL=jdbc:mysql://host:port/schema, LEDGER_DB_USER, LEDGER_DB_PASSWORD.";
    private static final String SETTINGS_FIX =
            "Give each caller a secret that it shares with the ledger. For example, for a caller named shop: LEDGER_CALLERS_SHOP_SECRETS_0=$(openssl rand -hex 32). See docs/reference/settings.md.";

    /**
     * The exit status when the database is unreachable or unsuitable. {@code main} exits with it directly, because Spring's exit code
     * support would publish an event to the closed context, and so print a second failure.
     */
    static final int EXIT_NO_DATABASE = 3;

    private static final int EXIT_INVALID_SETTINGS = 1;
    private static final long serialVersionUID = 1L;

    private final String suggestedFix;
    private final int exitCode;

    private LedgerStartException(String message, String fix, int exitCode, @Nullable Throwable cause) {
        super(message, cause);
        this.suggestedFix = fix;
        this.exitCode = exitCode;
    }

    static LedgerStartException unsuitableDatabase(String message, @Nullable Throwable cause) {
        return new LedgerStartException(message, DATABASE_FIX, EXIT_NO_DATABASE, cause);
    }

    static LedgerStartException invalidSettings(String errors) {
        return new LedgerStartException(
                "The ledger's settings are invalid: " + errors, SETTINGS_FIX, EXIT_INVALID_SETTINGS, null);
    }

    String suggestedFix() {
        return suggestedFix;
    }

    int exitCode() {
        return exitCode;
    }

    /** Prints this exception as a description and a fix instead of a stack trace. Named in {@code META-INF/spring.factories}. */
    static class Analyzer extends AbstractFailureAnalyzer<LedgerStartException> {

        @Override
        protected FailureAnalysis analyze(Throwable rootFailure, LedgerStartException rejected) {
            return new FailureAnalysis(String.valueOf(rejected.getMessage()), rejected.suggestedFix, rejected);
        }
    }
}
