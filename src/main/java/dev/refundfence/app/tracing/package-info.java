/** OpenTelemetry traces, from a caller's request through each step of its refund, if an endpoint is set. */
@NullMarked
package dev.refundfence.app.tracing;

import org.jspecify.annotations.NullMarked;
