package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** Why recovery mode is on. Stored in {@code recovery_state.cause}. */
public enum RecoveryCause implements LowerCaseEnum {
    OPERATOR("an operator turned it on"),
    SERVER_CHANGED("the database is on a different server"),
    COMMIT_MISSING("a committed change is missing from the database"),
    RESULT_MISSING("Temporal holds a refund result that is missing from the database");

    private final String explanation;

    RecoveryCause(String explanation) {
        this.explanation = explanation;
    }

    /** A clause for operators that completes "recovery mode is on because". */
    public String text() {
        return explanation;
    }

    /** Whether data is known to be lost, so that recovery mode cannot end with "nothing was lost". */
    public boolean provesDataLoss() {
        return this == COMMIT_MISSING || this == RESULT_MISSING;
    }
}
