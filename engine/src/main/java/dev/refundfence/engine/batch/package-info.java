/**
 * Batches: files of refunds that are stored, checked, approved once and then accepted line by line (docs/explanation/batches.md).
 * A rule about a line goes into {@code BatchCheck}, and into {@code LineIntake} if it must still hold when the line is accepted.
 */
@NullMarked
package dev.refundfence.engine.batch;

import org.jspecify.annotations.NullMarked;
