package dev.refundfence.workflow;

import dev.refundfence.workflow.contract.RefundRequest;

/** The argument of a run or of its {@code accept} update, as {@link RequestDecoder} read it. */
public sealed interface Input {

    record Decoded(RefundRequest request) implements Input {}

    /**
     * An argument that is not a {@link RefundRequest}, for example because its amount is {@code 1998.9999999999998}.
     *
     * @param problem which field is wrong and how to fix it
     * @param json the argument as it arrived; empty unless there was exactly one, in plain JSON
     */
    record Undecodable(String problem, String json) implements Input {}
}
