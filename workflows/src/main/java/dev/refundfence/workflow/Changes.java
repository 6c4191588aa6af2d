package dev.refundfence.workflow;

import io.temporal.workflow.Workflow;

/** The steps that were added since 0.3.0. A run that passed such a step's place before the upgrade must not take it during a replay. */
enum Changes {
    WAIT_FOR_PROVIDER("wait-for-provider"),
    RECORD_INVALID_START("record-invalid-start"),
    APPLY_DISCARDED_CANCEL("apply-discarded-cancel");

    private final String changeId;

    Changes(String changeId) {
        this.changeId = changeId;
    }

    /** Adds a marker to the history. Call it last in a condition, so that an ordinary refund has no such marker. */
    boolean appliesToThisRun() {
        return Workflow.getVersion(changeId, Workflow.DEFAULT_VERSION, 1) == 1;
    }
}
