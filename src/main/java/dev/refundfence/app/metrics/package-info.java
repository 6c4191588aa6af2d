/** Publishes the Prometheus metrics, and adds to the traces that Spring Boot and Temporal record. */
@NullMarked
package dev.refundfence.app.metrics;

import org.jspecify.annotations.NullMarked;
