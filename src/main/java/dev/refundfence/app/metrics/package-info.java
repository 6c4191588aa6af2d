/** Publishes the Prometheus metrics. */
@NullMarked
package dev.refundfence.app.metrics;

import org.jspecify.annotations.NullMarked;
