/**
 * The refund step for your own Temporal workflows. Start with {@link dev.refundfence.workflow.parent.RefundStep}.
 *
 * <p>Parent workflows record the names and payloads of these activities in their histories, and run for weeks. So keep them
 * compatible, and guard a change of the steps with {@code Workflow.getVersion}.
 */
@NullMarked
package dev.refundfence.workflow.parent;

import org.jspecify.annotations.NullMarked;
