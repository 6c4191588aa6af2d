/** Parses uploaded files of refunds (batches), writes their outcomes as CSV, and carries out callers' requests about them. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
