package dev.refundfence.engine.model;

import dev.refundfence.engine.books.rules.Outflow.State;

/** The outflow of the provider's first refund. Mirrors {@code OutflowStatus}, without doubts and look-ups. */
enum FirstOutflow {
    NONE(State.REVERSED),
    REPORTED(State.REPORTED),
    CONFIRMED(State.CONFIRMED),
    FAILED(State.REVERSED),
    /** It has failed, but the provider executes failed refunds again, and a success was reported since. */
    REPORTED_AGAIN(State.REPORTED);

    static final FirstOutflow[] ALL = values();

    final State state;

    FirstOutflow(State state) {
        this.state = state;
    }

    boolean counts() {
        return state != State.REVERSED;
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
