/** The deterministic Temporal workflows that process a refund and register a payment. */
@NullMarked
package dev.refundfence.workflow;

import org.jspecify.annotations.NullMarked;
