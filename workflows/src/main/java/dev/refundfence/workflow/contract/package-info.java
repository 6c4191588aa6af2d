/** The Temporal client for callers, and the interfaces, names and records that cross Temporal. */
@NullMarked
package dev.refundfence.workflow.contract;

import org.jspecify.annotations.NullMarked;
