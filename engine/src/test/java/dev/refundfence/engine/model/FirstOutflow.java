package dev.refundfence.engine.model;

import dev.refundfence.engine.types.OutflowState;

/** The outflow of the provider's first refund. Mirrors {@code OutflowStatus}, without doubts and lookups. */
enum FirstOutflow {
    NONE(OutflowState.REVERSED),
    REPORTED(OutflowState.REPORTED),
    CONFIRMED(OutflowState.CONFIRMED),
    FAILED(OutflowState.REVERSED),
    /** It has failed, but the provider executes failed refunds again, and a success was reported since. */
    REPORTED_AGAIN(OutflowState.REPORTED);

    static final FirstOutflow[] ALL = values();

    final OutflowState state;

    FirstOutflow(OutflowState state) {
        this.state = state;
    }

    boolean counts() {
        return state != OutflowState.REVERSED;
    }

    FirstOutflow afterHintOfSuccess(Contract contract) {
        if (this == FAILED && contract.executesFailedAgain) {
            return REPORTED_AGAIN;
        }
        return this == NONE ? REPORTED : this;
    }

    /** {@code current}: whether the proof is known to be the newest. A pending refund counts as paid. */
    FirstOutflow afterProof(boolean paid, boolean current, Contract contract) {
        if (!paid) {
            return counts() && contract.executesFailedAgain && !current ? this : FAILED;
        }
        boolean hasFailed = this == FAILED || this == REPORTED_AGAIN;
        return !hasFailed || (contract.executesFailedAgain && current) ? CONFIRMED : afterHintOfSuccess(contract);
    }
}
