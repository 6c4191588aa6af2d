package dev.refundfence.engine.intake;

import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.function.Consumer;

/** How the workflow of a new refund starts, if the caller requested it over HTTP. */
public sealed interface WorkflowStart {

    /** The refund waits in the dispatcher's queue. */
    record Queued() implements WorkflowStart {}

    /**
     * The refund skips the dispatcher's queue if nothing waits there.
     *
     * @param start starts the workflow after the commit; must not block
     */
    record AtOnce(Admissions admissions, Consumer<ValidRefundRequest> start) implements WorkflowStart {}
}
