/** Batches: files of refunds that are stored, checked, approved once and then accepted line by line (docs/explanation/batches.md). */
@NullMarked
package dev.refundfence.engine.batch;

import org.jspecify.annotations.NullMarked;
