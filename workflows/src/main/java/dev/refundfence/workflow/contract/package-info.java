/** The client for order services, and the interfaces, names and records that cross Temporal. */
@NullMarked
package dev.refundfence.workflow.contract;

import org.jspecify.annotations.NullMarked;
