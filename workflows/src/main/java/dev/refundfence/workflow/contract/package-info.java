/** The public contract of the refund workflow: its interfaces, names and payloads, and the Temporal client for callers. */
@NullMarked
package dev.refundfence.workflow.contract;

import org.jspecify.annotations.NullMarked;
