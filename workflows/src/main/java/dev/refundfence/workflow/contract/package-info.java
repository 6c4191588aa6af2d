/** The Temporal and Nexus clients for callers, and the interfaces, names and records that cross Temporal. */
@NullMarked
package dev.refundfence.workflow.contract;

import org.jspecify.annotations.NullMarked;
