/** The Temporal workflow that processes a refund. Start reading at {@link dev.refundfence.workflow.RefundWorkflowImpl}. */
@NullMarked
package dev.refundfence.workflow;

import org.jspecify.annotations.NullMarked;
